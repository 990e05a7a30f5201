# JVM messages about memory and crashes, in nacos_gc.log or on the console.
log: [jvm, start-out]
patterns:
  - id: jvm.gc
    says: {en: 'the collector freed memory', zh: '垃圾回收'}
    match: '^(?:\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}[+-]\d{4}: )?(?:\d{1,9}\.\d{3}: )?(?:\[GC .*)$'
    source: {class: 'JVM up to 8', versions: 'all'}
    samples:
      - line: '2021-03-12T10:12:13.123+0800: 1.234: [GC (Allocation Failure) [PSYoungGen: 393216K->22340K(458752K)] 393216K->22356K(983040K), 0.0231231 secs] [Times: user=0.05 sys=0.01, real=0.02 secs] '
      - line: '[GC pause (G1 Evacuation Pause) (young), 0.0031231 secs]'
    refuses:
      - 'a long [GC pause'
  - id: jvm.gc-full
    says: {en: 'the collector stopped the process to search all of its memory', zh: 'Full GC，进程暂停'}
    match: '^(?:\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}[+-]\d{4}: )?(?:\d{1,9}\.\d{3}: )?(?:\[Full GC .*)$'
    source: {class: 'JVM up to 8', versions: 'all'}
    samples:
      - line: '2021-03-12T10:12:14.123+0800: 2.234: [Full GC (Metadata GC Threshold) [PSYoungGen: 12340K->0K(458752K)] [ParOldGen: 16K->11342K(524288K)] 12356K->11342K(983040K), [Metaspace: 20781K->20781K(1069056K)], 0.0312312 secs] [Times: user=0.08 sys=0.00, real=0.03 secs] '
      - line: '[Full GC (Ergonomics) 12356K->11342K(983040K), 0.0312312 secs]'
    refuses:
      - 'then [Full GC again'
  - id: jvm.gc-concurrent
    says: {en: 'a phase of the collector beside the running process', zh: '并发垃圾回收阶段'}
    match: '^(?: CMS: abort preclean due to time )?(?:\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}[+-]\d{4}: )?(?:\d{1,9}\.\d{3}: )?(?:\[CMS-concurrent-[a-z-]++[:\]].*)$'
    source: {class: 'JVM up to 13', versions: 'all'}
    samples:
      - line: '2021-03-12T10:12:14.135+0800: 2.246: [CMS-concurrent-mark-start]'
      - line: '[CMS-concurrent-mark: 0.005/0.005 secs] [Times: user=0.01 sys=0.00, real=0.01 secs] '
      - line: ' CMS: abort preclean due to time 2021-03-12T10:12:19.140+0800: 7.251: [CMS-concurrent-abortable-preclean: 1.5/5.0 secs] [Times: user=5.01 sys=0.00, real=5.01 secs] '
    refuses:
      - 'CMS-concurrent-mark'
  - id: jvm.gc-unified
    says: {en: 'the collector about its work', zh: '垃圾回收日志'}
    match: '^\[(?:\d{4}-\d\d-\d\dT[\d:.]{8,12}[+-]\d{4}|[\d.]{3,12}m?s)(?:\]\[[\w.]{1,12} *+){0,3}(?:\]\[gc[\w,]*+ *+\] .*)$'
    source: {class: 'JVM from 9', versions: 'all'}
    samples:
      - line: '[2023-03-12T10:12:13.123+0000][gc,start    ] GC(12) Pause Young (Normal) (G1 Evacuation Pause)'
      - line: '[0.001s][warning][gc] -Xloggc is deprecated. Will use -Xlog:gc:/home/nacos/logs/nacos_gc.log instead.'
      - line: '[2023-03-12T10:12:13.123+0800][1.234s][info][gc] GC(0) Pause Young (Normal) (G1 Evacuation Pause) 24M->5M(512M) 5.123ms'
    refuses:
      - '[2023-03-12T10:12:13.123+0000][main] nacos is up'
  - id: jvm.safepoint
    says: {en: 'how long the process was paused while the JVM worked', zh: 'JVM 工作时进程暂停的时间'}
    match: '^\[(?:\d{4}-\d\d-\d\dT[\d:.]{8,12}[+-]\d{4}|[\d.]{3,12}m?s)(?:\]\[[\w.]{1,12} *+){0,3}(?:\]\[safepoint *+\] .*)$'
    source: {class: 'JVM from 9', versions: 'all'}
    samples:
      - line: '[2023-03-12T10:12:13.123+0000][safepoint    ] Safepoint "G1CollectForAllocation", Time since last: 12345 ns, Reaching safepoint: 1234 ns, At safepoint: 12345 ns, Total: 13579 ns'
      - line: '[12.345s][info][safepoint] Total time for which application threads were stopped: 0.0001234 seconds'
    refuses:
      - '[2023-03-12T10:12:13.123+0000][main] at a safepoint'
  - id: jvm.warning
    says: {en: 'the JVM warns', zh: 'JVM 告警'}
    match: '^(?:\[[\d.]{3,12}m?s\]\[warning *+\]\[(?!gc)[\w,]++ *+\] .*)$'
    source: {class: 'JVM from 9', versions: 'all'}
    samples:
      - line: '[41.123s][warning][os,thread] Failed to start thread "Unknown thread" with pthread_create failed (EAGAIN) for attributes: stacksize: 1024k, guardsize: 0k, detached.'
    refuses:
      - '[41.123s][warning] of the node'
  - id: jvm.unified
    says: {en: 'the JVM about its settings', zh: 'JVM 关于自身设置的信息'}
    match: '^(?:\[[\d.]{3,12}m?s\]\[info *+\]\[[a-fh-rt-z][\w,]*+ *+\] .*)$'
    source: {class: 'JVM from 9', versions: 'all'}
    samples:
      - line: '[0.005s][info][cds] Opened archive /opt/java/lib/server/classes.jsa.'
    refuses:
      - '[41.123s][info] of the node'
  - id: jvm.gc-unified-bare
    says: {en: 'the collector about its work, in a log without tags', zh: '垃圾回收日志（无标签）'}
    match: '^\[(?:\d{4}-\d\d-\d\dT[\d:.]{8,12}[+-]\d{4}|[\d.]{3,12}m?s)\](?: GC\(\d{1,9}\) .*)$'
    source: {class: 'JVM from 9', versions: 'all'}
    samples:
      - line: '[2023-03-12T10:12:13.123+0000] GC(12) Pause Full (Metadata GC Threshold) 500M->123M(1024M) 123.456ms'
      - line: '[12.345s] GC(12) Pause Remark 500M->123M(1024M) 12.456ms'
    refuses:
      - '[2023-03-12T10:12:13.123+0000] GC'
  - id: jvm.stopped
    says: {en: 'how long the process was paused while the JVM worked', zh: 'JVM 工作时进程暂停的时间'}
    match: '^(?:\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}[+-]\d{4}: )?(?:\d{1,9}\.\d{3}: )?(?:Total time for which application threads were stopped: .*)$'
    source: {class: 'JVM up to 8', versions: 'all'}
    samples:
      - line: '2021-03-12T10:12:14.123+0800: 2.234: Total time for which application threads were stopped: 0.0001234 seconds, Stopping threads took: 0.0000234 seconds'
      - line: 'Total time for which application threads were stopped: 0.0001234 seconds, Stopping threads took: 0.0000234 seconds'
    refuses:
      - 'Total time for which threads were stopped: 1'
  - id: jvm.heap
    says: {en: 'how full the parts of memory are', zh: '各内存区域的占用'}
    match: '^(?:Heap|\{?Heap (?:before|after) GC invocations=.*| (?:PSYoungGen|ParOldGen|par new generation|def new generation|tenured generation|concurrent mark-sweep generation|garbage-first heap) +total \d.*|  (?:eden|from|to  |object) space \d.*|  region size \d.*| Metaspace +used \d.*|  class space +used \d.*)$'
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'Heap'
      - line: '{Heap before GC invocations=12 (full 2):'
      - line: 'Heap after GC invocations=13 (full 2):'
      - line: ' PSYoungGen      total 458752K, used 31234K [0x00000000e0000000, 0x0000000100000000, 0x0000000100000000)'
      - line: ' ParOldGen       total 524288K, used 16K [0x00000000c0000000, 0x00000000e0000000, 0x00000000e0000000)'
      - line: ' par new generation   total 943744K, used 500000K [0x0000000080000000, 0x00000000c0000000, 0x00000000c0000000)'
      - line: ' def new generation   total 9792K, used 1234K [0x00000000f0000000, 0x00000000f0aa0000, 0x00000000f5550000)'
      - line: ' tenured generation   total 21888K, used 1234K [0x00000000f5550000, 0x00000000f6ab0000, 0x0000000100000000)'
      - line: ' concurrent mark-sweep generation total 1048576K, used 31234K [0x00000000c0000000, 0x0000000100000000, 0x0000000100000000)'
      - line: ' garbage-first heap   total 1048576K, used 31234K [0x00000000c0000000, 0x0000000100000000)'
      - line: '  eden space 393216K, 5% used [0x00000000e0000000,0x00000000e1300000,0x00000000f8000000)'
      - line: '  from space 65536K, 0% used [0x00000000fc000000,0x00000000fc000000,0x0000000100000000)'
      - line: '  to   space 65536K, 0% used [0x00000000f8000000,0x00000000f8000000,0x00000000fc000000)'
      - line: '  object space 524288K, 0% used [0x00000000c0000000,0x00000000c0004000,0x00000000e0000000)'
      - line: '  region size 1024K, 12 young (12288K), 2 survivors (2048K)'
      - line: ' Metaspace       used 51234K, capacity 53123K, committed 53500K, reserved 1095680K'
      - line: '  class space    used 6123K, capacity 6500K, committed 6656K, reserved 1048576K'
    refuses:
      - 'Heap size'
      - ' Metaspace is full'
  - id: jvm.gc-begins
    log: jvm
    says: {en: 'the log of the collector begins', zh: '垃圾回收日志开始'}
    match: '^(?:Memory: \d{1,3}k page, physical .*|CommandLine flags: -XX:.*)$'
    source: {class: 'JVM up to 8', versions: 'all'}
    samples:
      - line: 'Memory: 4k page, physical 16266584k(8812216k free), swap 8191996k(8191996k free)'
      - line: 'CommandLine flags: -XX:+CMSParallelRemarkEnabled -XX:GCLogFileSize=104857600 -XX:+HeapDumpOnOutOfMemoryError'
    refuses:
      - 'Memory: 4k page'
  - id: jvm.no-start
    log: start-out
    says: {en: 'the JVM did not start', zh: 'JVM 未能启动'}
    match: '^(?:Error occurred during initialization of (?:VM|boot layer)|Could not reserve enough space for .*|The specified size exceeds the maximum representable size\.|Too small (?:initial|maximum) heap.*|Initial heap size set to a larger value than the maximum heap size|Incompatible (?:minimum|initial) and maximum heap sizes specified|Improperly specified VM option .*|Missing \+/- setting for VM option .*|VM option ''.*'' is (?:experimental|diagnostic) and must be enabled via .*|FATAL ERROR in native method: .*|ERROR: (?:JDWP|transport error \d{1,4}:) .*|Multiple garbage collectors selected)$'
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'Error occurred during initialization of VM'
      - line: 'Error occurred during initialization of boot layer'
      - line: 'Could not reserve enough space for 2097152KB object heap'
      - line: 'The specified size exceeds the maximum representable size.'
      - line: 'Too small initial heap'
      - line: 'Too small maximum heap'
      - line: 'Initial heap size set to a larger value than the maximum heap size'
      - line: 'Incompatible minimum and maximum heap sizes specified'
      - line: 'Incompatible initial and maximum heap sizes specified'
      - line: 'Improperly specified VM option ''MaxMetaspaceSize=320x'''
      - line: 'Missing +/- setting for VM option ''UseG1GC'''
      - line: 'VM option ''UseZGC'' is experimental and must be enabled via -XX:+UnlockExperimentalVMOptions.'
      - line: 'VM option ''PrintInlining'' is diagnostic and must be enabled via -XX:+UnlockDiagnosticVMOptions.'
      - line: 'FATAL ERROR in native method: JDWP No transports initialized, jvmtiError=AGENT_ERROR_TRANSPORT_INIT(197)'
      - line: 'ERROR: transport error 202: bind failed: Address already in use'
      - line: 'ERROR: JDWP Transport dt_socket failed to initialize, TRANSPORT_INIT(510)'
      - line: 'Multiple garbage collectors selected'
    refuses:
      - 'Error occurred during startup'
  - id: jvm.out-of-memory
    log: start-out
    says: {en: 'memory ran out: the JVM writes it to a file, or ends', zh: '内存耗尽，JVM 导出堆或退出'}
    match: '^(?:Dumping heap to .+ \.\.\.|Heap dump file created \[\d{1,15} bytes in .*|Unable to create \S+: File exists|Exception: [\w.$]++ thrown from the UncaughtExceptionHandler in thread .*|(?:Terminating|Aborting) due to java\.lang\.OutOfMemoryError: .*)$'
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'Dumping heap to /home/nacos/logs/java_heapdump.hprof ...'
      - line: 'Heap dump file created [1073741824 bytes in 8.123 secs]'
      - line: 'Unable to create /home/nacos/logs/java_heapdump.hprof: File exists'
      - line: 'Exception: java.lang.OutOfMemoryError thrown from the UncaughtExceptionHandler in thread "http-nio-8848-ClientPoller"'
      - line: 'Terminating due to java.lang.OutOfMemoryError: Java heap space'
      - line: 'Aborting due to java.lang.OutOfMemoryError: Java heap space'
    refuses:
      - 'Dumping heap to a file helps'
  - id: jvm.crash
    log: start-out
    says: {en: 'the JVM about its crash', zh: 'JVM 崩溃信息'}
    match: '^(?:#  (?:SIG[A-Z]{3,5}|EXCEPTION_\w++) \(0x[0-9a-f]++\) at pc=.*|#  (?:Internal|Out of Memory) Error \(.*|# Native memory allocation \(\w++\) failed to .*|# An error report file with more information is saved as:|# .*hs_err_pid\d{1,9}\.log|# Possible (?:reasons|solutions):|#   (?:The system is out of physical RAM|The process is running with CompressedOops|In 32 bit mode, the process size limit|Reduce memory load on the system|Increase physical memory or swap|Check if swap backing store is full|Use 64 bit Java on a 64 bit OS|Decrease (?:Java|number of Java) \w++|Set larger code cache).*|# JRE version: .*|# Java VM: .*|# Problematic frame:|# [CVJjv]  ?\[.*|# (?:Failed to write core dump|No core dump will be written|Core dump written)\. .*|# If you would like to submit a bug report, please visit:|# The crash happened outside the Java Virtual Machine in native code\.|# See problematic frame for where to report the bug\.)$'
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: '#  SIGSEGV (0xb) at pc=0x00007f6e8a5c3d16, pid=1, tid=0x00007f6e8e7d6b10'
      - line: '#  EXCEPTION_ACCESS_VIOLATION (0xc0000005) at pc=0x000000006e8a5c3d, pid=4711, tid=0x0000000000001a2c'
      - line: '#  Internal Error (safepoint.cpp:310), pid=4711, tid=0x00007f6e8e7d6b10'
      - line: '#  Out of Memory Error (os_linux.cpp:2627), pid=4711, tid=140104232122112'
      - line: '# Native memory allocation (mmap) failed to map 1073741824 bytes for committing reserved memory.'
      - line: '# An error report file with more information is saved as:'
      - line: '# /home/nacos/bin/hs_err_pid12345.log'
      - line: '# Possible reasons:'
      - line: '# Possible solutions:'
      - line: '#   The system is out of physical RAM or swap space'
      - line: '#   The process is running with CompressedOops enabled, and the Java Heap may be blocking the growth of the native heap'
      - line: '#   In 32 bit mode, the process size limit was hit'
      - line: '#   Reduce memory load on the system'
      - line: '#   Increase physical memory or swap space'
      - line: '#   Check if swap backing store is full'
      - line: '#   Use 64 bit Java on a 64 bit OS'
      - line: '#   Decrease Java heap size (-Xmx/-Xms)'
      - line: '#   Decrease number of Java threads'
      - line: '#   Set larger code cache with -XX:ReservedCodeCacheSize='
      - line: '# JRE version: OpenJDK Runtime Environment (8.0_212-b04) (build 1.8.0_212-b04)'
      - line: '# Java VM: OpenJDK 64-Bit Server VM (25.212-b04 mixed mode linux-amd64 compressed oops)'
      - line: '# Problematic frame:'
      - line: '# C  [librocksdbjni3698529389411514107.so+0x2a5d16]  rocksdb::DBImpl::Open+0x16'
      - line: '# Failed to write core dump. Core dumps have been disabled. To enable core dumping, try "ulimit -c unlimited" before starting Java again'
      - line: '# No core dump will be written. Core dumps have been disabled.'
      - line: '# Core dump written. Default location: /home/nacos/bin/core or core.4711'
      - line: '# If you would like to submit a bug report, please visit:'
      - line: '# The crash happened outside the Java Virtual Machine in native code.'
      - line: '# See problematic frame for where to report the bug.'
    refuses:
      - '# JRE'
      - '# systemctl restart nacos'
