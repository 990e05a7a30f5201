// Made by `make patterns` of tools/generate/templates/embedded.c.in. Do not edit.
#include "CPatterns.h"

#pragma clang diagnostic ignored "-Wc23-extensions"

static const unsigned char tables[] = {
#embed "tables.txt"
};
static const unsigned char file0[] = {
#embed "../../patterns/logs/server/access.yml"
};
static const unsigned char file1[] = {
#embed "../../patterns/logs/cluster/alipay-jraft-library.yml"
};
static const unsigned char file2[] = {
#embed "../../patterns/logs/cluster/alipay-jraft.yml"
};
static const unsigned char file3[] = {
#embed "../../patterns/logs/clients/client-common.yml"
};
static const unsigned char file4[] = {
#embed "../../patterns/logs/clients/client-config.yml"
};
static const unsigned char file5[] = {
#embed "../../patterns/logs/clients/client-naming.yml"
};
static const unsigned char file6[] = {
#embed "../../patterns/logs/clients/client-sdks.yml"
};
static const unsigned char file7[] = {
#embed "../../patterns/logs/clients/client-others.yml"
};
static const unsigned char file8[] = {
#embed "../../patterns/logs/clients/client-reached.yml"
};
static const unsigned char file9[] = {
#embed "../../patterns/logs/clients/client-spring.yml"
};
static const unsigned char file10[] = {
#embed "../../patterns/logs/server/config.yml"
};
static const unsigned char file11[] = {
#embed "../../patterns/logs/server/core-auth.yml"
};
static const unsigned char file12[] = {
#embed "../../patterns/logs/platform/jvm.yml"
};
static const unsigned char file13[] = {
#embed "../../patterns/logs/server/nacos-auth.yml"
};
static const unsigned char file14[] = {
#embed "../../patterns/logs/cluster/nacos-cluster.yml"
};
static const unsigned char file15[] = {
#embed "../../patterns/logs/server/nacos-config.yml"
};
static const unsigned char file16[] = {
#embed "../../patterns/logs/server/nacos-core.yml"
};
static const unsigned char file17[] = {
#embed "../../patterns/logs/server/nacos-persistence.yml"
};
static const unsigned char file18[] = {
#embed "../../patterns/logs/server/nacos.yml"
};
static const unsigned char file19[] = {
#embed "../../patterns/logs/naming/naming-distro.yml"
};
static const unsigned char file20[] = {
#embed "../../patterns/logs/naming/naming-event.yml"
};
static const unsigned char file21[] = {
#embed "../../patterns/logs/naming/naming-performance.yml"
};
static const unsigned char file22[] = {
#embed "../../patterns/logs/naming/naming-push.yml"
};
static const unsigned char file23[] = {
#embed "../../patterns/logs/naming/naming-raft.yml"
};
static const unsigned char file24[] = {
#embed "../../patterns/logs/naming/naming-rt.yml"
};
static const unsigned char file25[] = {
#embed "../../patterns/logs/naming/naming-server.yml"
};
static const unsigned char file26[] = {
#embed "../../patterns/logs/server/plugin-control.yml"
};
static const unsigned char file27[] = {
#embed "../../patterns/logs/cluster/protocol-distro.yml"
};
static const unsigned char file28[] = {
#embed "../../patterns/logs/cluster/protocol-raft.yml"
};
static const unsigned char file29[] = {
#embed "../../patterns/reasons/clients/java.yml"
};
static const unsigned char file30[] = {
#embed "../../patterns/reasons/integrations/dubbo.yml"
};
static const unsigned char file31[] = {
#embed "../../patterns/reasons/integrations/service-calls.yml"
};
static const unsigned char file32[] = {
#embed "../../patterns/reasons/integrations/gateways.yml"
};
static const unsigned char file33[] = {
#embed "../../patterns/reasons/clients/java-connections.yml"
};
static const unsigned char file34[] = {
#embed "../../patterns/reasons/integrations/spring-cloud.yml"
};
static const unsigned char file35[] = {
#embed "../../patterns/reasons/integrations/mcp.yml"
};
static const unsigned char file36[] = {
#embed "../../patterns/reasons/integrations/seata.yml"
};
static const unsigned char file37[] = {
#embed "../../patterns/reasons/integrations/sentinel.yml"
};
static const unsigned char file38[] = {
#embed "../../patterns/reasons/clients/java-runtime.yml"
};
static const unsigned char file39[] = {
#embed "../../patterns/reasons/third-party/spring-beans.yml"
};
static const unsigned char file40[] = {
#embed "../../patterns/reasons/platform/tls.yml"
};
static const unsigned char file41[] = {
#embed "../../patterns/reasons/integrations/sync.yml"
};
static const unsigned char file42[] = {
#embed "../../patterns/reasons/cluster/raft.yml"
};
static const unsigned char file43[] = {
#embed "../../patterns/reasons/clients/dotnet.yml"
};
static const unsigned char file44[] = {
#embed "../../patterns/reasons/integrations/mesh.yml"
};
static const unsigned char file45[] = {
#embed "../../patterns/reasons/clients/go.yml"
};
static const unsigned char file46[] = {
#embed "../../patterns/reasons/third-party/data.yml"
};
static const unsigned char file47[] = {
#embed "../../patterns/reasons/cluster/grpc.yml"
};
static const unsigned char file48[] = {
#embed "../../patterns/reasons/clients/python.yml"
};
static const unsigned char file49[] = {
#embed "../../patterns/reasons/clients/native.yml"
};
static const unsigned char file50[] = {
#embed "../../patterns/reasons/clients/common.yml"
};
static const unsigned char file51[] = {
#embed "../../patterns/reasons/clients/php.yml"
};
static const unsigned char file52[] = {
#embed "../../patterns/reasons/server/start.yml"
};
static const unsigned char file53[] = {
#embed "../../patterns/reasons/database/common.yml"
};
static const unsigned char file54[] = {
#embed "../../patterns/reasons/database/derby.yml"
};
static const unsigned char file55[] = {
#embed "../../patterns/reasons/cluster/naming.yml"
};
static const unsigned char file56[] = {
#embed "../../patterns/reasons/server/login.yml"
};
static const unsigned char file57[] = {
#embed "../../patterns/reasons/cluster/raft-storage.yml"
};
static const unsigned char file58[] = {
#embed "../../patterns/reasons/server/build.yml"
};
static const unsigned char file59[] = {
#embed "../../patterns/reasons/database/mysql.yml"
};
static const unsigned char file60[] = {
#embed "../../patterns/reasons/cluster/members.yml"
};
static const unsigned char file61[] = {
#embed "../../patterns/reasons/platform/kubernetes.yml"
};
static const unsigned char file62[] = {
#embed "../../patterns/reasons/server/http.yml"
};
static const unsigned char file63[] = {
#embed "../../patterns/reasons/server/config.yml"
};
static const unsigned char file64[] = {
#embed "../../patterns/reasons/server/console.yml"
};
static const unsigned char file65[] = {
#embed "../../patterns/reasons/third-party/dubbo.yml"
};
static const unsigned char file66[] = {
#embed "../../patterns/reasons/third-party/tools.yml"
};
static const unsigned char file67[] = {
#embed "../../patterns/reasons/clients/java-settings.yml"
};
static const unsigned char file68[] = {
#embed "../../patterns/reasons/third-party/http.yml"
};
static const unsigned char file69[] = {
#embed "../../patterns/reasons/third-party/messaging.yml"
};
static const unsigned char file70[] = {
#embed "../../patterns/reasons/third-party/monitoring.yml"
};
static const unsigned char file71[] = {
#embed "../../patterns/reasons/third-party/seata.yml"
};
static const unsigned char file72[] = {
#embed "../../patterns/reasons/third-party/xxl-job.yml"
};
static const unsigned char file73[] = {
#embed "../../patterns/reasons/server/ai.yml"
};
static const unsigned char file74[] = {
#embed "../../patterns/reasons/platform/docker.yml"
};
static const unsigned char file75[] = {
#embed "../../patterns/reasons/database/others.yml"
};
static const unsigned char file76[] = {
#embed "../../patterns/reasons/database/setup.yml"
};
static const unsigned char file77[] = {
#embed "../../patterns/reasons/server/beans.yml"
};
static const unsigned char file78[] = {
#embed "../../patterns/reasons/cluster/background-tasks.yml"
};
static const unsigned char file79[] = {
#embed "../../patterns/reasons/platform/jvm.yml"
};
static const unsigned char file80[] = {
#embed "../../patterns/reasons/third-party/login.yml"
};
static const unsigned char file81[] = {
#embed "../../patterns/reasons/third-party/spring-boot.yml"
};
static const unsigned char file82[] = {
#embed "../../patterns/reasons/third-party/spring-web.yml"
};
static const unsigned char file83[] = {
#embed "../../patterns/reasons/platform/host.yml"
};
static const unsigned char file84[] = {
#embed "../../patterns/reasons/clients/node.yml"
};
static const unsigned char file85[] = {
#embed "../../patterns/reasons/clients/config-parsing.yml"
};
static const unsigned char file86[] = {
#embed "../../patterns/reasons/clients/empty-lists.yml"
};
static const unsigned char file87[] = {
#embed "../../patterns/reasons/platform/proxy.yml"
};
static const unsigned char file88[] = {
#embed "../../patterns/logs/clients/remote-client.yml"
};
static const unsigned char file89[] = {
#embed "../../patterns/logs/server/remote-digest.yml"
};
static const unsigned char file90[] = {
#embed "../../patterns/logs/server/remote-push.yml"
};
static const unsigned char file91[] = {
#embed "../../patterns/logs/server/remote.yml"
};
static const unsigned char file92[] = {
#embed "../../patterns/logs/server/side-modules.yml"
};
static const unsigned char file93[] = {
#embed "../../patterns/logs/server/start-out.yml"
};
static const unsigned char file94[] = {
#embed "../../patterns/logs/platform/surroundings.yml"
};
static const unsigned char file95[] = {
#embed "../../patterns/reasons/general.yml"
};

// The tables refer to a file by its index in this list.
static const embedded_file files[] = {
  {"patterns/logs/server/access.yml", file0, sizeof file0},
  {"patterns/logs/cluster/alipay-jraft-library.yml", file1, sizeof file1},
  {"patterns/logs/cluster/alipay-jraft.yml", file2, sizeof file2},
  {"patterns/logs/clients/client-common.yml", file3, sizeof file3},
  {"patterns/logs/clients/client-config.yml", file4, sizeof file4},
  {"patterns/logs/clients/client-naming.yml", file5, sizeof file5},
  {"patterns/logs/clients/client-sdks.yml", file6, sizeof file6},
  {"patterns/logs/clients/client-others.yml", file7, sizeof file7},
  {"patterns/logs/clients/client-reached.yml", file8, sizeof file8},
  {"patterns/logs/clients/client-spring.yml", file9, sizeof file9},
  {"patterns/logs/server/config.yml", file10, sizeof file10},
  {"patterns/logs/server/core-auth.yml", file11, sizeof file11},
  {"patterns/logs/platform/jvm.yml", file12, sizeof file12},
  {"patterns/logs/server/nacos-auth.yml", file13, sizeof file13},
  {"patterns/logs/cluster/nacos-cluster.yml", file14, sizeof file14},
  {"patterns/logs/server/nacos-config.yml", file15, sizeof file15},
  {"patterns/logs/server/nacos-core.yml", file16, sizeof file16},
  {"patterns/logs/server/nacos-persistence.yml", file17, sizeof file17},
  {"patterns/logs/server/nacos.yml", file18, sizeof file18},
  {"patterns/logs/naming/naming-distro.yml", file19, sizeof file19},
  {"patterns/logs/naming/naming-event.yml", file20, sizeof file20},
  {"patterns/logs/naming/naming-performance.yml", file21, sizeof file21},
  {"patterns/logs/naming/naming-push.yml", file22, sizeof file22},
  {"patterns/logs/naming/naming-raft.yml", file23, sizeof file23},
  {"patterns/logs/naming/naming-rt.yml", file24, sizeof file24},
  {"patterns/logs/naming/naming-server.yml", file25, sizeof file25},
  {"patterns/logs/server/plugin-control.yml", file26, sizeof file26},
  {"patterns/logs/cluster/protocol-distro.yml", file27, sizeof file27},
  {"patterns/logs/cluster/protocol-raft.yml", file28, sizeof file28},
  {"patterns/reasons/clients/java.yml", file29, sizeof file29},
  {"patterns/reasons/integrations/dubbo.yml", file30, sizeof file30},
  {"patterns/reasons/integrations/service-calls.yml", file31, sizeof file31},
  {"patterns/reasons/integrations/gateways.yml", file32, sizeof file32},
  {"patterns/reasons/clients/java-connections.yml", file33, sizeof file33},
  {"patterns/reasons/integrations/spring-cloud.yml", file34, sizeof file34},
  {"patterns/reasons/integrations/mcp.yml", file35, sizeof file35},
  {"patterns/reasons/integrations/seata.yml", file36, sizeof file36},
  {"patterns/reasons/integrations/sentinel.yml", file37, sizeof file37},
  {"patterns/reasons/clients/java-runtime.yml", file38, sizeof file38},
  {"patterns/reasons/third-party/spring-beans.yml", file39, sizeof file39},
  {"patterns/reasons/platform/tls.yml", file40, sizeof file40},
  {"patterns/reasons/integrations/sync.yml", file41, sizeof file41},
  {"patterns/reasons/cluster/raft.yml", file42, sizeof file42},
  {"patterns/reasons/clients/dotnet.yml", file43, sizeof file43},
  {"patterns/reasons/integrations/mesh.yml", file44, sizeof file44},
  {"patterns/reasons/clients/go.yml", file45, sizeof file45},
  {"patterns/reasons/third-party/data.yml", file46, sizeof file46},
  {"patterns/reasons/cluster/grpc.yml", file47, sizeof file47},
  {"patterns/reasons/clients/python.yml", file48, sizeof file48},
  {"patterns/reasons/clients/native.yml", file49, sizeof file49},
  {"patterns/reasons/clients/common.yml", file50, sizeof file50},
  {"patterns/reasons/clients/php.yml", file51, sizeof file51},
  {"patterns/reasons/server/start.yml", file52, sizeof file52},
  {"patterns/reasons/database/common.yml", file53, sizeof file53},
  {"patterns/reasons/database/derby.yml", file54, sizeof file54},
  {"patterns/reasons/cluster/naming.yml", file55, sizeof file55},
  {"patterns/reasons/server/login.yml", file56, sizeof file56},
  {"patterns/reasons/cluster/raft-storage.yml", file57, sizeof file57},
  {"patterns/reasons/server/build.yml", file58, sizeof file58},
  {"patterns/reasons/database/mysql.yml", file59, sizeof file59},
  {"patterns/reasons/cluster/members.yml", file60, sizeof file60},
  {"patterns/reasons/platform/kubernetes.yml", file61, sizeof file61},
  {"patterns/reasons/server/http.yml", file62, sizeof file62},
  {"patterns/reasons/server/config.yml", file63, sizeof file63},
  {"patterns/reasons/server/console.yml", file64, sizeof file64},
  {"patterns/reasons/third-party/dubbo.yml", file65, sizeof file65},
  {"patterns/reasons/third-party/tools.yml", file66, sizeof file66},
  {"patterns/reasons/clients/java-settings.yml", file67, sizeof file67},
  {"patterns/reasons/third-party/http.yml", file68, sizeof file68},
  {"patterns/reasons/third-party/messaging.yml", file69, sizeof file69},
  {"patterns/reasons/third-party/monitoring.yml", file70, sizeof file70},
  {"patterns/reasons/third-party/seata.yml", file71, sizeof file71},
  {"patterns/reasons/third-party/xxl-job.yml", file72, sizeof file72},
  {"patterns/reasons/server/ai.yml", file73, sizeof file73},
  {"patterns/reasons/platform/docker.yml", file74, sizeof file74},
  {"patterns/reasons/database/others.yml", file75, sizeof file75},
  {"patterns/reasons/database/setup.yml", file76, sizeof file76},
  {"patterns/reasons/server/beans.yml", file77, sizeof file77},
  {"patterns/reasons/cluster/background-tasks.yml", file78, sizeof file78},
  {"patterns/reasons/platform/jvm.yml", file79, sizeof file79},
  {"patterns/reasons/third-party/login.yml", file80, sizeof file80},
  {"patterns/reasons/third-party/spring-boot.yml", file81, sizeof file81},
  {"patterns/reasons/third-party/spring-web.yml", file82, sizeof file82},
  {"patterns/reasons/platform/host.yml", file83, sizeof file83},
  {"patterns/reasons/clients/node.yml", file84, sizeof file84},
  {"patterns/reasons/clients/config-parsing.yml", file85, sizeof file85},
  {"patterns/reasons/clients/empty-lists.yml", file86, sizeof file86},
  {"patterns/reasons/platform/proxy.yml", file87, sizeof file87},
  {"patterns/logs/clients/remote-client.yml", file88, sizeof file88},
  {"patterns/logs/server/remote-digest.yml", file89, sizeof file89},
  {"patterns/logs/server/remote-push.yml", file90, sizeof file90},
  {"patterns/logs/server/remote.yml", file91, sizeof file91},
  {"patterns/logs/server/side-modules.yml", file92, sizeof file92},
  {"patterns/logs/server/start-out.yml", file93, sizeof file93},
  {"patterns/logs/platform/surroundings.yml", file94, sizeof file94},
  {"patterns/reasons/general.yml", file95, sizeof file95},
};

size_t embedded_pattern_file_count(void) { return sizeof files / sizeof files[0]; }

embedded_file embedded_pattern_file(size_t index) { return files[index]; }

embedded_file embedded_pattern_tables(void) {
  return (embedded_file){"tables.txt", tables, sizeof tables};
}
