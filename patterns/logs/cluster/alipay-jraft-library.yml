# alipay-jraft.log: storage, snapshots, replication and administration.
log: alipay-jraft
patterns:
  - id: alipay-jraft-library.node
    says: {en: 'a member of a raft group starts, votes or changes its peers', zh: 'Raft 组成员启动、投票或变更成员'}
    match: '^(?:Adding learners: .*|Adding peers: .*|Init node [^\s]*+ with empty conf\.)$'
    source: {class: 'NodeImpl', versions: '>=1.3.0'}
    samples:
      - line: 'Adding learners: value.'
      - line: 'Adding peers: value.'
      - line: 'Init node <naming_instance_metadata/10.0.0.1:7848> with empty conf.'
  - id: alipay-jraft-library.node-failed
    says: {en: 'a member of a raft group starts, votes or changes its peers', zh: 'Raft 组成员启动、投票或变更成员', errors: true}
    match: '^(?:Another peer [^\s]*+ declares that it is the leader at term .*|Bootstrapping an empty node makes no sense\.|Corrupted log entry received from leader, index=.*|Do not set snapshot uri, ignore initSnapshotStorage\.|Fail to add a learner replicator, peer=.*|Fail to add signal\.|Fail to init fsm caller, null instance, bootstrapId=.*|Fail to init fsm caller\.|Fail to init meta storage\.|Fail to init readOnlyService\.|Fail to init rpc service\.|Fail to init snapshot storage\.|Ignore onCaughtUp message, mismatch configuration context version, expect .*|Invalid arguments for bootstrap, groupConf=.*|Invalid conf entry .*|No RPC server attached to, did you forget to call addService\?|No such peer \S+\.|Node can''t started from IP_ANY\.|NodeManager add .*|Parse peer from string failed: .*|Raft-Node-Lock report: currentThread=.*)$'
    source: {class: 'NodeImpl, ConfigurationEntry, SnapshotExecutorImpl, PeerId', versions: '>=1.3.0'}
    samples:
      - line: 'Another peer 10.0.0.2:7848 declares that it is the leader at term 12 which was occupied by leader 10.0.0.2:7848.'
      - line: 'Bootstrapping an empty node makes no sense.'
      - line: 'Corrupted log entry received from leader, index=12, term=12, expectedChecksum=12, realChecksum=12'
      - line: 'Do not set snapshot uri, ignore initSnapshotStorage.'
      - line: 'Fail to add a learner replicator, peer=10.0.0.2:7848.'
      - line: 'Fail to add signal.'
      - line: 'Fail to init fsm caller, null instance, bootstrapId=value.'
      - line: 'Fail to init fsm caller.'
      - line: 'Fail to init meta storage.'
      - line: 'Fail to init readOnlyService.'
      - line: 'Fail to init rpc service.'
      - line: 'Fail to init snapshot storage.'
      - line: 'Ignore onCaughtUp message, mismatch configuration context version, expect value, but is value.'
      - line: 'Invalid arguments for bootstrap, groupConf=naming_instance_metadata, fsm=value, lastLogIndex=12.'
      - line: 'Invalid conf entry value, peers and learners have intersection: value.'
      - line: 'No RPC server attached to, did you forget to call addService?'
      - line: 'No such peer 10.0.0.2:7848.'
      - line: 'Node can''t started from IP_ANY.'
      - line: 'NodeManager add value failed.'
      - line: 'Parse peer from string failed: java.net.ConnectException: Connection refused.'
      - line: 'Raft-Node-Lock report: currentThread=value, acquireMode=value, heldThread=value, queuedThreads=value, blockedMs=12.'
  - id: alipay-jraft-library.replication
    says: {en: 'entries of a raft group are sent, agreed on and applied', zh: 'Raft 组日志的复制、提交与应用'}
    match: '^(?:Blocking [^\s]*+ for .*|Committed log fromIndex=.*|LastLogIndex at peer=.*|Replicated logs in \[.*|logIndex=[^\s]*+ dismatch|logIndex=[^\s]*+ was compacted)$'
    source: {class: 'Replicator, BallotBox', versions: '>=1.3.0'}
    samples:
      - line: 'Blocking value for value ms'
      - line: 'Committed log fromIndex=12, toIndex=12.'
      - line: 'LastLogIndex at peer=10.0.0.2:7848 is value'
      - line: 'Replicated logs in [/home/nacos/data/protocol/raft, value] to peer 10.0.0.2:7848'
      - line: 'logIndex=12 dismatch'
      - line: 'logIndex=12 was compacted'
  - id: alipay-jraft-library.replication-failed
    says: {en: 'entries of a raft group are sent, agreed on and applied', zh: 'Raft 组日志的复制、提交与应用', errors: true}
    match: '^(?:A response: [^\s]*+ sent repeatedly!|Closed connection to peer .*|Empty conf entry for lastAppliedIndex=.*|Fail to add timer|Fail to add timer for replicator .*|Fail to appendingTask, pendingIndex=.*|Fail to check install snapshot connection to peer=.*|Fail to check replicator connection to peer=.*|Fail to init ballot\.|Fail to notify ReplicatorStatusListener, listener=.*|Fail to run ReadIndexClosure with status: .*|Fail to schedule heartbeat timer|Fail to unlock with .*|Fail to unlockAndDestroy with .*|Fail, response term .*|Invalid endIndex=.*|Iterator is still valid, did you return before iterator reached the end\?|Peer=[^\s]*+ declares that log at index=0 doesn''t match, which is not supposed to happen|Peer=[^\s]*+ declares that log at index=0 doesn''t match, which is not supposed to happen, groupId=.*|Previous wait_for_caught_up is not over|Previous wait_for_caught_up is not over, peer: .*|ThreadId: [^\s]*+ already destroyed, ignore error code: .*|Too many pending responses .*|\[Timeout\] fail to run ReadIndexClosure with status: .*|resetPendingIndex fail, newPendingIndex=.*|resetPendingIndex fail, pendingIndex=.*|waiter or closure queue is null\.)$'
    source: {class: 'Replicator, ClosureQueueImpl, BallotBox, ThreadId, AppendEntriesRequestProcessor, RpcRequestClosure', versions: '>=1.3.0'}
    samples:
      - line: 'A response: value sent repeatedly!'
      - line: 'Closed connection to peer 10.0.0.2:7848/value, because of too many pending responses, queued=12, max=12'
      - line: 'Empty conf entry for lastAppliedIndex=12'
      - line: 'Fail to add timer'
      - line: 'Fail to add timer for replicator value'
      - line: 'Fail to appendingTask, pendingIndex=12.'
      - line: 'Fail to check install snapshot connection to peer=10.0.0.2:7848, give up to send install snapshot request, group id naming_instance_metadata.'
      - line: 'Fail to check replicator connection to peer=10.0.0.2:7848, replicatorType=value, groupId=naming_instance_metadata.'
      - line: 'Fail to init ballot.'
      - line: 'Fail to notify ReplicatorStatusListener, listener=value, event=value.'
      - line: 'Fail to run ReadIndexClosure with status: java.net.ConnectException: Connection refused.'
      - line: 'Fail to schedule heartbeat timer'
      - line: 'Fail to unlock with value, the lock is held by value and current thread is value.'
      - line: 'Fail to unlockAndDestroy with value, the lock is held by value and current thread is value.'
      - line: 'Fail, response term 12 dismatch, expect term 12'
      - line: 'Invalid endIndex=12, firstIndex=12, closureQueueSize=12'
      - line: 'Iterator is still valid, did you return before iterator reached the end?'
      - line: 'Peer=10.0.0.2:7848 declares that log at index=0 doesn''t match, which is not supposed to happen'
      - line: 'Peer=10.0.0.2:7848 declares that log at index=0 doesn''t match, which is not supposed to happen, groupId=naming_instance_metadata'
      - line: 'Previous wait_for_caught_up is not over'
      - line: 'Previous wait_for_caught_up is not over, peer: 10.0.0.2:7848, group id: naming_instance_metadata'
      - line: 'ThreadId: value already destroyed, ignore error code: value'
      - line: 'Too many pending responses value for replicator value, maxReplicatorInflightMsgs=12'
      - line: '[Timeout] fail to run ReadIndexClosure with status: java.net.ConnectException: Connection refused.'
      - line: 'resetPendingIndex fail, newPendingIndex=12, lastCommittedIndex=12.'
      - line: 'resetPendingIndex fail, pendingIndex=12, pendingMetaQueueSize=12.'
      - line: 'waiter or closure queue is null.'

  - id: alipay-jraft-library.not-applying
    says: {en: 'a raft group has stopped or failed, and applies no changes', zh: 'Raft 组已停止或出错，不再应用变更'}
    level: WARN
    match: '^FSMCaller (?:is stopped, can not apply new task\.|already in error status, ignore new error(?:\.|: .*))$'
    trouble:
      severity: warning
      after: {count: 3, seconds: 60}
      unless: [starting]
      title: {en: 'a raft group of {node} no longer applies changes', zh: '{node} 的一个 Raft 组不再应用变更'}
      cause: {en: 'The group stopped, or met an error, while the node kept running. Changes of that group, such as an offline, do not take effect on this node.', zh: '节点仍在运行，而该组已停止或出错。该组的变更（如下线）在本节点上不会生效。'}
      remedy: {en: 'Read the first error in logs/alipay-jraft.log, remove its cause, and restart {node}.', zh: '查看 logs/alipay-jraft.log 中的第一条错误，排除原因后重启 {node}。'}
    source: {class: 'FSMCallerImpl', versions: '>=1.3.0'}
    samples:
      - line: 'FSMCaller is stopped, can not apply new task.'
      - line: 'FSMCaller already in error status, ignore new error.'
      - line: 'FSMCaller already in error status, ignore new error: {}.'

  - id: alipay-jraft-library.storage
    says: {en: 'the log of a raft group on disk', zh: 'Raft 组的磁盘日志'}
    match: '^(?:Commit segment file .*|Create a new segment file .*|Created a new segment file .*|Deleted segment file .*|Destroyed segments and checkpoint in path .*|Loaded checkpoint: .*|Loaded segment file .*|Recover segment file .*|Resetting storage to nextLogIndex=.*|Segment file [^\s]*+ cleared data in \[.*|Segment file [^\s]*+ is blank, truncate it from .*|Segment file [^\s]*+ truncate suffix from pos=.*|SegmentAllocator exit\.|SegmentAllocator is started\.|Start to recover segment file .*|Swapped in segment file .*|Swapped out segment file .*|Swapped out [^\s]*+ segment files, cost .*|Truncate prefix, firstIndexKept is :.*|Truncate suffix :.*|Truncated prefix logs in data path: .*|Truncating all segments in .*|Truncating storage to firstIndexKept=.*|Unloaded segment file .*|madvise\(MADV_DONTNEED\) .*|madvise\(MADV_WILLNEED\) .*|set snapshot: .*)$'
    source: {class: 'LogManagerImpl, RocksDBSegmentLogStorage, SegmentFile, RocksDBLogStorage', versions: '>=1.3.0'}
    samples:
      - line: 'Commit segment file /home/nacos/data/protocol/raft at pos 12.'
      - line: 'Create a new segment file /home/nacos/data/protocol/raft.'
      - line: 'Created a new segment file /home/nacos/data/protocol/raft cost 12 ms, wrotePosition=value, bufferPosition=value, mappedSize=12.'
      - line: 'Deleted segment file /home/nacos/data/protocol/raft.'
      - line: 'Destroyed segments and checkpoint in path /home/nacos/data/protocol/raft by resetting.'
      - line: 'Loaded checkpoint: value from 10.0.0.2:7848.'
      - line: 'Loaded segment file /home/nacos/data/protocol/raft, wrotePosition=value, bufferPosition=value, mappedSize=12.'
      - line: 'Recover segment file /home/nacos/data/protocol/raft cost 12 millis.'
      - line: 'Resetting storage to nextLogIndex=12.'
      - line: 'Segment file /home/nacos/data/protocol/raft cleared data in [/home/nacos/data/protocol/raft, value).'
      - line: 'Segment file /home/nacos/data/protocol/raft is blank, truncate it from 10.0.0.2:7848.'
      - line: 'Segment file /home/nacos/data/protocol/raft truncate suffix from pos=12, then set lastLogIndex=12, oldWrotePos=12, newWrotePos=12'
      - line: 'SegmentAllocator exit.'
      - line: 'SegmentAllocator is started.'
      - line: 'Start to recover segment file /home/nacos/data/protocol/raft from position value.'
      - line: 'Swapped in segment file /home/nacos/data/protocol/raft cost 12 ms.'
      - line: 'Swapped out segment file /home/nacos/data/protocol/raft cost 12 ms.'
      - line: 'Swapped out value segment files, cost 12 ms.'
      - line: 'Truncate prefix, firstIndexKept is :value'
      - line: 'Truncate suffix :value'
      - line: 'Truncated prefix logs in data path: /home/nacos/data/protocol/raft from log index 12 to 10.0.0.2:7848, cost 12 ms.'
      - line: 'Truncating all segments in /home/nacos/data/protocol/raft because the first log index 12 is greater than lastIndexKept=12'
      - line: 'Truncating storage to firstIndexKept=12.'
      - line: 'Unloaded segment file /home/nacos/data/protocol/raft, current status: java.net.ConnectException: Connection refused.'
      - line: 'madvise(MADV_DONTNEED) value value value ret = value time consuming = value'
      - line: 'madvise(MADV_WILLNEED) value value value ret = value time consuming = value'
      - line: 'set snapshot: value.'
  - id: alipay-jraft-library.storage-failed
    says: {en: 'the log of a raft group on disk', zh: 'Raft 组的磁盘日志', errors: true}
    match: '^(?:\*\*Critical error\*\*, fail to appendEntries, nAppent=.*|Bad log entry format for index=.*|Call fsync on file .*|Corrupted data in segment file .*|Corrupted data length in segment file .*|Corrupted magic bytes in segment file .*|DB is null while truncating prefixed logs in data path: .*|DB not initialized or destroyed in data path: .*|DB not initialized or destroyed\.|Detected corrupted header segment file .*|Detected corrupted header segment files: .*|Detected corrupted segment file .*|Did you forget to call truncateSuffix before the last log index goes back\.|Entry not found for nextLogIndex .*|Execute batch failed with interrupt\.|Execute batch failed with io exception\.|Execute batch failed with rocksdb exception\.|FATAL ERROR: Can''t truncate logs before appliedId=.*|Fail to init RocksDBLogStorage, path=.*|Fail to init logStorage|Fail to init segment file .*|Fail to mkdir .*|Fail to mmap segment file .*|Fail to notify LastLogIndexListener, listener=.*|Fail to reset next log index\.|Fail to run closure with status: .*|Fail to swap out segments\.|Fail to truncatePrefix .*|Fail to truncateSuffix .*|Fail to un-mapped segment file\.|Fatal error, fail to do checkpoint, last segment file is .*|File [^\s]*+ already exists\.|File [^\s]*+ is not exists\.|Log entry not found at index=.*|Missing segment files, checkpoint is: .*|Raft meta storage is already inited\.|Received entries of which the lastLog=.*|Reset log manager failed, nextLogIndex=.*|RocksDBLogStorage init\(\) already\.|RocksDBLogStorage init\(\) in .*|RocksDBSegmentLogStorage is not recommended on mac os x, it''s performance is poorer than RocksDBLogStorage\.|Segment file not found by logIndex=.*|The segment file .*|Truncate the last segment file .*|Truncated segment file .*|Truncating storage to lastIndexKept=.*|Try to read data from segment file .*|Unknown entry in configuration storage key=.*)$'
    source: {class: 'LocalRaftMetaStorage, SegmentFile, LogManagerImpl, RocksDBLogStorage, RocksDBSegmentLogStorage, Utils', versions: '>=1.3.0'}
    samples:
      - line: '**Critical error**, fail to appendEntries, nAppent=value, toAppend=value'
      - line: 'Bad log entry format for index=12, the log data is: value.'
      - line: 'Call fsync on file /home/nacos/data/protocol/raft  cost 12 ms.'
      - line: 'Corrupted data in segment file /home/nacos/data/protocol/raft at pos=12,  expectDataLength=12, but remaining is value, will truncate it.'
      - line: 'Corrupted data length in segment file /home/nacos/data/protocol/raft at pos=12, will truncate it.'
      - line: 'Corrupted magic bytes in segment file /home/nacos/data/protocol/raft at pos=12, will truncate it.'
      - line: 'DB is null while truncating prefixed logs in data path: /home/nacos/data/protocol/raft, the range is: [value, value)'
      - line: 'DB not initialized or destroyed in data path: /home/nacos/data/protocol/raft.'
      - line: 'DB not initialized or destroyed.'
      - line: 'Detected corrupted header segment file /home/nacos/data/protocol/raft.'
      - line: 'Detected corrupted header segment files: value.'
      - line: 'Detected corrupted segment file /home/nacos/data/protocol/raft.'
      - line: 'Did you forget to call truncateSuffix before the last log index goes back.'
      - line: 'Entry not found for nextLogIndex 12 when reset in data path: /home/nacos/data/protocol/raft.'
      - line: 'Execute batch failed with interrupt.'
      - line: 'Execute batch failed with io exception.'
      - line: 'Execute batch failed with rocksdb exception.'
      - line: 'FATAL ERROR: Can''t truncate logs before appliedId=value, lastIndexKept=12'
      - line: 'Fail to init RocksDBLogStorage, path=/home/nacos/data/protocol/raft.'
      - line: 'Fail to init logStorage'
      - line: 'Fail to init segment file /home/nacos/data/protocol/raft.'
      - line: 'Fail to mkdir /home/nacos/data/protocol/raft'
      - line: 'Fail to mmap segment file /home/nacos/data/protocol/raft.'
      - line: 'Fail to notify LastLogIndexListener, listener=value, index=12'
      - line: 'Fail to reset next log index.'
      - line: 'Fail to run closure with status: java.net.ConnectException: Connection refused.'
      - line: 'Fail to swap out segments.'
      - line: 'Fail to truncatePrefix value.'
      - line: 'Fail to truncateSuffix value in data path: /home/nacos/data/protocol/raft.'
      - line: 'Fail to un-mapped segment file.'
      - line: 'Fatal error, fail to do checkpoint, last segment file is value.'
      - line: 'File /home/nacos/data/protocol/raft already exists.'
      - line: 'File /home/nacos/data/protocol/raft is not exists.'
      - line: 'Log entry not found at index=12 when truncating logs suffix from lastIndexKept=12.'
      - line: 'Missing segment files, checkpoint is: value'
      - line: 'Raft meta storage is already inited.'
      - line: 'Received entries of which the lastLog=value is not greater than appliedIndex=12, return immediately with nothing changed.'
      - line: 'Reset log manager failed, nextLogIndex=12.'
      - line: 'RocksDBLogStorage init() already.'
      - line: 'RocksDBLogStorage init() in /home/nacos/data/protocol/raft already.'
      - line: 'RocksDBSegmentLogStorage is not recommended on mac os x, it''s performance is poorer than RocksDBLogStorage.'
      - line: 'Segment file not found by logIndex=12 to be truncate_prefix, current segments:'
      - line: 'The segment file /home/nacos/data/protocol/raft is not readonly, can''t be swapped out.'
      - line: 'Truncate the last segment file /home/nacos/data/protocol/raft which it''s header is corrupted.'
      - line: 'Truncated segment file /home/nacos/data/protocol/raft from pos=12.'
      - line: 'Truncating storage to lastIndexKept=12.'
      - line: 'Try to read data from segment file /home/nacos/data/protocol/raft out of comitted position, logIndex=12, readPos=12, wrotePos=12, this.committedPos=12.'
      - line: 'Unknown entry in configuration storage key=value, value=value.'
  - id: alipay-jraft-library.snapshot
    says: {en: 'a snapshot of a raft group is written, copied or loaded', zh: 'Raft 组快照的写入、复制或加载'}
    match: '^(?:Deleted file: .*|Found the same file =.*|GetFile from [^\s]*+ path=.*|Initial file reader id in FileService is .*|Keep file=[^\s]*+ checksum=.*|Send get file request .*|Skipped downloading .*|The snapshot temp path is .*|Trying to cancel downloading snapshot: .*)$'
    source: {class: 'LocalSnapshotCopier, CopySession, FileService, LocalSnapshotStorage, SnapshotExecutorImpl', versions: '>=1.3.0'}
    samples:
      - line: 'Deleted file: /home/nacos/data/protocol/raft'
      - line: 'Found the same file =/home/nacos/data/protocol/raft checksum=12 in lastSnapshot=value'
      - line: 'GetFile from 10.0.0.2:7848 path=/home/nacos/data/protocol/raft filename=orders offset=12 count=12'
      - line: 'Initial file reader id in FileService is value'
      - line: 'Keep file=/home/nacos/data/protocol/raft checksum=12 in /home/nacos/data/protocol/raft'
      - line: 'Send get file request value to peer 10.0.0.2:7848'
      - line: 'Skipped downloading value'
      - line: 'The snapshot temp path is value'
      - line: 'Trying to cancel downloading snapshot: value.'
  - id: alipay-jraft-library.snapshot-failed
    says: {en: 'a snapshot of a raft group is written, copied or loaded', zh: 'Raft 组快照的写入、复制或加载', errors: true}
    match: '^(?:Address is not specified|Bad meta_table format|Close snapshot writer .*|Delete new snapshot path failed, path is .*|Fail to add reader to file_service\.|Fail to call fsm onSnapshotLoad\.|Fail to destroy snapshot .*|Fail to filter writer before copying, destroy and create a new writer\.|Fail to init channel to .*|Fail to init copier to .*|Fail to init reader for path .*|Fail to init snapshot writer\.|Fail to join on copier|Fail to link [^\s]*+ to .*|Fail to register downloading snapshot\.|Fail to start copy job|Fail to sync snapshot writer path=.*|Fail to sync writer .*|Failed to check file: .*|File\[[^\]]*+\] are not allowed to be created outside of directory\[.*|Ignore destroy invalid readerId: .*|Install snapshot copy job was canceled\.|Invalid file length .*|Invalid uri \S+\.|Join on snapshot copier was interrupted\.|No such path [^\s]*+ for snapshot reader\.|Null buf to load\.|Open snapshot .*|Register DownloadingSnapshot failed: an older snapshot is under installing, cancel downloading, lastIncludeIndex=.*|Register DownloadingSnapshot failed: fail to copy file from .*|Register DownloadingSnapshot failed: interrupted by retry installing request\.|Register DownloadingSnapshot failed: interrupted by retry installling request\.|Register DownloadingSnapshot failed: is installing a newer one, lastIncludeIndex=.*|Register DownloadingSnapshot failed: is loading an older snapshot, lastIncludeIndex=.*|Register DownloadingSnapshot failed: is saving snapshot\.|Register DownloadingSnapshot failed: node is stopped\.|Register DownloadingSnapshot failed: snapshot is not newer, request lastIncludedIndex=.*|Register DownloadingSnapshot failed: term mismatch, expect .*|Wait for FirstSnapshotLoadDone run is interrupted\.)$'
    source: {class: 'LocalSnapshotReader, RemoteFileCopier, LocalSnapshotMetaTable, LocalSnapshotCopier, LocalSnapshotStorage, LocalDirReader', versions: '>=1.3.0'}
    samples:
      - line: 'Address is not specified'
      - line: 'Bad meta_table format'
      - line: 'Close snapshot writer value with exit code: java.net.ConnectException: Connection refused.'
      - line: 'Delete new snapshot path failed, path is value.'
      - line: 'Fail to add reader to file_service.'
      - line: 'Fail to call fsm onSnapshotLoad.'
      - line: 'Fail to destroy snapshot value.'
      - line: 'Fail to filter writer before copying, destroy and create a new writer.'
      - line: 'Fail to init channel to 10.0.0.2:7848.'
      - line: 'Fail to init copier to 10.0.0.2:7848.'
      - line: 'Fail to init reader for path /home/nacos/data/protocol/raft.'
      - line: 'Fail to init snapshot writer.'
      - line: 'Fail to join on copier'
      - line: 'Fail to link value to 10.0.0.2:7848'
      - line: 'Fail to register downloading snapshot.'
      - line: 'Fail to start copy job'
      - line: 'Fail to sync snapshot writer path=/home/nacos/data/protocol/raft'
      - line: 'Fail to sync writer value.'
      - line: 'Failed to check file: /home/nacos/data/protocol/raft, writer path: /home/nacos/data/protocol/raft.'
      - line: 'File[/home/nacos/data/protocol/raft] are not allowed to be created outside of directory[/home/nacos/data/protocol/raft].'
      - line: 'Ignore destroy invalid readerId: value'
      - line: 'Install snapshot copy job was canceled.'
      - line: 'Invalid file length 12'
      - line: 'Invalid uri /home/nacos/data/protocol/raft.'
      - line: 'Join on snapshot copier was interrupted.'
      - line: 'No such path /home/nacos/data/protocol/raft for snapshot reader.'
      - line: 'Null buf to load.'
      - line: 'Open snapshot value failed.'
      - line: 'Register DownloadingSnapshot failed: an older snapshot is under installing, cancel downloading, lastIncludeIndex=12.'
      - line: 'Register DownloadingSnapshot failed: fail to copy file from 10.0.0.2:7848.'
      - line: 'Register DownloadingSnapshot failed: interrupted by retry installing request.'
      - line: 'Register DownloadingSnapshot failed: interrupted by retry installling request.'
      - line: 'Register DownloadingSnapshot failed: is installing a newer one, lastIncludeIndex=12.'
      - line: 'Register DownloadingSnapshot failed: is loading an older snapshot, lastIncludeIndex=12.'
      - line: 'Register DownloadingSnapshot failed: is saving snapshot.'
      - line: 'Register DownloadingSnapshot failed: node is stopped.'
      - line: 'Register DownloadingSnapshot failed: snapshot is not newer, request lastIncludedIndex=12, lastSnapshotIndex=12.'
      - line: 'Register DownloadingSnapshot failed: term mismatch, expect value but value.'
      - line: 'Wait for FirstSnapshotLoadDone run is interrupted.'
  - id: alipay-jraft-library.administration
    says: {en: 'somebody changes or reads the members or the leader of a raft group', zh: '查询或变更 Raft 组的成员、Leader'}
    match: '^(?:Configuration of replication group .*|Group [^\s]*+ transfer leader to .*|Learners of replication group .*|Rebalance start with raft groups=.*|Rebalanced raft groups=.*|Receive AddLearnersRequest to .*|Receive AddPeerRequest to .*|Receive ChangePeersRequest to .*|Receive RemoveLearnersRequest to .*|Receive RemovePeerRequest to .*|Receive ResetLearnersRequest to .*|Receive ResetPeerRequest to .*|Receive SnapshotRequest to .*|Receive TransferLeaderRequest to .*)$'
    source: {class: 'CliServiceImpl, AddPeerRequestProcessor, SnapshotRequestProcessor, ResetPeerRequestProcessor, RemovePeerRequestProcessor, AddLearnersRequestProcessor', versions: '>=1.3.0'}
    samples:
      - line: 'Configuration of replication group naming_instance_metadata changed from 10.0.0.2:7848 to 10.0.0.2:7848'
      - line: 'Group naming_instance_metadata transfer leader to 10.0.0.2:7848.'
      - line: 'Learners of replication group naming_instance_metadata changed from 10.0.0.2:7848 to 10.0.0.2:7848 after value.'
      - line: 'Rebalance start with raft groups=naming_instance_metadata.'
      - line: 'Rebalanced raft groups=naming_instance_metadata, status=java.net.ConnectException: Connection refused, number of transfers=12, elapsed time=12 ms, rebalanced result=value.'
      - line: 'Receive AddLearnersRequest to 10.0.0.2:7848 from 10.0.0.2:7848, adding value.'
      - line: 'Receive AddPeerRequest to 10.0.0.2:7848 from 10.0.0.2:7848, adding value'
      - line: 'Receive ChangePeersRequest to 10.0.0.2:7848 from 10.0.0.2:7848, new conf is value'
      - line: 'Receive RemoveLearnersRequest to 10.0.0.2:7848 from 10.0.0.2:7848, removing value.'
      - line: 'Receive RemovePeerRequest to 10.0.0.2:7848 from 10.0.0.2:7848, removing value'
      - line: 'Receive ResetLearnersRequest to 10.0.0.2:7848 from 10.0.0.2:7848, resetting into 10.0.0.2:7848.'
      - line: 'Receive ResetPeerRequest to 10.0.0.2:7848 from 10.0.0.2:7848, new conf is value'
      - line: 'Receive SnapshotRequest to 10.0.0.2:7848 from 10.0.0.2:7848'
      - line: 'Receive TransferLeaderRequest to 10.0.0.2:7848 from 10.0.0.2:7848, newLeader will be value.'
  - id: alipay-jraft-library.other
    says: {en: 'the raft library about itself', zh: 'Raft 库自身信息'}
    match: '^(?:Describing raft nodes with signal: .*|Disconnect from .*|Handling signal .*|Printing raft nodes metrics with signal: .*|Printing thread pools metrics with signal: .*|The target file .*)$'
    source: {class: 'AbstractClientService, SignalHelper, Utils, NodeDescribeSignalHandler, NodeMetricsSignalHandler, ThreadPoolMetricsSignalHandler', versions: '>=1.3.0'}
    samples:
      - line: 'Describing raft nodes with signal: value to file: /home/nacos/data/protocol/raft.'
      - line: 'Disconnect from 10.0.0.2:7848.'
      - line: 'Handling signal value.'
      - line: 'Printing raft nodes metrics with signal: value to file: /home/nacos/data/protocol/raft.'
      - line: 'Printing thread pools metrics with signal: value to file: /home/nacos/data/protocol/raft.'
      - line: 'The target file /home/nacos/data/protocol/raft was already existing.'
  - id: alipay-jraft-library.other-failed
    says: {en: 'the raft library about itself', zh: 'Raft 库自身信息', errors: true}
    match: '^(?:An exception was thrown by .*|An exception was thrown while process a cancellation task|Atomic move not supported, falling back to non-atomic move, error: .*|Atomic move not supported\. falling back to non-atomic move, error: .*|Caught an unknown error while executing a task|Error constructing spinner class: .*|Fail to check replicator \S+\.|Fail to close|Fail to describe nodes: .*|Fail to print nodes metrics: .*|Fail to print thread pools metrics\.|Fail to run RpcResponseClosure, the request is .*|Fail to run done closure|Fail to run done closure\.|Fail to shutdown grpc server: .*|Fail to shutdown pool: .*|Fail to shutdown [^\s]*+ disruptor|Fail to start [^\s]*+ disruptor|Handle [^\s]*+ disruptor event error, event is .*|JRaft SET [^\s]*+ to be false for replicator pipeline optimistic\.|Node: [^\s]*+ received a signal to print metric, but it does not have metric enabled\.|Run timer task failed, taskName=.*|Shutdown hook raised an exception\.|Unable to delete .*|Unable to fsync directory .*|Unable to move .*|Unable to parse the boolean system property ''.*|Unable to parse the integer system property ''.*|Unable to parse the long integer system property ''.*|Unable to parse the long system property ''.*|Unable to retrieve a system property ''.*|You are creating too many .*|sun\.misc\.Signal: unavailable, .*|sun\.misc\.Signal: unavailable\.|sun\.misc\.Unsafe\.theUnsafe: unavailable, .*|sun\.misc\.Unsafe\.theUnsafe: unavailable\.)$'
    source: {class: 'Utils, ThreadPoolsFactory, ExecutorServiceHelper, NodeDescribeSignalHandler, RpcUtils, HashedWheelTimer', versions: '>=1.3.0'}
    samples:
      - line: 'An exception was thrown by valuevalue'
      - line: 'An exception was thrown while process a cancellation task'
      - line: 'Atomic move not supported, falling back to non-atomic move, error: java.net.ConnectException: Connection refused.'
      - line: 'Atomic move not supported. falling back to non-atomic move, error: java.net.ConnectException: Connection refused.'
      - line: 'Caught an unknown error while executing a task'
      - line: 'Error constructing spinner class: value, will return a default spinner.'
      - line: 'Fail to check replicator value.'
      - line: 'Fail to close'
      - line: 'Fail to describe nodes: value.'
      - line: 'Fail to print nodes metrics: value.'
      - line: 'Fail to print thread pools metrics.'
      - line: 'Fail to run RpcResponseClosure, the request is value.'
      - line: 'Fail to run done closure'
      - line: 'Fail to run done closure.'
      - line: 'Fail to shutdown grpc server: value.'
      - line: 'Fail to shutdown pool: value.'
      - line: 'Fail to shutdown value disruptor'
      - line: 'Fail to start value disruptor'
      - line: 'Handle value disruptor event error, event is value'
      - line: 'JRaft SET value to be false for replicator pipeline optimistic.'
      - line: 'Node: value received a signal to print metric, but it does not have metric enabled.'
      - line: 'Run timer task failed, taskName=orders.'
      - line: 'Shutdown hook raised an exception.'
      - line: 'Unable to delete value, good bye then!'
      - line: 'Unable to fsync directory /home/nacos/data/protocol/raft on windows.'
      - line: 'Unable to move value to 10.0.0.2:7848. Attempting to delete value and abandoning.'
      - line: 'Unable to parse the boolean system property ''value'':value - using the default value: value.'
      - line: 'Unable to parse the integer system property ''value'':value - using the default value: value.'
      - line: 'Unable to parse the long integer system property ''value'':value - using the default value: value.'
      - line: 'Unable to parse the long system property ''value'':value - using the default value: value.'
      - line: 'Unable to retrieve a system property ''value''; default values will be used, value.'
      - line: 'You are creating too many value instances.  value is a shared resource that must be reused across the JVM, so that only a few instances are created.'
      - line: 'sun.misc.Signal: unavailable, value.'
      - line: 'sun.misc.Signal: unavailable.'
      - line: 'sun.misc.Unsafe.theUnsafe: unavailable, value.'
      - line: 'sun.misc.Unsafe.theUnsafe: unavailable.'
  - id: alipay-jraft-library.channel-reset
    says: {en: 'the raft port of another node cannot be reached: the next attempt comes at once', zh: '无法连接另一节点的 Raft 端口，立即重新尝试'}
    level: WARN
    match: '^Channel\[[^\]]*+\] in TRANSIENT_FAILURE state \d+ times, will be reset connect backoff\.$'
    source: {class: 'ManagedChannelHelper, GrpcClient', versions: '>=1.4.0'}
    samples:
      - line: 'Channel[10.0.0.2:7848] in TRANSIENT_FAILURE state 21 times, will be reset connect backoff.'
  - id: alipay-jraft-library.grpc-closed
    says: {en: 'a gRPC channel of the raft library to another node is closed', zh: 'Raft 库到其它节点的 gRPC 通道关闭'}
    level: INFO
    match: '^Close connection: [^,]*+, .*$'
    source: {class: 'GrpcClient', versions: '>=2.0.0'}
    samples:
      - line: 'Close connection: 10.77.0.2:7848, ManagedChannelOrphanWrapper{delegate=ManagedChannelImpl{logId=7, target=10.77.0.2:7848}}'
