# Errors while building Nacos from source.
patterns:
  - id: reasons-about-servers.module-alone
    says: {en: 'a part of Nacos was built without the others', zh: '单独编译了 Nacos 的一个模块'}
    reason: '^.*Could not resolve dependencies for project com\.alibaba\.nacos:(?<name>[\w-]{1,60}):.{0,400}com\.alibaba\.nacos:nacos-'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'the part {name} of Nacos was built without the others', zh: '单独编译了 Nacos 的模块 {name}'}
      cause: {en: 'It needs other parts of the same version. Those are not in any public repository: they are built with it.', zh: '它依赖同版本的其他模块，而这些模块不在公共仓库中，必须一起编译。'}
      remedy: {en: 'In the top directory of the source code run: mvn -Prelease-nacos -Dmaven.test.skip=true clean install -U. Then reload the Maven project in IDEA.', zh: '在源码根目录执行 mvn -Prelease-nacos -Dmaven.test.skip=true clean install -U，然后在 IDEA 中重新加载 Maven 工程。'}
      see: https://github.com/alibaba/nacos/issues/7122
    source: {class: 'Maven', versions: 'all'}
    samples:
      - line: '[ERROR] Failed to execute goal on project nacos-istio: Could not resolve dependencies for project com.alibaba.nacos:nacos-istio:jar:2.0.3: The following artifacts could not be resolved: com.alibaba.nacos:nacos-config:jar:2.0.3, com.alibaba.nacos:nacos-naming:jar:2.0.3'
        fields: {name: 'nacos-istio'}
  - id: reasons-about-servers.protoc-refused
    before: [reasons-work.build-step]
    says: {en: 'the protobuf compiler refused a file, so the build of Nacos stops', zh: 'protobuf 编译器拒绝了文件，Nacos 编译中止'}
    reason: '^.*(?:protoc did not exit cleanly|PROTOC FAILED: \S{1,200}\.proto: File not found)'
    trouble:
      severity: warning
      topics: [nacos]
      wraps: true
      title: {en: 'the protobuf compiler refused a file, so the build of Nacos stops', zh: 'protobuf 编译器拒绝了文件，Nacos 编译中止'}
      cause: {en: 'The lines with "PROTOC FAILED" name the file. On Windows mostly the path is too long or has special characters. Otherwise target/ has files left from another version.', zh: 'PROTOC FAILED 所在行给出了文件名。Windows 上多因路径过长或含非英文字符，否则是 target/ 中残留了其他版本的文件。'}
      remedy: {en: 'Move the source code to a short path such as D:\nacos. In its top directory run: mvn -Prelease-nacos -Dmaven.test.skip=true clean install -U.', zh: '把源码移到较短的路径，例如 D:\nacos，并在根目录执行 mvn -Prelease-nacos -Dmaven.test.skip=true clean install -U。'}
      unless: [unattributed]
      see: https://github.com/alibaba/nacos/issues/12461
    source: {class: 'protobuf-maven-plugin', versions: 'all'}
    samples:
      - line: '[ERROR] PROTOC FAILED: envoy/config/core/v3/base.proto: File not found.'
      - line: '[ERROR] Failed to execute goal org.xolstice.maven.plugins:protobuf-maven-plugin:0.6.1:compile (default) on project nacos-istio: protoc did not exit cleanly. Review output for more information.'
  - id: reasons-usual-tools.entity-missing
    says: {en: 'the source code of Nacos lacks classes that are made by the build', zh: 'Nacos 源码缺少编译时生成的类'}
    reason: '^.*(?:package |程序包 ?|找不到符号.{0,20})com\.alibaba\.nacos\.(?:consistency|istio|api)\.(?:entity|grpc\.auto|model)'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the source code of Nacos lacks classes that the build generates', zh: 'Nacos 源码缺少编译时生成的类'}
      cause: {en: 'These classes are generated from .proto files and are not in the repository.', zh: '这些类由 .proto 文件在编译时生成，代码仓库中没有。'}
      remedy: {en: 'Run once in the top directory: mvn -Prelease-nacos -Dmaven.test.skip=true clean install -U. Then let the IDE load the Maven project again.', zh: '在源码根目录执行一次 mvn -Prelease-nacos -Dmaven.test.skip=true clean install -U，然后在 IDE 中重新加载 Maven 项目。'}
      see: https://github.com/alibaba/nacos/issues/5025
    source: {class: 'nacos-consistency', versions: 'all'}
    samples:
      - line: 'java: package com.alibaba.nacos.consistency.entity does not exist'
      - line: 'java: 程序包com.alibaba.nacos.istio.model不存在'
      - line: '找不到符号 import com.alibaba.nacos.api.grpc.auto.Payload'
  - id: reasons-usual-tools.protoc-arm
    before: [reasons-usual-tools.name-unknown]
    says: {en: 'there is no protobuf compiler for this processor', zh: '没有适用于该处理器的 protobuf 编译器'}
    reason: '^.*(?:1\) com\.google\.protobuf:protoc:exe:|protoc-gen-grpc-java:exe:)(?<name>[\w-]{3,40})'
    trouble:
      severity: critical
      title: {en: 'there is no protobuf compiler for this processor ({name})', zh: '没有适用于 {name} 的 protobuf 编译器'}
      cause: {en: 'The version that Nacos needs was never built for this processor, for example for Macs with an M processor.', zh: 'Nacos 指定的版本没有提供该平台的程序，例如 Apple M 系列芯片。'}
      remedy: {en: 'On a Mac build with the Intel program: mvn clean install -Dmaven.test.skip=true -Dos.detected.classifier=osx-x86_64 (Rosetta has to be installed).', zh: '在 Mac 上使用 Intel 版本：mvn clean install -Dmaven.test.skip=true -Dos.detected.classifier=osx-x86_64（需安装 Rosetta）。'}
      see: https://github.com/alibaba/nacos/issues/6517
    source: {class: 'protobuf-maven-plugin', versions: 'all'}
    samples:
      - line: '[ERROR] 1) com.google.protobuf:protoc:exe:osx-aarch_64:3.8.0'
        fields: {name: 'osx-aarch_64'}
      - line: 'Missing: io.grpc:protoc-gen-grpc-java:exe:osx-aarch_64:1.24.0'
        fields: {name: 'osx-aarch_64'}
  - id: reasons-usual-tools.protoc-path
    before: [reasons-usual-tools.name-unknown]
    says: {en: 'the build of Nacos fails because of letters in its path', zh: '源码路径中的字符导致 Nacos 编译失败'}
    reason: '^.*PROTOC FAILED: .{0,300}directory does not exist'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the build of Nacos fails because of special characters in its path', zh: '源码路径中的字符导致 Nacos 编译失败'}
      cause: {en: 'The protobuf compiler does not find directories with Chinese or other special letters in their names.', zh: 'protobuf 编译器无法识别含中文等特殊字符的目录。'}
      remedy: {en: 'Move the source code to a path with only plain letters, e.g. D:\code\nacos, and build again.', zh: '把源码移到纯英文路径，例如 D:\code\nacos，然后重新编译。'}
      see: https://github.com/alibaba/nacos/issues/4706
    source: {class: 'protobuf-maven-plugin', versions: 'all'}
    samples:
      - line: '[ERROR] PROTOC FAILED: F:\工具\nacos-1.4.1\consistency\src\main\proto: warning: directory does not exist.'
  - id: reasons-usual-tools.protoc-alpine
    before: [reasons-usual-tools.name-unknown]
    says: {en: 'the protobuf compiler does not run in this image', zh: '该镜像无法运行 protobuf 编译器'}
    reason: '^.*Cannot run program \"\S{0,300}protoc-[\w.-]{3,60}\.exe\": error=2'
    trouble:
      severity: critical
      title: {en: 'the protobuf compiler does not run in this image', zh: '该镜像无法运行 protobuf 编译器'}
      cause: {en: 'It needs glibc, which Alpine does not have.', zh: '它依赖 glibc，而 Alpine 中没有。'}
      remedy: {en: 'Build in an image that is made from Debian or Ubuntu, e.g. maven:3.9-eclipse-temurin-8 in place of an -alpine one.', zh: '使用基于 Debian 或 Ubuntu 的镜像编译，例如用 maven:3.9-eclipse-temurin-8 代替 -alpine 镜像。'}
      see: https://github.com/alibaba/nacos/issues/9007
    source: {class: 'protobuf-maven-plugin', versions: 'all'}
    samples:
      - line: 'Cannot run program "/build/consistency/target/protoc-plugins/protoc-3.8.0-linux-x86_64.exe": error=2, No such file or directory'
  - id: reasons-usual-tools.protobuf-classes
    before: [reasons-usual-tools.name-unknown]
    says: {en: 'generated classes and the protobuf library have different versions', zh: '生成的代码与 protobuf 库版本不一致'}
    reason: '^.*MapFieldReflectionAccessor'
    trouble:
      severity: critical
      title: {en: 'generated classes and the protobuf library have different versions', zh: '生成的代码与 protobuf 库版本不一致'}
      cause: {en: 'The code was generated by a protoc that is newer than protobuf-java, often by a plugin of the IDE.', zh: '生成代码的 protoc 比 protobuf-java 新，常由 IDE 插件生成。'}
      remedy: {en: 'Run mvn clean compile on the command line, and do not set protobuf-java to another version in the pom. The version of protoc and of protobuf-java has to be the same.', zh: '在命令行执行 mvn clean compile，且不要在 pom 中改动 protobuf-java 的版本。protoc 与 protobuf-java 版本必须一致。'}
      see: https://github.com/alibaba/nacos/issues/12793
    source: {class: 'protobuf', versions: 'all'}
    samples:
      - line: '  符号:   类 MapFieldReflectionAccessor'
  - id: reasons-usual-tools.build-licence
    says: {en: 'the build of Nacos ends because files have no licence header', zh: '部分文件缺少许可证头，Nacos 编译中止'}
    reason: '^.*(?:Too many files with unapproved license|apache-rat-plugin:[\d.]{3,10}:check)'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the build of Nacos ends because files have no licence header', zh: '部分文件缺少许可证头，Nacos 编译中止'}
      cause: {en: 'The project checks that every file begins with the header. Your own files and those of the IDE do not have it.', zh: '项目会检查每个文件开头的许可证，自己新增的或 IDE 的文件没有。'}
      remedy: {en: 'Add -Drat.skip=true to the command of Maven.', zh: '在 Maven 命令中加上 -Drat.skip=true。'}
      unless: [unattributed]
    source: {class: 'apache-rat-plugin', versions: 'all'}
    samples:
      - line: 'Failed to execute goal org.apache.rat:apache-rat-plugin:0.12:check (default) on project nacos-all: see RAT report'
      - line: 'Too many files with unapproved license: 2 See RAT report in: /code/nacos/target/rat.txt'
  - id: reasons-usual-tools.build-style
    says: {en: 'the build of Nacos ends because the code breaks its style rules', zh: '代码风格检查未通过，Nacos 编译中止'}
    reason: '^.*(?:You have \d{1,5} (?:Checkstyle|PMD) violations?|maven-(?:checkstyle|pmd)-plugin:[\d.]{3,10}:check)'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the build of Nacos ends because the code breaks its style rules', zh: '代码风格检查未通过，Nacos 编译中止'}
      cause: {en: 'The lines above name file and line.', zh: '上方的行指出了文件和行号。'}
      remedy: {en: 'Fix them, or for a build of your own add -Dcheckstyle.skip=true -Dpmd.skip=true.', zh: '按提示修改；若只是自用，加上 -Dcheckstyle.skip=true -Dpmd.skip=true。'}
      unless: [unattributed]
    source: {class: 'Maven', versions: 'all'}
    samples:
      - line: 'on project nacos-api: You have 1 Checkstyle violation.'
      - line: 'You have 2 PMD violations. For more details see: target/pmd.xml'
      - line: 'Failed to execute goal org.apache.maven.plugins:maven-checkstyle-plugin:3.1.2:check (validate) on project nacos-api'
      - line: 'Failed to execute goal org.apache.maven.plugins:maven-pmd-plugin:3.8:check (default)'
  - id: reasons-usual-tools.build-tests
    says: {en: 'the build ends because tests failed', zh: '单元测试失败，编译中止'}
    reason: '^.*maven-surefire-plugin:[\w.-]{3,20}:test \(default-test\)'
    trouble:
      severity: critical
      title: {en: 'the build ends because tests failed', zh: '单元测试失败，编译中止'}
      cause: {en: 'Tests that start an application need its Nacos and its database. Tests of Nacos itself need free ports and much time.', zh: '会启动应用的测试需要能连上它的 Nacos 和数据库。Nacos 自身的测试需要空闲端口和较长时间。'}
      remedy: {en: 'The lines above and target/surefire-reports name the tests. To build without them add -Dmaven.test.skip=true. For Nacos itself: mvn -Prelease-nacos -Dmaven.test.skip=true clean install -U', zh: '上方的日志和 target/surefire-reports 列出了失败的测试。要跳过测试，加上 -Dmaven.test.skip=true。构建 Nacos 本身：mvn -Prelease-nacos -Dmaven.test.skip=true clean install -U'}
      unless: [unattributed]
    source: {class: 'maven-surefire-plugin', versions: 'all'}
    samples:
      - line: 'Failed to execute goal org.apache.maven.plugins:maven-surefire-plugin:2.20:test (default-test) on project nacos-common: There are test failures.'
