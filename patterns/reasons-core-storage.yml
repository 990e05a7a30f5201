# reasons-core-storage.yml: what keeps a Nacos server from reading or writing its raft data: RocksDB, snapshots, the disk below data/protocol
patterns:
  - id: reasons-core-storage.after-upgrade
    says: {en: 'a node cannot clean up raft data that an older version wrote', zh: '节点无法整理旧版本写下的 raft 数据'}
    reason: '^.*Compaction number of input keys does not match number of keys processed'
    trouble:
      severity: critical
      lasting: true
      title: {en: '{node} cannot clean up raft data that an older version wrote', zh: '{node} 无法整理旧版本写下的 raft 数据'}
      cause: {en: 'The newer RocksDB counts deleted entries in another way than the one that made these files. It then refuses to write, and that raft group stops on this node.', zh: '新版 RocksDB 对已删除记录的计数方式与旧版不同，校验不通过后拒绝写入，该 raft 组在本节点停止工作。'}
      remedy: {en: 'Restart {node}.', zh: '重启 {node}。'}
      last-resort: {risk: raft-node, en: 'If the error comes back', zh: '若错误再次出现'}
      unless: [unattributed]
      see: https://github.com/alibaba/nacos/issues/14699
    source: {class: 'RocksDB', versions: '>=2.4'}
    samples:
      - line: 'org.rocksdb.RocksDBException: Compaction number of input keys does not match number of keys processed.'
      - line: 'Caused by: org.rocksdb.RocksDBException: Compaction number of input keys does not match number of keys processed.'
  - id: reasons-core-storage.end-before-start
    says: {en: 'a mistake of the raft library stopped a raft group on a node', zh: 'raft 库的缺陷使节点上的一个 raft 组停止'}
    reason: '^.*RocksDBException: (?:Invalid argument: )?end key comes before start key'
    trouble:
      severity: critical
      lasting: true
      title: {en: 'a bug in the raft library stopped a raft group on {node}', zh: 'raft 库的缺陷使 {node} 上的一个 raft 组停止'}
      cause: {en: 'The node had log entries that the new leader does not know. When it dropped all of them, the library asked its storage for something impossible.', zh: '节点上有新 leader 不认识的日志。全部删除这些日志时，该库向存储发出了无效的请求。'}
      remedy: {en: 'Restart {node}.', zh: '重启 {node}。'}
      last-resort: {risk: raft-node, en: 'If the error comes back', zh: '若错误再次出现'}
      unless: [unattributed]
      see: https://github.com/sofastack/sofa-jraft/issues/1187
    source: {class: 'JRaft, RocksDB', versions: '2.2.3–3.x'}
    samples:
      - line: 'org.rocksdb.RocksDBException: Invalid argument: end key comes before start key'
      - line: 'org.rocksdb.RocksDBException: Invalid argument: end key comes before start key'
  - id: reasons-core-storage.rocksdb-too-new
    says: {en: 'the raft data of a node were written by a newer version of Nacos', zh: '节点的 raft 数据由更高版本的 Nacos 写入'}
    reason: '^.*(?:Unknown Footer version|newer version of RocksDB\?|RocksDBException:.{0,40} unknown (?:WriteBatch|checksum type)|VersionEdit: )'
    trouble:
      severity: critical
      title: {en: 'the raft data of {node} were written by a newer version of Nacos', zh: '{node} 的 raft 数据由更高版本的 Nacos 写入'}
      cause: {en: 'The server was downgraded to an older version, and its RocksDB cannot read what the newer one left in data/protocol/raft.', zh: '服务端被回退到旧版本，旧版 RocksDB 无法读取新版留在 data/protocol/raft 中的文件。'}
      remedy: {en: 'Go back to the newer version.', zh: '恢复为较新的版本。'}
      last-resort: {risk: raft-node, en: 'If that is not possible', zh: '若无法做到'}
      unless: [unattributed]
    source: {class: 'RocksDB', versions: 'all'}
    samples:
      - line: 'org.rocksdb.RocksDBException: Unknown Footer version. Maybe this file was created with newer version of RocksDB?'
      - line: 'org.rocksdb.RocksDBException: Corruption: unknown checksum type 4 from footer of /home/nacos/data/protocol/raft/naming_service_metadata/log/000012.sst'
      - line: 'org.rocksdb.RocksDBException: Corruption: unknown WriteBatch tag'
      - line: 'org.rocksdb.RocksDBException: Corruption: VersionEdit: new-file4 entry'
      - line: 'Unknown Footer version'
      - line: 'newer version of RocksDB?'
  - id: reasons-core-storage.lock-not-supported
    says: {en: 'the file system of a node cannot lock files, so raft does not start', zh: '节点的文件系统不支持文件锁，raft 无法启动'}
    reason: '^.*(?:RocksDBException: lock ?: ?/\S{1,300}LOCK: |While lock file: \S{1,300}LOCK: (?:No locks available|Operation not supported|Function not implemented|Input/output error|Stale file handle))'
    trouble:
      severity: critical
      title: {en: 'the file system of {node} cannot lock files, so raft does not start', zh: '{node} 的文件系统不支持文件锁，raft 无法启动'}
      cause: {en: 'data/ is on a network drive (NFS, EFS, OSS, SMB) without a lock service. It can also mean that another Nacos process on this host still runs.', zh: 'data/ 位于没有锁服务的网络存储（NFS、EFS、OSS、SMB）上。也可能是本机仍有另一个 Nacos 进程在运行。'}
      remedy: {en: 'Put data/ on a local disk or block storage, one directory for each node. With NFS start the lock service (rpcbind, nfs-lock) and do not mount with nolock. "ps -ef | grep nacos" shows other processes.', zh: '把 data/ 放到本地磁盘或块存储，每个节点使用单独目录。若必须用 NFS，请启动锁服务（rpcbind、nfs-lock），挂载时不要使用 nolock。用 ps -ef | grep nacos 检查其他进程。'}
      unless: [unattributed]
    source: {class: 'RocksDB', versions: 'all'}
    samples:
      - line: 'org.rocksdb.RocksDBException: lock : /home/nacos/data/protocol/raft/nacos_config/log/LOCK: No locks available'
      - line: 'org.rocksdb.RocksDBException: While lock file: /home/nacos/data/protocol/raft/naming_persistent_service/log/LOCK: No locks available'
      - line: 'org.rocksdb.RocksDBException: While lock file: /home/nacos/data/protocol/raft/naming_persistent_service_v2/log/LOCK: Operation not supported'
      - line: 'While lock file: aLOCK: Function not implemented'
      - line: 'While lock file: aLOCK: Input/output error'
      - line: 'While lock file: aLOCK: Stale file handle'
    refuses:
      - 'org.rocksdb.RocksDBException: While lock file: /home/nacos/data/protocol/raft/naming_persistent_service/log/LOCK: Resource temporarily unavailable'
      - 'org.rocksdb.RocksDBException: lock hold by current process, acquire time 1750000000 acquiring thread 140: /home/nacos/data/protocol/raft/nacos_config/log/LOCK: No locks available'
  - id: reasons-core-storage.windows-lock
    says: {en: 'another process on this Windows host uses the raft data', zh: '本机（Windows）另一个进程正在使用 raft 数据'}
    reason: '^.*Failed to create lock file: (?<name>[^\s''":]{0,3}:?[^:''"]{1,300}LOCK)'
    trouble:
      severity: critical
      title: {en: 'another process on this Windows host uses the raft data: {name}', zh: '本机另一个进程正在使用 raft 数据：{name}'}
      cause: {en: 'A Nacos server that was started before still runs, often after its window was closed or an IDE was ended. Two servers cannot share one data directory.', zh: '之前启动的 Nacos 仍在运行，常见于关闭窗口或结束 IDE 之后。两个服务不能共用同一个 data 目录。'}
      remedy: {en: 'Run "jps -l", end the old one with taskkill /F /PID NUMBER, and start again. A second server on the same host needs its own directory: -Dnacos.home=D:\nacos2', zh: '执行 jps -l，用 taskkill /F /PID 进程号 结束旧进程后重新启动。同一主机上的第二个服务需要单独的目录：-Dnacos.home=D:\nacos2'}
      unless: [unattributed]
    source: {class: 'RocksDB', versions: 'all'}
    samples:
      - line: 'org.rocksdb.RocksDBException: Failed to create lock file: C:\nacos\data\protocol\raft\naming_persistent_service_v2\log\LOCK: 另一个程序正在使用此文件，进程无法访问。'
        fields: {name: 'C:\nacos\data\protocol\raft\naming_persistent_service_v2\log\LOCK'}
      - line: 'Caused by: org.rocksdb.RocksDBException: Failed to create lock file: D:\nacos\data\protocol\raft\nacos_config\log/LOCK: The process cannot access the file because it is being used by another process.'
        fields: {name: 'D:\nacos\data\protocol\raft\nacos_config\log/LOCK'}
  - id: reasons-core-storage.directory-not-made
    says: {en: 'a node cannot make the directory for its raft data', zh: '节点无法创建 raft 数据目录'}
    reason: '^.*(?:RocksDBException: .{0,60}(?:Failed to create (?:a )?dir|While mkdir if missing|While opendir)|Fail to create directory (?:for )?\S{0,200}protocol[/\\]raft)'
    trouble:
      severity: critical
      title: {en: '{node} cannot create the directory for its raft data', zh: '{node} 无法创建 raft 数据目录'}
      cause: {en: 'data/ belongs to another user, is mounted read-only, or has characters in its path that RocksDB cannot handle on Windows.', zh: 'data/ 属于其他用户、以只读方式挂载，或路径中含有 RocksDB 在 Windows 上无法处理的字符。'}
      remedy: {en: 'On Windows, move Nacos to a path without Chinese characters or spaces. Elsewhere try as the user of Nacos: mkdir -p data/protocol/raft/test. If it is refused, correct the owner (chown -R) or the mount. In Kubernetes set securityContext.fsGroup.', zh: 'Windows 上请把 Nacos 移到不含中文和空格的路径。其他系统以运行 Nacos 的用户执行 mkdir -p data/protocol/raft/test 测试。若被拒绝，修正目录属主（chown -R）或挂载方式；Kubernetes 中设置 securityContext.fsGroup。'}
      unless: [unattributed]
    source: {class: 'RocksDB', versions: 'all'}
    samples:
      - line: 'org.rocksdb.RocksDBException: While mkdir if missing: /home/nacos/data/protocol/raft/nacos_config/log: Read-only file system'
      - line: 'org.rocksdb.RocksDBException: Failed to create a directory: D:\nacos\data\protocol\raft\nacos_config\log: Access is denied.'
      - line: 'Fail to create directory /home/nacos/data/protocol/raft/nacos_config/snapshot.'
      - line: 'RocksDBException: While opendir'
      - line: 'RocksDBException: Failed to create directory'
      - line: 'Fail to create directory for protocol/raft'
  - id: reasons-core-storage.storage-rights
    says: {en: 'a node may not write to its raft data', zh: '节点没有写入 raft 数据的权限'}
    reason: '^.*RocksDBException: .{0,20}While [^:]{3,60}: \S{1,300}: (?:Permission denied|Read-only file system|Operation not permitted)'
    trouble:
      severity: critical
      lasting: true
      title: {en: '{node} is not allowed to write to its raft data', zh: '{node} 没有写入 raft 数据的权限'}
      cause: {en: 'Nacos was once started as another user (often root), or the disk was mounted read-only after an error.', zh: 'Nacos 曾以其他用户（常为 root）启动，或磁盘出错后被重新挂载为只读。'}
      remedy: {en: 'Check "ls -l data/protocol/raft" and "mount | grep ro,". Give the files to the user of Nacos (chown -R USER data) and restart {node}.', zh: '检查 ls -l data/protocol/raft 和 mount | grep ro,。把文件属主改为运行 Nacos 的用户（chown -R 用户 data），然后重启 {node}。'}
      unless: [unattributed]
    source: {class: 'RocksDB', versions: 'all'}
    samples:
      - line: 'org.rocksdb.RocksDBException: While open a file for appending: /home/nacos/data/protocol/raft/nacos_config/log/000005.dbtmp: Permission denied'
      - line: 'Caused by: org.rocksdb.RocksDBException: While open a file for random read: /home/nacos/data/protocol/raft/nacos_config/log/000009.sst: Permission denied'
      - line: 'RocksDBException: While aaa: a: Read-only file system'
      - line: 'RocksDBException: While aaa: a: Operation not permitted'
  - id: reasons-core-storage.storage-full
    says: {en: 'the disk of a node is full, so raft cannot write', zh: '节点的磁盘已满，raft 无法写入'}
    reason: '^.*RocksDBException: .{0,400}(?:No space left on device|Disk quota exceeded|磁盘空间不足|not enough space on the disk)'
    trouble:
      severity: critical
      lasting: true
      title: {en: 'the disk of {node} is full, so raft cannot write', zh: '{node} 的磁盘已满，raft 无法写入'}
      cause: {en: 'A raft group stops permanently when it cannot write, even if there is room again later.', zh: 'raft 组写入失败后会停止工作，即使之后磁盘有了空间也不会自行恢复。'}
      remedy: {en: 'See "df -h" and "df -i". Make room, e.g. delete old files in logs/, then restart {node}.', zh: '用 df -h 和 df -i 检查。清理空间（如 logs/ 中的旧日志）后重启 {node}。'}
      last-resort: {risk: raft-node, en: 'Only if the log says that files are damaged', zh: '仅当日志提示文件损坏时'}
      unless: [unattributed]
    source: {class: 'RocksDB', versions: 'all'}
    samples:
      - line: 'org.rocksdb.RocksDBException: While appending to file: /home/nacos/data/protocol/raft/naming_persistent_service/log/000045.log: No space left on device'
      - line: 'org.rocksdb.RocksDBException: IO error: No space left on deviceWhile appending to file: /home/nacos/data/protocol/raft/nacos_config/log/000045.log: No space left on device'
      - line: 'RocksDBException: Disk quota exceeded'
      - line: 'RocksDBException: 磁盘空间不足'
      - line: 'RocksDBException: not enough space on the disk'
  - id: reasons-core-storage.storage-files
    says: {en: 'a node may not open enough files for its raft data', zh: '节点可打开的文件数不足，无法读写 raft 数据'}
    reason: '^.*RocksDBException: .{0,400}Too many open files'
    trouble:
      severity: critical
      lasting: true
      title: {en: '{node} cannot open enough files for its raft data', zh: '{node} 可打开的文件数不足，无法读写 raft 数据'}
      cause: {en: 'The system allows this process too few open files; connections of clients count too.', zh: '系统允许该进程打开的文件数过少，客户端连接也计算在内。'}
      remedy: {en: '"cat /proc/PID/limits" shows the limit. Raise it to 65535: ulimit -n 65535 before the start, LimitNOFILE=65535 in a systemd unit, --ulimit nofile=65535 in Docker. Then restart {node}.', zh: '用 cat /proc/PID/limits 查看限制，并调到 65535：启动前执行 ulimit -n 65535，systemd 使用 LimitNOFILE=65535，Docker 使用 --ulimit nofile=65535。然后重启 {node}。'}
      unless: [unattributed]
    source: {class: 'RocksDB', versions: 'all'}
    samples:
      - line: 'org.rocksdb.RocksDBException: While open a file for appending: /home/nacos/data/protocol/raft/nacos_config/log/000005.dbtmp: Too many open files'
  - id: reasons-core-storage.files-deleted
    says: {en: 'files of the raft data of a node are missing', zh: '节点的 raft 数据文件缺失'}
    reason: '^.*RocksDBException: (?!IO error: No such file or directory: While open)(?!Can.t access).{0,400}(?:NewSequentialFile.{0,300}MANIFEST-\d{1,9}: (?!Access is denied|拒绝访问|The process cannot|另一个程序)|No such file or directory|系统找不到指定的(?:文件|路径)|cannot find the (?:file|path) specified)'
    trouble:
      severity: critical
      lasting: true
      title: {en: 'files of the raft data of {node} are missing', zh: '{node} 的 raft 数据文件缺失'}
      cause: {en: 'They were deleted while Nacos ran or copied in part: by a clean-up job, a restored backup, or a second server that uses the same directory. It also happens after a downgrade.', zh: '文件在运行期间被删除或只复制了一部分：清理任务、恢复备份，或另一个服务使用了同一目录。回退到旧版本后也会出现。'}
      remedy: {en: 'Check that the data volume is mounted and that no cleanup job removes files below data/, then restart {node}.', zh: '确认数据卷已挂载，且没有清理任务删除 data/ 下的文件，然后重启 {node}。'}
      last-resort: {risk: raft-node, en: 'If the error comes back', zh: '若错误再次出现'}
      unless: [unattributed]
      see: https://github.com/alibaba/nacos/issues/12881
    source: {class: 'RocksDB', versions: 'all'}
    samples:
      - line: 'org.rocksdb.RocksDBException: While open a file for random read: /home/nacos/data/protocol/raft/nacos_config/log/000012.sst: No such file or directory'
      - line: 'org.rocksdb.RocksDBException: Corruption: IO error: No such file or directory: While open a file for random read: /app/nacos/data/protocol/raft/naming_persistent_service/log/000010.ldb: No such file or directory in file /app/nacos/data/protocol/raft/naming_persistent_service/log/MANIFEST-000013'
      - line: 'org.rocksdb.RocksDBException: Failed to open NewSequentialFileE:\nacos\data\protocol\raft\naming_service_metadata\log/MANIFEST-000004: ????'
      - line: 'RocksDBException: No such file or directory'
      - line: 'RocksDBException: 系统找不到指定的文件'
      - line: 'RocksDBException: cannot find the file specified'
      - line: 'RocksDBException: 系统找不到指定的路径'
      - line: 'RocksDBException: cannot find the path specified'
    refuses:
      - 'RocksDBException: Failed to open NewSequentialFileE:\nacos\log/MANIFEST-000004: Access is denied.'
      - 'RocksDBException: Failed to open NewSequentialFileE:\nacos\log/MANIFEST-000004: 拒绝访问。'
      - 'RocksDBException: Failed to open NewSequentialFileE:\nacos\log/MANIFEST-000004: The process cannot access the file'
      - 'RocksDBException: Failed to open NewSequentialFileE:\nacos\log/MANIFEST-000004: 另一个程序正在使用此文件'

  - id: reasons-core-storage.storage-damaged
    says: {en: 'the raft data of a node are damaged', zh: '节点的 raft 数据已损坏'}
    reason: '^.*(?:block checksum mismatch: |RocksDBException: CURRENT file (?:corrupted|does not end)|RocksDBException: (?:Bad table magic number|truncated block read|file is too short)|RocksDBException: Can''t access /\d{1,9}\.sst)'
    trouble:
      severity: critical
      title: {en: 'the raft data of {node} are damaged', zh: '{node} 的 raft 数据已损坏'}
      cause: {en: 'The host lost its power, the process was killed while it wrote, or the disk has errors.', zh: '断电、写入时进程被强制结束或磁盘故障。'}
      remedy: {en: 'Look for disk errors with "dmesg", then restart {node}.', zh: '用 dmesg 检查磁盘错误，然后重启 {node}。'}
      last-resort: {risk: raft-node, en: 'If the error comes back', zh: '若错误再次出现'}
      unless: [unattributed]
    source: {class: 'RocksDB', versions: 'all'}
    samples:
      - line: 'org.rocksdb.RocksDBException: block checksum mismatch: stored = 1234, computed = 5678 in /home/nacos/data/protocol/raft/nacos_config/log/000010.sst offset 0 size 100'
      - line: 'org.rocksdb.RocksDBException: CURRENT file corrupted'
      - line: 'org.rocksdb.RocksDBException: Can''t access /000021.sst: IO error: No such file or directory'
      - line: 'RocksDBException: Bad table magic number'
      - line: 'RocksDBException: CURRENT file does not end'
      - line: 'RocksDBException: truncated block read'
      - line: 'RocksDBException: file is too short'
  - id: reasons-core-storage.storage-foreign
    says: {en: 'the raft data of a node are incomplete or not those of Nacos', zh: '节点的 raft 数据不完整，或不是 Nacos 的数据'}
    reason: '^.*(?:Column famil(?:y not found|ies not opened): |You have to open all column families)'
    trouble:
      severity: critical
      title: {en: 'the raft data of {node} are incomplete or do not belong to Nacos', zh: '{node} 的 raft 数据不完整，或不是 Nacos 的数据'}
      cause: {en: 'The first start ended before the files were complete, or another program keeps its data in the same directory.', zh: '首次启动在文件写完之前中断，或其他程序把数据放在了同一目录。'}
      remedy: {en: 'Check that {node} uses its own data directory, and restart it.', zh: '确认 {node} 使用的是自己的数据目录，然后重启。'}
      last-resort: {risk: raft-node, en: 'If the error comes back', zh: '若错误再次出现'}
      unless: [unattributed]
    source: {class: 'RocksDB', versions: 'all'}
    samples:
      - line: 'org.rocksdb.RocksDBException: Column family not found: Configuration'
      - line: 'org.rocksdb.RocksDBException: You have to open all column families. Column families not opened: Configuration'
      - line: 'You have to open all column families'
      - line: 'Column families not opened: 12'
  - id: reasons-core-storage.storage-closed
    says: {en: 'raft on a node was asked for data after it had closed its files', zh: '节点的 raft 关闭文件后仍收到读写请求'}
    reason: '^.*(?:RocksDBException: .{0,20}Shutdown in progress|DB not initialized or destroyed)'
    trouble:
      severity: notice
      unless: [starting]
      title: {en: 'raft on {node} was asked for data after it had closed its files', zh: '{node} 的 raft 关闭文件后仍收到读写请求'}
      cause: {en: 'That is normal while the server stops. At any other time the raft group has not started or has ended.', zh: '停止服务时属正常。其他时候说明该 raft 组未能启动或已停止。'}
      remedy: {en: 'Nothing to do if the server was being stopped. Otherwise look for the first ERROR in logs/alipay-jraft.log and restart the node.', zh: '若正在停止服务则无需处理。否则查看 logs/alipay-jraft.log 中的第一个 ERROR，并重启该节点。'}
    source: {class: 'RocksDB, JRaft', versions: 'all'}
    samples:
      - line: 'org.rocksdb.RocksDBException: Shutdown in progress'
      - line: 'DB not initialized or destroyed in data path: /home/nacos/data/protocol/raft/naming_persistent_service/log.'
      - line: 'DB not initialized or destroyed.'
  - id: reasons-core-storage.storage-not-opened
    says: {en: 'a node cannot open its raft log, so raft does not start', zh: '节点无法打开 raft 日志，raft 没有启动'}
    reason: '^.*(?:Fail to init RocksDBLogStorage|Fail to init log ?[sS]torage|Fail to init log manager|Node \S{1,200} initLogStorage failed)'
    trouble:
      severity: notice
      wraps: true
      title: {en: '{node} cannot open its raft log, so raft does not start', zh: '{node} 无法打开 raft 日志，raft 没有启动'}
      cause: {en: 'Another Nacos process has the files open, the directory belongs to another user, or a file is damaged after a hard stop.', zh: '另一个 Nacos 进程占用了文件、目录属于其他用户，或强制停止后文件损坏。'}
      remedy: {en: 'The line "RocksDBException" below it or before it in logs/alipay-jraft.log says which. Look for a second process first: ps -ef | grep nacos', zh: 'logs/alipay-jraft.log 中该行附近的 RocksDBException 说明具体原因。先检查是否有第二个进程：ps -ef | grep nacos'}
    source: {class: 'JRaft', versions: '>=1.3.0'}
    samples:
      - line: '2026-03-01 10:00:00,123 ERROR Fail to init RocksDBLogStorage, path=/home/nacos/data/protocol/raft/naming_persistent_service_v2/log.'
      - line: '2026-03-01 10:00:00,123 ERROR Node <nacos_config/10.0.0.4:7848> initLogStorage failed.'
      - line: 'Fail to init logStorage'
      - line: 'Fail to init log manager'
  - id: reasons-core-storage.log-unreadable
    says: {en: 'a node cannot read an entry of its raft log', zh: '节点无法读取 raft 日志中的记录'}
    reason: '^.*(?:Bad log entry format for index=|Corrupted log entry received from leader|The log entry is corrupted, index=|Fail to get entry at index=|Corrupted LogStorage|Fail to get log entry at index )'
    trouble:
      severity: critical
      lasting: true
      title: {en: '{node} cannot read an entry of its raft log', zh: '{node} 无法读取 raft 日志中的记录'}
      cause: {en: 'The log in data/protocol/raft is damaged, usually after a power failure, a full disk, or on a network drive.', zh: 'data/protocol/raft 中的日志已损坏，多因断电、磁盘写满或使用网络存储。'}
      remedy: {en: 'Restart {node}. If it is the leader, another node then takes over.', zh: '重启 {node}。若它是 leader，其他节点会接任。'}
      last-resort: {risk: raft-node, en: 'If the error comes back', zh: '若错误再次出现'}
    source: {class: 'JRaft', versions: '>=1.3.0'}
    samples:
      - line: '2026-03-01 10:00:00,123 ERROR Bad log entry format for index=45, the log data is: 00ab.'
      - line: 'Status[EINVAL<1015>: The log entry is corrupted, index=45, term=2, expectedChecksum=12, realChecksum=13]'
      - line: 'Error [type=ERROR_TYPE_LOG, status=Status[EIO<1014>: Corrupted LogStorage]]'
      - line: 'Status[UNKNOWN<-1>: Fail to get entry at index=45 while committed_index=50]'
      - line: 'Corrupted log entry received from leader'
      - line: 'Fail to get log entry at index 12'
  - id: reasons-core-storage.log-not-written
    says: {en: 'a node cannot change its raft log on disk', zh: '节点无法修改磁盘上的 raft 日志'}
    reason: '^.*(?:\*\*Critical error\*\*, fail to appendEntries|Execute batch failed with (?:rocksdb|io) exception|Fail to append entry\.|Fail to save first log index |Fail to truncate(?:Prefix|Suffix) |Fail to reset next log index)'
    trouble:
      severity: critical
      lasting: true
      title: {en: '{node} cannot change its raft log on disk', zh: '{node} 无法修改磁盘上的 raft 日志'}
      cause: {en: 'The disk is full, slow or faulty, or files in data/protocol/raft were removed while Nacos ran. The raft group stops on this node.', zh: '磁盘已满、过慢或故障，或运行期间 data/protocol/raft 中的文件被删除。该 raft 组在本节点停止工作。'}
      remedy: {en: 'See "df -h" and the line "RocksDBException" beside this one. Fix that and restart {node}.', zh: '检查 df -h 以及该行旁边的 RocksDBException，处理后重启 {node}。'}
    source: {class: 'JRaft', versions: '>=1.3.0'}
    samples:
      - line: '2026-03-01 10:00:00,123 ERROR **Critical error**, fail to appendEntries, nAppent=0, toAppend=3'
      - line: '2026-03-01 10:00:00,123 ERROR Execute batch failed with rocksdb exception.'
      - line: '2026-03-01 10:00:00,123 ERROR Fail to truncatePrefix in data path: /home/nacos/data/protocol/raft/naming_persistent_service/log, firstIndexKept=4.'
      - line: 'Fail to append entry.'
      - line: 'Execute batch failed with io exception'
      - line: 'Fail to reset next log index'
      - line: 'Fail to truncateSuffix 12'
      - line: 'Fail to save first log index 12'
  - id: reasons-core-storage.meta-unreadable
    says: {en: 'a node cannot read or make its file raft_meta, so raft does not start', zh: '节点无法读取或创建 raft_meta 文件，raft 没有启动'}
    reason: '^.*(?:Fail to load raft meta storage|Fail to init meta storage|init(?:Meta|RaftMeta)Storage failed|init meta storage failed|Fail to mkdir \S{0,200}meta-data)'
    trouble:
      severity: critical
      title: {en: '{node} cannot read or create its file raft_meta, so raft does not start', zh: '{node} 无法读取或创建 raft_meta 文件，raft 没有启动'}
      cause: {en: 'data/protocol/raft/*/meta-data belongs to another user, or the file is empty after a full disk or a power failure.', zh: 'data/protocol/raft/*/meta-data 属于其他用户，或磁盘写满、断电后文件为空。'}
      remedy: {en: 'See "ls -l data/protocol/raft/*/meta-data" and correct the owner.', zh: '查看 ls -l data/protocol/raft/*/meta-data 并修正属主。'}
      last-resort: {risk: raft-node, en: 'If a file has 0 bytes', zh: '若文件为 0 字节'}
    source: {class: 'JRaft', versions: '>=1.3.0'}
    samples:
      - line: '2026-03-01 10:00:00,123 ERROR Fail to load raft meta storage'
      - line: '2026-03-01 10:00:00,123 ERROR Node <nacos_config/10.0.0.4:7848> initMetaStorage failed.'
      - line: 'Fail to mkdir /home/nacos/data/protocol/raft/nacos_config/meta-data'
      - line: 'initRaftMetaStorage failed'
      - line: 'Fail to init meta storage'
      - line: 'init meta storage failed'
  - id: reasons-core-storage.truncated-applied
    says: {en: 'the raft data of a node contradict those of the leader', zh: '节点的 raft 数据与 leader 不一致'}
    reason: '^.*(?:FATAL ERROR: Can''t truncate logs before appliedId|declares that log at index=0 doesn''t match)'
    trouble:
      severity: critical
      lasting: true
      title: {en: 'the raft data of {node} contradict those of the leader', zh: '{node} 的 raft 数据与 leader 不一致'}
      cause: {en: 'data/protocol/raft was deleted or restored from a backup on one or more nodes, so the leader has fewer entries than this node has already applied.', zh: '某些节点的 data/protocol/raft 被删除或从备份恢复，leader 上的数据比本节点已执行的还少。'}
      remedy: {en: 'Decide which node has the right data: compare the persistent services in the consoles of all nodes.', zh: '先确定哪个节点的数据正确：在各节点控制台比较持久化服务。'}
      last-resort: {risk: raft-node, en: 'If the leader has the right data', zh: '若 leader 的数据正确'}
    source: {class: 'JRaft', versions: '>=1.3.0'}
    samples:
      - line: '2026-03-01 10:00:00,123 ERROR FATAL ERROR: Can''t truncate logs before appliedId=LogId [index=5, term=1], lastIndexKept=4'
      - line: '2026-03-01 10:00:00,123 ERROR Peer=10.0.0.5:7848 declares that log at index=0 doesn''t match, which is not supposed to happen, groupId=nacos_config'
  - id: reasons-core-storage.snapshot-not-copied
    says: {en: 'a node cannot fetch the raft data from the leader', zh: '节点无法从 leader 获取 raft 数据'}
    reason: '^.*(?:Fail to install snapshot at peer=(?<peer>[^\s,]{3,120})|Fail to copy snapshot from |Fail to copy from: remote|Register DownloadingSnapshot failed: fail to copy|Fail to find reader=|Fail to start copy job)'
    trouble:
      severity: warning
      title: {en: 'a node cannot fetch the raft data from the leader', zh: '节点无法从 leader 获取 raft 数据'}
      cause: {en: 'The copy broke off: the connection was cut, the leader changed meanwhile, or the disk of the receiver is full. Raft tries again by itself.', zh: '复制中断：连接断开、期间 leader 变更，或接收节点磁盘已满。raft 会自动重试。'}
      remedy: {en: 'Wait two minutes. If it continues, check "df -h" on the receiving node, and check that it reaches port 7848 of the leader: nc -vz LEADER 7848', zh: '等待两分钟。若持续出现，在获取数据的节点上检查 df -h，并确认能访问 leader 的 7848 端口：nc -vz LEADER 7848'}
    source: {class: 'JRaft', versions: '>=1.3.0'}
    samples:
      - line: '2026-03-01 10:00:00,123 WARN Fail to install snapshot at peer=10.0.0.5:7848, error=Status[EINTERNAL<1004>: Fail to copy snapshot from remote://10.0.0.4:7848/123], group id=nacos_config'
      - line: 'Status[EINVAL<1015>: Fail to copy from: remote://10.0.0.4:7848/1234567]'
      - line: 'Status[ENOENT<1012>: Fail to find reader=1234567]'
      - line: 'Fail to install snapshot at peer=10.0.0.5:7848'
        fields: {peer: '10.0.0.5:7848'}
      - line: 'Register DownloadingSnapshot failed: fail to copy'
      - line: 'Fail to start copy job'
  - id: reasons-core-storage.snapshot-stale
    says: {en: 'the leader offered raft data that this node already has', zh: 'leader 发来的 raft 快照本节点已经具备'}
    reason: '^.*(?:Installing snapshot is older than local snapshot|Loading a stale snapshot|discards an stale snapshot|snapshot is not newer, request lastIncludedIndex)'
    trouble:
      severity: info
      title: {en: 'the leader offered raft data that this node already has', zh: 'leader 发来的 raft 快照本节点已经具备'}
      cause: {en: 'That happens after a change of the leader and does no harm.', zh: '更换 leader 后会出现，没有影响。'}
      remedy: {en: 'Nothing to do.', zh: '无需处理。'}
    source: {class: 'JRaft', versions: '>=1.3.0'}
    samples:
      - line: 'Status[ESTALE<1011>: Installing snapshot is older than local snapshot]'
      - line: 'Status[ESTALE<1011>: Loading a stale snapshot last_applied_index=9 last_applied_term=1 snapshot_index=5 snapshot_term=1]'
      - line: 'discards an stale snapshot'
      - line: 'snapshot is not newer, request lastIncludedIndex'
  - id: reasons-core-storage.snapshot-nothing
    says: {en: 'a node could not save one part of its raft data', zh: '节点未能保存部分 raft 数据快照'}
    reason: '^.*There was an error saving the snapshot(?!.{0,300}(?:No space left|Permission denied|Read-only))'
    trouble:
      severity: notice
      title: {en: '{node} could not save one part of its raft data', zh: '{node} 未能保存部分 raft 数据快照'}
      cause: {en: 'The disk is full or data/protocol/raft cannot be written. The raft log grows until a snapshot works again.', zh: '磁盘已满或 data/protocol/raft 不可写。在快照成功之前，raft 日志会持续增长。'}
      remedy: {en: 'See "df -h" and "ls -ld data/protocol/raft". The exception after this line names the file.', zh: '检查 df -h 和 ls -ld data/protocol/raft。该行之后的异常会指出具体文件。'}
    source: {class: 'NacosStateMachine', versions: '>=1.4.0'}
    samples:
      - line: '2026-03-01 10:00:00,123 ERROR There was an error saving the snapshot , error : java.io.IOException: a, operation : com.alibaba.nacos.naming.core.v2.metadata.ServiceMetadataSnapshotOperation'
    refuses:
      - 'There was an error saving the snapshot , error : java.io.IOException: No space left on device, operation : a'
      - 'There was an error saving the snapshot , error : java.io.FileNotFoundException: /home/nacos/data/a (Permission denied), operation : a'
      - 'There was an error saving the snapshot , error : java.io.IOException: Read-only file system, operation : a'
  - id: reasons-core-storage.rocksdb-interrupted
    says: {en: 'Nacos could not load its storage library, RocksDB', zh: 'Nacos 无法加载存储库 RocksDB'}
    reason: '^.*Unable to load the RocksDB shared library'
    trouble:
      severity: critical
      title: {en: 'Nacos could not load its storage library, RocksDB', zh: 'Nacos 无法加载存储库 RocksDB'}
      cause: {en: 'The temporary directory is full, not writable, or does not allow programs to run from it (noexec).', zh: '临时目录已满、不可写，或不允许从中执行程序（noexec）。'}
      remedy: {en: 'Use another directory: create /home/nacos/tmp and start with JAVA_OPT=-Djava.io.tmpdir=/home/nacos/tmp bash bin/startup.sh', zh: '改用其他目录：先创建 /home/nacos/tmp，再以 JAVA_OPT=-Djava.io.tmpdir=/home/nacos/tmp bash bin/startup.sh 启动。'}
      unless: [unattributed]
    source: {class: 'RocksDB', versions: 'all'}
    samples:
      - line: 'java.lang.RuntimeException: Unable to load the RocksDB shared libraryjava.io.IOException: No space left on device'
      - line: 'Caused by: java.lang.RuntimeException: Unable to load the RocksDB shared librarynull'
  - id: reasons-core-storage.snapshot-not-opened
    says: {en: 'a node cannot open its own snapshot of raft', zh: '节点无法打开自身的 raft 快照'}
    reason: '^.*(?:open SnapshotReader failed|No such path \S{1,300} for snapshot reader|EIO<\d{1,6}>: (?:Fail to open snapshot|Fail to load meta from|Fail to generate uri for snapshot)|Fail to init reader for path )'
    trouble:
      severity: warning
      title: {en: '{node} cannot open its own snapshot of raft', zh: '{node} 无法打开自身的 raft 快照'}
      cause: {en: 'The directory data/protocol/raft/*/snapshot was cleaned up, or belongs to another user. Nodes that join get no data from this one.', zh: 'data/protocol/raft/*/snapshot 目录被清理，或属于其他用户。新加入的节点无法从本节点获取数据。'}
      remedy: {en: 'See "ls -l data/protocol/raft/*/snapshot".', zh: '查看 ls -l data/protocol/raft/*/snapshot。'}
      last-resort: {risk: raft-node, en: 'If the error comes back', zh: '若错误再次出现'}
    source: {class: 'JRaft', versions: '>=1.3.0'}
    samples:
      - line: 'Status[EINVAL<1015>: open SnapshotReader failed]'
      - line: '2026-03-01 10:00:00,123 ERROR No such path /home/nacos/data/protocol/raft/nacos_config/snapshot/snapshot_9 for snapshot reader.'
      - line: 'Fail to init reader for path 12'
      - line: 'EIO<1>: Fail to generate uri for snapshot'
      - line: 'EIO<1>: Fail to load meta from'
      - line: 'EIO<1>: Fail to open snapshot'
  - id: reasons-core-storage.provider-missing
    says: {en: 'a part of the raft library does not fit the rest', zh: 'raft 库的组件之间不匹配'}
    reason: '^.*ServiceConfigurationError: com\.alipay\.sofa\.jraft\.(?<name>[\w.]{1,100}): '
    trouble:
      severity: critical
      title: {en: 'a part of the raft library does not fit the rest', zh: 'raft 库的组件之间不匹配'}
      cause: {en: 'Jars of two versions of jraft are in the class path, mostly in plugins/ or after unpacking a new Nacos over an old one.', zh: '类路径中有两个版本的 jraft，多位于 plugins/，或因新版 Nacos 解压到了旧目录。'}
      remedy: {en: 'Unpack Nacos into an empty directory, copy conf/ and data/, and remove third-party jars from plugins/.', zh: '把 Nacos 解压到空目录，迁移 conf/ 和 data/，并从 plugins/ 移除外来 jar。'}
    source: {class: 'JRaft, Java', versions: '>=1.3.0'}
    samples:
      - line: 'java.util.ServiceConfigurationError: com.alipay.sofa.jraft.rpc.RaftRpcFactory: Provider com.alipay.sofa.jraft.rpc.impl.GrpcRaftRpcFactory not found'
        fields: {name: 'rpc.RaftRpcFactory'}
  - id: reasons-core-storage.directory-not-deleted
    says: {en: 'a node cannot delete an old directory below data/', zh: '节点无法删除 data/ 下的旧目录'}
    reason: '^.*(?:Unable to|Cannot) delete (?:file|directory):? \S{0,300}(?:protocol[/\\]raft|derby-data|tenant-config-data)'
    trouble:
      severity: critical
      title: {en: '{node} cannot delete an old directory below data/', zh: '{node} 无法删除 data/ 下的旧目录'}
      cause: {en: 'Another process has files there open, as on Windows and NFS, or they belong to another user.', zh: '其他进程占用了其中的文件（常见于 Windows 和 NFS），或文件属于其他用户。'}
      remedy: {en: 'End other Nacos processes (jps -l), correct the owner (chown -R USER data), and start again.', zh: '结束其他 Nacos 进程（jps -l），修正属主（chown -R 用户 data），然后重新启动。'}
    source: {class: 'DiskUtils', versions: '>=1.3.0'}
    samples:
      - line: 'java.io.IOException: Unable to delete file: /home/nacos/data/tenant-config-data/dev/DEFAULT_GROUP/orders.yml'
      - line: 'Unable to delete file derby-data'
      - line: 'Unable to delete file protocol/raft'
      - line: 'Unable to delete directory protocol/raft'
      - line: 'Cannot delete file protocol/raft'
  - id: reasons-core-storage.data-gone
    says: {en: 'a directory below data/protocol is gone', zh: 'data/protocol 下的目录已不存在'}
    reason: '^.*FileNotFoundException: \S{0,300}[/\\]data[/\\]protocol[/\\]\S{1,300}\.tmp \((?:No such file or directory|没有那个文件或目录|系统找不到指定的路径)'
    trouble:
      severity: critical
      lasting: true
      title: {en: 'the directory data/protocol vanished while {node} ran', zh: '{node} 运行期间 data/protocol 目录消失了'}
      cause: {en: 'Somebody deleted or moved it, or the whole installation, or its volume was unmounted.', zh: '有人删除或移动了该目录或整个安装目录，也可能是其存储卷被卸载。'}
      remedy: {en: 'Check that the installation and its data/ are there, then start {node} again. Stop a node before you move its files.', zh: '确认安装目录及其 data/ 仍然存在，然后重新启动 {node}。移动节点的文件前请先停止节点。'}
    source: {class: 'LocalRaftMetaStorage', versions: '>=1.3.0'}
    samples:
      - line: 'java.io.FileNotFoundException: /opt/nacos/data/protocol/raft/naming_service_metadata/meta-data/raft_meta.tmp (No such file or directory)'
      - line: 'java.io.FileNotFoundException: /opt/nacos/data/protocol/raft/g1/meta-data/raft_meta.tmp (没有那个文件或目录)'
      - line: 'java.io.FileNotFoundException: D:\nacos\data\protocol\raft\g1\meta-data\raft_meta.tmp (系统找不到指定的路径。)'
