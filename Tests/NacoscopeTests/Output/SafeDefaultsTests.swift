import Foundation
import Testing

@Suite("Secrets, host names and control codes do not get out")
struct SafeDefaultsTests {
  private static let prelude = #"""
    copy() { cp -r "$fixtures/$1" logs; rm -rf logs/expected; gunzip -rq logs; }
    replace() { find logs/node* -type f -exec sed -Ei "$1" {} +; }
    # Saves every output of every command in `all`.
    run_all() {
      for words in '' '--all -v' --brief '--format '{md,html,json}' --appendix' '--lang zh' \
        {sync,'heartbeats --all'}' --format '{txt,md,csv,json} 'status --format '{txt,json} 'trace orders' \
        'events --routine --format '{jsonl,csv} 'follow --until-idle 0' 'follow --until-idle 0 -o -' 'events -o events.db'
      do
        nacoscope $words "$@" >one 2>&1 || [ $? -le 2 ]
        [ -s one ]; cat one
      done >all
      cat events.db >>all; rm events.db
    }
    hides() {
      run_all "${@:2}"; grep -aqE "$1" all
      run_all "${@:2}" --mask addresses; ! grep -aoE ".{0,60}($1).{0,20}" all >said
    }

    """#

  static let cases = [
    ShellCase(
      "collect removes passwords, and only its owner can read the archive",
      #"""
      copy heartbeat-after-offline; replace 's/ HTTP\/1.1/\&password=hunter2 HTTP\/1.1/'; umask 022
      count() { nacoscope collect logs -o a.tgz --force "$@"; [ $(stat -c %a a.tgz) = 600 ]; chmod 644 a.tgz; zgrep -ac hunter2 a.tgz; }
      [ "$(count)" = 0 ]; [ "$(count --redact)" = 0 ]; [ "$(count --no-redact)" -gt 0 ]
      """#),
    ShellCase(
      "the redacted archive gives the same answer",
      #"""
      for fixture in clicked-node-behind heartbeat-after-offline clicked-node-behind-1.4.7; do
        rm -rf logs; copy $fixture; replace 's/(\?[^ ]*) HTTP\/1.1/\1\&accessToken=eyJh.eyJz.c2ln HTTP\/1.1/'
        nacoscope collect logs -o a.tgz --force
        for command in --brief sync 'heartbeats --all'; do
          diff <(nacoscope $command logs) <(nacoscope $command a.tgz | sed 's/a\.tgz\//logs\//g; s/a\.tgz/logs/g') >said
        done
      done
      """#),
    ShellCase(
      "the mask hides members and instances that are host names",
      #"""
      copy heartbeat-after-offline
      replace 's/\b10\.77\.0\.([123]):([789])848/nacos-\1.nacos-hs.acme-prod.svc.cluster.local:\2848/g; s/10\.0\.1\.21/shop-web.acme.example/g'
      hides 'acme|shop-web' logs
      name=$(nacoscope heartbeats --all logs --mask addresses | grep -oE 'host-\w+:8080' | head -1)
      nacoscope trace $name logs --mask addresses | grep -q heartbeat
      """#),
    ShellCase(
      "the mask hides short host names, also in the names of nodes",
      #"""
      copy sync-missing; replace 's/\b10\.77\.0\.([123]):([789])848/vault\1:\2848/g'
      mv logs/node1 logs/logs-of-vault1; mv logs/node2 logs/reg.acme.example; mv logs/node3 logs/nacos_172_20_5_3
      hides 'vault[0-9]|acme|172_20' logs
      """#),
    ShellCase(
      "the mask hides the hosts that a collector names",
      #"""
      copy heartbeat-after-offline
      for n in 1 2 3; do cat logs/node$n/*.log logs/node$n/access/* | sed "s|^|[pod/vault-$n/nacos] |"; done >pods.log
      hides 'vault-[0-9]' pods.log
      exits 0 nacoscope explain --mask addresses '2026-11-23 07:30:48,931 ERROR java.net.UnknownHostException: vault-1'
      ! grep vault said
      """#),
    ShellCase(
      "every CSV shows control characters as text",
      #"""
      for pair in sync:sync-missing heartbeats:heartbeat-after-offline events:heartbeat-after-offline; do
        rm -rf logs; copy ${pair#*:}; replace "s/%40%40orders/%40%40a%1B%5B31mb/g; s/name='orders'/name='a\x1b[31mb'/g"
        nacoscope ${pair%:*} logs --format csv >said || [ $? = 1 ]
        grep -qF 'a\x1b[31mb' said; [ $(grep -c $'\e' said) = 0 ]
      done
      """#),
  ]

  @Test(arguments: cases)
  func holds(_ promise: ShellCase) throws {
    try ScratchDirectory.with { _ = try ShellCase.run(Self.prelude + promise.script, in: $0) }
  }
}
