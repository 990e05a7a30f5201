# Rules about the applications that call registered instances.
failed-calls:
  summary: {en: 'Calls from a consumer to a service failed', zh: '消费者对服务的调用失败'}
  says:
    main:
      title: {en: 'Calls from {affected} to {subject} failed', zh: '{affected} 对 {subject} 的调用失败'}
      text: {en: '{count} {count|call|calls} got no answer from a provider.', zh: '{count} 次调用没有得到提供者的响应。'}
  false-positives:
    - {en: 'Calls that fail together with different messages count as one, and calls without a logged error are not counted.', zh: '同时失败但日志内容不同的调用只计一次；未记录错误的调用不计入。'}
    - {en: 'An application may catch the error and repeat the call itself.', zh: '应用可能捕获了错误并自行重试。'}
empty-list-ignored:
  summary: {en: 'A client ignored an empty list and keeps calling the last instances', zh: '客户端忽略了空列表，仍在调用最后的实例'}
  says:
    main:
      title: {en: '{affected} kept {subject} after Nacos had dropped it: the client ignores an empty list', zh: 'Nacos 已不再列出 {subject}，{affected} 却仍保留该实例：客户端会忽略空列表'}
      text: {en: 'It was the last instance of the service. The client does not apply an empty list, so it calls this address until the service has another.', zh: '这是该服务的最后一个实例。客户端会忽略空列表，因此在服务有其他实例之前会一直调用该地址。'}
      advice:
        - {en: 'Put an instance of the service online. To make the client drop the last one, set {detail}.', zh: '请为该服务上线一个实例。若要让客户端丢弃最后的实例，请设置 {detail}。'}
    # The log has no earlier list.
    unnamed:
      title: {en: '{affected} ignored an empty list of {subject}, and keeps any old addresses', zh: '{affected} 忽略了 {subject} 的空列表，继续使用原有地址（如有）'}
      text: {en: 'Nacos has no instance of the service for this client. The log does not show which addresses the client had before.', zh: 'Nacos 中没有该客户端可用的实例。日志看不出客户端之前有哪些地址。'}
      advice:
        - en: 'Check that the service has a healthy instance online in the client''s namespace, group and cluster. To make the client drop old addresses, set {detail}.'
          zh: '确认该服务在客户端的命名空间、分组和集群中有健康且在线的实例。若要让客户端丢弃旧地址，请设置 {detail}。'
    # No line names the service.
    unseen:
      title: {en: '{affected} ignored an empty list of providers, and keeps any old addresses', zh: '{affected} 忽略了空的提供者列表，继续使用原有地址（如有）'}
      text: {en: 'The line does not name the service, and the logs show no list that had just lost its last instance.', zh: '该日志行没有写明服务，日志中也没有刚失去最后一个实例的列表。'}
      advice:
        - {en: 'Add the naming.log of the application. To make it drop old addresses, set {detail}.', zh: '请加上该应用的 naming.log。若要让它丢弃旧地址，请设置 {detail}。'}
  limits:
    short: {en: 'a list that was empty for less than this is not reported, in ms', zh: '列表为空的时间短于此值时不报告，单位为毫秒'}
  false-positives:
    - {en: 'A client logs nothing if the same instances come back. Without the logs of the servers, the finding then stays open.', zh: '若恢复的仍是原来的实例，客户端不会记录日志；没有服务端日志时，该问题会一直显示为未恢复。'}
