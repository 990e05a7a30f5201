/// The default timers of the software around Nacos, in ms.
package enum ExternalTiming {
  /// A load balancer keeps a dropped address this long.
  ///
  /// Source: `spring.cloud.loadbalancer.cache.ttl`; Ribbon's is 30 s.
  package static let balancerCache: Int64 = 35_000
  /// Source: Dubbo's `Constants.DEFAULT_CONNECT_TIMEOUT`, which also covers its three attempts of 1 s at a call.
  package static let dubboTimeout: Int64 = 3_000
  /// Source: Feign's `Request.Options`.
  package static let feignConnectTimeout: Int64 = 10_000
  /// Source: Feign's `Request.Options`.
  package static let feignReadTimeout: Int64 = 60_000
  /// Source: Netty's `DefaultChannelConfig.DEFAULT_CONNECT_TIMEOUT`.
  package static let nettyConnectTimeout: Int64 = 30_000
  /// Linux gives up on a host that does not answer on the local network after this time.
  ///
  /// Source: arp(7).
  package static let hostUnreachable: Int64 = 3_000
  /// TCP sends a lost packet again after at least this time.
  ///
  /// Source: `TCP_RTO_MIN` of Linux.
  package static let retransmission: Int64 = 200
  /// The longest pause before gRPC reconnects: 120 s and a fifth.
  ///
  /// Source: gRPC's `ExponentialBackoffPolicy`.
  package static let grpcBackoff: Int64 = 144_000
  /// The longest pause before Kubernetes restarts a crashed container.
  ///
  /// Source: the kubelet's `MaxContainerBackOff`.
  package static let containerBackoff: Int64 = 300_000
}
