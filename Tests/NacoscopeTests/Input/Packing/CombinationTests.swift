import Foundation
import Testing

@Suite("Formats, commands and options work together")
struct CombinationTests {
  private static let prelude = #"""
    cp -r "$fixtures/heartbeat-after-offline" cluster; log=cluster/node2/naming-server.log
    pods() { for n in node{1,2,3}; do zcat -f cluster/$n/*.log cluster/$n/access/* | sed "s|^|[pod/$n/nacos] |"; done; }
    interleaved() { pods | grep '] 2026' | sort -s -k2,3; }
    in_layout() { sed -E 's/^(....)-(..)-(..) (\S+),(...) (\w+) /main|\3.\2.\1 \4.\5|\6 |c.a.n.X|/' $log; }
    as_csv() { echo host,message; sed 's/"/""/g; s/.*/n1,"&"/'; }
    never_said() { ! grep "$1" said; }
    has_three_nodes() { [ $(nacoscope - --format json | grep -c '"id": *"node[123]"') = 3 ]; }

    """#

  static let cases = [
    ShellCase(
      "collect keeps the bytes, and the timestamps when it redacts",
      """
      mkdir node; in_layout >node/naming-server.log; iconv -t UTF-16 cluster/node2/naming-push.log >push
      xz <push >node/naming-push.log.xz
      nacoscope collect node --no-redact -o a.tgz
      tar xOf a.tgz node/naming-server.log | cmp - node/naming-server.log
      tar xOf a.tgz node/naming-push.log | cmp - push
      nacoscope collect node --redact --force -o a.tgz
      tar xOf a.tgz node/naming-server.log | cmp - node/naming-server.log
      """),
    ShellCase(
      "collect redacts UTF-16",
      """
      mkdir node; sed '1s/$/ password=hunter2/' $log | iconv -t UTF-16 >node/naming-server.log
      nacoscope collect node --redact -o a.tgz; tar xOf a.tgz | grep -F 'password=***'
      """),
    ShellCase(
      "--force overwrites no log",
      """
      for save in pods 'pods | gzip' 'pods | iconv -t UTF-16 | xz' 'tar cz -C cluster node1' in_layout; do
        eval "$save" | tee kept >pods.txt
        exits 64 nacoscope $log --force -o pods.txt; cmp kept pods.txt
      done
      exits 64 nacoscope events $log --format csv --force -o pods.txt
      tar czf own.tgz -C cluster node1; exits 64 nacoscope collect $log --force -o own.tgz
      echo notes | gzip >notes.txt; nacoscope $log --force -o notes.txt --fail-on never; grep Nacos notes.txt
      """),
    ShellCase(
      "fleet keeps archives apart",
      #"""
      for net in 55 66; do
        mkdir -p plain/$net packed; cp -r "$fixtures"/clicked-node-behind-1.4.7/node? plain/$net; gunzip -rq plain/$net
        find plain/$net -type f -exec sed -i "s/10\.77\./10.$net./g" {} +; tar czf packed/$net.tgz -C plain/$net .
      done
      tar cJf all.tar.xz plain
      for source in packed all.tar.xz -; do exits 1 nacoscope fleet $source <all.tar.xz; grep '2 clusters' said; done
      exits 1 nacoscope packed/55.tgz -o 55.json; zip reports.zip 55.json
      exits 1 nacoscope fleet reports.zip; grep '1 cluster' said
      """#),
    ShellCase(
      "a newest-first file is cited by its own lines",
      #"""
      tac $log >naming-server.log
      cited() { nacoscope events $1 | grep -oP '"line":\K\d+' | while read -r n; do sed -n ${n}p $1; done | sort; }
      [ -n "$(cited $log)" ]; [ "$(cited $log)" = "$(cited naming-server.log)" ]
      traced() { nacoscope trace orders $1 | grep -oP 'log:\K\d+' | while read -r n; do sed -n ${n}p $1; done | sort; }
      [ -n "$(traced $log)" ]; [ "$(traced $log)" = "$(traced naming-server.log)" ]
      """#),
    ShellCase(
      "the pages of an export are cited by their own lines, and their overlap counts once",
      #"""
      grep ^2026 $log | sed 's/["\\]/\\&/g; s/.*/{"host":"n1","message":"&"}/' >all.json
      mkdir pages; sed -n '1~2p' all.json | tac >pages/1.json; (sed -n '2~2p' all.json; head -1 all.json) >pages/2.json
      cited() { nacoscope events $1 | grep -oP '"file":"\K[^"]+|"line":\K\d+' | xargs -n 2 | while read -r f n; do sed -n ${n}p ${f#"${PWD##*/}"/}; done | sort; }
      [ -n "$(cited all.json)" ]; [ "$(cited all.json)" = "$(cited pages)" ]
      nacoscope pages -o report.json --fail-on never; exits 0 nacoscope verify report.json; never_said 'other files'
      """#),
    ShellCase("UTF-16 keeps the pods", "interleaved | iconv -t UTF-16 | has_three_nodes"),
    ShellCase(
      "GBK after a prefix",
      "pods | sed s/orders/订单/g | iconv -t GBK | nacoscope - --brief | grep 订单"),
    ShellCase(
      "a partly Chinese heading",
      #"""
      { echo time,主机,message; interleaved | sed -E 's/"/""/g; s/^.pod.(.{5}).{8}((.{19}).*)/\3,\1,"\2"/'; } | has_three_nodes
      """#),
    ShellCase(
      "a time of day with a pipe",
      """
      cat $log | nacoscope - --since 06:34 --fail-on never
      nacoscope <(xz <$log) --since 06:34 --fail-on never
      """),
    ShellCase(
      "a cluster file with a subject",
      """
      echo "{name: one, nodes: [{name: node2, sources: ['cluster/node2']}]}" >one.yml
      exits 0 nacoscope --cluster one.yml orders --fail-on never; grep orders said
      exits 64 nacoscope --cluster one.yml stauts
      """),
    ShellCase(
      "explain reads what is packed and encoded",
      """
      iconv -t UTF-16 $log | xz >a.log.xz; tar cJf a.txz -C cluster node2
      for place in a.log.xz:1 a.txz/node2/naming-server.log:1 a.log.xz -; do
        exits 0 nacoscope explain $place <a.log.xz; grep -F "$(head -c 23 $log)" said
      done
      while cat $log; do sleep 0.01; done | timeout 60 "$tool" explain - | grep -m 1 means
      exits 2 nacoscope explain a.txz/node9/naming-server.log:1
      """),
    ShellCase(
      "a layout in UTF-16, reversed, or inside a collector",
      """
      echo 'layouts: [{files: "*", pattern: "%thread|%d{dd.MM.yyyy HH:mm:ss.SSS}|%level |%logger|%msg%n"}]' >l.yml
      count=$(nacoscope events $log | wc -l)
      for save in 'iconv -t UTF-16' 'tac | xz' "sed 's/^/n1 nacos /'" "sed 's/^/n1  | /'" as_csv; do
        in_layout | eval "$save" >a.log
        exits 0 nacoscope events -q --layout l.yml a.log; [ $(wc -l <said) = $count ]
      done
      """),
    ShellCase(
      "the zone of a piped pod",
      """
      pods | nacoscope follow - --until-idle 1 --zone node2=UTC --zone node9=UTC >said 2>&1 || true
      [ $(grep -c 'has no effect' said) = 1 ]; grep 'has no effect' said | grep node9
      """),
    ShellCase(
      "verify finds lines in place",
      """
      pods >pods.txt; 7z a pods.7z pods.txt
      for source in pods.txt pods.7z; do
        nacoscope $source -o report.json --fail-on never
        exits 0 nacoscope verify report.json; never_said 'other files'
      done
      """),
    ShellCase(
      "follow names what it cannot read",
      """
      mkdir logs; cp -r cluster/node? logs; echo notes | iconv -t UTF-16 >logs/notes.txt
      tar cJf logs/more.txz -C cluster node1; tac $log >logs/node2/naming-server.log
      pods | iconv -t UTF-16 >logs/pods.txt; sed s/orders/订单/ $log | iconv -t GBK >logs/node1/gbk.log
      as_csv <$log | sed 1s/message/消息/ | iconv -t GBK >logs/table.csv
      exits 2 nacoscope follow logs --until-idle 1
      for name in more.txz naming-server.log pods.txt gbk.log table.csv; do grep "$name.*cannot be followed" said; done
      never_said notes.txt
      """),
  ]

  @Test(arguments: cases)
  func holds(_ combination: ShellCase) throws {
    try ScratchDirectory.with { _ = try ShellCase.run(Self.prelude + combination.script, in: $0) }
  }
}
