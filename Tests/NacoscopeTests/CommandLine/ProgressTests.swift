import Outputs
import Pipeline
import Primitives
import Testing

@testable import nacoscope

@Suite("The progress line says how much was read, its share, and how long the rest will take")
struct ProgressTests {
  @Test(
    arguments: [
      (nil, 9_000, "2500 MB read", "已读 2500 MB"),
      (0.25, 1_000, "2500 MB read, 25 %", "已读 2500 MB，25 %"),
      (0.25, 5_000, "2500 MB read, 25 %, about 15 s left", "已读 2500 MB，25 %，约剩 15 秒"),
      (0.05, 20_000, "2500 MB read, 5 %, about 7 min left", "已读 2500 MB，5 %，约剩 7 分钟"),
      (1, 20_000, "2500 MB read, 100 %, about 0 s left", "已读 2500 MB，100 %，约剩 0 秒"),
    ] as [(Double?, Int64, String, String)])
  func text(_ share: Double?, _ elapsed: Int64, _ english: String, _ chinese: String) {
    let progress = BatchRun.Progress(bytes: 2_500_400_000, share: share)
    #expect(ProgressLine.text(progress, after: elapsed, .en) == english)
    #expect(ProgressLine.text(progress, after: elapsed, .zh) == chinese)
  }
}
