# Docker, Compose and the Nacos image.
patterns:
  - id: reasons-config-container.start-script-hidden
    before: [reasons-config-start.script-not-there]
    says: {en: 'a mounted directory hides the start script of the image', zh: '挂载的目录遮住了镜像中的启动脚本'}
    reason: '^.*docker-startup\.sh\"?: [Nn]o such file'
    trouble:
      severity: critical
      title: {en: 'the container cannot run its start script, usually because a mounted directory hides it', zh: '容器无法运行启动脚本，通常是被挂载的目录遮住了'}
      cause: {en: 'A directory of the host is mounted to /home/nacos or /home/nacos/bin, and it hides the files of the image.', zh: '宿主机目录挂载到了 /home/nacos 或 /home/nacos/bin，镜像中原有的文件因此不可见。'}
      remedy: {en: 'Mount only what must persist: -v ./logs:/home/nacos/logs -v ./data:/home/nacos/data. For settings copy the files out before: docker cp CONTAINER:/home/nacos/conf ./conf. If you built the image or replaced the script, remove its Windows line endings (dos2unix) and check that the image has bash.', zh: '只挂载需要持久化的目录：-v ./logs:/home/nacos/logs -v ./data:/home/nacos/data。若要挂载配置，先复制出来：docker cp 容器:/home/nacos/conf ./conf。若镜像是自己构建的或替换过该脚本，请去掉 Windows 换行符（dos2unix），并确认镜像中有 bash。'}
    source: {class: 'Docker, containerd', versions: 'all'}
    samples:
      - line: 'exec: "bin/docker-startup.sh": stat bin/docker-startup.sh: no such file or directory: unknown'
      - line: 'exec /home/nacos/bin/docker-startup.sh: no such file or directory'
      - line: 'bash: bin/docker-startup.sh: No such file or directory'
  - id: reasons-config-container.start-script-rights
    says: {en: 'the start script in the container may not be run', zh: '容器中的启动脚本没有执行权限'}
    reason: '^.*docker-startup\.sh\"?: permission denied'
    trouble:
      severity: critical
      title: {en: 'the start script in the container is not executable', zh: '容器中的启动脚本没有执行权限'}
      cause: {en: 'It was replaced by a file of the host that is not executable.', zh: '它被宿主机上没有执行权限的文件替换。'}
      remedy: {en: 'On the host: chmod +x docker-startup.sh. Better leave the script out of the mounts and set variables instead.', zh: '在宿主机执行 chmod +x docker-startup.sh。更好的做法是不挂载脚本，改用环境变量。'}
    source: {class: 'Docker, containerd', versions: 'all'}
    samples:
      - line: 'exec: "bin/docker-startup.sh": permission denied: unknown'
  - id: reasons-config-container.owner-fixed
    before: [reasons.not-writable]
    says: {en: 'the owner of a mounted directory cannot be changed', zh: '无法修改挂载目录的所有者'}
    reason: '^.*chown: changing ownership of ''(?<name>[^'']{1,200})'': (?:Operation not permitted|Permission denied|Read-only file system)'
    trouble:
      severity: warning
      title: {en: 'the owner of {name} cannot be changed', zh: '无法修改 {name} 的所有者'}
      cause: {en: 'The directory is on a share (NFS, SMB) or belongs to another user, and the container is not root.', zh: '目录位于共享存储（NFS、SMB）上或属于其他用户，而容器不是以 root 运行。'}
      remedy: {en: 'Give it to the user of the container on the host (docker exec CONTAINER id names it): chown -R UID DIRECTORY. In Kubernetes set securityContext.fsGroup. NFS needs no_root_squash.', zh: '用 docker exec 容器 id 查看容器用户，在宿主机上改为该用户所有：chown -R UID 目录。Kubernetes 设置 securityContext.fsGroup；NFS 需要 no_root_squash。'}
    source: {class: 'Docker', versions: 'all'}
    samples:
      - line: 'chown: changing ownership of ''/home/nacos/logs'': Operation not permitted'
        fields: {name: '/home/nacos/logs'}
      - line: 'chown: changing ownership of ''/home/nacos/data'': Permission denied'
        fields: {name: '/home/nacos/data'}
      - line: 'chown: changing ownership of ''/home/nacos/conf/..data'': Read-only file system'
        fields: {name: '/home/nacos/conf/..data'}
  - id: reasons-config-container.mount-source-missing
    before: [reasons-others.go-not-writable, reasons-usual-wire.mount-missing]
    says: {en: 'a directory that is to be mounted does not exist', zh: '要挂载的宿主机目录不存在'}
    reason: '^.*(?:bind source path does not exist: |error while creating mount source path '')(?<name>[^''\s]{1,200})'
    trouble:
      severity: critical
      title: {en: 'the directory {name} to mount does not exist', zh: '要挂载的宿主机目录 {name} 不存在'}
      cause: {en: 'Docker cannot make it: the disk is read-only there, or Docker runs in a virtual machine (Docker Desktop, snap) that does not see this path.', zh: 'Docker 无法创建：该处磁盘只读，或 Docker 运行在看不到该路径的虚拟机中（Docker Desktop、snap）。'}
      remedy: {en: 'Create it: mkdir -p {name}. With Docker Desktop choose a path below your home directory; with Docker from snap too.', zh: '执行 mkdir -p {name}。Docker Desktop 或 snap 安装的 Docker 请使用用户主目录下的路径。'}
    source: {class: 'Docker', versions: 'all'}
    samples:
      - line: 'docker: Error response from daemon: invalid mount config for type "bind": bind source path does not exist: /data/nacos/conf'
        fields: {name: '/data/nacos/conf'}
      - line: 'error while creating mount source path ''/data/nacos/logs'': mkdir /data: read-only file system'
        fields: {name: '/data/nacos/logs'}
      - line: 'invalid mount config for type "bind": bind source path does not exist: /data/nacos/conf/application.properties'
        fields: {name: '/data/nacos/conf/application.properties'}
  - id: reasons-config-container.mount-not-shared
    says: {en: 'Docker Desktop may not use a directory', zh: 'Docker Desktop 无权使用某个目录'}
    reason: '^.*The path (?<name>\S{1,200}) is not shared from the host'
    trouble:
      severity: critical
      title: {en: 'Docker Desktop is not allowed to use the directory {name}', zh: 'Docker Desktop 无权使用目录 {name}'}
      cause: {en: 'On macOS and Windows only shared directories can be mounted.', zh: '在 macOS 和 Windows 上，只有共享的目录才能挂载。'}
      remedy: {en: 'Add it in Docker Desktop: Settings, Resources, File sharing. Or use a directory below your home.', zh: '在 Docker Desktop 的 Settings、Resources、File sharing 中添加，或使用主目录下的路径。'}
    source: {class: 'Docker Desktop', versions: 'all'}
    samples:
      - line: 'Error response from daemon: Mounts denied: The path /data/nacos is not shared from the host and is not known to Docker.'
        fields: {name: '/data/nacos'}
  - id: reasons-config-container.container-unknown
    says: {en: 'there is no container of this name', zh: '没有该名称的容器'}
    reason: '^.*No such container: (?<name>[\w.-]{1,128})'
    trouble:
      severity: notice
      title: {en: 'there is no container {name}', zh: '没有名为 {name} 的容器'}
      cause: {en: 'It was removed or has another name. Compose puts the name of the directory in front.', zh: '容器已删除或名称不同。Compose 会在名称前加上目录名。'}
      remedy: {en: 'List all containers, including stopped ones: docker ps -a', zh: '查看全部容器（含已退出的）：docker ps -a'}
    source: {class: 'Docker', versions: 'all'}
    samples:
      - line: 'Error response from daemon: No such container: nacos'
        fields: {name: 'nacos'}
  - id: reasons-config-container.network-unknown
    says: {en: 'a network that the container is to join does not exist', zh: '容器要加入的网络不存在'}
    reason: '^.*(?:network (?<name>[\w.-]{1,128}) (?:not found|declared as external, but could not be found))'
    trouble:
      severity: critical
      title: {en: 'the Docker network {name} does not exist', zh: 'Docker 网络 {name} 不存在'}
      cause: {en: 'It was removed while the container kept its old settings, or nobody made it yet.', zh: '网络已被删除而容器仍保留旧设置，或尚未创建。'}
      remedy: {en: 'docker network create {name}. With Compose: docker compose up -d --force-recreate', zh: '执行 docker network create {name}。Compose 可用 docker compose up -d --force-recreate'}
    source: {class: 'Docker', versions: 'all'}
    samples:
      - line: 'Error response from daemon: network nacos_default not found'
        fields: {name: 'nacos_default'}
      - line: 'network micro declared as external, but could not be found'
        fields: {name: 'micro'}
  - id: reasons-config-container.ports-not-published
    before: [reasons-config-container.config-error]
    says: {en: 'Docker could not publish the ports of a container', zh: 'Docker 无法发布容器端口'}
    reason: '^.*driver failed programming external connectivity on endpoint (?<name>[\w.-]{1,128}+)(?!.{0,300}already allocated)'
    trouble:
      severity: notice
      title: {en: 'Docker could not publish the ports of the container {name}', zh: 'Docker 无法发布容器 {name} 的端口'}
      cause: {en: 'Another program has one of them, or the firewall was restarted and the rules of Docker are gone. The end of the line says which.', zh: '端口被其他程序占用，或防火墙重启后 Docker 的规则丢失，行尾会说明是哪一种。'}
      remedy: {en: 'If it says "already allocated" or "in use": ss -ltnp | grep 8848. If it speaks of iptables: systemctl restart docker', zh: '若行尾为 already allocated 或 in use，用 ss -ltnp | grep 8848 查看占用者；若提到 iptables，执行 systemctl restart docker'}
      wraps: true
    source: {class: 'Docker', versions: 'all'}
    samples:
      - line: 'Error response from daemon: driver failed programming external connectivity on endpoint nacos (4f1d2c)'
        fields: {name: 'nacos'}
    refuses:
      - 'driver failed programming external connectivity on endpoint nacos: Bind for 0.0.0.0:8848 failed: port is already allocated'
  - id: reasons-config-container.forwarding-off
    says: {en: 'nobody will reach this container: the host forwards no packets', zh: '容器将无法访问：宿主机未开启 IP 转发'}
    reason: '^.*IPv4 forwarding is disabled\. Networking will not work'
    trouble:
      severity: critical
      title: {en: 'nobody will reach this container: the host forwards no packets', zh: '容器将无法访问：宿主机未开启 IP 转发'}
      cause: {en: 'net.ipv4.ip_forward is 0 on the host.', zh: '宿主机的 net.ipv4.ip_forward 为 0。'}
      remedy: {en: 'sysctl -w net.ipv4.ip_forward=1, write the same into /etc/sysctl.conf, then systemctl restart docker', zh: '执行 sysctl -w net.ipv4.ip_forward=1 并写入 /etc/sysctl.conf，然后 systemctl restart docker'}
    source: {class: 'Docker', versions: 'all'}
    samples:
      - line: 'WARNING: IPv4 forwarding is disabled. Networking will not work.'
  - id: reasons-config-container.platform-differs
    says: {en: 'the image is for another kind of processor', zh: '镜像面向其他处理器架构'}
    reason: '^.*requested image''s platform \((?<name>[\w/]{3,40})\) does not match the detected host platform'
    trouble:
      severity: warning
      title: {en: 'the image is made for {name}, not for this host', zh: '镜像面向 {name}，与本机架构不符'}
      cause: {en: 'Docker emulates the other processor. Nacos is then slow and often ends with errors of RocksDB.', zh: 'Docker 会模拟另一种处理器，Nacos 因此很慢，并常因 RocksDB 报错退出。'}
      remedy: {en: 'Use an image for both kinds: nacos/nacos-server:v2.2.0-slim or later, and no --platform or DOCKER_DEFAULT_PLATFORM.', zh: '使用支持两种架构的镜像：nacos/nacos-server:v2.2.0-slim 及以后，并去掉 --platform 和 DOCKER_DEFAULT_PLATFORM。'}
    source: {class: 'Docker', versions: 'all'}
    samples:
      - line: 'WARNING: The requested image''s platform (linux/amd64) does not match the detected host platform (linux/arm64/v8) and no specific platform was requested'
        fields: {name: 'linux/amd64'}
  - id: reasons-config-container.host-name-docker
    before: [reasons-usual-tools.name-unknown]
    says: {en: 'the name host.docker.internal does not exist in this container', zh: '容器内无法解析 host.docker.internal'}
    reason: '^.*(?:UnknownHostException: |lookup |getaddrinfo \w{5,9} )host\.docker\.internal'
    trouble:
      severity: critical
      title: {en: 'the name host.docker.internal does not exist in this container', zh: '容器内无法解析 host.docker.internal'}
      cause: {en: 'Docker Desktop knows it, Docker on Linux does not.', zh: 'Docker Desktop 自带该名称，Linux 上的 Docker 没有。'}
      remedy: {en: 'Start with --add-host=host.docker.internal:host-gateway (Compose: extra_hosts), or write the IP address of the host.', zh: '启动时加上 --add-host=host.docker.internal:host-gateway（Compose 为 extra_hosts），或直接写宿主机 IP。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.net.UnknownHostException: host.docker.internal'
      - line: 'dial tcp: lookup host.docker.internal on 127.0.0.11:53: no such host'
      - line: 'getaddrinfo ENOTFOUND host.docker.internal'
  - id: reasons-config-container.compose-missing
    says: {en: 'Docker Compose is not installed', zh: '没有安装 Docker Compose'}
    reason: '^.*(?:''compose'' is not a docker command|docker-compose: (?:(?:command )?not found|未找到命令)|unknown shorthand flag: ''d'' in -d)'
    trouble:
      severity: critical
      title: {en: 'Docker Compose is not installed', zh: '没有安装 Docker Compose'}
      cause: {en: 'New systems have "docker compose" as a plugin, old ones the program docker-compose. Here the one that was typed is missing.', zh: '新系统使用插件形式的 docker compose，旧系统使用 docker-compose 程序，当前缺少所用的那一种。'}
      remedy: {en: 'Try the other form: docker-compose up -d or docker compose up -d. To install it: apt install docker-compose-plugin, or yum install docker-compose-plugin', zh: '改用另一种写法：docker-compose up -d 或 docker compose up -d。安装：apt install docker-compose-plugin 或 yum install docker-compose-plugin'}
    source: {class: 'Docker', versions: 'all'}
    samples:
      - line: 'docker: ''compose'' is not a docker command.'
      - line: 'bash: docker-compose: command not found'
      - line: 'unknown shorthand flag: ''d'' in -d'
      - line: '-bash: docker-compose: 未找到命令'
  - id: reasons-config-container.compose-version
    says: {en: 'this Docker Compose is too old for the file', zh: '该 Docker Compose 版本过低，不支持此文件'}
    reason: '^.*Version in \"(?<name>[^\"]{1,200})\" is unsupported'
    trouble:
      severity: critical
      title: {en: 'this Docker Compose is too old for {name}', zh: '该 Docker Compose 版本过低，不支持 {name}'}
      cause: {en: 'The file says version "3.8" or similar, and the installed program supports only older versions.', zh: '文件中写的是 version "3.8" 等较新版本，而已安装的程序不支持。'}
      remedy: {en: 'Install the plugin and use it: docker compose up -d. Or write version: "3" in the file.', zh: '安装插件并改用 docker compose up -d，或把文件中的版本改为 version: "3"。'}
    source: {class: 'Docker Compose', versions: 'all'}
    samples:
      - line: 'ERROR: Version in "./docker-compose.yaml" is unsupported. You might be seeing this error because you''re using the wrong Compose file version.'
        fields: {name: './docker-compose.yaml'}
  - id: reasons-config-container.compose-attribute
    says: {en: 'Docker Compose no longer needs the line "version"; harmless', zh: 'Docker Compose 不再需要 version 一行，无害'}
    reason: '^.*the attribute `version` is obsolete'
    trouble:
      severity: info
      title: {en: 'Docker Compose no longer needs the line "version"; harmless', zh: 'Docker Compose 不再需要 version 一行，无害'}
      cause: {en: 'New versions ignore it.', zh: '新版本会忽略它。'}
      remedy: {en: 'There is nothing to do; the line may be taken out.', zh: '无需处理，也可删除该行。'}
    source: {class: 'Docker Compose', versions: 'all'}
    samples:
      - line: 'WARN[0000] /opt/nacos/docker-compose.yml: the attribute `version` is obsolete, it will be ignored, please remove it to avoid potential confusion'
  - id: reasons-config-container.program-of-container
    before: [reasons-config-container.no-bash]
    says: {en: 'the image does not have the program that the container is to run', zh: '镜像中没有容器要运行的程序'}
    reason: '^.*exec: \"(?<name>[^\"]{1,80})\": executable file not found in \$PATH'
    trouble:
      severity: critical
      title: {en: 'the image does not have the program {name}', zh: '镜像中没有程序 {name}'}
      cause: {en: 'A command after the name of the image replaces its start script, or an option comes after the name and is treated as a command.', zh: '镜像名后面的命令替换了启动脚本，或把参数写在了镜像名后面被当作命令。'}
      remedy: {en: 'Write all options before the name of the image, and nothing after it: docker run -d -e MODE=standalone -p 8848:8848 nacos/nacos-server', zh: '所有参数写在镜像名之前，其后不加内容：docker run -d -e MODE=standalone -p 8848:8848 nacos/nacos-server'}
    source: {class: 'Docker', versions: 'all'}
    samples:
      - line: 'OCI runtime create failed: container_linux.go:380: starting container process caused: exec: "-p": executable file not found in $PATH: unknown'
        fields: {name: '-p'}
      - line: 'exec: "bash": executable file not found in $PATH'
        fields: {name: 'bash'}
      - line: 'exec: "/bin/bash": executable file not found in $PATH'
        fields: {name: '/bin/bash'}
  - id: reasons-config-container.stop-refused
    says: {en: 'Docker may not stop the container', zh: 'Docker 无法停止该容器'}
    reason: '^.*cannot stop container: .{1,100}permission denied'
    trouble:
      severity: warning
      title: {en: 'Docker may not stop the container', zh: 'Docker 无法停止该容器'}
      cause: {en: 'AppArmor is in the way, most often because Docker is installed twice, as package and by snap.', zh: '被 AppArmor 阻止，通常因为同时通过软件包和 snap 安装了 Docker。'}
      remedy: {en: 'aa-remove-unknown, then docker stop again. Remove one of the two: snap remove docker', zh: '执行 aa-remove-unknown 后再 docker stop，并卸载其中一个：snap remove docker'}
    source: {class: 'Docker', versions: 'all'}
    samples:
      - line: 'Error response from daemon: cannot stop container: nacos: permission denied'
  - id: reasons-config-container.mount-point-busy
    says: {en: 'a mounted directory cannot be removed', zh: '无法删除挂载的目录'}
    reason: '^.*rm: cannot remove ''(?<name>[^'']{1,200})'': Device or resource busy'
    trouble:
      severity: notice
      title: {en: '{name} is mounted and cannot be removed', zh: '{name} 是挂载点，无法删除'}
      cause: {en: 'A volume or file of the host is mounted there.', zh: '该处挂载了卷或宿主机文件。'}
      remedy: {en: 'Remove what is inside instead, or unmount it first.', zh: '改为删除其中的内容，或先卸载。'}
    source: {class: 'shell', versions: 'all'}
    samples:
      - line: 'rm: cannot remove ''/home/nacos/logs'': Device or resource busy'
        fields: {name: '/home/nacos/logs'}
  - id: reasons-config-container.no-bash
    says: {en: 'a script or command needs bash, and there is none', zh: '脚本或命令需要 bash，但系统中没有'}
    reason: '^.*(?:\bbash: (?:command )?not found|can''t execute ''bash''|env: .{0,3}bash.{0,3}: No such file|\"(?:/bin/)?bash\": executable file not found)'
    trouble:
      severity: critical
      lasting: true
      title: {en: 'a script or command needs bash, and there is none', zh: '脚本或命令需要 bash，但系统中没有'}
      cause: {en: 'Images built on Alpine have only sh. In the image of Nacos 2.4.0 the script that finds the other nodes fails this way, so cluster.conf is not written.', zh: '基于 Alpine 的镜像只有 sh。Nacos 2.4.0 镜像中查找其他节点的脚本会因此失败，导致 cluster.conf 没有生成。'}
      remedy: {en: 'Use a later image, or add bash to yours: apk add bash. To open a shell in the container, use sh.', zh: '换用更新的镜像，或在镜像中安装 bash：apk add bash。进入容器请使用 sh。'}
    source: {class: 'sh', versions: 'all'}
    samples:
      - line: 'sh: bash: command not found'
      - line: '/usr/bin/env: ''bash'': No such file or directory'
      - line: 'bin/start.sh: line 9: bash: not found'
      - line: 'env: can''t execute ''bash'': No such file or directory'
      - line: 'exec: "bash": executable file not found'
      - line: 'exec: "/bin/bash": executable file not found'
  - id: reasons-config-container.image-partial
    says: {en: 'Docker has only a part of this image', zh: 'Docker 本地只有该镜像的一部分'}
    reason: '^.*(?:content digest sha256:[\da-f]{6,64}:? not found|no suitable export target found)'
    trouble:
      severity: warning
      title: {en: 'Docker has only a part of this image', zh: 'Docker 本地只有该镜像的一部分'}
      cause: {en: 'The image exists for several processors and only one was pulled, but saving, pushing or importing asks for another or for all.', zh: '该镜像包含多种处理器架构，本地只拉取了其中一种，而导出、推送或导入时需要其他或全部架构。'}
      remedy: {en: 'Name the same platform in both steps, e.g. docker pull --platform linux/arm64 IMAGE, then docker save --platform linux/arm64 -o nacos.tar IMAGE. If save lacks that option, update Docker. If it still fails, remove the image and pull it again.', zh: '两步都指定同一平台，例如先 docker pull --platform linux/arm64 IMAGE，再 docker save --platform linux/arm64 -o nacos.tar IMAGE。若 save 没有该选项，请升级 Docker。仍然失败时，删除镜像后重新拉取。'}
      see: https://github.com/docker/cli/issues/5476
    source: {class: 'Docker, containerd', versions: 'all'}
    samples:
      - line: 'Error response from daemon: unable to create manifests file: NotFound: content digest sha256:0a1b2c3d4e5f: not found'
      - line: 'ctr: content digest sha256:0a1b2c3d4e5f: not found'
      - line: 'Error response from daemon: no suitable export target found: image with reference shop was found but does not provide the specified platform'
  - id: reasons-operating.login-variable
    before: [reasons-operating.container-memory]
    says: {en: 'the container lacks a variable for logins', zh: '容器缺少鉴权所需的环境变量'}
    reason: '^.*[Cc]ould not resolve placeholder ''(?<name>NACOS_AUTH_\w{1,40})'''
    trouble:
      severity: critical
      group: login-variable
      title: {en: 'the container lacks the variable {name}', zh: '容器缺少环境变量 {name}'}
      cause: {en: 'The image 2.2.1 does not start without the three variables for logins, even with authentication off.', zh: '2.2.1 镜像必须设置三个鉴权变量才能启动，即使没有开启鉴权。'}
      remedy: {en: 'Set NACOS_AUTH_TOKEN (openssl rand -base64 32), NACOS_AUTH_IDENTITY_KEY and NACOS_AUTH_IDENTITY_VALUE (any words), the same on all nodes.', zh: '设置 NACOS_AUTH_TOKEN（用 openssl rand -base64 32 生成）、NACOS_AUTH_IDENTITY_KEY 和 NACOS_AUTH_IDENTITY_VALUE（任意字符串），所有节点保持一致。'}
      see: https://github.com/alibaba/nacos/issues/10705
    source: {class: 'nacos-docker', versions: '2.2.1'}
    samples:
      - line: 'java.lang.IllegalArgumentException: Could not resolve placeholder ''NACOS_AUTH_IDENTITY_KEY'' in value "${NACOS_AUTH_IDENTITY_KEY}"'
        fields: {name: 'NACOS_AUTH_IDENTITY_KEY'}
  - id: reasons-operating.database-variable
    before: [reasons-operating.port-taken, reasons.host-unknown]
    says: {en: 'the container lacks a variable for the database', zh: '容器缺少数据库相关的环境变量'}
    reason: '^.*(?:UnknownHostException: \$\{|[Cc]ould not resolve placeholder '')(?<name>MYSQL_\w{1,40})'
    trouble:
      severity: critical
      group: login-variable
      title: {en: 'the container lacks the variable {name}', zh: '容器缺少环境变量 {name}'}
      cause: {en: 'The image takes the address of the database from it.', zh: '镜像通过该变量获取数据库地址。'}
      remedy: {en: 'Set {name}, and all the variables of the database that begin alike: MYSQL_SERVICE_HOST with those for port, database name, user and password. Old images call them MYSQL_MASTER_SERVICE_*. Without SPRING_DATASOURCE_PLATFORM=mysql a single server uses its own database.', zh: '请设置 {name} 及同前缀的其它数据库变量，即 MYSQL_SERVICE_HOST 和端口、库名、用户、密码对应的变量。旧镜像中它们名为 MYSQL_MASTER_SERVICE_*。不设置 SPRING_DATASOURCE_PLATFORM=mysql 时，单机使用内嵌数据库。'}
      in-cluster: {en: 'Set {name}, and all the variables of the database that begin alike: MYSQL_SERVICE_HOST with those for port, database name, user and password. Old images call them MYSQL_MASTER_SERVICE_*.', zh: '请设置 {name} 及同前缀的其它数据库变量，即 MYSQL_SERVICE_HOST 和端口、库名、用户、密码对应的变量。旧镜像中它们名为 MYSQL_MASTER_SERVICE_*。'}
      see: https://github.com/alibaba/nacos/issues/3581
    source: {class: 'nacos-docker', versions: 'all'}
    samples:
      - line: 'java.net.UnknownHostException: ${MYSQL_SERVICE_HOST}'
        fields: {name: 'MYSQL_SERVICE_HOST'}
      - line: 'java.lang.IllegalArgumentException: Could not resolve placeholder ''MYSQL_SERVICE_HOST'' in value'
        fields: {name: 'MYSQL_SERVICE_HOST'}
  - id: reasons-operating.init-directory
    before: [reasons-operating.port-taken]
    says: {en: 'the image looks for a directory that it does not have', zh: '镜像中缺少它要读取的目录'}
    reason: '^.*/home/nacos/init\.d/?'' (?:cannot be found|does not exist)'
    trouble:
      severity: critical
      title: {en: 'the image looks for a directory that it does not have', zh: '镜像中缺少它要读取的目录'}
      cause: {en: 'Some images of 2022, such as 1.4.4 and 2.1.1, read /home/nacos/init.d and were built without it.', zh: '2022 年的部分镜像（如 1.4.4、2.1.1）会读取 /home/nacos/init.d，但镜像中没有该目录。'}
      remedy: {en: 'Use a newer image, or mount an empty directory: -v /opt/nacos/init.d:/home/nacos/init.d', zh: '换用较新的镜像，或挂载一个空目录：-v /opt/nacos/init.d:/home/nacos/init.d'}
      see: https://github.com/alibaba/nacos/issues/9020
    source: {class: 'nacos-docker', versions: '1.4.3–2.1.1'}
    samples:
      - line: 'org.springframework.boot.context.config.ConfigDataLocationNotFoundException: Config data location ''/home/nacos/init.d/'' cannot be found'
      - line: 'Config data location ''/home/nacos/init.d/'' does not exist'
  - id: reasons-operating.tomcat-directory
    before: [reasons-operating.port-taken, reasons-spring.value-wrong]
    says: {en: 'the image has an empty directory for Tomcat in its settings', zh: '镜像中 Tomcat 目录的配置为空'}
    reason: '^.*Failed to bind properties under ''server\.tomcat\.basedir'''
    trouble:
      severity: critical
      title: {en: 'the image has an empty directory for Tomcat in its settings', zh: '镜像中 Tomcat 目录的配置为空'}
      cause: {en: 'server.tomcat.basedir has no value. Some images of 2022 were built this way.', zh: 'server.tomcat.basedir 没有值，2022 年的部分镜像存在该问题。'}
      remedy: {en: 'Pull the image again or use a newer one. In a file of your own write server.tomcat.basedir=file:.', zh: '重新拉取镜像或换用新版本。使用自己的配置文件时写成 server.tomcat.basedir=file:.'}
      see: https://github.com/alibaba/nacos/issues/8960
    source: {class: 'nacos-docker', versions: 'all'}
    samples:
      - line: 'Failed to bind properties under ''server.tomcat.basedir'' to java.io.File:'
  - id: reasons-operating.file-is-directory
    before: [reasons-operating.port-taken]
    says: {en: 'a directory is where a file is expected', zh: '本应是文件的位置是一个目录'}
    reason: '^.*(?:\(Is a directory\)|\(是一个目录\)|[Aa]re you trying to mount a directory on ?to a file)'
    trouble:
      severity: critical
      title: {en: 'a path is a directory, but a file is expected', zh: '本应是文件的位置是一个目录'}
      cause: {en: 'When a file that a container mounts does not exist on the host, Docker makes a directory of that name.', zh: '容器挂载的文件在宿主机上不存在时，Docker 会创建一个同名目录。'}
      remedy: {en: 'Remove that directory on the host, put the file there, then create the container again.', zh: '在宿主机上删除该目录，放入正确的文件，然后重新创建容器。'}
    source: {class: 'JVM, Docker', versions: 'all'}
    samples:
      - line: 'java.io.FileNotFoundException: /home/nacos/conf/application.properties (Is a directory)'
      - line: 'java.io.FileNotFoundException: /home/nacos/conf/application.properties (是一个目录)'
      - line: 'error mounting "/opt/a.properties" to rootfs: not a directory: unknown: Are you trying to mount a directory onto a file (or vice-versa)?'
  - id: reasons-operating.processor
    before: [reasons-operating.port-taken]
    says: {en: 'image or Java were made for another processor', zh: '镜像或 Java 与本机处理器架构不符'}
    reason: '^.*(?:no matching manifest for |cannot execute binary file|无法执行二进制文件|可执行文件格式错误)'
    trouble:
      severity: critical
      title: {en: 'the image or Java was built for another processor', zh: '镜像或 Java 与本机处理器架构不符'}
      cause: {en: 'amd64 (Intel, AMD) and arm64 (Apple, Kunpeng, Phytium) do not run each other''s programs.', zh: 'amd64（Intel、AMD）与 arm64（Apple、鲲鹏、飞腾）的程序互不通用。'}
      remedy: {en: 'See "uname -m". On aarch64 take nacos/nacos-server:VERSION-slim, e.g. v2.5.1-slim, and a Java for aarch64. If the line names windows/amd64, switch Docker Desktop to Linux containers.', zh: '用 uname -m 查看架构。aarch64 使用 nacos/nacos-server:v2.5.1-slim 这类带 -slim 的镜像和对应的 Java。若该行提到 windows/amd64，把 Docker Desktop 切换到 Linux 容器。'}
    source: {class: 'Docker, bash', versions: 'all'}
    samples:
      - line: 'no matching manifest for linux/arm64/v8 in the manifest list entries'
      - line: '-bash: /opt/jdk/bin/java: cannot execute binary file'
      - line: '-bash: /opt/jdk/bin/java: 无法执行二进制文件'
      - line: '-bash: /opt/jdk/bin/java: 可执行文件格式错误'
  - id: reasons-operating.docker-too-old
    before: [reasons-operating.port-taken]
    says: {en: 'the program may not start threads', zh: '程序无权创建线程'}
    reason: '^.*(?:pthread_create failed(?: \(EPERM\)|: Operation not permitted)|failed to spawn thread.{0,80}(?:code: 1,|Operation not permitted)|spawn worker thread: Operation not permitted)'
    trouble:
      severity: critical
      title: {en: 'the program is not allowed to start threads; most often Docker is too old for the image', zh: '程序无权创建线程，通常是 Docker 版本对该镜像来说太旧'}
      cause: {en: 'Docker before 20.10.10 forbids a system call that newer images use. Memory is not the problem, even if the next lines say so.', zh: '20.10.10 以前的 Docker 禁止了新镜像使用的系统调用。后面提示的内存不足并不是真正原因。'}
      remedy: {en: 'Run "docker version". If it is older than 20.10.10, update Docker. If it is newer, update runc and libseccomp, or check the seccomp profile of the container.', zh: '执行 docker version。低于 20.10.10 则升级 Docker。若版本较新，升级 runc 和 libseccomp，或检查容器的 seccomp 配置。'}
      last-resort: {risk: security, en: 'start the container with --security-opt seccomp=unconfined, which allows it all system calls.', zh: '用 --security-opt seccomp=unconfined 启动容器，容器的系统调用将不再受限。'}
      see: https://github.com/adoptium/temurin-build/issues/2976
    source: {class: 'JVM, Docker', versions: 'all'}
    samples:
      - line: '[0.003s][warning][os,thread] Failed to start thread "GC Thread#0" - pthread_create failed (EPERM) for attributes: stacksize: 1024k, guardsize: 4k, detached.'
      - line: 'failed to spawn thread: Os { code: 1, kind: PermissionDenied'
      - line: 'runtime/cgo: pthread_create failed: Operation not permitted'
      - line: 'OS can''t spawn worker thread: Operation not permitted (os error 1)'
      - line: 'failed to spawn thread: Operation not permitted'
  - id: reasons-operating.killed-by-force
    before: [reasons-operating.port-taken]
    says: {en: 'the process was killed by force (137), mostly because memory ran out', zh: '进程被强制终止（137），通常因为内存不足'}
    reason: '^.*(?:(?:exit|Exit)[^\d/]{0,16}137\b|\d {0,20}已杀死 )'
    trouble:
      severity: critical
      title: {en: 'the process was killed by force (137), usually because memory ran out', zh: '进程被强制终止（137），通常因为内存不足'}
      cause: {en: 'Either it went beyond the memory limit of its container, or the machine ran out of memory. A stop that takes too long also ends this way.', zh: '进程超出容器内存限制，或主机内存耗尽。停止超时后被强制结束也是这个退出码。'}
      remedy: {en: 'docker inspect NAME | grep OOMKilled, or kubectl describe pod NAME. If it says true: set the limit at least 1 GB above JVM_XMX. Otherwise see: dmesg -T | grep -i "killed process"', zh: '执行 docker inspect 容器名 | grep OOMKilled，或 kubectl describe pod 名称。若为 true，让内存限制至少比 JVM_XMX 多 1 GB；否则执行 dmesg -T | grep -i "killed process" 查看。'}
    source: {class: 'Docker, Kubernetes, bash', versions: 'all'}
    samples:
      - line: 'nacos exited with code 137'
      - line: '4f1b2c3d nacos/nacos-server:v2.3.2 "bin/docker-startup.…" 2 hours ago Exited (137) 5 minutes ago nacos'
      - line: '      Exit Code:    137'
      - line: '            "ExitCode": 137,'
      - line: './startup.sh: 第 140 行： 4711 已杀死 java -jar nacos-server.jar'
  - id: reasons-operating.told-to-stop
    says: {en: 'the process was asked to stop (143); that is no failure of Nacos', zh: '进程收到停止信号后退出（143），不是 Nacos 自身故障'}
    reason: '^.*(?:exit|Exit)[^\d/]{0,16}143\b'
    trouble:
      severity: notice
      topics: [nacos]
      title: {en: 'the process was asked to stop (143); this is not a Nacos failure', zh: '进程收到停止信号后退出（143），不是 Nacos 自身故障'}
      cause: {en: 'It got the stop signal: from docker stop, a new rollout, systemctl stop, or Kubernetes after a failed liveness probe.', zh: '停止信号来自 docker stop、重新发布、systemctl stop，或 Kubernetes 存活探针失败。'}
      remedy: {en: 'If nobody wanted that, check the events: kubectl describe pod NAME, or journalctl around that time.', zh: '若并非人为操作，用 kubectl describe pod 名称 或 journalctl 查看当时的事件。'}
    source: {class: 'Docker, Kubernetes', versions: 'all'}
    samples:
      - line: 'nacos exited with code 143'
      - line: '      Exit Code:    143'
  - id: reasons-operating.ended-255
    before: [reasons-operating.port-taken]
    says: {en: 'the container ended with 255', zh: '容器以 255 退出'}
    reason: '^.*(?:exit|Exit)[^\d/]{0,16}255\b'
    trouble:
      severity: critical
      title: {en: 'the container ended with 255', zh: '容器以 255 退出'}
      cause: {en: 'Images of Nacos 3.x exit with this code when a variable for logins is missing. After a restart of Docker or of the machine containers show 255, too.', zh: 'Nacos 3.x 镜像缺少鉴权变量时以 255 退出。Docker 或主机重启后容器也会显示 255。'}
      remedy: {en: 'See "docker logs NAME". If its last line says "must be set", set NACOS_AUTH_TOKEN (openssl rand -base64 32), NACOS_AUTH_IDENTITY_KEY and NACOS_AUTH_IDENTITY_VALUE. Otherwise: docker start NAME', zh: '执行 docker logs 容器名。若最后一行提示 must be set，设置 NACOS_AUTH_TOKEN（用 openssl rand -base64 32 生成）、NACOS_AUTH_IDENTITY_KEY 和 NACOS_AUTH_IDENTITY_VALUE；否则执行 docker start 容器名。'}
    source: {class: 'docker-startup.sh', versions: 'all'}
    samples:
      - line: 'nacos exited with code 255'
      - line: '4f1b2c3d nacos/nacos-server:v3.0.1 Exited (255) 5 minutes ago nacos'
  - id: reasons-operating.ended-at-once
    before: [reasons-operating.port-taken]
    says: {en: 'the container of Nacos ended without an error', zh: 'Nacos 容器正常退出，没有报错'}
    reason: '^.*nacos[\w.-]{0,64} exited with code 0\b'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'the container of Nacos ended without an error', zh: 'Nacos 容器正常退出，没有报错'}
      cause: {en: 'Its start command is startup.sh, which starts Java in the background and ends. The container ends with it.', zh: '用 startup.sh 作为启动命令：它在后台启动 Java 后就结束，容器随之退出。'}
      remedy: {en: 'Use the image nacos/nacos-server as it is, or let the container run java in the foreground: exec java … -jar target/nacos-server.jar', zh: '直接使用官方镜像 nacos/nacos-server，或让容器在前台运行 Java：exec java … -jar target/nacos-server.jar。'}
      see: https://github.com/alibaba/nacos/issues/278
    source: {class: 'Docker', versions: 'all'}
    samples:
      - line: 'nacos-standalone exited with code 0'
  - id: reasons-operating.container-ends
    aliases: [reasons-config-container.container-down]
    says: {en: 'the container ends with an error; its own log says why', zh: '容器因错误退出，具体原因在容器自身日志中'}
    reason: '^.*(?:Back-off restarting failed container|(?<!Init:)CrashLoopBackOff| 0/\d {1,12}Error {1,40}\d|\bRestarting \(1\) |[Cc]ontainer \S{1,128} is (?:not running|restarting)|exited with code 1\b|Exited \(1\)|Exit Code: {1,12}1\b)'
    trouble:
      severity: notice
      title: {en: 'the container ends with an error; its own log says why', zh: '容器因错误退出，具体原因在容器自身日志中'}
      cause: {en: 'This line comes from Docker or Kubernetes, which do not know the reason.', zh: '该行来自 Docker 或 Kubernetes，它们并不知道退出原因。'}
      remedy: {en: 'Read the last lines of "docker logs NAME" or "kubectl logs NAME --previous", and give them to nacoscope.', zh: '查看 docker logs 容器名 或 kubectl logs 名称 --previous 的最后几行，并用本工具分析。'}
    source: {class: 'Docker, kubelet', versions: 'all'}
    samples:
      - line: '3f2a1b9c0d11   shop:1   2 minutes ago   Restarting (1) 5 seconds ago   shop'
      - line: 'shop-0   0/1   Error   2   12m'
      - line: 'Back-off restarting failed container'
      - line: 'nacos-0   0/1   CrashLoopBackOff   10   31m'
      - line: 'nacos exited with code 1'
      - line: '4f1b2c3d nacos/nacos-server:v2.2.0 Exited (1) 2 seconds ago nacos'
      - line: '      Exit Code:    1'
      - line: 'Error response from daemon: Container 3f2a1b9c0d11 is not running'
      - line: 'Error response from daemon: container 3f2a1b9c0d11 is restarting, wait until the container is running'
      - line: 'Error response from daemon: Container 3f2a9c is not running'
      - line: 'Error response from daemon: Container 3f2a9c is restarting, wait until the container is running'
    refuses:
      - 'nacos exited with code 137'
  - id: reasons-operating.docker-silent
    before: [reasons-operating.compose-variable]
    says: {en: 'the docker command does not reach Docker', zh: 'docker 命令无法连接 Docker 服务'}
    reason: '^.*(?:Cannot connect to the Docker daemon|docker daemon is not running|open //\./pipe/docker|permission denied while trying to connect to the [Dd]ocker)'
    trouble:
      severity: critical
      title: {en: 'the docker command cannot reach Docker', zh: 'docker 命令无法连接 Docker 服务'}
      cause: {en: 'Docker does not run, or this user may not use it.', zh: 'Docker 没有运行，或当前用户无权使用。'}
      remedy: {en: 'sudo systemctl start docker (on Windows and macOS start Docker Desktop). "permission denied": put sudo in front of the command.', zh: '执行 sudo systemctl start docker（Windows、macOS 启动 Docker Desktop）。若提示 permission denied，在命令前加 sudo。'}
    source: {class: 'Docker', versions: 'all'}
    samples:
      - line: 'Cannot connect to the Docker daemon at unix:///var/run/docker.sock. Is the docker daemon running?'
      - line: 'error during connect: This error may indicate that the docker daemon is not running.'
      - line: 'error during connect: open //./pipe/dockerDesktopLinuxEngine: The system cannot find the file specified.'
      - line: 'permission denied while trying to connect to the Docker daemon socket at unix:///var/run/docker.sock'
  - id: reasons-operating.image-unknown
    before: [reasons-operating.port-taken]
    says: {en: 'there is no such image or tag', zh: '镜像或标签不存在'}
    reason: '^.*(?:manifest unknown|manifest for \S{1,200} not found|pull access denied)'
    trouble:
      severity: critical
      title: {en: 'there is no such image or tag', zh: '镜像或标签不存在'}
      cause: {en: 'Tags of Nacos begin with one v today: v2.5.1, not 2.5.1 or vv2.5.1. A mirror may also lack an image that exists.', zh: 'Nacos 现在的镜像标签以一个 v 开头：是 v2.5.1，而不是 2.5.1 或 vv2.5.1。镜像加速站也可能缺少实际存在的镜像。'}
      remedy: {en: 'Correct name and tag, e.g. nacos/nacos-server:v2.5.1. An image of your own registry may need "docker login" first.', zh: '修正镜像名和标签，例如 nacos/nacos-server:v2.5.1。私有仓库的镜像可能需要先 docker login。'}
      unless: [unattributed]
      see: https://github.com/alibaba/nacos/issues/12445
    source: {class: 'Docker', versions: 'all'}
    samples:
      - line: 'Error response from daemon: manifest unknown'
      - line: 'Error response from daemon: manifest for nacos/nacos-server:2.4.0 not found'
      - line: 'Error response from daemon: pull access denied for nacos-server, repository does not exist or may require docker login'
  - id: reasons-operating.docker-old-format
    before: [reasons-operating.port-taken]
    says: {en: 'this Docker is too old to read the image', zh: 'Docker 版本过旧，无法读取该镜像'}
    reason: '^.*missing signature key'
    trouble:
      severity: critical
      title: {en: 'this Docker is too old to read the image', zh: 'Docker 版本过旧，无法读取该镜像'}
      cause: {en: 'The package "docker" of CentOS 7 is version 1.13, which does not know the format of newer images.', zh: 'CentOS 7 自带的 docker 软件包是 1.13 版，不支持较新的镜像格式。'}
      remedy: {en: 'See "docker version". Replace the old package by a current docker-ce, then pull the image again.', zh: '用 docker version 确认版本，卸载旧软件包并安装新版 docker-ce，然后重新拉取镜像。'}
    source: {class: 'Docker', versions: 'all'}
    samples:
      - line: 'Error response from daemon: missing signature key'
  - id: reasons-operating.registry-silent
    before: [reasons-operating.port-taken, reasons-others.refused, reasons-others.silent, reasons-usual-tools.name-unknown]
    says: {en: 'the image cannot be fetched from Docker Hub', zh: '无法从 Docker Hub 拉取镜像'}
    reason: '^.*(?:(?:registry-1\.docker\.io|auth\.docker\.io|index\.docker\.io|cloudflare\.docker\.com).{0,500}(?:[Tt]imeout|no such host|refused|reset by peer|EOF|unreachable|request canceled|deadline exceeded)|error pulling image configuration: .{0,300}(?:i/o timeout|connection refused)|toomanyrequests: )'
    trouble:
      severity: critical
      title: {en: 'the image cannot be fetched from Docker Hub', zh: '无法从 Docker Hub 拉取镜像'}
      cause: {en: 'This machine cannot reach it, as is common in mainland China, or fetched too much in the last hours ("toomanyrequests").', zh: '本机无法访问 Docker Hub（国内常见），或近几小时拉取次数过多（toomanyrequests）。'}
      remedy: {en: 'Name a mirror that you may use under registry-mirrors in /etc/docker/daemon.json and restart Docker. Or bring the image from another machine: docker save, docker load.', zh: '在 /etc/docker/daemon.json 的 registry-mirrors 中配置可用的镜像加速地址并重启 Docker；或从其他机器用 docker save、docker load 导入。'}
      see: https://github.com/nacos-group/nacos-docker/issues/353
    source: {class: 'Docker', versions: 'all'}
    samples:
      - line: 'Error response from daemon: Get "https://registry-1.docker.io/v2/": net/http: request canceled while waiting for connection (Client.Timeout exceeded while awaiting headers)'
      - line: 'Get "https://auth.docker.io/token": dial tcp 10.0.0.9:443: i/o timeout'
      - line: 'Get "https://index.docker.io/v1/": EOF'
      - line: 'Get https://production.cloudflare.docker.com/registry-v2/: dial tcp 10.0.0.9:443: i/o timeout'
      - line: 'Get "https://registry-1.docker.io/v2/": dial tcp: lookup registry-1.docker.io: no such host'
      - line: 'Get "https://registry-1.docker.io/v2/": dial tcp 10.0.0.9:443: connect: connection refused'
      - line: 'Get "https://registry-1.docker.io/v2/": read: connection reset by peer'
      - line: 'Get "https://registry-1.docker.io/v2/": dial tcp 10.0.0.9:443: connect: network is unreachable'
      - line: 'Get "https://registry-1.docker.io/v2/": context canceled: request canceled'
      - line: 'toomanyrequests: You have reached your pull rate limit.'
      - line: 'Error response from daemon: Get "https://registry-1.docker.io/v2/": context deadline exceeded'
      - line: 'error pulling image configuration: download failed after attempts=6: dial tcp 10.0.0.9:443: i/o timeout'
      - line: 'error pulling image configuration: download failed after attempts=6: dial tcp 10.0.0.9:443: connect: connection refused'
  - id: reasons-operating.container-name-taken
    before: [reasons-operating.port-taken]
    says: {en: 'a container of that name is there already', zh: '同名容器已存在'}
    reason: '^.*The container name \"/?(?<name>[\w.-]{1,128})\" is already in use'
    trouble:
      severity: critical
      title: {en: 'a container named {name} already exists', zh: '名为 {name} 的容器已存在'}
      cause: {en: 'A stopped container still keeps its name.', zh: '该容器可能已停止，但名称仍被占用。'}
      remedy: {en: 'Start the old one again (docker start {name}).', zh: '重新启动旧容器（docker start {name}）。'}
      last-resort: {risk: data, en: 'remove it with all data that is not on a volume (docker rm -f {name}).', zh: '删除它及其未放在卷上的数据（docker rm -f {name}）。'}
    source: {class: 'Docker', versions: 'all'}
    samples:
      - line: 'docker: Error response from daemon: Conflict. The container name "/nacos" is already in use by container "4f1b".'
        fields: {name: 'nacos'}
  - id: reasons-operating.container-network
    before: [reasons-operating.port-taken]
    says: {en: 'the network of the containers clashes with another one', zh: '容器网络与其他网络冲突'}
    reason: '^.*(?:Pool overlaps with other one on this address space|non-overlapping IPv4 address pool|address pools have been fully subnetted|daemon: Address already in use)'
    trouble:
      severity: critical
      title: {en: 'the network of the containers clashes with another one', zh: '容器网络与其他网络冲突'}
      cause: {en: 'The compose files of nacos-docker with fixed addresses use 172.16.238.0/24. Another network has it, or another container has the address.', zh: 'nacos-docker 固定 IP 的 compose 文件使用 172.16.238.0/24，该网段或 IP 已被其他网络或容器占用。'}
      remedy: {en: 'See "docker network ls", remove what nobody needs (docker network prune), or choose another subnet in the compose file.', zh: '用 docker network ls 查看，清理不用的网络（docker network prune），或在 compose 文件中更换 subnet。'}
    source: {class: 'Docker', versions: 'all'}
    samples:
      - line: 'Error response from daemon: Pool overlaps with other one on this address space'
      - line: 'could not find an available, non-overlapping IPv4 address pool among the defaults to assign to the network'
      - line: 'Error response from daemon: all predefined address pools have been fully subnetted'
      - line: 'Error response from daemon: Address already in use'
  - id: reasons-operating.port-taken
    before: [reasons-operating.compose-variable, reasons-others.port-taken]
    says: {en: 'a port is taken by another program or container', zh: '端口已被其他程序或容器占用'}
    reason: '^.*(?:port is already allocated|bind: address already in use|Only one usage of each socket address|通常每个套接字地址|地址已在使用|IOException: Failed to bind|Bind for 0\.0\.0\.0:8848 failed\W{0,8}$|ports are not available\W{0,8}$)'
    trouble:
      severity: critical
      title: {en: 'a port is taken by another program or container', zh: '端口已被其他程序或容器占用'}
      cause: {en: 'Nacos takes 8848 and with it 7848, 9848 and 9849; 3.x also 8080. A second server on the same host collides with these, too.', zh: 'Nacos 除 8848 外还使用 7848、9848、9849，3.x 还使用 8080。同一主机上的第二个服务也可能与它们冲突。'}
      remedy: {en: 'Find the process that uses it: "docker ps" and "ss -ltnp", on Windows "netstat -ano", and look for the port of the error. End that one or choose another port.', zh: '用 docker ps 和 ss -ltnp（Windows 为 netstat -ano | findstr 报错的端口）查看占用者，结束它或更换端口。'}
    source: {class: 'Docker, JVM', versions: 'all'}
    samples:
      - line: 'Bind for 0.0.0.0:8848 failed'
      - line: 'ports are not available'
      - line: 'driver failed programming external connectivity on endpoint nacos: Bind for 0.0.0.0:8848 failed: port is already allocated'
      - line: 'Error starting userland proxy: listen tcp4 0.0.0.0:8848: bind: address already in use'
      - line: 'Only one usage of each socket address (protocol/network address/port) is normally permitted.'
      - line: '通常每个套接字地址(协议/网络地址/端口)只允许使用一次。'
      - line: 'java.net.BindException: 地址已在使用'
      - line: 'com.alibaba.nacos.core.distributed.raft.exception.JRaftException: java.io.IOException: Failed to bind'
      - line: 'panic: listen tcp :8080: bind: address already in use'
      - line: 'listen tcp 0.0.0.0:8080: bind: Only one usage of each socket address (protocol/network address/port) is normally permitted.'
      - line: 'System.IO.IOException: Failed to bind to address http://127.0.0.1:5000: address already in use.'
  - id: reasons-operating.firewall-chain
    says: {en: 'the firewall lost the rules of Docker, so no port can be published', zh: '防火墙清除了 Docker 的规则，无法映射端口'}
    reason: '^.*No chain/target/match by that name'
    trouble:
      severity: critical
      title: {en: 'the firewall lost the rules of Docker, so no port can be published', zh: '防火墙清除了 Docker 的规则，无法映射端口'}
      cause: {en: 'firewalld or iptables was restarted after Docker had started.', zh: 'Docker 启动之后 firewalld 或 iptables 被重启过。'}
      remedy: {en: 'sudo systemctl restart docker, then start the container again.', zh: '执行 sudo systemctl restart docker，然后重新启动容器。'}
      see: https://github.com/moby/moby/issues/16816
    source: {class: 'Docker', versions: 'all'}
    samples:
      - line: 'iptables failed: iptables --wait -t nat -A DOCKER -p tcp -d 0/0 --dport 8848 -j DNAT: iptables: No chain/target/match by that name.'
  - id: reasons-operating.command-broken
    says: {en: 'the docker command is broken, mostly at a line end', zh: 'docker 命令书写有误，多半在换行处'}
    reason: '^.*(?:invalid reference format|docker run.{1,2}requires at least 1 argument)'
    trouble:
      severity: critical
      title: {en: 'the docker command is broken, mostly at a line end', zh: 'docker 命令书写有误，多半在换行处'}
      cause: {en: 'A space after the backslash at the end of a line, a missing backslash or a space in a path cuts the command in two.', zh: '行尾反斜杠后多了空格、缺少反斜杠，或路径中含有空格，都会截断命令。'}
      remedy: {en: 'Write the whole command in one line, and paths with spaces in quotation marks.', zh: '把整条命令写成一行，含空格的路径加引号。'}
    source: {class: 'Docker', versions: 'all'}
    samples:
      - line: 'docker: invalid reference format.'
      - line: '"docker run" requires at least 1 argument.'
  - id: reasons-operating.compose-variable
    says: {en: 'a variable of the compose file is empty', zh: 'compose 文件中的变量为空'}
    reason: '^.*The \"?(?<name>\w{1,64})\"? variable is not set\. Defaulting to a blank string(?!.{0,2000}(?:depends on undefined service|port is already allocated|Cannot connect to the Docker daemon|no matching manifest for ))'
    trouble:
      severity: warning
      title: {en: 'the compose file needs the variable {name}, which is empty', zh: 'compose 文件所需的变量 {name} 为空'}
      cause: {en: 'The variable belongs in a file .env beside the compose file (nacos-docker: example/.env). Compose also treats a dollar sign in a password as a variable.', zh: '该变量写在 compose 文件同目录的 .env 中（nacos-docker 为 example/.env）。密码中的 $ 也会被当成变量。'}
      remedy: {en: 'Write {name}=VALUE into .env and run the command in that directory. A dollar sign that belongs to a value is written $$.', zh: '在 .env 中写入 {name}=值，并在该目录下执行命令。值中的 $ 要写成 $$。'}
    source: {class: 'Docker Compose', versions: 'all'}
    samples:
      - line: 'The "NACOS_VERSION" variable is not set. Defaulting to a blank string.'
        fields: {name: 'NACOS_VERSION'}
      - line: 'WARNING: The NACOS_VERSION variable is not set. Defaulting to a blank string.'
        fields: {name: 'NACOS_VERSION'}
    refuses:
      - 'The "SHOP_KEY" variable is not set. Defaulting to a blank string. service "reg" depends on undefined service "db": invalid compose project'
      - 'The "SHOP_KEY" variable is not set. Defaulting to a blank string. Bind for 0.0.0.0:8848 failed: port is already allocated'
      - 'The "SHOP_KEY" variable is not set. Defaulting to a blank string. Cannot connect to the Docker daemon at unix:///var/run/docker.sock'
      - 'The "SHOP_KEY" variable is not set. Defaulting to a blank string. no matching manifest for linux/arm64/v8 in the manifest list entries'
  - id: reasons-operating.compose-file
    says: {en: 'there is a mistake in a YAML file', zh: 'YAML 文件有错误'}
    reason: '^.*(?:yaml: line \d{1,6}: |The Compose file ''.{1,300}'' is invalid|Couldn''t find env file|env file \S{1,300} not found|Unsupported config option for )'
    trouble:
      severity: critical
      title: {en: 'there is a mistake in a YAML file', zh: 'YAML 文件有错误'}
      cause: {en: 'A line is indented wrongly or with a tab, or a file that it names is not there.', zh: '缩进错误或使用了制表符，或引用的文件不存在。'}
      remedy: {en: 'The line names the place. Indent with spaces only, and put a space after each colon. "docker compose config" checks a compose file without starting anything. If a Go program wrote the line, correct its configuration, which may be in Nacos.', zh: '按该行提示的位置修改，只用空格缩进，冒号后要有空格。docker compose config 可以只检查 compose 文件而不启动。若该行来自 Go 程序，请修改它的配置（可能在 Nacos 中）。'}
    source: {class: 'Docker Compose, kubectl', versions: 'all'}
    samples:
      - line: 'yaml: line 12: did not find expected key'
      - line: 'ERROR: The Compose file ''./docker-compose.yml'' is invalid because:'
      - line: 'ERROR: Couldn''t find env file: /opt/nacos-docker/env/mysql.env'
      - line: 'env file /opt/nacos-docker/env/mysql.env not found: stat: no such file or directory'
      - line: 'Unsupported config option for services.nacos: ''port'''
  - id: reasons-operating.dependency-unhealthy
    says: {en: 'a container was not started because one that it waits for is not healthy', zh: '某个容器未启动：它所依赖的容器不健康'}
    reason: '^.*(?:dependency failed to start|[Cc]ontainer \"?[\w.-]{1,80}\"? is unhealthy)'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'a container was not started because one that it waits for is not healthy', zh: '某个容器未启动：它所依赖的容器不健康'}
      cause: {en: 'That container failed to start, needs longer than its check allows, or the check itself is wrong.', zh: '该容器启动失败、启动时间超过了健康检查的限制，或健康检查本身有误。'}
      remedy: {en: 'Read "docker logs NAME" of the container that the line names. If it is healthy now, run "docker compose up -d" again and raise start_period of its healthcheck. If it runs but stays unhealthy, "docker inspect NAME" shows under Health why the check fails: a command that the image lacks, or a wrong port or path.', zh: '用 docker logs 查看该行所指容器的日志。若它现已健康，再执行一次 docker compose up -d，并调大 healthcheck 的 start_period。若它在运行却一直不健康，docker inspect 容器名 的 Health 部分有检查失败的原因：镜像中没有该命令，或端口、路径有误。'}
    source: {class: 'Docker Compose', versions: 'all'}
    samples:
      - line: 'dependency failed to start: container mysql exited (1)'
      - line: 'dependency failed to start: container mysql is unhealthy'
      - line: 'ERROR: for nacos  Container "4f1b2c3d" is unhealthy.'
  - id: reasons-operating.ended-by-crash
    says: {en: 'the process crashed in native code', zh: '进程在本地代码中崩溃'}
    reason: '^.*(?:exited with code|Exited \(|[Ee]xit [Cc]ode:?) {0,12}(?<name>13[2459]|-107374\d{4})\b'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the process crashed in native code (exit code {name})', zh: '进程在本地代码中崩溃（退出码 {name}）'}
      cause: {en: '132 and 0xC000001D: the CPU lacks an instruction. Other codes: Java, RocksDB, an agent or security software failed, or a DLL is missing.', zh: '132 和 0xC000001D 表示 CPU 不支持某条指令；其他退出码表示 Java、RocksDB、agent 或安全软件出错，或缺少 DLL。'}
      remedy: {en: 'Look for hs_err_pid….log in the working directory: "Problematic frame" names the library. Try the latest update of Java, an image for this CPU, and a start without agents.', zh: '在工作目录查找 hs_err_pid….log，其中的 Problematic frame 指出了崩溃的库。可尝试 Java 的最新更新、适合该 CPU 的镜像，以及去掉 agent 启动。'}
    source: {class: 'Docker, Kubernetes, IntelliJ IDEA', versions: 'all'}
    samples:
      - line: 'nacos exited with code 132'
        fields: {name: '132'}
      - line: 'Exited (139) 2 minutes ago'
        fields: {name: '139'}
      - line: 'Process finished with exit code -1073741819 (0xC0000005)'
        fields: {name: '-1073741819'}
    refuses:
      - 'Process finished with exit code 130'
      - 'Exited (137) 2 minutes ago'
  - id: reasons-operating.ended-no-command
    says: {en: 'the container could not run its start command', zh: '容器无法执行启动命令'}
    reason: '^.*(?:exited with code|Exited \(|Exit Code:) {0,12}12[67]\b'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the container could not run its start command', zh: '容器无法执行启动命令'}
      cause: {en: '126: the file is not executable. 127: it is not there, often because a mount hides bin/ or a script has Windows line ends.', zh: '126 表示文件不可执行；127 表示文件不存在，常因挂载遮住了 bin/，或脚本使用了 Windows 换行符。'}
      remedy: {en: 'See "docker logs NAME" and "docker inspect NAME". Mount only logs, data and single files of conf, not all of /home/nacos.', zh: '查看 docker logs 容器名 和 docker inspect 容器名。只挂载 logs、data 和 conf 中的单个文件，不要挂载整个 /home/nacos。'}
    source: {class: 'Docker, Kubernetes', versions: 'all'}
    samples:
      - line: 'nacos exited with code 127'
      - line: 'Exited (126) 2 minutes ago'
      - line: 'Exit Code:    127'
  - id: reasons-project-start.docker-script-line-ends
    before: [reasons-project-start.answer-is-page]
    says: {en: 'the container does not find the program that its start script names', zh: '容器找不到启动脚本指定的程序'}
    reason: '^.*exec user process caused:? "?no such file or directory'
    trouble:
      severity: critical
      title: {en: 'the container does not find the program that its start script names', zh: '容器找不到启动脚本指定的程序'}
      cause: {en: 'The script was saved on Windows: its first line then ends with a character that Linux treats as part of the name.', zh: '脚本在 Windows 上保存，首行末尾多了一个字符，Linux 把它当作程序名的一部分。'}
      remedy: {en: 'sed -i ''s/\r$//'' docker-startup.sh on the host, and build or start the container again.', zh: '在主机上执行 sed -i ''s/\r$//'' docker-startup.sh，再重新构建或启动容器。'}
    source: {class: 'Docker', versions: 'all'}
    samples:
      - line: 'standard_init_linux.go:228: exec user process caused: no such file or directory'
      - line: 'standard_init_linux.go:211: exec user process caused "no such file or directory"'
  - id: reasons-usual-various.script-cut
    says: {en: 'the start script of the Nacos image is damaged', zh: 'Nacos 镜像的启动脚本有语法错误'}
    reason: '^.*docker-startup\.sh: (?:line \d{1,4}: )?syntax error'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the start script of the Nacos image is damaged', zh: 'Nacos 镜像的启动脚本有语法错误'}
      cause: {en: 'The image was built with a mistake, or a script of your own was mounted over it with Windows line endings.', zh: '该镜像构建有误，或用自己的脚本覆盖时带有 Windows 换行符。'}
      remedy: {en: 'Pull the image again (docker pull nacos/nacos-server:TAG) or take another tag. Convert your own script: sed -i "s/\r$//" FILE.', zh: '重新拉取镜像（docker pull nacos/nacos-server:TAG）或更换标签。自己的脚本用 sed -i "s/\r$//" 文件 转换。'}
      see: https://github.com/nacos-group/nacos-docker/issues/195
    source: {class: 'nacos-docker', versions: 'all'}
    samples:
      - line: '/home/nacos/bin/docker-startup.sh: syntax error: unexpected end of file'
      - line: 'bin/docker-startup.sh: line 83: syntax error near unexpected token `f'''
  - id: reasons-usual-wire.compose-service
    says: {en: 'a compose file names a service that is not in it', zh: 'compose 文件中依赖的服务不存在'}
    reason: '^.*service \"(?<name>[\w.-]{1,80})\" depends on undefined service'
    trouble:
      severity: critical
      title: {en: 'the compose file names a service that is not in it, for {name}', zh: 'compose 文件中 {name} 依赖的服务不存在'}
      cause: {en: 'The service is listed under depends_on, but was removed or renamed.', zh: 'depends_on 中的服务已被删除或改名。'}
      remedy: {en: 'Take it out of depends_on, or add the service. With a MySQL outside of Docker set MYSQL_SERVICE_HOST to its address.', zh: '从 depends_on 中移除，或补上该服务。使用 Docker 外部的 MySQL 时，把 MYSQL_SERVICE_HOST 设为其地址。'}
    source: {class: 'Docker Compose', versions: 'all'}
    samples:
      - line: 'service "nacos" depends on undefined service mysql: invalid compose project'
        fields: {name: 'nacos'}
  - id: reasons-usual-wire.mount-missing
    says: {en: 'Docker cannot mount a file or directory that does not exist', zh: 'Docker 无法挂载不存在的文件或目录'}
    reason: '^.*bind source path does not exist'
    trouble:
      severity: critical
      title: {en: 'Docker cannot mount a file or directory that does not exist', zh: 'Docker 无法挂载不存在的文件或目录'}
      cause: {en: 'The path on the left of the colon, or after source=, is wrong or on another host.', zh: '冒号左侧或 source= 后的路径错误，或在其他主机上。'}
      remedy: {en: 'Create it before the start. Write the whole path: relative ones begin at the directory of the compose file.', zh: '启动前先创建，并写绝对路径；相对路径以 compose 文件所在目录为起点。'}
    source: {class: 'Docker', versions: 'all'}
    samples:
      - line: 'Error response from daemon: bind source path does not exist'
