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
