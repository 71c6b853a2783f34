// What a services file can say, and how it is refused.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "engine/event/decoder.hpp"
#include "model/reader/reader.hpp"
#include "tests/model/reader/memory_files.hpp"

namespace meseta::services_files_test {
namespace {

using ::testing::HasSubstr;

Result<Scenario> read(const std::string& yaml, const std::vector<std::string>& overrides = {}) {
  testing::MemoryFiles files;
  return parse_scenario(yaml, "s.yaml", overrides, files);
}

std::string error_of(const std::string& yaml) {
  const auto made = read(yaml);
  return made ? "" : made.error().message;
}

std::string web(const std::string& keys) {
  return "services: [{name: web, image: x, " + keys + "}]";
}
std::string job(const std::string& keys) { return "jobs: [{name: j, image: x, " + keys + "}]"; }

services::ServiceSpec spec_in(const std::string& yaml) {
  const auto made = read(yaml);
  EXPECT_TRUE(made) << made.error().message;
  return made ? made->frameworks.back().changes.front().stack.services.front()
              : services::ServiceSpec();
}

TEST(ServicesFiles, TakeTheRareFormsOfACrontab) {
  for (const auto& [written, meant] : {std::pair{"@midnight", "@daily"},
                                       {"@annually", "@yearly"},
                                       {"*/60 * * * *", "0 * * * *"},
                                       {"*/60  */24 * * *", "0  0 * * *"},
                                       {"*/24 * */24 * *", "*/24 * */24 * *"}}) {
    EXPECT_EQ(spec_in(job("schedule: '" + std::string(written) + "'")).terms.schedule, meant);
  }
  EXPECT_THAT(error_of(job("schedule: '*/60 */60 * * *'")),
              HasSubstr("'*/60 */60 * * *': invalid hour"));
}

TEST(ServicesFiles, NeedNothingElseToBeSimulated) {
  const Scenario made = *read(web(""), {"cluster.rack-2.count=7", "duration=1h"});
  ASSERT_EQ(made.cluster.size(), 3);
  EXPECT_EQ(made.cluster[1].count, 7);
  ASSERT_EQ(made.faults.size(), 1);
  EXPECT_EQ(made.faults[0].agents, "rack-3");
  EXPECT_EQ(made.faults[0].at, minutes(30));
  EXPECT_EQ(made.frameworks.back().changes.back().at, minutes(15));
}

TEST(ServicesFiles, OfASingleClassOneAgentIsLost) {
  const Scenario made = *read(web(""), {"cluster=[{name: a, count: 2, resources: 'cpus:1'}]"});
  EXPECT_EQ(made.faults.at(0).agents, "a-0000");
  EXPECT_EQ(made.cluster[0].resources, "cpus:1;ports:[31000-32000]");
}

TEST(ServicesFiles, AreWholeInAHistory) {
  const Scenario made = *read(web("ports: [80], environment: {A: b}, constraints: ['!x']"));
  EXPECT_TRUE(decode_scenario(encode_scenario(made), kEncoding) == made);
}

TEST(ServicesFiles, AnotherWayToWriteThemIsNoNewVersion) {
  EXPECT_TRUE(
      spec_in(web("environment: {A: 1, B: ''}, resources: 'mem:1;cpus:0.50', ports: [80]")) ==
      spec_in("\xEF\xBB\xBFservices:\r\n- name: web\r\n\r\n  image: x\r\n  update:\r\n"
              "  environment: {B: \"\", A: '1'}\r\n  resources: 'cpus:0.5; mem:1'\r\n"
              "  ports: [{port: 80, protocol: tcp}]"));
}

TEST(ServicesFiles, AnotherWayToWriteTheRightsOfAContainerIsNoNewVersion) {
  const auto container = [](const std::string& keys) {
    return spec_in("namespace: a\n" + web("data: {folders: ['a:/a', 'b:/b']}, " + keys))
        .task.container;
  };
  const auto made = container(
      "dropped_capabilities: [kill, all], stop_signal: 3, subpaths: {/a/: ./x//y/, /b: .}, "
      "sysctls: {kernel.shmmni: 1, fs.mqueue.msg_max: 2}, devices: ['/dev/sda:ro']");
  EXPECT_TRUE(made == container("dropped_capabilities: [ALL], stop_signal: SIGQUIT, "
                                "subpaths: {/a: x/y}, devices: ['/dev/sda:/dev/sda:ro'], "
                                "sysctls: {fs.mqueue.msg_max: 2, kernel.shmmni: 1}"));
  EXPECT_EQ(made.subpaths.at(0).value, "x/y");
  EXPECT_TRUE(made.devices.at(0).read_only);
  EXPECT_EQ(container("stop_signal: 37").stop_signal, "RTMIN+3");
}

TEST(ServicesFiles, HealthChecksNameTheirPort) {
  const std::string ports = "ports: [{port: 53, protocol: udp}, 80, {port: 90, name: admin}], ";
  EXPECT_EQ(spec_in(web(ports + "health: {tcp: true}")).task.health.port, 1);
  EXPECT_EQ(spec_in(web(ports + "health: {http: /, port: admin}")).task.health.port, 2);
  EXPECT_EQ(spec_in(web(ports + "health: {http: /, port: 90}")).task.health.port, 2);
}

TEST(ServicesFiles, NamesThatAreInvalidInDnsAreRefusedWithTheSameRule) {
  const auto files_with = [](const std::string& name) {
    const std::string quoted = "'" + name + "'";
    return std::vector<std::string>{"services: [{name: " + quoted + ", image: x}]",
                                    "jobs: [{name: " + quoted + ", image: x}]",
                                    web("uses: [" + quoted + "]"),
                                    web("allow: [" + quoted + "]"),
                                    web("calls: [" + quoted + "]"),
                                    web("networks: [{name: a, shared_with: [" + quoted + "]}]"),
                                    web("ports: [{port: 80, name: " + quoted + "}]"),
                                    web("sidecars: [{image: x, name: " + quoted + "}]"),
                                    web("before: [{image: x, name: " + quoted + "}]")};
  };
  for (const std::string& name :
       std::vector<std::string>{"-a", "a-", "A", "a_b", "a.b", "a b", std::string(64, 'a')}) {
    for (const std::string& yaml : files_with(name))
      EXPECT_THAT(error_of(yaml), HasSubstr("valid in DNS, of at most 63 lower-case")) << yaml;
  }
}

TEST(ServicesFiles, RefusalsNameThePlaceAndTheCause) {
  EXPECT_EQ(error_of("services:\n  - name: web\n    instances: 2\n"),
            "s.yaml:2:5: 'web' has nothing to run; expected image, command, or both");
  for (const auto& [yaml, cause] : std::vector<std::pair<std::string, std::string>>{
           {web("instance: 2"), "did you mean 'instances'?"},
           {web("ports: [{name: a, port: 1}, {name: a, port: 2}]"), "two ports have the name 'a'"},
           {web("") + "\njobs: [{name: web, image: x}]", "two services or jobs have the name"},
           {web("replicas: 2"), "expected the key instances"},
           {web("resources: 'cpu:1'"), "expected 'cpus'"},
           {web("simulate: unhealthy"), "has no health check that could fail"},
           {web("depends_on: [j]") + "\n" + job("schedule: '@daily'"), "'j' has a schedule"},
           {job("") + "\nchanges: [{at: 1m, kind: scale, service: j, instances: 2}]",
            "cannot be scaled"},
           {web("schedule: '@daily'"), "a service cannot have the key 'schedule'"},
           {job("ports: [80]"), "a job cannot have the key 'ports'"},
           {job("schedule: '0 25 * * *'"), "invalid hour"},
           {web("resources: 'ports:[80]'"), "for ports and roles, use the keys ports and role"},
           {web("resources: 'gpus:0.5'"), "with a whole number of gpus"},
           {web("environment: A=1"), "expected a map such as {NAME: value}"},
           {web("environment: {A=B: 1}"), "has an invalid name"},
           {web("read_only: true"), "needs a namespace"},
           {web("mounts: [a.conf]"), "expected SOURCE:PATH"},
           {web("mounts: ['a:/etc/../x']"), "an absolute path that does not contain '..'"},
           {web("mounts: ['a:/run/'], tmpfs: [/run]"), "is not already a mount point"},
           {web("tmpfs: ['/run:much']"), "PATH or PATH:SIZE"},
           {web("rlimits: {files: 1}"), "unknown limit 'files'"},
           {web("rlimits: {nofile: '9:8'}"), "with SOFT at most HARD"},
           {web("capabilities: [NET_ADMN]"), "a name such as NET_ADMIN"},
           {web("devices: [/etc/shadow]"), "a path in /dev"},
           {web("dropped_capabilities: [EVERY]"), "ALL, or a name such as NET_RAW"},
           {web("pids_limit: 9"), "pids_limit needs a namespace"},
           {web("cpu_limit: 0.5, resources: 'cpus:1'"),
            "is less than cpus in resources, which is 1"},
           {web("all_gpus: true"), "all_gpus is given without gpus"},
           {web("hostname: 'a b'"), "at most 64 letters"},
           {web("stop_signal: SIGNONE"), "expected a signal such as QUIT"},
           {web("stop_signal: 32"), "expected a signal such as QUIT"},
           {web("sysctls: {vm.max_map_count: 1}"), "applies to the whole machine"},
           {web("sysctls: {net.core.somaxconn: 1}"), "would change the agent's network settings"},
           {web("sysctls: {kernel.shmmax: ''}"), "expected one line"},
           {web("subpaths: {/a: b}"), "expected a path from data.folders"},
           {web("data: {folders: ['a:/a']}, subpaths: {/a: b/../..}"), "without '..' or colons"},
           {web("data: {folders: ['a:/a']}, subpaths: {/a: /b}"), "expected a relative path"},
           {web("memory_limit: 1MB"), "is less than mem"},
           {web("user: a, image_user: b"), "expected only one of them"},
           {web("publish: [80]"), "applies only to the private network"},
           {web("environment: {A: 1}, secrets: {A: a.txt}"), "is set twice"},
           {web("files: [a.sh]"), "files is given without command"},
           {web("command: x, files: [a/x, b/x]"), "two files have the name 'x'"},
           {web("volumes: [/data]"), "expected HOST:CONTAINER"},
           {web("ports: [{host: 80}, {host: 80}]"), "two ports have the same host"},
           {web("health: {http: /}"), "TCP port is not one of the service's ports"},
           {web("ports: [80], health: {http: health}"), "expected a path such as /health"},
           {web("health: {interval: 1s}"),
            "exactly one of these keys in health: http, tcp, command"},
           {web("constraints: ['a =~ (']"), "the constraint is 'a =~ ('"},
           {web("depends_on: [db]"), "the file has no service or job 'db'"},
           {web("depends_on: [web]"), "contain a cycle"},
           {web("backoff: 5s, backoff_max: 1s"), "backoff_max is less than backoff"},
           {web("") + "\nchanges: [{at: 1m, kind: scale, service: web}]",
            "expected the key 'instances' if"},
           {"services: [{name: a, command: x, containerizer: docker}]", "no image is given"},
           {"services: [{name: a, image: x, instances: 10000}, {name: b, image: x}]", "too large"},
       }) {
    EXPECT_THAT(error_of(yaml), HasSubstr(cause)) << yaml;
  }
}

TEST(ServicesFiles, BoundsAreInclusive) {
  struct Bound {
    std::string before, valid, invalid, after;
  };
  const std::string check = "health: {command: x, ";
  for (const auto& [before, valid, invalid, after] : std::vector<Bound>{
           {"instances: ", "10000", "10001", ""},
           {"command: ", std::string(32'768, 'x'), std::string(32'769, 'x'), ""},
           {"ports: [", "65535", "65536", "]"},
           {"ports: [{host: ", "1", "0", "}]"},
           {"backoff: ", "100ms", "99ms", ""},
           {"backoff_max: ", "1d", "25h", ""},
           {"stop_grace: ", "1h", "61m", ""},
           {"spread: {by: a, max: ", "1", "0", "}"},
           {"update: {at_once: ", "1", "0", "}"},
           {"update: {unavailable: ", "10000", "10001", "}"},
           {"update: {healthy_for: ", "1d", "25h", "}"},
           {"update: {drain: ", "1h", "61m", "}"},
           {"update: {timeout: ", "1s", "999ms", "}"},
           {"update: {failures: ", "1", "0", "}"},
           {check + "interval: ", "100ms", "99ms", "}"},
           {check + "timeout: ", "1h", "61m", "}"},
           {check + "grace: ", "1d", "25h", "}"},
           {check + "failures: ", "1000", "1001", "}"},
       }) {
    EXPECT_EQ(error_of(web(before + valid + after)), "") << before;
    EXPECT_THAT(error_of(web(before + invalid + after)), HasSubstr("; expected ")) << before;
  }
  EXPECT_EQ(error_of(job("retries: 1000, timeout: 1s")), "");
  EXPECT_NE(error_of(job("retries: 1001")), "");
  EXPECT_NE(error_of(job("timeout: 999ms")), "");
}

}  // namespace
}  // namespace meseta::services_files_test
