// Made by `make patterns` of texts/receivers.yml. Do not edit.
// swift-format-ignore-file

import Primitives

enum ReceiverWords {
  static var `noCommand`: Bilingual { Bilingual("has no command: exec:COMMAND", "没有写明命令：exec:COMMAND") }
  static func `ofAddress`(reason: Bilingual) -> Bilingual { Bilingual("the address \(reason.en)", "键 'address' 的值\(reason.zh)") }
  static var `presetOfCommand`: Bilingual { Bilingual("a command gets JSON lines: it has no preset", "命令收到的是 JSON 行，不能指定 preset") }
  static var `rate`: Bilingual { Bilingual("'rate' must be a number of messages per minute, from 1 to 600", "'rate' 应为每分钟的消息数，从 1 到 600") }
  static var `noAddress`: Bilingual { Bilingual("is not an address: it must begin with https://", "不是地址：地址以 https:// 开头") }
  static var `badCharacter`: Bilingual { Bilingual("contains a space, a backslash or a non-ASCII character: encode it with %", "含有空格、反斜杠或非 ASCII 字符：请用 % 编码") }
  static var `noHost`: Bilingual { Bilingual("has no host", "没有写明主机") }
  static var `unencrypted`: Bilingual { Bilingual("goes over the network unencrypted: write https://; http:// is only for this machine and private networks", "会明文经过网络：请写 https://；http:// 只用于本机和内网") }
}
