# Messages about the receivers of --alert.
#
# `{name}` is an argument; `{name.en}` and `{name.zh}` are the sides of one that is in both languages itself.

# Why a receiver is refused.
ReceiverWords:
  noCommand: {en: 'has no command: exec:COMMAND', zh: '没有写明命令：exec:COMMAND'}
  ofAddress: {en: 'the address {reason.en}', zh: '键 ''address'' 的值{reason.zh}'}
  presetOfCommand: {en: 'a command gets JSON lines: it has no preset', zh: '命令收到的是 JSON 行，不能指定 preset'}
  rate: {en: '''rate'' must be a number of messages per minute, from 1 to 600', zh: '''rate'' 应为每分钟的消息数，从 1 到 600'}
  noAddress: {en: 'is not an address: it must begin with https://', zh: '不是地址：地址以 https:// 开头'}
  badCharacter:
    en: 'contains a space, a backslash or a non-ASCII character: encode it with %'
    zh: '含有空格、反斜杠或非 ASCII 字符：请用 % 编码'
  noHost: {en: 'has no host', zh: '没有写明主机'}
  unencrypted:
    en: 'goes over the network unencrypted: write https://; http:// is only for this machine and private networks'
    zh: '会明文经过网络：请写 https://；http:// 只用于本机和内网'
