#include "backends/linux/containers/containerizers/docker/request.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <utility>

#include "backends/linux/containers/containerizers/docker/engine.hpp"

namespace meseta {
namespace {

using api::Container;
using testing::HasSubstr;

ContainerConfig config_with(Container wants = {}) {
  wants.type = Container::Type::Docker;
  if (wants.image.empty()) wants.image = "debian:12";
  return {.id = "c",
          .sandbox = "/srv/s:1",
          .cpus_milli = 500,
          .mem_bytes = 64 << 20,
          .ports = {{31'000, 31'005}},
          .spec = std::move(wants)};
}

// The value at `path`; for a refused container, why.
std::string value_of(const std::string& path, const ContainerConfig& container,
                     const DockerOptions& options = {}) {
  const auto request = docker_request(container, {}, {"/srv/agent", "/srv/t"}, options);
  if (!request) return request.error().message;
  const auto parsed = parse_json(request->body);
  if (!parsed) return parsed.error().message;
  return value_at(*parsed, path);
}

// The whole request; for a refused container, why.
std::string request_of(Container wants) {
  const auto request =
      docker_request(config_with(std::move(wants)), {}, {"/srv/agent", "/srv/t"}, {});
  return request ? request->body : request.error().message;
}

TEST(DockerRequest, ResourcesAreSharesAndLimits) {
  ContainerConfig container = config_with();
  EXPECT_EQ(value_of("HostConfig.CpuShares", container), "512");
  EXPECT_EQ(value_of("HostConfig.CpuQuota", container), "");
  EXPECT_EQ(value_of("HostConfig.CpuQuota", container, {.cfs_quota = true}), "50000");
  EXPECT_EQ(value_of("HostConfig.Memory", container), std::to_string(64 << 20));
  container.mem_bytes = 1;
  EXPECT_EQ(value_of("HostConfig.Memory", container), std::to_string(32 << 20));
  container.cpus_milli = 1;
  EXPECT_EQ(value_of("HostConfig.CpuShares", container), "2");
}

TEST(DockerRequest, ATaskCanHaveLimitsAboveItsResources) {
  ContainerConfig container = config_with({.cpus_max = 2'000, .mem_max = 128'000});
  EXPECT_EQ(value_of("HostConfig.CpuQuota", container), "200000");
  EXPECT_EQ(value_of("HostConfig.Memory", container), std::to_string(128 << 20));
  EXPECT_EQ(value_of("HostConfig.MemoryReservation", container), std::to_string(64 << 20));
  EXPECT_EQ(value_of("HostConfig.OomScoreAdj", container), "500");
  container.spec.cpus_max = container.spec.mem_max = INT64_MAX;
  EXPECT_EQ(value_of("HostConfig.CpuQuota", container), "");
  EXPECT_EQ(value_of("HostConfig.Memory", container), "");
}

TEST(DockerRequest, PortsAreThoseOfTheTask) {
  EXPECT_THAT(request_of({.docker = {.network = "bridge", .ports = {{31'005, 53, "udp"}}}}),
              AllOf(HasSubstr(R"("PortBindings":{"53/udp":[{"HostPort":"31005"}]})"),
                    HasSubstr(R"("ExposedPorts":{"53/udp":{}})")));
  EXPECT_THAT(request_of({.docker = {.network = "bridge", .ports = {{31'006, 53, "udp"}}}}),
              HasSubstr("does not own port 31006"));
  for (const char* const network : {"host", "none"}) {
    EXPECT_THAT(request_of({.docker = {.network = network, .ports = {{31'000, 53, "tcp"}}}}),
                HasSubstr("expected a network in which the container has its own address"));
  }
}

TEST(DockerRequest, SeveralPortsCanLeadToOne) {
  const std::string request = request_of(
      {.docker = {.network = "bridge", .ports = {{31'001, 80, "tcp"}, {31'002, 80, "tcp"}}}});
  EXPECT_THAT(request, HasSubstr(R"("80/tcp":[{"HostPort":"31001"},{"HostPort":"31002"}])"));
}

TEST(DockerRequest, TheLimitOfARunningContainerOnlyGrows) {
  const auto update = [](std::int64_t megabytes, std::int64_t limit) {
    return docker_update({.cpus_milli = 2'000, .mem_bytes = megabytes << 20}, limit << 20, {});
  };
  EXPECT_THAT(update(128, 64), AllOf(HasSubstr(R"("Memory":134217728)"), HasSubstr("MemorySwap")));
  for (const std::int64_t limit : {0, 128, 256}) {
    EXPECT_THAT(update(128, limit),
                AllOf(HasSubstr(R"("CpuShares":2048)"), HasSubstr("Reservation"),
                      Not(HasSubstr(R"("Memory":)")), Not(HasSubstr("Swap"))));
  }
}

TEST(DockerRequest, HostnamesNeedANetwork) {
  EXPECT_THAT(request_of({.hostname = "a"}), HasSubstr("hostname: a container in the host's"));
  EXPECT_THAT(request_of({.hostname = "a", .docker = {.network = "mine"}}),
              AllOf(HasSubstr(R"("Hostname":"a")"), HasSubstr(R"("NetworkMode":"mine")")));
  EXPECT_THAT(request_of({.docker = {.network = ""}}), HasSubstr("NetworkInfo with a name"));
}

TEST(DockerRequest, RelativePathsAreInTheSandbox) {
  using From = Container::Volume::From;
  const auto volume = [](From from, const std::string& path, const std::string& target,
                         bool read_only = false) {
    return request_of({.volumes = {{from, path, target, read_only}}});
  };
  EXPECT_THAT(volume(From::Host, "/a", "/b", true), HasSubstr(R"("Binds":["/a:/b:ro"])"));
  EXPECT_THAT(volume(From::Host, "/a", "b"), HasSubstr(R"(["/a:/mnt/mesos/sandbox/b:rw"])"));
  EXPECT_THAT(volume(From::Docker, "data", "/b"), HasSubstr(R"("Binds":["data:/b:rw"])"));
  EXPECT_THAT(volume(From::Sandbox, "a", "b"), HasSubstr("cannot both be relative"));
  EXPECT_THAT(volume(From::Other, "", "/b"), HasSubstr("expected a host_path"));
  EXPECT_THAT(volume(From::Host, "/a:b", "/b"), HasSubstr("contains a colon"));
  EXPECT_THAT(volume(From::Sandbox, "a", "/b", true),
              HasSubstr(R"({"ReadOnly":true,"Source":"/srv/s:1/a","Target":"/b",)"));
  EXPECT_THAT(volume(From::Sandbox, "../../x", "/b"), HasSubstr("expected a path without '..'"));
  EXPECT_THAT(volume(From::Host, "/a", ""), HasSubstr("expected a container_path"));
}

TEST(DockerRequest, ParametersAreFlagsOfDockerRun) {
  const auto with = [](const std::string& name, const std::string& value) {
    return request_of({.docker = {.parameters = {{name, value}}}});
  };
  EXPECT_THAT(with("cap-add", "NET_ADMIN"), HasSubstr(R"("CapAdd":["NET_ADMIN"])"));
  EXPECT_THAT(with("shm-size", "64m"), HasSubstr(R"("ShmSize":67108864)"));
  EXPECT_THAT(with("shm-size", "1.5gb"), HasSubstr(R"("ShmSize":1610612736)"));
  EXPECT_THAT(with("memory-swap", "-1"), HasSubstr(R"("MemorySwap":-1)"));
  EXPECT_THAT(with("net", "none"), HasSubstr(R"("NetworkMode":"none")"));
  EXPECT_THAT(with("stop-timeout", "7"), HasSubstr(R"("StopTimeout":7)"));
  EXPECT_THAT(with("init", ""), HasSubstr(R"("Init":true)"));
  EXPECT_THAT(with("sysctl", "a.b=1"), HasSubstr(R"("Sysctls":{"a.b":"1"})"));
  EXPECT_THAT(with("label", "a"), HasSubstr(R"("a":"")"));
  EXPECT_THAT(with("cpus", "1.5"),
              AllOf(HasSubstr(R"("CpuPeriod":100000)"), HasSubstr(R"("CpuQuota":150000)")));
  EXPECT_THAT(with("memory", "1g"),
              AllOf(HasSubstr(R"("MemorySwap":1073741824)"), Not(HasSubstr("MemoryReservation"))));
  EXPECT_THAT(with("tmpfs", "/run:size=64k"), HasSubstr(R"("Tmpfs":{"/run":"size=64k"})"));
  EXPECT_THAT(with("ulimit", "nofile=10:20"),
              HasSubstr(R"("Ulimits":[{"Hard":20,"Name":"nofile","Soft":10}])"));
  EXPECT_THAT(with("device", "/dev/fuse"),
              HasSubstr(R"({"CgroupPermissions":"rwm","PathInContainer":"/dev/fuse",)"));
  for (const auto& [name, value] :
       {std::pair("restart", "always"), std::pair("shm-size", "much"), std::pair("shm-size", "m"),
        std::pair("init", "yes"), std::pair("ulimit", "nofile"), std::pair("device", "fuse"),
        std::pair("sysctl", "=1"), std::pair("cpu-period", "1x"), std::pair("", "")}) {
    EXPECT_THAT(with(name, value), testing::StartsWith("parameter '" + std::string(name) + "'"));
  }
}

TEST(DockerRequest, AnImageHasAName) {
  for (const char* const image : {"a b", "a?b", "a/../b?c", "\n"}) {
    EXPECT_THAT(request_of({.image = image}), HasSubstr("expected a name such as debian:12"));
  }
}

TEST(DockerRequest, TheAgentFindsItsContainersByALabel) {
  EXPECT_EQ(agent_label("/srv/a/../agent"), "/srv/agent");
  EXPECT_THAT(request_of({}),
              HasSubstr(R"("Labels":{"meseta.agent":"/srv/agent","meseta.folder":"c /srv/t"})"));
}

}  // namespace
}  // namespace meseta
