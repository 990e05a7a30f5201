# HTTP requests in a node's access logs.
log: access
patterns:
  - id: access.v1.register
    says: {en: 'an instance registers (on v3 also its heartbeat, with heartBeat=true)', zh: '实例注册（v3 带 heartBeat=true 时为心跳）'}
    request: 'POST /v1/ns/instance'
    event: register
    source: {class: 'InstanceController', versions: 'all'}
    samples:
      - line: '10.77.0.101 - - [23/Nov/2026:06:37:05 +0800] "POST /nacos/v1/ns/instance?app=unknown&serviceName=DEFAULT_GROUP%40%40bg-service-0&namespaceId=public&port=8080&clusterName=DEFAULT&ip=10.88.0.1&groupName=DEFAULT_GROUP&weight=1.0&enable=true&healthy=true&ephemeral=true&metadata=%7B%7D HTTP/1.1" 200 2 224 Nacos-Java-Client:v1.4.2 -'
      - line: '10.77.0.101 - - [23/Nov/2026:06:50:34 +0800] "POST /nacos/v1/ns/instance?app=unknown&serviceName=DEFAULT_GROUP%40%40bg-service-0&namespaceId=public&port=8080&clusterName=DEFAULT&ip=10.88.0.1&groupName=DEFAULT_GROUP&weight=1.0&enable=true&healthy=true&ephemeral=true&metadata=%7B%7D HTTP/1.1" 200 2 102 Nacos-Java-Client:v1.4.2 -'
      - line: '10.77.0.2 - - [23/Nov/2026:07:11:59 +0800] "POST /nacos/v1/ns/instance?app=unknown&metadata=%7B%7D&groupName=DEFAULT_GROUP&namespaceId=public&port=8080&enable=true&healthy=true&ip=10.88.0.2&clusterName=DEFAULT&weight=1.0&ephemeral=true&serviceName=DEFAULT_GROUP%40%40bg-service-1&encoding=UTF-8&nofix=1 HTTP/1.1" 200 2 225 Nacos-Server:2.1.1 10.77.0.2:8848'
  - id: access.v1.deregister
    says: {en: 'an instance is deregistered or deleted', zh: '实例注销或被删除'}
    request: 'DELETE /v1/ns/instance'
    event: deregister
    source: {class: 'InstanceController', versions: 'all'}
    samples:
      - line: '127.0.0.1 - - [23/Nov/2026:06:38:37 +0800] "DELETE /nacos/v1/ns/instance?ephemeral=true&serviceName=DEFAULT_GROUP@@orders&port=8080&namespaceId=public&ip=10.0.1.21&clusterName=DEFAULT&?encoding=UTF-8&nofix=1 HTTP/1.1" 200 2 4 Nacos-Server:1.4.1 -'
      - line: '10.77.0.101 - - [23/Nov/2026:07:13:00 +0800] "DELETE /nacos/v1/ns/instance?app=unknown&serviceName=DEFAULT_GROUP%40%40cut-2&namespaceId=public&port=8080&clusterName=DEFAULT&ip=10.0.4.3&ephemeral=true HTTP/1.1" 500 110 2007 Nacos-Java-Client:v1.4.2 -'
      - line: '10.77.0.101 - - [23/Nov/2026:06:28:20 +0800] "DELETE /nacos/v1/ns/instance?app=unknown&serviceName=DEFAULT_GROUP%40%40orders&namespaceId=public&port=8080&clusterName=DEFAULT&ip=10.0.1.21&ephemeral=true HTTP/1.1" 200 2 18 Nacos-Java-Client:v1.4.2 -'
  - id: access.v1.update
    says: {en: 'an instance is changed: enabled, weight, metadata', zh: '修改实例：上下线、权重、元数据'}
    request: 'PUT /v1/ns/instance'
    event: update
    source: {class: 'InstanceController', versions: 'all'}
    samples:
      - line: '10.77.0.3 - - [23/Nov/2026:06:37:38 +0800] "PUT /nacos/v1/ns/instance?groupName=DEFAULT_GROUP&metadata=%7B%7D&port=8080&namespaceId=&clusterName=DEFAULT&ip=10.0.1.21&ephemeral=true&weight=1&accessToken=&serviceName=orders&enabled=false&encoding=UTF-8&nofix=1 HTTP/1.1" 200 2 4 Nacos-Server:1.4.1 10.77.0.3:8848'
      - line: '10.77.0.101 - - [23/Nov/2026:06:51:38 +0800] "PUT /nacos/v1/ns/instance?&accessToken= HTTP/1.1" 200 2 435 Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 -'
      - line: '10.77.0.101 - - [23/Nov/2026:07:12:53 +0800] "PUT /nacos/v1/ns/instance?&accessToken= HTTP/1.1" 200 2 1750 Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 -'
  - id: access.v1.patch
    says: {en: 'an instance is changed in part', zh: '部分修改实例'}
    request: 'PATCH /v1/ns/instance'
    event: update
    set: {b: 1}
    source: {class: 'InstanceController', versions: 'all'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "PATCH /nacos/v1/ns/instance HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v1.metadata-batch-put
    says: {en: 'metadata of several instances are changed', zh: '批量修改实例元数据'}
    request: 'PUT /v1/ns/instance/metadata/batch'
    source: {class: 'InstanceController', versions: 'all'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "PUT /nacos/v1/ns/instance/metadata/batch HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v1.metadata-batch-delete
    says: {en: 'metadata of several instances are deleted', zh: '批量删除实例元数据'}
    request: 'DELETE /v1/ns/instance/metadata/batch'
    source: {class: 'InstanceController', versions: 'all'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "DELETE /nacos/v1/ns/instance/metadata/batch HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v1.beat
    says: {en: 'a heartbeat', zh: '心跳'}
    request: 'PUT /v1/ns/instance/beat'
    event: beat
    source: {class: 'InstanceController', versions: 'all'}
    samples:
      - line: '10.77.0.101 - - [23/Nov/2026:06:37:10 +0800] "PUT /nacos/v1/ns/instance/beat?app=unknown&serviceName=DEFAULT_GROUP%40%40bg-service-0&namespaceId=public&port=8080&clusterName=DEFAULT&ip=10.88.0.4 HTTP/1.1" 200 75 6 Nacos-Java-Client:v1.4.2 -'
      - line: '10.77.0.101 - - [23/Nov/2026:06:50:39 +0800] "PUT /nacos/v1/ns/instance/beat?app=unknown&serviceName=DEFAULT_GROUP%40%40bg-service-0&namespaceId=public&port=8080&clusterName=DEFAULT&ip=10.88.0.1 HTTP/1.1" 200 64 141 Nacos-Java-Client:v1.4.2 -'
      - line: '10.77.0.101 - - [23/Nov/2026:07:12:04 +0800] "PUT /nacos/v1/ns/instance/beat?app=unknown&serviceName=DEFAULT_GROUP%40%40bg-service-0&namespaceId=public&port=8080&clusterName=DEFAULT&ip=10.88.0.4 HTTP/1.1" 200 64 68 Nacos-Java-Client:v1.4.2 -'
  - id: access.v1.list
    says: {en: 'a client reads the list of a service; disabled instances are not in it', zh: '客户端读取服务列表，不含已下线实例'}
    request: 'GET /v1/ns/instance/list'
    event: list-read
    source: {class: 'InstanceController', versions: 'all'}
    samples:
      - line: '10.77.0.104 - - [23/Nov/2026:06:37:06 +0800] "GET /nacos/v1/ns/instance/list?app=unknown&healthyOnly=false&namespaceId=public&clientIP=10.77.0.104&serviceName=DEFAULT_GROUP%40%40bg-service-0&udpPort=41703&clusters= HTTP/1.1" 200 785 15 Nacos-Java-Client:v1.4.2 -'
  - id: access.v1.detail
    says: {en: 'one instance is read', zh: '读取单个实例'}
    request: 'GET /v1/ns/instance'
    source: {class: 'InstanceController', versions: 'all'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v1/ns/instance HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v2.register
    says: {en: 'an instance registers (on v3 also its heartbeat, with heartBeat=true)', zh: '实例注册（v3 带 heartBeat=true 时为心跳）'}
    request: 'POST /v2/ns/instance'
    event: register
    source: {class: 'InstanceController', versions: '>=2.2'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "POST /nacos/v2/ns/instance HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v2.deregister
    says: {en: 'an instance is deregistered or deleted', zh: '实例注销或被删除'}
    request: 'DELETE /v2/ns/instance'
    event: deregister
    source: {class: 'InstanceController', versions: '>=2.2'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "DELETE /nacos/v2/ns/instance HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v2.update
    says: {en: 'an instance is changed: enabled, weight, metadata', zh: '修改实例：上下线、权重、元数据'}
    request: 'PUT /v2/ns/instance'
    event: update
    source: {class: 'InstanceController', versions: '>=2.2'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "PUT /nacos/v2/ns/instance HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v2.patch
    says: {en: 'an instance is changed in part', zh: '部分修改实例'}
    request: 'PATCH /v2/ns/instance'
    event: update
    set: {b: 1}
    source: {class: 'InstanceController', versions: '>=2.2'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "PATCH /nacos/v2/ns/instance HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v2.metadata-batch-put
    says: {en: 'metadata of several instances are changed', zh: '批量修改实例元数据'}
    request: 'PUT /v2/ns/instance/metadata/batch'
    source: {class: 'InstanceController', versions: '>=2.2'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "PUT /nacos/v2/ns/instance/metadata/batch HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v2.metadata-batch-delete
    says: {en: 'metadata of several instances are deleted', zh: '批量删除实例元数据'}
    request: 'DELETE /v2/ns/instance/metadata/batch'
    source: {class: 'InstanceController', versions: '>=2.2'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "DELETE /nacos/v2/ns/instance/metadata/batch HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v2.beat
    says: {en: 'a heartbeat', zh: '心跳'}
    request: 'PUT /v2/ns/instance/beat'
    event: beat
    source: {class: 'InstanceController', versions: '>=2.2'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "PUT /nacos/v2/ns/instance/beat HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v2.list
    says: {en: 'a client reads the list of a service; disabled instances are not in it', zh: '客户端读取服务列表，不含已下线实例'}
    request: 'GET /v2/ns/instance/list'
    event: list-read
    source: {class: 'InstanceController', versions: '>=2.2'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v2/ns/instance/list HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v2.detail
    says: {en: 'one instance is read', zh: '读取单个实例'}
    request: 'GET /v2/ns/instance'
    source: {class: 'InstanceController', versions: '>=2.2'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v2/ns/instance HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v3-client.register
    says: {en: 'an instance registers (on v3 also its heartbeat, with heartBeat=true)', zh: '实例注册（v3 带 heartBeat=true 时为心跳）'}
    request: 'POST /v3/client/ns/instance'
    event: register
    source: {class: 'InstanceController', versions: '>=3.0'}
    samples:
      - line: '10.77.0.101 - - [23/Nov/2026:06:30:30 +0800] "POST /nacos/v3/client/ns/instance?serviceName=bg-service-0&groupName=DEFAULT_GROUP&namespaceId=public&ip=10.88.0.1&port=8080&clusterName=DEFAULT&ephemeral=true&heartBeat=false HTTP/1.1" 200 53 85206 python-requests/2.32.3 -'
  - id: access.v3-client.deregister
    says: {en: 'a client deregisters its instance', zh: '客户端注销实例'}
    request: 'DELETE /v3/client/ns/instance'
    event: deregister
    set: {b: 1}
    source: {class: 'InstanceController', versions: '>=3.0'}
    samples:
      - line: '10.77.0.101 - - [23/Nov/2026:06:59:00 +0800] "DELETE /nacos/v3/client/ns/instance?serviceName=orders&groupName=DEFAULT_GROUP&namespaceId=public&ip=10.0.1.21&port=8080&clusterName=DEFAULT&ephemeral=true HTTP/1.1" 200 53 6624 python-requests/2.32.3 -'
  - id: access.v3-client.update
    says: {en: 'an instance is changed: enabled, weight, metadata', zh: '修改实例：上下线、权重、元数据'}
    request: 'PUT /v3/client/ns/instance'
    event: update
    source: {class: 'InstanceController', versions: '>=3.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "PUT /nacos/v3/client/ns/instance HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v3-client.list
    says: {en: 'a client reads the list of a service; disabled instances are not in it', zh: '客户端读取服务列表，不含已下线实例'}
    request: 'GET /v3/client/ns/instance/list'
    event: list-read
    source: {class: 'InstanceController', versions: '>=3.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v3/client/ns/instance/list HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v3-client.detail
    says: {en: 'one instance is read', zh: '读取单个实例'}
    request: 'GET /v3/client/ns/instance'
    source: {class: 'InstanceController', versions: '>=3.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v3/client/ns/instance HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v3-admin.register
    says: {en: 'an instance registers (on v3 also its heartbeat, with heartBeat=true)', zh: '实例注册（v3 带 heartBeat=true 时为心跳）'}
    request: 'POST /v3/admin/ns/instance'
    event: register
    source: {class: 'InstanceController', versions: '>=3.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "POST /nacos/v3/admin/ns/instance HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v3-admin.deregister
    says: {en: 'an instance is deregistered or deleted', zh: '实例注销或被删除'}
    request: 'DELETE /v3/admin/ns/instance'
    event: deregister
    source: {class: 'InstanceController', versions: '>=3.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "DELETE /nacos/v3/admin/ns/instance HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v3-admin.update
    says: {en: 'an instance is changed: enabled, weight, metadata', zh: '修改实例：上下线、权重、元数据'}
    request: 'PUT /v3/admin/ns/instance'
    event: update
    source: {class: 'InstanceController', versions: '>=3.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "PUT /nacos/v3/admin/ns/instance HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v3-admin.patch
    says: {en: 'an instance is changed in part', zh: '部分修改实例'}
    request: 'PATCH /v3/admin/ns/instance'
    event: update
    set: {b: 1}
    source: {class: 'InstanceController', versions: '>=3.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "PATCH /nacos/v3/admin/ns/instance HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v3-admin.metadata-batch-put
    says: {en: 'metadata of several instances are changed', zh: '批量修改实例元数据'}
    request: 'PUT /v3/admin/ns/instance/metadata/batch'
    source: {class: 'InstanceController', versions: '>=3.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "PUT /nacos/v3/admin/ns/instance/metadata/batch HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v3-admin.metadata-batch-delete
    says: {en: 'metadata of several instances are deleted', zh: '批量删除实例元数据'}
    request: 'DELETE /v3/admin/ns/instance/metadata/batch'
    source: {class: 'InstanceController', versions: '>=3.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "DELETE /nacos/v3/admin/ns/instance/metadata/batch HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v3-admin.list
    says: {en: 'a client reads the list of a service; disabled instances are not in it', zh: '客户端读取服务列表，不含已下线实例'}
    request: 'GET /v3/admin/ns/instance/list'
    event: list-read
    source: {class: 'InstanceController', versions: '>=3.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v3/admin/ns/instance/list HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v3-admin.detail
    says: {en: 'one instance is read', zh: '读取单个实例'}
    request: 'GET /v3/admin/ns/instance'
    source: {class: 'InstanceController', versions: '>=3.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v3/admin/ns/instance HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v3-admin.partial
    says: {en: 'an instance is changed in part', zh: '部分修改实例'}
    request: 'PUT /v3/admin/ns/instance/partial'
    event: update
    source: {class: 'InstanceControllerV3', versions: '>=3.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "PUT /nacos/v3/admin/ns/instance/partial HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v1.beat-old
    says: {en: 'a heartbeat of an old client', zh: '旧客户端心跳'}
    request: 'PUT /v1/ns/api/clientBeat'
    event: beat
    source: {class: 'ApiController', versions: '<1.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "PUT /nacos/v1/ns/api/clientBeat HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v1.list-old
    says: {en: 'a client reads the list of a service', zh: '客户端读取服务列表'}
    request: 'GET /v1/ns/api/srvIPXT'
    event: list-read
    source: {class: 'ApiController', versions: '1.x'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v1/ns/api/srvIPXT HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v1.names-old
    says: {en: 'a client reads all service names', zh: '客户端读取全部服务名'}
    request: 'GET /v1/ns/api/allDomNames'
    source: {class: 'ApiController', versions: '1.x'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v1/ns/api/allDomNames HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v1.catalog-read
    says: {en: 'the console reads the instances of a service, the disabled ones too', zh: '控制台读取服务实例，含已下线实例'}
    request: 'GET /v1/ns/catalog/instances'
    event: catalog-read
    source: {class: 'CatalogController', versions: 'all'}
    samples:
      - line: '10.77.0.101 - - [23/Nov/2026:06:37:37 +0800] "GET /nacos/v1/ns/catalog/instances?accessToken=&serviceName=orders&clusterName=DEFAULT&groupName=DEFAULT_GROUP&pageSize=10&pageNo=1&namespaceId= HTTP/1.1" 200 436 7 Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 -'
      - line: '10.77.0.101 - - [23/Nov/2026:06:51:36 +0800] "GET /nacos/v1/ns/catalog/instances?accessToken=&serviceName=orders&clusterName=DEFAULT&groupName=DEFAULT_GROUP&pageSize=10&pageNo=1&namespaceId= HTTP/1.1" 200 322 2 Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 -'
      - line: '10.77.0.101 - - [23/Nov/2026:07:12:50 +0800] "GET /nacos/v1/ns/catalog/instances?accessToken=&serviceName=cut-0&clusterName=DEFAULT&groupName=DEFAULT_GROUP&pageSize=10&pageNo=1&namespaceId= HTTP/1.1" 200 376 35 Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 -'
  - id: access.v2.catalog-read
    says: {en: 'the console reads the instances of a service, the disabled ones too', zh: '控制台读取服务实例，含已下线实例'}
    request: 'GET /v2/ns/catalog/instances'
    event: catalog-read
    source: {class: 'CatalogController', versions: '>=2.2'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v2/ns/catalog/instances HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v3.catalog-read
    says: {en: 'the console reads the instances of a service, the disabled ones too', zh: '控制台读取服务实例，含已下线实例'}
    request: 'GET /v3/console/ns/instance/list'
    event: catalog-read
    source: {class: 'CatalogController', versions: '>=3.0'}
    samples:
      - line: '10.77.0.101 - - [23/Nov/2026:06:31:18 +0800] "GET /v3/console/ns/instance/list?serviceName=orders&groupName=DEFAULT_GROUP&clusterName=DEFAULT&pageNo=1&pageSize=10&namespaceId=public HTTP/1.1" 200 466 18043 Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 -'
  - id: access.v1.catalog-service
    says: {en: 'the console reads a service', zh: '控制台读取服务'}
    request: 'GET /v1/ns/catalog/service'
    source: {class: 'CatalogController', versions: 'all'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v1/ns/catalog/service HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v1.catalog-services
    says: {en: 'the console reads the services', zh: '控制台读取服务列表'}
    request: 'GET /v1/ns/catalog/services'
    source: {class: 'CatalogController', versions: 'all'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v1/ns/catalog/services HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v3.console-update
    says: {en: 'the console takes an instance offline or online, or edits it; which one is in the body', zh: '控制台上下线或编辑实例，内容在请求体中'}
    request: 'PUT /v3/console/ns/instance'
    event: update
    source: {class: 'ConsoleInstanceController', versions: '>=3.0'}
    samples:
      - line: '10.77.0.101 - - [23/Nov/2026:06:31:19 +0800] "PUT /v3/console/ns/instance HTTP/1.1" 200 53 78573 Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 -'
  - id: access.v3.console-remove
    says: {en: 'the console removes a persistent instance', zh: '控制台删除持久实例'}
    request: 'DELETE /v3/console/ns/instance'
    event: deregister
    source: {class: 'ConsoleInstanceController', versions: '>=3.3.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "DELETE /v3/console/ns/instance?serviceName=orders&ip=10.0.1.21&port=8080&ephemeral=false HTTP/1.1" 200 53 11000 Mozilla/5.0 -'
  - id: access.v3.console-partial
    says: {en: 'the console edits an instance in part', zh: '控制台部分编辑实例'}
    request: 'PUT /v3/console/ns/instance/partial'
    event: update
    source: {class: 'ConsoleInstanceController', versions: '>=3.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "PUT /v3/console/ns/instance/partial HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.peer.distro-datum-put
    says: {en: 'another node sends changed lists', zh: '其它节点发送变更数据'}
    request: 'PUT /v1/ns/distro/datum'
    event: peer-request
    set: {b: 1}
    source: {class: 'DistroController', versions: '<2.2.0'}
    samples:
      - line: '10.77.0.2 - - [23/Nov/2026:06:37:07 +0800] "PUT /nacos/v1/ns/distro/datum HTTP/1.1" 200 2 50 Nacos-Server:1.4.1 -'
  - id: access.peer.distro-checksum
    says: {en: 'another node verifies the data it owns', zh: '其它节点发送校验'}
    request: 'PUT /v1/ns/distro/checksum'
    event: peer-request
    set: {b: 2}
    source: {class: 'DistroController', versions: '<2.2.0'}
    samples:
      - line: '10.77.0.3 - - [23/Nov/2026:06:37:07 +0800] "PUT /nacos/v1/ns/distro/checksum?source=10.77.0.3:8848 HTTP/1.1" 200 2 252 Nacos-Server:1.4.1 -'
  - id: access.peer.distro-datum-get
    says: {en: 'another node fetches lists whose checksum differed', zh: '其它节点拉取校验不一致的数据'}
    request: 'GET /v1/ns/distro/datum'
    event: peer-request
    set: {b: 3}
    source: {class: 'DistroController', versions: '<2.2.0'}
    samples:
      - line: '10.77.0.2 - - [23/Nov/2026:06:37:23 +0800] "GET /nacos/v1/ns/distro/datum HTTP/1.1" 200 602 4 Apache-HttpClient/4.5 (Java/17.0.15) -'
  - id: access.peer.distro-datums
    says: {en: 'another node fetches all lists at its start', zh: '其它节点启动时拉取全量数据'}
    request: 'GET /v1/ns/distro/datums'
    event: peer-request
    set: {b: 4}
    source: {class: 'DistroController', versions: '<2.2.0'}
    samples:
      - line: '10.77.0.2 - - [23/Nov/2026:06:37:19 +0800] "GET /nacos/v1/ns/distro/datums?encoding=UTF-8&nofix=1 HTTP/1.1" 200 3733 8 Nacos-Server:1.4.1 10.77.0.2:8848'
      - line: '10.77.0.3 - - [23/Nov/2026:06:50:41 +0800] "GET /nacos/v1/ns/distro/datums?encoding=UTF-8&nofix=1 HTTP/1.1" 200 3028 11 Nacos-Server:2.0.3 10.77.0.3:8848'
      - line: '10.77.0.2 - - [23/Nov/2026:07:12:31 +0800] "GET /nacos/v1/ns/distro/datums?encoding=UTF-8&nofix=1 HTTP/1.1" 200 2 4 Nacos-Server:2.1.1 10.77.0.2:8848'
  - id: access.peer.service-status
    says: {en: 'another node reports the health of its services', zh: '其它节点同步服务健康状态'}
    request: 'POST /v1/ns/service/status'
    event: peer-request
    set: {b: 5}
    source: {class: 'DistroController', versions: '<2.2.0'}
    samples:
      - line: '10.77.0.3 - - [23/Nov/2026:06:37:48 +0800] "POST /nacos/v1/ns/service/status HTTP/1.1" 200 2 9 Nacos-Server:1.4.1 -'
      - line: '10.77.0.3 - - [23/Nov/2026:06:50:37 +0800] "POST /nacos/v1/ns/service/status HTTP/1.1" 200 2 219 Nacos-Server:2.0.3 -'
  - id: access.peer.cluster-report
    says: {en: 'another node reports itself', zh: '其它节点上报自身'}
    request: 'POST /v1/core/cluster/report'
    event: peer-request
    set: {b: 6}
    source: {class: 'DistroController', versions: '>=1.3.0'}
    samples:
      - line: '10.77.0.3 - - [23/Nov/2026:06:36:58 +0800] "POST /nacos/v1/core/cluster/report HTTP/1.1" 200 52 25 Apache-HttpAsyncClient/4.1.3 (Java/17.0.15) -'
      - line: '10.77.0.2 - - [23/Nov/2026:06:50:22 +0800] "POST /nacos/v1/core/cluster/report HTTP/1.1" 200 52 483 Apache-HttpAsyncClient/4.1.3 (Java/17.0.15) -'
      - line: '10.77.0.3 - - [23/Nov/2026:07:11:47 +0800] "POST /nacos/v1/core/cluster/report HTTP/1.1" 200 52 1040 Apache-HttpAsyncClient/4.1.3 (Java/17.0.15) -'
  - id: access.peer.server-status
    says: {en: 'another node says that it lives', zh: '其它节点报告存活'}
    request: 'GET /v1/ns/operator/server/status'
    event: peer-request
    set: {b: 7}
    source: {class: 'DistroController', versions: '<2.2.0'}
    samples:
      - line: '10.77.0.3 - - [23/Nov/2026:06:36:52 +0800] "GET /nacos/v1/ns/operator/server/status?serverStatus=unknown%2310.77.0.3%3A8848%231795387012592%231%0D%0A&encoding=UTF-8&nofix=1 HTTP/1.1" 200 2 26 Nacos-Server:1.4.1 -'
      - line: '10.77.0.2 - - [23/Nov/2026:06:50:22 +0800] "GET /nacos/v1/ns/operator/server/status?serverStatus=unknown%2310.77.0.2%3A8848%231795387818396%231%0D%0A&encoding=UTF-8&nofix=1 HTTP/1.1" 200 2 3181 Nacos-Server:2.0.3 -'
      - line: '10.77.0.3 - - [23/Nov/2026:07:11:43 +0800] "GET /nacos/v1/ns/operator/server/status?serverStatus=unknown%2310.77.0.3%3A8848%231795389101095%231%0D%0A&encoding=UTF-8&nofix=1 HTTP/1.1" 200 2 1033 Nacos-Server:2.1.1 -'
  - id: access.peer.statuses
    says: {en: 'another node reads health flags', zh: '其它节点读取健康状态'}
    request: 'GET /v1/ns/instance/statuses'
    event: peer-request
    set: {b: 8}
    source: {class: 'DistroController', versions: '<2.2.0'}
    samples:
      - line: '10.77.0.3 - - [23/Nov/2026:06:38:24 +0800] "GET /nacos/v1/ns/instance/statuses?key=public%23%23DEFAULT_GROUP%40%40orders&encoding=UTF-8&nofix=1 HTTP/1.1" 200 43 30 Nacos-Server:1.4.1 10.77.0.3:8848'
      - line: '10.77.0.2 - - [23/Nov/2026:06:54:02 +0800] "GET /nacos/v1/ns/instance/statuses?key=public%23%23DEFAULT_GROUP%40%40bg-grpc&encoding=UTF-8&nofix=1 HTTP/1.1" 200 44 37 Nacos-Server:2.0.3 10.77.0.2:8848'
  - id: access.peer.raft
    says: {en: 'the old raft of 1.x', zh: '1.x 旧 Raft'}
    request: '* /v1/ns/raft/*'
    event: peer-request
    set: {b: 9}
    source: {class: 'DistroController', versions: '<2.2.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v1/ns/raft/beat HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.peer.cluster-state
    says: {en: 'another node asks for the raft state', zh: '其它节点查询 Raft 状态'}
    request: 'GET /v1/ns/operator/cluster/state'
    event: peer-request
    set: {b: 0}
    source: {class: 'DistroController', versions: '<2.2.0'}
    samples:
      - line: '10.77.0.3 - - [23/Nov/2026:06:36:54 +0800] "GET /nacos/v1/ns/operator/cluster/state?encoding=UTF-8&nofix=1 HTTP/1.1" 200 131 23 Nacos-Server:1.4.1 10.77.0.3:8848'
      - line: '10.77.0.2 - - [23/Nov/2026:06:50:22 +0800] "GET /nacos/v1/ns/operator/cluster/state?encoding=UTF-8&nofix=1 HTTP/1.1" 200 131 1044 Nacos-Server:2.0.3 10.77.0.2:8848'
      - line: '10.77.0.3 - - [23/Nov/2026:07:11:43 +0800] "GET /nacos/v1/ns/operator/cluster/state?encoding=UTF-8&nofix=1 HTTP/1.1" 500 65 109 Nacos-Server:2.1.1 10.77.0.3:8848'
  - id: access.peer.distro-server
    says: {en: 'who is responsible is asked', zh: '查询责任节点'}
    request: 'GET /v1/ns/operator/distro/server'
    event: peer-request
    set: {b: 0}
    source: {class: 'DistroController', versions: '1.x'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v1/ns/operator/distro/server HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.peer.status-old
    says: {en: 'another node reports the health of its services', zh: '其它节点同步服务健康状态'}
    request: 'GET /v1/ns/service/status'
    event: peer-request
    set: {b: 5}
    source: {class: 'DistroController', versions: '<1.2.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v1/ns/service/status HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v1.health
    says: {en: 'the health of an instance is set', zh: '设置实例健康状态'}
    request: 'PUT /v1/ns/health'
    source: {class: 'HealthController', versions: 'all'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "PUT /nacos/v1/ns/health HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v1.health-instance
    says: {en: 'the health of an instance is set', zh: '设置实例健康状态'}
    request: 'PUT /v1/ns/health/instance'
    source: {class: 'HealthController', versions: 'all'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "PUT /nacos/v1/ns/health/instance HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v1.service
    says: {en: 'a service is created, changed, deleted or read', zh: '服务的增删改查'}
    request: '* /v1/ns/service'
    source: {class: 'ServiceController', versions: 'all'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v1/ns/service HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v1.service-other
    says: {en: 'services are read', zh: '读取服务'}
    request: '* /v1/ns/service/*'
    source: {class: 'ServiceController', versions: 'all'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v1/ns/service/names HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v1.cluster
    says: {en: 'a cluster of a service is changed', zh: '修改服务的集群'}
    request: '* /v1/ns/cluster'
    source: {class: 'ClusterController', versions: 'all'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v1/ns/cluster HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v1.switches-put
    says: {en: 'an operator sets a switch: for all nodes, or with debug=true for this one', zh: '运维修改开关：对所有节点生效，带 debug=true 时只对本节点生效'}
    request: 'PUT /v1/ns/operator/switches'
    event: switch-changed
    source: {class: 'OperatorController', versions: 'all'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "PUT /nacos/v1/ns/operator/switches HTTP/1.1" 200 2 11 curl/8.4.0 -'
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "PUT /nacos/v1/ns/operator/switches?entry=check&value=false HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v1.switches-alias
    says: {en: 'an operator sets a switch: for all nodes, or with debug=true for this one', zh: '运维修改开关：对所有节点生效，带 debug=true 时只对本节点生效'}
    request: 'PUT /v1/ns/ops/switches'
    event: switch-changed
    source: {class: 'OperatorController', versions: '2.0.0–3.1.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "PUT /nacos/v1/ns/ops/switches?entry=distro&value=false HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v2.switches-alias
    says: {en: 'an operator sets a switch: for all nodes, or with debug=true for this one', zh: '运维修改开关：对所有节点生效，带 debug=true 时只对本节点生效'}
    request: 'PUT /v2/ns/ops/switches'
    event: switch-changed
    source: {class: 'OperatorControllerV2', versions: '2.0.4–3.1.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "PUT /nacos/v2/ns/ops/switches?entry=distro&value=false HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v1.operator
    says: {en: 'an operator or a health probe asks this node', zh: '运维或健康探测'}
    request: '* /v1/ns/operator/*'
    source: {class: 'OperatorController', versions: 'all'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "POST /nacos/v1/ns/operator/distro/client HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v1.ops
    says: {en: 'an operator asks this node', zh: '运维接口'}
    request: '* /v1/ns/ops/*'
    source: {class: 'OperatorController', versions: '>=2.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v1/ns/ops/metrics HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v1.ns
    says: {en: 'another naming request', zh: '其它命名请求'}
    request: '* /v1/ns/*'
    source: {class: 'HTTP', versions: 'all'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v1/ns/selector/types HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v1.core
    says: {en: 'a request about the cluster itself', zh: '集群管理请求'}
    request: '* /v1/core/*'
    source: {class: 'HTTP', versions: '>=1.3'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v1/core/ops/ids HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v1.console
    says: {en: 'a request of the console or a probe', zh: '控制台或探测请求'}
    request: '* /v1/console/*'
    source: {class: 'HTTP', versions: 'all'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v1/console/server/announcement HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v1.cs
    says: {en: 'a request to the configuration service', zh: '配置服务请求'}
    request: '* /v1/cs/*'
    source: {class: 'HTTP', versions: 'all'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v1/cs/capacity HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v1.auth
    says: {en: 'a request about users', zh: '用户请求'}
    request: '* /v1/auth/*'
    source: {class: 'HTTP', versions: 'all'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v1/auth/login HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v2.other
    says: {en: 'another request of API version 2', zh: '其它 v2 请求'}
    request: '* /v2/*'
    source: {class: 'HTTP', versions: '>=2.2'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v2/core/ops/ids HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v3.console
    says: {en: 'a request of the console', zh: '控制台请求'}
    request: '* /v3/console/*'
    source: {class: 'HTTP', versions: '>=3.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /v3/console/core/cluster/nodes HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v3.other
    says: {en: 'another request of API version 3', zh: '其它 v3 请求'}
    request: '* /v3/*'
    source: {class: 'HTTP', versions: '>=3.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v3/admin/plugin/list HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.actuator
    says: {en: 'a probe or a metrics reader', zh: '探针或指标采集'}
    request: '* /actuator/*'
    source: {class: 'HTTP', versions: 'all'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /actuator/health HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.other
    says: {en: 'a request that no rule looks at', zh: '无规则关注的请求'}
    request: '* /*'
    source: {class: 'HTTP', versions: 'all'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /index.html HTTP/1.1" 200 2 11 curl/8.4.0 -'
  - id: access.v1.config-read
    says: {en: 'a configuration is read, or the list of the console', zh: '读取配置或控制台列表'}
    request: 'GET /v1/cs/configs'
    source: {class: 'ConfigController', versions: 'all'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v1/cs/configs?dataId=app.yml&group=DEFAULT_GROUP&tenant= HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v1.config-publish
    says: {en: 'a configuration is published', zh: '发布配置'}
    request: 'POST /v1/cs/configs'
    source: {class: 'ConfigController', versions: 'all'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "POST /nacos/v1/cs/configs HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v1.config-delete
    says: {en: 'a configuration is deleted', zh: '删除配置'}
    request: 'DELETE /v1/cs/configs'
    source: {class: 'ConfigController', versions: 'all'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "DELETE /nacos/v1/cs/configs?dataId=app.yml&group=DEFAULT_GROUP HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v1.config-listen
    says: {en: 'a client waits for changes of configurations (long polling)', zh: '客户端长轮询监听配置变更'}
    request: 'POST /v1/cs/configs/listener'
    source: {class: 'ConfigController', versions: 'all'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "POST /nacos/v1/cs/configs/listener HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v1.config-listeners
    says: {en: 'who listens to a configuration', zh: '查询配置监听者'}
    request: 'GET /v1/cs/configs/listener'
    source: {class: 'ConfigController', versions: 'all'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v1/cs/configs/listener?dataId=app.yml&group=DEFAULT_GROUP HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v1.config-history
    says: {en: 'the history of a configuration is read', zh: '读取配置历史'}
    request: 'GET /v1/cs/history'
    source: {class: 'HistoryController', versions: 'all'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v1/cs/history?search=accurate HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v1.config-ops
    says: {en: 'an operator asks the configuration module for something', zh: '配置模块运维操作'}
    request: '* /v1/cs/ops/*'
    source: {class: 'ConfigOpsController', versions: 'all'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "POST /nacos/v1/cs/ops/localCache HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.peer.config-changed
    says: {en: 'another node reports that a configuration changed', zh: '其它节点通知配置变更'}
    request: 'GET /v1/cs/communication/dataChange'
    source: {class: 'CommunicationController', versions: '1.0.0–2.5.1'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v1/cs/communication/dataChange?dataId=app.yml&group=DEFAULT_GROUP HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v1.config-health
    says: {en: 'a health check of the configuration module', zh: '配置模块健康检查'}
    request: 'GET /v1/cs/health'
    source: {class: 'HealthController', versions: '1.0.0–2.5.1'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v1/cs/health HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v1.liveness
    says: {en: 'a liveness probe', zh: '存活探针'}
    request: 'GET /v1/console/health/liveness'
    source: {class: 'HealthController', versions: '1.1.0–2.5.1'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v1/console/health/liveness HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v1.readiness
    says: {en: 'a readiness probe', zh: '就绪探针'}
    request: 'GET /v1/console/health/readiness'
    source: {class: 'HealthController', versions: '1.1.0–2.5.1'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v1/console/health/readiness HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v2.liveness
    says: {en: 'a liveness probe', zh: '存活探针'}
    request: 'GET /v2/console/health/liveness'
    source: {class: 'HealthControllerV2', versions: '2.2.0–2.5.1'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v2/console/health/liveness HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v2.readiness
    says: {en: 'a readiness probe', zh: '就绪探针'}
    request: 'GET /v2/console/health/readiness'
    source: {class: 'HealthControllerV2', versions: '2.2.0–2.5.1'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v2/console/health/readiness HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v3.liveness
    says: {en: 'a liveness probe of the console', zh: '控制台存活探针'}
    request: 'GET /v3/console/health/liveness'
    source: {class: 'ConsoleHealthController', versions: '>=3.0.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v3/console/health/liveness HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v3.readiness
    says: {en: 'a readiness probe of the console', zh: '控制台就绪探针'}
    request: 'GET /v3/console/health/readiness'
    source: {class: 'ConsoleHealthController', versions: '>=3.0.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v3/console/health/readiness HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v3.admin-liveness
    says: {en: 'a liveness probe', zh: '存活探针'}
    request: 'GET /v3/admin/core/state/liveness'
    source: {class: 'CoreStateController', versions: '>=3.0.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v3/admin/core/state/liveness HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v3.admin-readiness
    says: {en: 'a readiness probe', zh: '就绪探针'}
    request: 'GET /v3/admin/core/state/readiness'
    source: {class: 'CoreStateController', versions: '>=3.0.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v3/admin/core/state/readiness HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v1.server-state
    says: {en: 'version and mode of this node are read', zh: '读取节点版本与模式'}
    request: 'GET /v1/console/server/state'
    source: {class: 'ServerStateController', versions: '1.0.0–2.5.1'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v1/console/server/state HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v3.server-state
    says: {en: 'version and mode of this node are read', zh: '读取节点版本与模式'}
    request: 'GET /v3/console/server/state'
    source: {class: 'ConsoleServerStateController', versions: '>=3.0.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v3/console/server/state HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v1.namespaces
    says: {en: 'namespaces are read or changed', zh: '读取或修改命名空间'}
    request: '* /v1/console/namespaces'
    source: {class: 'NamespaceController', versions: '1.0.0–2.5.1'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v1/console/namespaces HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v2.namespaces
    says: {en: 'namespaces are read or changed', zh: '读取或修改命名空间'}
    request: '* /v2/console/namespace/*'
    source: {class: 'NamespaceControllerV2', versions: '2.2.0–2.5.1'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v2/console/namespace/list HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v3.namespaces
    says: {en: 'namespaces are read or changed', zh: '读取或修改命名空间'}
    request: '* /v3/console/core/namespace/*'
    source: {class: 'ConsoleNamespaceController', versions: '>=3.0.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v3/console/core/namespace/list HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v1.login
    says: {en: 'somebody logs in', zh: '登录'}
    request: 'POST /v1/auth/login'
    source: {class: 'UserController', versions: '1.2.0–2.5.1'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "POST /nacos/v1/auth/login HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v1.login-users
    says: {en: 'somebody logs in', zh: '登录'}
    request: 'POST /v1/auth/users/login'
    source: {class: 'UserController', versions: '1.2.0–2.5.1'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "POST /nacos/v1/auth/users/login HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v3.login
    says: {en: 'somebody logs in', zh: '登录'}
    request: 'POST /v3/auth/user/login'
    source: {class: 'UserControllerV3', versions: '>=3.0.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "POST /nacos/v3/auth/user/login HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v3.auth
    says: {en: 'users, roles and permissions', zh: '用户、角色与权限'}
    request: '* /v3/auth/*'
    source: {class: 'UserControllerV3', versions: '>=3.0.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v3/auth/user/list HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v1.subscribers
    says: {en: 'the subscribers of a service are read', zh: '读取服务订阅者'}
    request: 'GET /v1/ns/service/subscribers'
    source: {class: 'ServiceController', versions: '1.1.0–2.5.1'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v1/ns/service/subscribers?serviceName=order-svc HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v1.services
    says: {en: 'the names of services are read', zh: '读取服务名列表'}
    request: 'GET /v1/ns/service/list'
    source: {class: 'ServiceController', versions: 'all'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v1/ns/service/list?pageNo=1&pageSize=10 HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v1.switches-get
    says: {en: 'operator switches are read', zh: '读取开关配置'}
    request: 'GET /v1/ns/operator/switches'
    source: {class: 'OperatorController', versions: '1.0.0–2.5.1'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v1/ns/operator/switches HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v1.metrics
    says: {en: 'counters of this node are read', zh: '读取节点计数'}
    request: 'GET /v1/ns/operator/metrics'
    source: {class: 'OperatorController', versions: '1.0.0–2.5.1'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v1/ns/operator/metrics HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v1.log-level
    says: {en: 'an operator changes a log level: lines may appear or vanish from here on', zh: '修改日志级别：此后日志行可能增减'}
    request: 'PUT /v1/ns/operator/log'
    event: log-level-changed
    source: {class: 'OperatorController', versions: '1.0.0–2.5.1'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "PUT /nacos/v1/ns/operator/log?logName=naming-event&logLevel=DEBUG HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v1.log-level-alias
    says: {en: 'an operator changes a log level: lines may appear or vanish from here on', zh: '修改日志级别：此后日志行可能增减'}
    request: 'PUT /v1/ns/ops/log'
    event: log-level-changed
    source: {class: 'OperatorController', versions: '2.0.0–3.1.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "PUT /nacos/v1/ns/ops/log?logName=naming-server&logLevel=WARN HTTP/1.1" 200 2 6 curl/8.4.0 -'
  - id: access.v1.core-log-level
    says: {en: 'an operator changes a log level: lines may appear or vanish from here on', zh: '修改日志级别：此后日志行可能增减'}
    request: 'PUT /v1/core/ops/log'
    source: {class: 'CoreOpsController', versions: '1.4.2–2.5.1'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "PUT /nacos/v1/core/ops/log?logName=core-raft&logLevel=DEBUG HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v2.core-log-level
    says: {en: 'an operator changes a log level: lines may appear or vanish from here on', zh: '修改日志级别：此后日志行可能增减'}
    request: 'PUT /v2/core/ops/log'
    source: {class: 'CoreOpsV2Controller', versions: '2.0.4–2.5.1'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "PUT /nacos/v2/core/ops/log HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v3.log-level
    says: {en: 'an operator changes a log level: lines may appear or vanish from here on', zh: '修改日志级别：此后日志行可能增减'}
    request: 'PUT /v3/admin/ns/ops/log'
    event: log-level-changed
    source: {class: 'OperatorControllerV3', versions: '>=3.0.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "PUT /nacos/v3/admin/ns/ops/log?logName=naming-event&logLevel=DEBUG HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v3.core-log-level
    says: {en: 'an operator changes a log level: lines may appear or vanish from here on', zh: '修改日志级别：此后日志行可能增减'}
    request: 'PUT /v3/admin/core/ops/log'
    source: {class: 'CoreOpsControllerV3', versions: '>=3.0.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "PUT /nacos/v3/admin/core/ops/log HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v1.raft-ops
    says: {en: 'an operator commands raft: leader, peers, snapshot', zh: 'Raft 运维操作：Leader、成员、快照'}
    request: 'POST /v1/core/ops/raft'
    source: {class: 'CoreOpsController', versions: '1.3.0–2.5.1'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "POST /nacos/v1/core/ops/raft HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v2.raft-ops
    says: {en: 'an operator commands raft: leader, peers, snapshot', zh: 'Raft 运维操作：Leader、成员、快照'}
    request: 'POST /v2/core/ops/raft'
    source: {class: 'CoreOpsV2Controller', versions: '2.0.4–2.5.1'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "POST /nacos/v2/core/ops/raft HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v3.raft-ops
    says: {en: 'an operator commands raft: leader, peers, snapshot', zh: 'Raft 运维操作：Leader、成员、快照'}
    request: 'POST /v3/admin/core/ops/raft'
    source: {class: 'CoreOpsControllerV3', versions: '>=3.0.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "POST /nacos/v3/admin/core/ops/raft HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v1.members
    says: {en: 'the members are read', zh: '读取成员列表'}
    request: 'GET /v1/core/cluster/nodes'
    source: {class: 'NacosClusterController', versions: '1.3.0–2.5.1'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v1/core/cluster/nodes?withInstances=false HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v1.member-leave
    says: {en: 'an operator takes members out of the cluster', zh: '从集群移除成员'}
    request: 'POST /v1/core/cluster/server/leave'
    source: {class: 'NacosClusterController', versions: '1.3.0–2.5.1'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "POST /nacos/v1/core/cluster/server/leave HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v2.members
    says: {en: 'the members are read or changed', zh: '读取或修改成员'}
    request: '* /v2/core/cluster/*'
    source: {class: 'NacosClusterV2Controller', versions: '2.0.4–2.5.1'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v2/core/cluster/node/list HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v3.members
    says: {en: 'the members are read or changed', zh: '读取或修改成员'}
    request: '* /v3/admin/core/cluster/*'
    source: {class: 'NacosClusterControllerV3', versions: '>=3.0.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v3/admin/core/cluster/node/list HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v2.loader
    says: {en: 'an operator looks at connections, or moves them to other nodes', zh: '查看连接或把连接移到其它节点'}
    request: '* /v2/core/loader/*'
    source: {class: 'ServerLoaderController', versions: '2.0.0–2.5.1'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v2/core/loader/current HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v3.loader
    says: {en: 'an operator looks at connections, or moves them to other nodes', zh: '查看连接或把连接移到其它节点'}
    request: '* /v3/admin/core/loader/*'
    source: {class: 'ServerLoaderControllerV3', versions: '>=3.0.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v3/admin/core/loader/current HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v1.upgrade-ops
    says: {en: 'the upgrade from 1.x is watched', zh: '查看从 1.x 升级的状态'}
    request: '* /v1/ns/upgrade/ops/*'
    source: {class: 'UpgradeOpsController', versions: '2.0.0–2.1.2'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v1/ns/upgrade/ops/metrics HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v2.clients
    says: {en: 'clients of this node and what they publish are read', zh: '读取本节点客户端及其发布'}
    request: '* /v2/ns/client/*'
    source: {class: 'ClientInfoController', versions: '2.0.4–2.5.1'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v2/ns/client/list HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v3.clients
    says: {en: 'clients of this node and what they publish are read', zh: '读取本节点客户端及其发布'}
    request: '* /v3/admin/ns/client/*'
    source: {class: 'ClientControllerV3', versions: '>=3.0.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v3/admin/ns/client/list HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v2.service
    says: {en: 'services are read', zh: '读取服务'}
    request: '* /v2/ns/service/*'
    source: {class: 'ServiceControllerV2', versions: '2.0.4–2.5.1'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v2/ns/service/list HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v2.service-one
    says: {en: 'a service is read or changed', zh: '读取或修改服务'}
    request: '* /v2/ns/service'
    source: {class: 'ServiceControllerV2', versions: '2.0.4–2.5.1'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v2/ns/service?serviceName=order-svc HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v3.service
    says: {en: 'a service is read or changed', zh: '读取或修改服务'}
    request: '* /v3/admin/ns/service'
    source: {class: 'ServiceControllerV3', versions: '>=3.0.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v3/admin/ns/service?serviceName=order-svc HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v3.services
    says: {en: 'services are read', zh: '读取服务'}
    request: '* /v3/admin/ns/service/*'
    source: {class: 'ServiceControllerV3', versions: '>=3.0.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v3/admin/ns/service/list HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v3.console-service
    says: {en: 'the console reads services', zh: '控制台读取服务'}
    request: '* /v3/console/ns/service/*'
    source: {class: 'ConsoleServiceController', versions: '>=3.0.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v3/console/ns/service/list HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v2.config
    says: {en: 'a configuration is read, published or deleted', zh: '读取、发布或删除配置'}
    request: '* /v2/cs/config'
    source: {class: 'ConfigControllerV2', versions: '2.2.0–2.5.1'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v2/cs/config?dataId=app.yml&group=DEFAULT_GROUP HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v3.config-client
    says: {en: 'a client reads a configuration', zh: '客户端读取配置'}
    request: 'GET /v3/client/cs/config'
    source: {class: 'ConfigOpenApiController', versions: '>=3.0.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v3/client/cs/config?dataId=app.yml&groupName=DEFAULT_GROUP HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v3.config-admin
    says: {en: 'configurations are read or changed', zh: '读取或修改配置'}
    request: '* /v3/admin/cs/*'
    source: {class: 'ConfigControllerV3', versions: '>=3.0.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v3/admin/cs/config?dataId=app.yml&groupName=DEFAULT_GROUP HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v3.config-console
    says: {en: 'the console reads or changes configurations', zh: '控制台读取或修改配置'}
    request: '* /v3/console/cs/*'
    source: {class: 'ConsoleConfigController', versions: '>=3.0.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v3/console/cs/config/list HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v3.health
    says: {en: 'the health of a persistent instance is set', zh: '设置永久实例健康状态'}
    request: 'PUT /v3/admin/ns/health/instance'
    source: {class: 'HealthControllerV3', versions: '>=3.0.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "PUT /nacos/v3/admin/ns/health/instance HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v2.health
    says: {en: 'the health of a persistent instance is set', zh: '设置永久实例健康状态'}
    request: 'PUT /v2/ns/health/instance'
    source: {class: 'HealthControllerV2', versions: '2.0.4–2.5.1'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "PUT /nacos/v2/ns/health/instance HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v3.agent-register
    says: {en: 'an agent registers its endpoints', zh: 'Agent 注册其端点'}
    request: 'POST /v3/client/ai/agents/endpoints'
    source: {class: 'HttpConnectionBasedClientManager', versions: '>=3.3.0', basis: source}
    samples:
      - line: '10.0.9.9 - - [05/Jan/2027:10:00:00 +0800] "POST /nacos/v3/client/ai/agents/endpoints HTTP/1.1" 200 42 3000 Nacos-Java-Client:v3.3.0 -'
  - id: access.v3.agent-beat
    says: {en: 'an agent sends a heartbeat for its endpoints', zh: 'Agent 为其端点发送心跳'}
    request: 'PUT /v3/client/ai/agents/endpoints/heartbeat'
    source: {class: 'HttpConnectionBasedClientManager', versions: '>=3.3.0', basis: source}
    samples:
      - line: '10.0.9.9 - - [05/Jan/2027:10:00:00 +0800] "PUT /nacos/v3/client/ai/agents/endpoints/heartbeat HTTP/1.1" 200 42 3000 Nacos-Java-Client:v3.3.0 -'
  - id: access.v3.agent-deregister
    says: {en: 'an agent deregisters its endpoints', zh: 'Agent 注销其端点'}
    request: 'DELETE /v3/client/ai/agents/endpoints'
    source: {class: 'HttpConnectionBasedClientManager', versions: '>=3.3.0', basis: source}
    samples:
      - line: '10.0.9.9 - - [05/Jan/2027:10:00:00 +0800] "DELETE /nacos/v3/client/ai/agents/endpoints?agentName=booking HTTP/1.1" 200 42 3000 Nacos-Java-Client:v3.3.0 -'
  - id: access.v3.ai
    says: {en: 'the registry of AI services', zh: 'AI 服务注册'}
    request: '* /v3/admin/ai/*'
    source: {class: 'McpAdminController', versions: '>=3.0.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/v3/admin/ai/mcp/list HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v2.switches-put
    says: {en: 'an operator sets a switch: for all nodes, or with debug=true for this one', zh: '运维修改开关：对所有节点生效，带 debug=true 时只对本节点生效'}
    request: 'PUT /v2/ns/operator/switches'
    event: switch-changed
    source: {class: 'OperatorControllerV2', versions: '2.0.4–2.5.1'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "PUT /nacos/v2/ns/operator/switches?entry=distro&value=false HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.v3.switches-put
    says: {en: 'an operator sets a switch: for all nodes, or with debug=true for this one', zh: '运维修改开关：对所有节点生效，带 debug=true 时只对本节点生效'}
    request: 'PUT /v3/admin/ns/ops/switches'
    event: switch-changed
    source: {class: 'OperatorControllerV3', versions: '>=3.0.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "PUT /nacos/v3/admin/ns/ops/switches?entry=distro&value=false HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.prometheus
    says: {en: 'Prometheus asks which instances to scrape', zh: 'Prometheus 服务发现'}
    request: 'GET /nacos/prometheus/*'
    source: {class: 'PrometheusController', versions: '>=2.1.0'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET /nacos/prometheus/namespaceId/public HTTP/1.1" 200 75 6 Nacos-Java-Client:v2.0.4 -'
  - id: access.no-request
    says: {en: 'bytes that are no HTTP request came to the HTTP port: TLS, gRPC, or a scan of ports', zh: 'HTTP 端口收到非 HTTP 数据：TLS、gRPC 或端口扫描'}
    request: '- -'
    source: {class: 'Tomcat', versions: 'all'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "-" 400 - 0 - -'
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "-" 408 - 20001'
  - id: access.no-target
    says: {en: 'a request whose target Tomcat could not read', zh: 'Tomcat 无法解析目标的请求'}
    request: '* null'
    source: {class: 'Tomcat', versions: 'all'}
    samples:
      - line: '10.0.9.9 - - [20/May/2024:10:00:00 +0800] "GET null null" 400 - 0 - -'
