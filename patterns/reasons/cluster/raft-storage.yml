# Raft data on disk: RocksDB, the log and snapshots.
patterns:
  - id: reasons-about-servers.mac-processor
    before: [reasons.native-library]
    says: {en: 'this Nacos has no library for the processor of a new Mac', zh: '该版本 Nacos 没有适用于新款 Mac 处理器的库'}
    reason: '^.*librocksdbjni.{0,300}(?:incompatible architecture|wrong architecture|no suitable image found)'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'this Nacos has no library for the processor of a new Mac (M1 and later)', zh: '该版本 Nacos 没有适用于新款 Mac 处理器（M1 及以后）的库'}
      cause: {en: 'The library that stores the raft log (RocksDB) is made for Intel in versions before 2.2.1.', zh: '2.2.1 以前的版本中，保存 Raft 日志的库（RocksDB）只支持 Intel 处理器。'}
      remedy: {en: '{if <2.2.1}Use Nacos 2.2.1 or later. To keep the old version, start it with a Java for Intel (x64): macOS runs it through Rosetta. "java -XshowSettings:properties -version" shows os.arch.{/}', zh: '{if <2.2.1}使用 Nacos 2.2.1 及以后版本。若需保留旧版本，请用 Intel（x64）版 Java 启动，macOS 会通过 Rosetta 运行。用 java -XshowSettings:properties -version 查看 os.arch。{/}'}
      unless: [unattributed]
      see: https://github.com/alibaba/nacos/issues/7152
    source: {class: 'RocksDB', versions: '1.3.0–2.2.0'}
    samples:
      - line: 'Caused by: java.lang.UnsatisfiedLinkError: /private/var/folders/q0/n/T/librocksdbjni4864.jnilib: dlopen(/private/var/folders/q0/n/T/librocksdbjni4864.jnilib, 0x0001): tried: ''/private/var/folders/q0/n/T/librocksdbjni4864.jnilib'' (mach-o file, but is an incompatible architecture (have ''x86_64'', need ''arm64''))'
      - line: 'java.lang.UnsatisfiedLinkError: /private/var/folders/67/q/T/librocksdbjni7987.jnilib: dlopen(/private/var/folders/67/q/T/librocksdbjni7987.jnilib, 1): no suitable image found.  Did find:'
      - line: '/private/var/folders/67/q/T/librocksdbjni7987.jnilib: mach-o, but wrong architecture'
    refuses:
      - 'java.lang.UnsatisfiedLinkError: /tmp/librocksdbjni62965.so: cannot open shared object file: No such file or directory (Possible cause: can''t load AMD 64-bit .so on a AARCH64-bit platform)'
  - id: reasons-core-storage.after-upgrade
    says: {en: 'a node cannot clean up raft data that an older version wrote', zh: '节点无法整理旧版本写下的 Raft 数据'}
    reason: '^.*Compaction number of input keys does not match number of keys processed'
    trouble:
      severity: critical
      lasting: true
      title: {en: '{node} cannot clean up raft data that an older version wrote', zh: '{node} 无法整理旧版本写下的 Raft 数据'}
      cause: {en: 'The newer RocksDB counts deleted entries in another way than the one that made these files. It then refuses to write, and that raft group stops on this node.', zh: '新版 RocksDB 对已删除记录的计数方式与旧版不同，校验不通过后拒绝写入，该 Raft 组在本节点停止工作。'}
      remedy: {en: 'Restart {node}.', zh: '重启 {node}。'}
      last-resort: {risk: raft-node, en: 'If the error comes back', zh: '若错误再次出现'}
      unless: [unattributed]
      see: https://github.com/alibaba/nacos/issues/14699
    source: {class: 'RocksDB', versions: '>=2.4'}
    samples:
      - line: 'org.rocksdb.RocksDBException: Compaction number of input keys does not match number of keys processed.'
      - line: 'Caused by: org.rocksdb.RocksDBException: Compaction number of input keys does not match number of keys processed.'
  - id: reasons-core-storage.end-before-start
    before: [reasons-core-storage.storage-rights]
    says: {en: 'a mistake of the raft library stopped a raft group on a node', zh: 'Raft 库的缺陷使节点上的一个 Raft 组停止'}
    reason: '^.*RocksDBException: (?:Invalid argument: )?end key comes before start key'
    trouble:
      severity: critical
      lasting: true
      title: {en: 'a bug in the raft library stopped a raft group on {node}', zh: 'Raft 库的缺陷使 {node} 上的一个 Raft 组停止'}
      cause: {en: 'The node had log entries that the new leader does not know. When it dropped all of them, the library asked its storage for something impossible.', zh: '节点上有新 Leader 不认识的日志。全部删除这些日志时，该库向存储发出了无效的请求。'}
      remedy: {en: 'Restart {node}.', zh: '重启 {node}。'}
      last-resort: {risk: raft-node, en: 'If the error comes back', zh: '若错误再次出现'}
      unless: [unattributed]
      see: https://github.com/sofastack/sofa-jraft/issues/1187
    source: {class: 'JRaft, RocksDB', versions: '2.2.3–3.x'}
    samples:
      - line: 'org.rocksdb.RocksDBException: Invalid argument: end key comes before start key'
      - line: 'org.rocksdb.RocksDBException: Invalid argument: end key comes before start key'
  - id: reasons-core-storage.rocksdb-too-new
    before: [reasons-core-storage.rocksdb-interrupted, reasons-start.raft-damaged]
    says: {en: 'the raft data of a node were written by a newer version of Nacos', zh: '节点的 Raft 数据由更高版本的 Nacos 写入'}
    reason: '^.*(?:Unknown Footer version|newer version of RocksDB\?|RocksDBException:.{0,40} unknown (?:WriteBatch|checksum type)|VersionEdit: )'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the raft data of {node} were written by a newer version of Nacos', zh: '{node} 的 Raft 数据由更高版本的 Nacos 写入'}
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
    before: [reasons-operating.emulated, reasons-start.disk-broken, reasons-start.raft-taken]
    says: {en: 'the file system of a node cannot lock files, so raft does not start', zh: '节点的文件系统不支持文件锁，Raft 无法启动'}
    reason: '^.*(?:RocksDBException: lock ?: ?/\S{1,300}LOCK: |While lock file: \S{1,300}LOCK: (?:No locks available|Operation not supported|Function not implemented|Input/output error|Stale file handle))'
    trouble:
      severity: critical
      title: {en: 'the file system of {node} cannot lock files, so raft does not start', zh: '{node} 的文件系统不支持文件锁，Raft 无法启动'}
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
    says: {en: 'another process on this Windows host uses the raft data', zh: '本机（Windows）另一个进程正在使用 Raft 数据'}
    reason: '^.*Failed to create lock file: (?<name>[^\s''":]{0,3}:?[^:''"]{1,300}LOCK)'
    trouble:
      severity: critical
      title: {en: 'another process on this Windows host uses the raft data: {name}', zh: '本机另一个进程正在使用 Raft 数据：{name}'}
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
    before: [reasons-core-storage.storage-rights]
    says: {en: 'a node cannot make the directory for its raft data', zh: '节点无法创建 Raft 数据目录'}
    reason: '^.*(?:RocksDBException: .{0,60}(?:Failed to create (?:a )?dir|While mkdir if missing|While opendir)|Fail to create directory (?:for )?\S{0,200}protocol[/\\]raft)'
    trouble:
      severity: critical
      title: {en: '{node} cannot create the directory for its raft data', zh: '{node} 无法创建 Raft 数据目录'}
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
    before: [reasons-core-storage.storage-full]
    says: {en: 'a node may not write to its raft data', zh: '节点没有写入 Raft 数据的权限'}
    reason: '^.*RocksDBException: .{0,20}While [^:]{3,60}: \S{1,300}: (?:Permission denied|Read-only file system|Operation not permitted)'
    trouble:
      severity: critical
      lasting: true
      title: {en: '{node} is not allowed to write to its raft data', zh: '{node} 没有写入 Raft 数据的权限'}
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
    before: [reasons-core-storage.storage-files, reasons-operating.disk-full, reasons.disk-full]
    says: {en: 'the disk of a node is full, so raft cannot write', zh: '节点的磁盘已满，Raft 无法写入'}
    reason: '^.*RocksDBException: .{0,400}(?:No space left on device|Disk quota exceeded|磁盘空间不足|not enough space on the disk)'
    trouble:
      severity: critical
      lasting: true
      title: {en: 'the disk of {node} is full, so raft cannot write', zh: '{node} 的磁盘已满，Raft 无法写入'}
      cause: {en: 'A raft group stops permanently when it cannot write, even if there is room again later.', zh: 'Raft 组写入失败后会停止工作，即使之后磁盘有了空间也不会自行恢复。'}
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
    before: [reasons-core-storage.files-deleted]
    says: {en: 'a node may not open enough files for its raft data', zh: '节点可打开的文件数不足，无法读写 Raft 数据'}
    reason: '^.*RocksDBException: .{0,400}Too many open files'
    trouble:
      severity: critical
      lasting: true
      title: {en: '{node} cannot open enough files for its raft data', zh: '{node} 可打开的文件数不足，无法读写 Raft 数据'}
      cause: {en: 'The system allows this process too few open files; connections of clients count too.', zh: '系统允许该进程打开的文件数过少，客户端连接也计算在内。'}
      remedy: {en: '"cat /proc/PID/limits" shows the limit. Raise it to 65535: ulimit -n 65535 before the start, LimitNOFILE=65535 in a systemd unit, --ulimit nofile=65535 in Docker. Then restart {node}.', zh: '用 cat /proc/PID/limits 查看限制，并调到 65535：启动前执行 ulimit -n 65535，systemd 使用 LimitNOFILE=65535，Docker 使用 --ulimit nofile=65535。然后重启 {node}。'}
      unless: [unattributed]
    source: {class: 'RocksDB', versions: 'all'}
    samples:
      - line: 'org.rocksdb.RocksDBException: While open a file for appending: /home/nacos/data/protocol/raft/nacos_config/log/000005.dbtmp: Too many open files'
  - id: reasons-core-storage.files-deleted
    before: [reasons-core-storage.log-unreadable, reasons-server.raft-storage, reasons-start.raft-damaged]
    says: {en: 'files of the raft data of a node are missing', zh: '节点的 Raft 数据文件缺失'}
    reason: '^.*RocksDBException: (?!IO error: No such file or directory: While open)(?!Can.t access).{0,400}(?:NewSequentialFile.{0,300}MANIFEST-\d{1,9}: (?!Access is denied|拒绝访问|The process cannot|另一个程序)|No such file or directory|系统找不到指定的(?:文件|路径)|cannot find the (?:file|path) specified)'
    trouble:
      severity: critical
      lasting: true
      title: {en: 'files of the raft data of {node} are missing', zh: '{node} 的 Raft 数据文件缺失'}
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
      - line: 'RocksDBException: cannot find the path specified'
      - line: 'RocksDBException: D:\nacos\data\protocol\raft\naming_service_metadata\log: 系统找不到指定的路径'
    refuses:
      - 'RocksDBException: Failed to open NewSequentialFileE:\nacos\log/MANIFEST-000004: Access is denied.'
      - 'RocksDBException: Failed to open NewSequentialFileE:\nacos\log/MANIFEST-000004: 拒绝访问。'
      - 'RocksDBException: Failed to open NewSequentialFileE:\nacos\log/MANIFEST-000004: The process cannot access the file'
      - 'RocksDBException: Failed to open NewSequentialFileE:\nacos\log/MANIFEST-000004: 另一个程序正在使用此文件'

  - id: reasons-core-storage.storage-damaged
    says: {en: 'the raft data of a node are damaged', zh: '节点的 Raft 数据已损坏'}
    reason: '^.*(?:block checksum mismatch: |RocksDBException: CURRENT file (?:corrupted|does not end)|RocksDBException: (?:Bad table magic number|truncated block read|file is too short)|RocksDBException: Can''t access /\d{1,9}\.sst)'
    trouble:
      severity: critical
      title: {en: 'the raft data of {node} are damaged', zh: '{node} 的 Raft 数据已损坏'}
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
    says: {en: 'the raft data of a node are incomplete or not those of Nacos', zh: '节点的 Raft 数据不完整，或不是 Nacos 的数据'}
    reason: '^.*(?:Column famil(?:y not found|ies not opened): |You have to open all column families)'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the raft data of {node} are incomplete or do not belong to Nacos', zh: '{node} 的 Raft 数据不完整，或不是 Nacos 的数据'}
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
    says: {en: 'raft on a node was asked for data after it had closed its files', zh: '节点的 Raft 关闭文件后仍收到读写请求'}
    reason: '^.*(?:RocksDBException: .{0,20}Shutdown in progress|DB not initialized or destroyed)'
    trouble:
      severity: notice
      unless: [starting]
      title: {en: 'raft on {node} was asked for data after it had closed its files', zh: '{node} 的 Raft 关闭文件后仍收到读写请求'}
      cause: {en: 'That is normal while the server stops. At any other time the raft group has not started or has ended.', zh: '停止服务时属正常。其他时候说明该 Raft 组未能启动或已停止。'}
      remedy: {en: 'Unless the server was being stopped, look for the first ERROR in logs/alipay-jraft.log and restart the node.', zh: '若并非正在停止服务，请查看 logs/alipay-jraft.log 中的第一个 ERROR，并重启该节点。'}
    source: {class: 'RocksDB, JRaft', versions: 'all'}
    samples:
      - line: 'org.rocksdb.RocksDBException: Shutdown in progress'
      - line: 'DB not initialized or destroyed in data path: /home/nacos/data/protocol/raft/naming_persistent_service/log.'
      - line: 'DB not initialized or destroyed.'
  - id: reasons-core-storage.storage-not-opened
    says: {en: 'a node cannot open its raft log, so raft does not start', zh: '节点无法打开 Raft 日志，Raft 没有启动'}
    reason: '^.*(?:Fail to init RocksDBLogStorage|Fail to init log ?[sS]torage|Fail to init log manager|Node \S{1,200} initLogStorage failed)'
    trouble:
      severity: notice
      wraps: true
      title: {en: '{node} cannot open its raft log, so raft does not start', zh: '{node} 无法打开 Raft 日志，Raft 没有启动'}
      cause: {en: 'Another Nacos process has the files open, the directory belongs to another user, or a file is damaged after a hard stop.', zh: '另一个 Nacos 进程占用了文件、目录属于其他用户，或强制停止后文件损坏。'}
      remedy: {en: 'The line "RocksDBException" below it or before it in logs/alipay-jraft.log says which. Look for a second process first: ps -ef | grep nacos', zh: 'logs/alipay-jraft.log 中该行附近的 RocksDBException 说明具体原因。先检查是否有第二个进程：ps -ef | grep nacos'}
    source: {class: 'JRaft', versions: '>=1.3.0'}
    samples:
      - line: '2026-03-01 10:00:00,123 ERROR Fail to init RocksDBLogStorage, path=/home/nacos/data/protocol/raft/naming_persistent_service_v2/log.'
      - line: '2026-03-01 10:00:00,123 ERROR Node <nacos_config/10.0.0.4:7848> initLogStorage failed.'
      - line: 'Fail to init logStorage'
      - line: 'Fail to init log manager'
  - id: reasons-core-storage.log-unreadable
    before: [reasons-core-storage.log-not-written]
    says: {en: 'a node cannot read an entry of its raft log', zh: '节点无法读取 Raft 日志中的记录'}
    reason: '^.*(?:Bad log entry format for index=|Corrupted log entry received from leader|The log entry is corrupted, index=|Fail to get entry at index=|Corrupted LogStorage|Fail to get log entry at index )'
    trouble:
      severity: critical
      lasting: true
      title: {en: '{node} cannot read an entry of its raft log', zh: '{node} 无法读取 Raft 日志中的记录'}
      cause: {en: 'The log in data/protocol/raft is damaged, usually after a power failure, a full disk, or on a network drive.', zh: 'data/protocol/raft 中的日志已损坏，多因断电、磁盘写满或使用网络存储。'}
      remedy: {en: 'Restart {node}. If it is the leader, another node then takes over.', zh: '重启 {node}。若它是 Leader，其他节点会接任。'}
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
    before: [reasons-core-storage.truncated-applied]
    says: {en: 'a node cannot change its raft log on disk', zh: '节点无法修改磁盘上的 Raft 日志'}
    reason: '^.*(?:\*\*Critical error\*\*, fail to appendEntries|Execute batch failed with (?:rocksdb|io) exception|Fail to append entry\.|Fail to save first log index |Fail to truncate(?:Prefix|Suffix) |Fail to reset next log index)'
    trouble:
      severity: critical
      lasting: true
      title: {en: '{node} cannot change its raft log on disk', zh: '{node} 无法修改磁盘上的 Raft 日志'}
      cause: {en: 'The disk is full, slow or faulty, or files in data/protocol/raft were removed while Nacos ran. The raft group stops on this node.', zh: '磁盘已满、过慢或故障，或运行期间 data/protocol/raft 中的文件被删除。该 Raft 组在本节点停止工作。'}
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
    says: {en: 'a node cannot read or make its file raft_meta, so raft does not start', zh: '节点无法读取或创建 raft_meta 文件，Raft 没有启动'}
    reason: '^.*(?:Fail to load raft meta storage|Fail to init meta storage|init(?:Meta|RaftMeta)Storage failed|init meta storage failed|Fail to mkdir \S{0,200}meta-data)'
    trouble:
      severity: critical
      title: {en: '{node} cannot read or create its file raft_meta, so raft does not start', zh: '{node} 无法读取或创建 raft_meta 文件，Raft 没有启动'}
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
    before: [reasons-core-storage.data-gone]
    says: {en: 'the raft data of a node contradict those of the leader', zh: '节点的 Raft 数据与 Leader 不一致'}
    reason: '^.*(?:FATAL ERROR: Can''t truncate logs before appliedId|declares that log at index=0 doesn''t match)'
    trouble:
      severity: critical
      lasting: true
      title: {en: 'the raft data of {node} contradict those of the leader', zh: '{node} 的 Raft 数据与 Leader 不一致'}
      cause: {en: 'data/protocol/raft was deleted or restored from a backup on one or more nodes, so the leader has fewer entries than this node has already applied.', zh: '某些节点的 data/protocol/raft 被删除或从备份恢复，Leader 上的数据比本节点已执行的还少。'}
      remedy: {en: 'Decide which node has the right data: compare the persistent services in the consoles of all nodes.', zh: '先确定哪个节点的数据正确：在各节点控制台比较持久化服务。'}
      last-resort: {risk: raft-node, en: 'If the leader has the right data', zh: '若 Leader 的数据正确'}
    source: {class: 'JRaft', versions: '>=1.3.0'}
    samples:
      - line: '2026-03-01 10:00:00,123 ERROR FATAL ERROR: Can''t truncate logs before appliedId=LogId [index=5, term=1], lastIndexKept=4'
      - line: '2026-03-01 10:00:00,123 ERROR Peer=10.0.0.5:7848 declares that log at index=0 doesn''t match, which is not supposed to happen, groupId=nacos_config'
  - id: reasons-core-storage.snapshot-not-copied
    says: {en: 'a node cannot fetch the raft data from the leader', zh: '节点无法从 Leader 获取 Raft 数据'}
    reason: '^.*(?:Fail to install snapshot at peer=(?<peer>[^\s,]{3,120})|Fail to copy snapshot from |Fail to copy from: remote|Register DownloadingSnapshot failed: fail to copy|Fail to find reader=|Fail to start copy job)'
    trouble:
      severity: warning
      title: {en: 'a node cannot fetch the raft data from the leader', zh: '节点无法从 Leader 获取 Raft 数据'}
      cause: {en: 'The copy broke off: the connection was cut, the leader changed meanwhile, or the disk of the receiver is full. Raft tries again by itself.', zh: '复制中断：连接断开、期间 Leader 变更，或接收节点磁盘已满。Raft 会自动重试。'}
      remedy: {en: 'Wait two minutes. If it continues, check "df -h" on the receiving node, and check that it reaches port 7848 of the leader: nc -vz LEADER 7848', zh: '等待两分钟。若持续出现，在获取数据的节点上检查 df -h，并确认能访问 Leader 的 7848 端口：nc -vz LEADER 7848'}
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
    says: {en: 'the leader offered raft data that this node already has', zh: 'Leader 发来的 Raft 快照本节点已经具备'}
    reason: '^.*(?:Installing snapshot is older than local snapshot|Loading a stale snapshot|discards an stale snapshot|snapshot is not newer, request lastIncludedIndex)'
    harmless: true
    trouble:
      severity: notice
      title: {en: 'the leader offered raft data that this node already has', zh: 'Leader 发来的 Raft 快照本节点已经具备'}
      cause: {en: 'That happens after a change of the leader and does no harm.', zh: '更换 Leader 后会出现，没有影响。'}
      remedy: {en: 'Nothing to do.', zh: '无需处理。'}
    source: {class: 'JRaft', versions: '>=1.3.0'}
    samples:
      - line: 'Status[ESTALE<1011>: Installing snapshot is older than local snapshot]'
      - line: 'Status[ESTALE<1011>: Loading a stale snapshot last_applied_index=9 last_applied_term=1 snapshot_index=5 snapshot_term=1]'
      - line: 'discards an stale snapshot'
      - line: 'snapshot is not newer, request lastIncludedIndex'
  - id: reasons-core-storage.snapshot-nothing
    says: {en: 'a node could not save one part of its raft data', zh: '节点未能保存部分 Raft 数据快照'}
    reason: '^.*There was an error saving the snapshot(?!.{0,300}(?:No space left|Permission denied|Read-only))'
    trouble:
      severity: notice
      title: {en: '{node} could not save one part of its raft data', zh: '{node} 未能保存部分 Raft 数据快照'}
      cause: {en: 'The disk is full or data/protocol/raft cannot be written. The raft log grows until a snapshot works again.', zh: '磁盘已满或 data/protocol/raft 不可写。在快照成功之前，Raft 日志会持续增长。'}
      remedy: {en: 'See "df -h" and "ls -ld data/protocol/raft". The exception after this line names the file.', zh: '检查 df -h 和 ls -ld data/protocol/raft。该行之后的异常会指出具体文件。'}
    source: {class: 'NacosStateMachine', versions: '>=1.4.0'}
    samples:
      - line: '2026-03-01 10:00:00,123 ERROR There was an error saving the snapshot , error : java.io.IOException: a, operation : com.alibaba.nacos.naming.core.v2.metadata.ServiceMetadataSnapshotOperation'
    refuses:
      - 'There was an error saving the snapshot , error : java.io.IOException: No space left on device, operation : a'
      - 'There was an error saving the snapshot , error : java.io.FileNotFoundException: /home/nacos/data/a (Permission denied), operation : a'
      - 'There was an error saving the snapshot , error : java.io.IOException: Read-only file system, operation : a'
  - id: reasons-core-storage.rocksdb-interrupted
    before: [reasons.disk-full]
    says: {en: 'Nacos could not load its storage library, RocksDB', zh: 'Nacos 无法加载存储库 RocksDB'}
    reason: '^.*Unable to load the RocksDB shared library'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'Nacos could not load its storage library, RocksDB', zh: 'Nacos 无法加载存储库 RocksDB'}
      cause: {en: 'The temporary directory is full, not writable, or does not allow programs to run from it (noexec).', zh: '临时目录已满、不可写，或不允许从中执行程序（noexec）。'}
      remedy: {en: 'Use another directory: create /home/nacos/tmp and start with JAVA_OPT=-Djava.io.tmpdir=/home/nacos/tmp bash bin/startup.sh', zh: '改用其他目录：先创建 /home/nacos/tmp，再以 JAVA_OPT=-Djava.io.tmpdir=/home/nacos/tmp bash bin/startup.sh 启动。'}
      unless: [unattributed]
    source: {class: 'RocksDB', versions: 'all'}
    samples:
      - line: 'java.lang.RuntimeException: Unable to load the RocksDB shared libraryjava.io.IOException: No space left on device'
      - line: 'Caused by: java.lang.RuntimeException: Unable to load the RocksDB shared librarynull'
  - id: reasons-core-storage.snapshot-not-opened
    says: {en: 'a node cannot open its own snapshot of raft', zh: '节点无法打开自身的 Raft 快照'}
    reason: '^.*(?:open SnapshotReader failed|No such path \S{1,300} for snapshot reader|EIO<\d{1,6}>: (?:Fail to open snapshot|Fail to load meta from|Fail to generate uri for snapshot)|Fail to init reader for path )'
    trouble:
      severity: warning
      title: {en: '{node} cannot open its own snapshot of raft', zh: '{node} 无法打开自身的 Raft 快照'}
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
    says: {en: 'a part of the raft library does not fit the rest', zh: 'Raft 库的组件之间不匹配'}
    reason: '^.*ServiceConfigurationError: com\.alipay\.sofa\.jraft\.(?<name>[\w.]{1,100}): '
    trouble:
      severity: critical
      title: {en: 'a part of the raft library does not fit the rest', zh: 'Raft 库的组件之间不匹配'}
      cause: {en: 'Jars of two versions of jraft are in the class path, mostly in plugins/ or after unpacking a new Nacos over an old one.', zh: '类路径中有两个版本的 JRaft，多位于 plugins/，或因新版 Nacos 解压到了旧目录。'}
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
    before: [reasons-java-spring.file-missing]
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
  - id: reasons-frames.rocksdb-open
    before: [reasons-frames.rocksdb]
    says: {en: 'Nacos cannot open RocksDB, in which raft keeps its log', zh: 'Nacos 无法打开保存 Raft 日志的 RocksDB'}
    reason: '^.*\bat org\.rocksdb\.RocksDB\.open\('
    trouble:
      severity: critical
      topics: [nacos]
      wraps: true
      title: {en: 'Nacos cannot open RocksDB, in which raft keeps its log', zh: 'Nacos 无法打开保存 Raft 日志的 RocksDB'}
      cause: {en: 'The files in data/protocol/raft are damaged, not writable, or in use by another Nacos. On Windows a path with Chinese characters fails too.', zh: 'data/protocol/raft 中的文件损坏、不可写，或被另一个 Nacos 占用；Windows 上路径含中文也会失败。'}
      remedy: {en: 'Check that no other Nacos uses this data directory, that it is writable, and that its path is plain ASCII. Then read the message of the RocksDBException.', zh: '确认没有其他 Nacos 使用该数据目录、目录可写且路径不含中文，然后查看 RocksDBException 的消息。'}
      last-resort: {risk: raft-node, en: 'Only if the log says that files are damaged', zh: '仅当日志提示文件损坏时'}
      unless: [unattributed]
    source: {class: 'RocksDB', versions: 'all'}
    samples:
      - line: 'at org.rocksdb.RocksDB.open(Native Method)'

  - id: reasons-frames.rocksdb
    before: [reasons-frames.raft]
    says: {en: 'Nacos cannot open RocksDB, in which raft keeps its log', zh: 'Nacos 无法打开 Raft 日志所用的 RocksDB'}
    reason: '^.*\bat org\.rocksdb\.(?:RocksDB\.(?:loadLibrary|<clinit>)|NativeLibraryLoader\.\w{1,40})\('
    trouble:
      severity: critical
      topics: [nacos]
      wraps: true
      title: {en: 'Nacos cannot load RocksDB, in which raft keeps its log', zh: 'Nacos 无法加载保存 Raft 日志的 RocksDB'}
      cause: {en: 'The system lacks a library (Alpine, Windows without the Visual C++ runtime), Java is 32-bit, or an old version runs on arm64.', zh: '系统缺少依赖库（Alpine、未安装 Visual C++ 运行库的 Windows）、Java 为 32 位，或在 arm64 上运行旧版本。'}
      remedy: {en: 'Use a 64-bit Java. On Windows install the Visual C++ Redistributable (x64). On Linux use the official image or a system with glibc.', zh: '使用 64 位 Java。Windows 请安装 Visual C++ Redistributable（x64）；Linux 请使用官方镜像或带 glibc 的系统。'}
      unless: [unattributed]
    source: {class: 'RocksDB', versions: 'all'}
    samples:
      - line: 'at org.rocksdb.RocksDB.loadLibrary(RocksDB.java:66)'
      - line: 'at org.rocksdb.RocksDB.<clinit>(RocksDB.java:37)'
      - line: 'at org.rocksdb.NativeLibraryLoader.loadLibrary(NativeLibraryLoader.java:56)'
  - id: reasons-server.raft-snapshot-unwritten
    before: [reasons-server.raft-group-dead]
    says: {en: 'a node cannot write a snapshot of raft, so that group stops there', zh: '节点无法写入 Raft 快照，该组在本节点停止工作'}
    reason: '^.*(?:Fail to (?:save|do) snapshot\b|Fail to (?:create|init|sync) snapshot writer|Fail to compress snapshot|create SnapshotWriter failed)'
    trouble:
      severity: critical
      lasting: true
      title: {en: '{node} cannot write a snapshot of raft, so that group stops there', zh: '{node} 无法写入 Raft 快照，该组在本节点停止工作'}
      cause: {en: 'The disk is full, data/protocol/raft belongs to another user, or files in it were deleted while Nacos ran.', zh: '磁盘已满、data/protocol/raft 属于其他用户，或运行期间其中的文件被删除。'}
      remedy: {en: 'Check "df -h" and "ls -ld data/protocol/raft" and fix what is wrong. Then restart {node}.', zh: '检查 df -h 和 ls -ld data/protocol/raft，处理后重启 {node}。'}
      see: https://github.com/alibaba/nacos/issues/7735
    source: {class: 'JRaft', versions: '>=1.3.0'}
    samples:
      - line: 'Encountered an error=Status[EIO<1014>: Fail to save snapshot.] on StateMachine com.alibaba.nacos.core.distributed.raft.NacosStateMachine'
      - line: 'Status[EIO<1014>: Fail to do snapshot.]'
      - line: 'Fail to init snapshot writer.'
      - line: 'Encountered an error=Status[EIO<1014>: Fail to create snapshot writer.] on StateMachine'
      - line: 'Fail to sync snapshot writer path=/home/nacos/data/protocol/raft/nacos_config/snapshot/temp'
      - line: 'Status[EIO<1014>: Fail to compress snapshot at /home/nacos/data/protocol/raft/nacos_config/snapshot/temp, error is a]'
      - line: 'Status[EINVAL<1015>: snapshot_storage create SnapshotWriter failed]'
  - id: reasons-server.raft-snapshot-unreadable
    before: [reasons-server.raft-log-gap]
    says: {en: 'a node cannot read its snapshot of raft', zh: '节点无法读取 Raft 快照'}
    reason: '^.*(?:StateMachine onSnapshotLoad failed|Snapshot load failed on |Snapshot checksum failed|Fail to load snapshot|SnapshotReader load meta failed|initSnapshotStorage failed)'
    trouble:
      severity: critical
      title: {en: '{node} cannot read its snapshot of raft', zh: '{node} 无法读取 Raft 快照'}
      cause: {en: 'A file in data/protocol/raft is damaged or incomplete, usually after a hard stop or a full disk.', zh: 'data/protocol/raft 中的文件已损坏或不完整，多因异常断电或磁盘写满。'}
      remedy: {en: 'Check free space and the owner of data/, then restart {node}.', zh: '检查磁盘空间和 data/ 的属主，然后重启 {node}。'}
      last-resort: {risk: raft-node, en: 'If the error comes back', zh: '若错误再次出现'}
      see: https://github.com/alibaba/nacos/issues/11959
    source: {class: 'JRaft', versions: '>=1.3.0'}
    samples:
      - line: 'com.alipay.sofa.jraft.error.RaftException: StateMachine onSnapshotLoad failed'
      - line: 'Snapshot load failed on : com.alibaba.nacos.naming.core.v2.metadata.ServiceMetadataSnapshotOperation@1a2b'
      - line: 'java.lang.IllegalArgumentException: Snapshot checksum failed'
      - line: 'Fail to load snapshot meta /home/nacos/data/protocol/raft/nacos_config/snapshot/snapshot_9/__raft_snapshot_meta.'
      - line: 'Status[EINVAL<1015>: SnapshotReader load meta failed]'
      - line: 'Node <nacos_config/10.0.0.1:7848> initSnapshotStorage failed.'
  - id: reasons-server.raft-log-gap
    before: [reasons-server.raft-host-name]
    says: {en: 'the raft log of a node has a gap, so raft does not start', zh: '节点的 Raft 日志有缺失，Raft 无法启动'}
    reason: '^.*(?:Missing logs in \(|is initialized with inconsistent log)'
    trouble:
      severity: critical
      title: {en: 'the raft log of {node} has a gap, so raft does not start', zh: '{node} 的 Raft 日志有缺失，Raft 无法启动'}
      cause: {en: 'The log and the snapshot in data/protocol/raft do not match: one of them was deleted or restored without the other.', zh: 'data/protocol/raft 中的日志与快照不匹配：其中一个被单独删除或恢复。'}
      remedy: {en: 'Check that no cleanup job removes files below data/, then restart {node}.', zh: '确认没有清理任务删除 data/ 下的文件，然后重启 {node}。'}
      last-resort: {risk: raft-node, en: 'If the error comes back', zh: '若错误再次出现'}
    source: {class: 'JRaft', versions: '>=1.3.0'}
    samples:
      - line: 'Status[EIO<1014>: Missing logs in (0, 42)]'
      - line: 'Node <naming_instance_metadata/10.0.0.1:7848> is initialized with inconsistent log, status=a'
  - id: reasons-server.raft-storage
    before: [reasons-server.raft-group-dead]
    says: {en: 'a node cannot write its raft log', zh: '节点无法写入 Raft 日志'}
    reason: '^.*(?:Failed operation in LogStorage|RaftException: ERROR_TYPE_LOG\b|Fail to append log entries|Fail to save raft meta|RocksDBException: While (?!lock file))'
    trouble:
      severity: critical
      lasting: true
      follows: [reasons-core-storage.data-gone, reasons.out-of-memory]
      title: {en: '{node} cannot write its raft log', zh: '{node} 无法写入 Raft 日志'}
      cause: {en: 'The disk failed or is full, a network drive (NFS, OSS) lost a file, or several nodes write to one directory.', zh: '磁盘故障或已满、网络存储（NFS、OSS）丢失文件，或多个节点写入同一目录。'}
      remedy: {en: 'Give each node a data/ directory of its own, on a local disk or block storage. Then restart {node}.', zh: '为每个节点配置独立的 data/ 目录，放在本地磁盘或块存储上，然后重启 {node}。'}
      see: https://github.com/alibaba/nacos/issues/7237
    source: {class: 'JRaft, RocksDB', versions: '>=1.3.0'}
    samples:
      - line: 'com.alipay.sofa.jraft.error.RaftException: ERROR_TYPE_LOG'
      - line: 'Encountered an error=Status[EIO<1014>: Failed operation in LogStorage] on StateMachine'
      - line: 'Status[EIO<1014>: Fail to append log entries]'
      - line: 'Error [type=ERROR_TYPE_META, status=Status[EIO<1014>: Fail to save raft meta, path=/home/nacos/data/protocol/raft/naming_persistent_service/meta-data]]'
      - line: 'org.rocksdb.RocksDBException: While fdatasync: /home/nacos/data/protocol/raft/naming_service_metadata/log/000042.log: Bad file descriptor'
    refuses:
      - 'org.rocksdb.RocksDBException: While lock file: /home/nacos/data/protocol/raft/nacos_config/log/LOCK: Resource temporarily unavailable'
  - id: reasons-start.rocksdb-windows
    before: [reasons-start.rocksdb-musl]
    says: {en: 'Windows lacks a library that Nacos needs', zh: 'Windows 缺少 Nacos 所需的运行库'}
    reason: '^.*(?:LinkError: [A-Z]:\\[^:]{0,200}librocksdbjni\w{0,30}(?:\.dll)?\W{0,4}$|librocksdbjni.{0,200}(?:dependent libraries|找不到指定的模块)|Can''t find dependent libraries\W{0,8}$)'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'Windows lacks a library that Nacos needs', zh: 'Windows 缺少 Nacos 所需的运行库'}
      cause: {en: 'RocksDB, in which raft keeps its log, needs the runtime of Visual C++.', zh: 'Raft 用来保存日志的 RocksDB 依赖 Visual C++ 运行库。'}
      remedy: {en: 'Install the Microsoft Visual C++ Redistributable for Visual Studio 2015 to 2022 (x64), then start Nacos again with a 64-bit Java.', zh: '安装 Microsoft Visual C++ Redistributable 2015-2022（x64），然后用 64 位 Java 重新启动 Nacos。'}
      unless: [unattributed]
      see: https://github.com/alibaba/nacos/issues/12791
    source: {class: 'RocksDB', versions: '>=1.3.0'}
    samples:
      - line: 'java.lang.UnsatisfiedLinkError: D:\Temp\librocksdbjni1234.dll'
      - line: 'java.lang.UnsatisfiedLinkError: D:\Temp\librocksdbjni12'
      - line: 'Can''t find dependent libraries'
      - line: 'librocksdbjni ... dependent libraries'
      - line: 'java.lang.UnsatisfiedLinkError: C:\Temp\librocksdbjni4711.dll: Can''t find dependent libraries'
      - line: 'java.lang.UnsatisfiedLinkError: C:\Temp\librocksdbjni4711.dll: 找不到指定的模块。'
  - id: reasons-start.rocksdb-musl
    before: [reasons-start.rocksdb-not-executable]
    says: {en: 'the system lacks a library that the program needs', zh: '系统缺少程序所需的库'}
    reason: '^.*(?:librocksdbjni.{0,200}(?:libstdc\+\+|GLIBC|libgcc|symbol not found)|Error loading shared library |libstdc\+\+\.so\.6: cannot open)'
    trouble:
      severity: critical
      title: {en: 'the system lacks a library that the program needs', zh: '系统缺少程序所需的库'}
      cause: {en: 'RocksDB, in which raft keeps its log, needs glibc and libstdc++. Alpine and other small images have neither, and old systems have versions that are too old.', zh: 'Raft 用来保存日志的 RocksDB 依赖 glibc 和 libstdc++。Alpine 等精简镜像没有，老系统的版本过低。'}
      remedy: {en: 'Install the library that the line names. On Alpine, on which some official images are built too: apk add libstdc++ gcompat. Or take a newer image, or one with glibc (Debian, Ubuntu).', zh: '安装该行指出的库。Alpine（部分官方镜像也基于它）上执行 apk add libstdc++ gcompat；或换用更新的镜像，或带 glibc 的镜像（Debian、Ubuntu）。'}
      unless: [application]
      see: https://github.com/nacos-group/nacos-docker/pull/452
    source: {class: 'RocksDB', versions: '>=1.3.0'}
    samples:
      - line: 'librocksdbjni123.so: libstdc++.so.6 is missing'
      - line: 'libstdc++.so.6: cannot open'
      - line: 'java.lang.UnsatisfiedLinkError: /tmp/librocksdbjni4711.so: Error loading shared library ld-linux-x86-64.so.2: No such file or directory'
      - line: '/tmp/librocksdbjni4711.so: libstdc++.so.6: cannot open shared object file'
      - line: '/tmp/librocksdbjni4711.so: /lib64/libc.so.6: version `GLIBC_2.17 not found'
      - line: '/tmp/librocksdbjni4711.so: libgcc_s.so.1 is absent'
      - line: 'Error relocating /tmp/librocksdbjni4711.so: __memcpy_chk: symbol not found'
      - line: 'Error loading shared library ld-linux-x86-64.so.2: No such file or directory'
  - id: reasons-start.rocksdb-not-executable
    before: [reasons-start.processor]
    says: {en: 'Nacos may not run a library from /tmp', zh: 'Nacos 无法执行 /tmp 中的库文件'}
    reason: '^.*(?:librocksdbjni.{0,200}(?:failed to map segment from shared object|Operation not permitted|Permission denied)| shared object: (?:Permission denied|Operation not permitted))'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'Nacos is not allowed to load a library from /tmp', zh: 'Nacos 无法执行 /tmp 中的库文件'}
      cause: {en: 'At its start it unpacks the library of RocksDB there, but the directory is mounted noexec, or the system does not allow new files to run.', zh: '启动时会把 RocksDB 的库解压到该目录，但它以 noexec 挂载，或系统禁止执行新文件。'}
      remedy: {en: 'Start it with -Djava.io.tmpdir=/home/nacos/tmp (add it to JAVA_OPT), a directory from which programs may run. Or: mount -o remount,exec /tmp. In a container also check its security settings (SELinux, seccomp).', zh: '在 JAVA_OPT 中加入 -Djava.io.tmpdir=/home/nacos/tmp，指向允许执行程序的目录；或执行 mount -o remount,exec /tmp。容器中还需检查安全设置（SELinux、seccomp）。'}
      unless: [unattributed]
      see: https://github.com/alibaba/nacos/issues/9057
    source: {class: 'RocksDB', versions: '>=1.3.0'}
    samples:
      - line: 'segment from shared object: Permission denied'
      - line: 'segment from shared object: Operation not permitted'
      - line: 'java.lang.UnsatisfiedLinkError: /tmp/librocksdbjni4711.so: /tmp/librocksdbjni4711.so: failed to map segment from shared object'
      - line: '/tmp/librocksdbjni4711.so: Operation not permitted'
      - line: '/tmp/librocksdbjni4711.so: Permission denied'
  - id: reasons-start.processor
    before: [reasons-start.crash-rocksdb-windows]
    says: {en: 'a program or image is not built for the processor of this host', zh: '程序或镜像不是为本机处理器构建的'}
    reason: '^.*(?:Can''t load \S{2,10} \d\d-bit \.\w{2,5} on an? |can''t load \S{2,10} \d\d-bit \.so on a|librocksdbjni\S{0,80} was not found inside JAR|qemu-\w{3,12}: (?:Could not open ''/lib\S{0,40}/ld-|uncaught target signal)|rosetta error: failed to open elf|wrong ELF class|[Ee]xec format error)'
    trouble:
      severity: critical
      title: {en: 'a program or image is not built for the processor of this host', zh: '程序或镜像不是为本机处理器构建的'}
      cause: {en: 'The image or a library was built for another processor type: amd64 is not arm64. The RocksDB of early versions supports only amd64.', zh: '镜像或库面向其他架构：amd64 与 arm64 不通用。早期版本自带的 RocksDB 只支持 amd64。'}
      remedy: {en: 'Compare "uname -m" with the platform of the image; of other programs, such as r-nacos, take a newer tag or another variant. For Nacos: use the image for this processor (on arm64 nacos/nacos-server:v2.2.0-slim or later) and a Java made for it. In Kubernetes the same goes for the init container (peer-finder). On Windows for Arm, RocksDB has no library: run Nacos with an x64 Java, or in WSL or Docker.', zh: '对比 uname -m 与镜像的平台；r-nacos 等其他程序请换用更新的标签或其他变体。若是 Nacos：使用适合本机处理器的镜像（arm64 为 nacos/nacos-server:v2.2.0-slim 及以后）以及对应架构的 Java。Kubernetes 中的 init 容器（peer-finder）也是如此。Arm 版 Windows 上没有可用的 RocksDB 库：请用 x64 的 Java 运行，或改在 WSL、Docker 中运行。'}
      see: https://github.com/alibaba/nacos/issues/12995
    source: {class: 'RocksDB, JVM', versions: 'all'}
    samples:
      - line: 'java.lang.UnsatisfiedLinkError: C:\Temp\x.dll: Can''t load AMD 64-bit .dll on a ARM 64-bit platform'
      - line: '/tmp/x.so: cannot open shared object file (Possible cause: can''t load AMD 64-bit .so on a AARCH64-bit platform)'
      - line: 'java.lang.RuntimeException: librocksdbjni-linux-aarch64.so was not found inside JAR.'
      - line: '/tmp/x.so: wrong ELF class: ELFCLASS64'
      - line: 'exec /bin/bash: exec format error'
      - line: 'qemu-aarch64: Could not open ''/lib/ld-linux-aarch64.so.1'': No such file or directory'
      - line: 'qemu-x86_64: uncaught target signal 11'
      - line: 'rosetta error: failed to open elf at /lib64/ld-linux-x86-64.so.2'
  - id: reasons-start.crash-rocksdb-windows
    before: [reasons-start.crash-rocksdb]
    says: {en: 'Java crashed in RocksDB, the library in which Nacos keeps its raft log', zh: 'Java 在 RocksDB（Nacos 保存 Raft 日志的库）中崩溃'}
    reason: '^.*\bC {1,3}\[librocksdbjni[\w-]{0,40}\.dll\+0x'
    trouble:
      severity: critical
      topics: [nacos]
      group: crash-rocksdb
      title: {en: 'Java crashed in RocksDB, the library in which Nacos keeps its raft log', zh: 'Java 在 RocksDB（Nacos 保存 Raft 日志的库）中崩溃'}
      cause: {en: 'This build of RocksDB uses an instruction that the CPU lacks (EXCEPTION_ILLEGAL_INSTRUCTION). Old processors and virtual machines are affected.', zh: '该版本的 RocksDB 使用了 CPU 不支持的指令（EXCEPTION_ILLEGAL_INSTRUCTION），常见于较旧的处理器和虚拟机。'}
      remedy: {en: 'Use another version of Nacos, which brings another RocksDB, or a machine with a newer CPU. In a virtual machine pass the CPU features of the host through. Another Java does not help.', zh: '换一个 Nacos 版本（自带的 RocksDB 不同），或换用 CPU 更新的机器；虚拟机请开启 CPU 直通。更换 Java 无效。'}
      unless: [application]
    source: {class: 'HotSpot', versions: 'all'}
    samples:
      - line: '# C  [librocksdbjni1234.dll+0x1a2b]'

  - id: reasons-start.crash-rocksdb
    before: [reasons-start.raft-taken]
    says: {en: 'Java crashed in RocksDB, the library in which Nacos keeps its raft log', zh: 'Java 在 RocksDB（Nacos 保存 Raft 日志的库）中崩溃'}
    reason: '^.*\bC {1,3}\[librocksdbjni[\w-]{0,40}\.(?:so|jnilib)\+0x'
    trouble:
      severity: critical
      topics: [nacos]
      group: crash-rocksdb
      title: {en: 'Java crashed in RocksDB, the library in which Nacos keeps its raft log', zh: 'Java 在 RocksDB（Nacos 保存 Raft 日志的库）中崩溃'}
      cause: {en: 'After SIGILL, the CPU lacks an instruction that this build uses. After SIGSEGV, the library usually does not match the system (Alpine, or an image for another processor). After SIGBUS, a disk or /tmp is usually full.', zh: 'SIGILL 表示 CPU 不支持该版本使用的指令；SIGSEGV 多为该库与系统不匹配（Alpine，或镜像与处理器架构不符）；SIGBUS 多为磁盘或 /tmp 已满。'}
      remedy: {en: 'Run Nacos on a system with glibc, or in the official image for this processor, and check df -h /tmp. After SIGILL use another version of Nacos or a newer CPU; in a virtual machine pass the CPU features of the host through.', zh: '在带 glibc 的系统或与处理器架构一致的官方镜像中运行，并检查 df -h /tmp。若为 SIGILL，请换一个 Nacos 版本或更新的 CPU；虚拟机请开启 CPU 直通。'}
      unless: [application]
    source: {class: 'HotSpot', versions: 'all'}
    samples:
      - line: '# C  [librocksdbjni1234.so+0x1a2b]'
      - line: 'C  [librocksdbjni1234.jnilib+0x1a2b]'

  - id: reasons-start.raft-taken
    before: [reasons-start.raft-damaged]
    says: {en: 'another process uses the raft data of this node', zh: '另一个进程正在使用本节点的 Raft 数据'}
    reason: '^.*(?:While lock file: |lock hold by current process)'
    trouble:
      severity: critical
      title: {en: 'another process uses the raft data of this node', zh: '另一个进程正在使用本节点的 Raft 数据'}
      cause: {en: 'An old server still runs, two servers on one host have the same nacos.home, or two containers share one volume.', zh: '旧的服务进程仍在运行、同一主机上两个服务端的 nacos.home 相同，或两个容器共用一个卷。'}
      remedy: {en: 'End the other process (jps -l shows it), then start the node again. Each node needs a data/ directory of its own, on a disk that can lock files: some NFS cannot.', zh: '结束另一个进程（用 jps -l 查看），再启动节点。每个节点需要独立的 data/ 目录，且所在磁盘支持文件锁（部分 NFS 不支持）。'}
      unless: [unattributed]
      see: https://github.com/alibaba/nacos/issues/8806
    source: {class: 'RocksDB', versions: '>=1.3.0'}
    samples:
      - line: 'org.rocksdb.RocksDBException: While lock file: /home/nacos/data/protocol/raft/naming_persistent_service/log/LOCK: Resource temporarily unavailable'
      - line: 'org.rocksdb.RocksDBException: lock hold by current process, acquire time 1700000000'
  - id: reasons-start.raft-damaged
    before: [reasons-start.inotify]
    says: {en: 'the raft data are damaged', zh: 'Raft 数据已损坏'}
    reason: '^.*(?:RocksDBException: (?:IO error|Corruption)|LogEntryCorruptedException|Corruption: (?:checksum|block|corrupted|bad|missing|truncated|IO error))'
    trouble:
      severity: critical
      title: {en: 'the raft data of {node} are damaged or cannot be accessed', zh: '{node} 的 Raft 数据损坏或无法访问'}
      cause: {en: 'The host lost power or was forced off, its disk was full, or an older version of Nacos opened the data of a newer one.', zh: '主机异常断电、磁盘写满，或用旧版本打开了新版本的数据。'}
      remedy: {en: 'For "IO error", first check free space, permissions and the path in the line.', zh: '若为 IO error，先检查磁盘空间、权限和该行中的路径。'}
      last-resort: {risk: raft-node, en: 'Only if the log says that files are damaged', zh: '仅当日志提示文件损坏时'}
      unless: [unattributed]
      see: https://github.com/alibaba/nacos/issues/12881
    source: {class: 'RocksDB, JRaft', versions: '>=1.3.0'}
    samples:
      - line: 'org.rocksdb.RocksDBException: Corruption: file is too short'
      - line: 'org.rocksdb.RocksDBException: IO error: No such file or directory: While open a file for random read'
      - line: 'com.alipay.sofa.jraft.error.LogEntryCorruptedException: Corrupted log entry, index=42'
      - line: 'Corruption: checksum mismatch in file'
      - line: 'Corruption: block checksum mismatch'
      - line: 'Corruption: corrupted compressed block contents'
      - line: 'Corruption: bad record length'
      - line: 'Corruption: missing start of fragmented record'
      - line: 'Corruption: truncated record'
      - line: 'Corruption: IO error: No such file'
  - id: reasons-start.no-library-for-cpu
    says: {en: 'RocksDB has no library for this processor or this Java', zh: 'RocksDB 没有适用于该处理器或该 Java 的库'}
    reason: '^.*Cannot determine JNI library name for ARCH='
    trouble:
      severity: critical
      title: {en: 'RocksDB has no library for this processor or this Java', zh: 'RocksDB 没有适用于该处理器或该 Java 的库'}
      cause: {en: 'Java has 32 bits, or the RocksDB of this Nacos was not built for this processor.', zh: 'Java 是 32 位的，或该 Nacos 自带的 RocksDB 不支持此处理器。'}
      remedy: {en: 'See "java -version", and point JAVA_HOME to a 64-bit JDK. On ARM use a current Nacos.', zh: '查看 java -version，并让 JAVA_HOME 指向 64 位 JDK。ARM 平台请使用较新的 Nacos。'}
      unless: [unattributed]
    source: {class: 'RocksDB', versions: 'all'}
    samples:
      - line: 'java.lang.UnsupportedOperationException: Cannot determine JNI library name for ARCH=''x86'' OS=''windows 10'''
