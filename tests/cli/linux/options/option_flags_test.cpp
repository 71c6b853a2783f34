#include "cli/linux/options/option_flags.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <vector>

#include "engine/base/try.hpp"
#include "engine/resources/text_form.hpp"
#include "tests/cli/program.hpp"

namespace meseta::cli {
namespace {

OptionFlags all() {
  OptionFlags all = daemon_options();
  for (const OptionFlags& more : {master_options(), store_options(), agent_options()}) {
    all.insert(all.end(), more.begin(), more.end());
  }
  return all;
}

Result<Daemon::Options> options(const std::string& name, const std::string& value) {
  const OptionFlags table = all();
  const CommandLine line = with_options({.command = "master"}, table, {});
  const std::vector<std::string> arguments{"--" + name + "=" + value};
  const auto flags = parse_flags(line, arguments);
  TRY(flags);
  Daemon::Options options;
  TRY(read_options(*flags, table, options));
  return options;
}

struct Bounds {
  const char* name;
  std::vector<const char*> good;  // Valid values, among them the bounds.
  std::vector<const char*> bad;   // Invalid values, among them those just beyond the bounds.
};

const std::string kLongestSocketPath = "/" + std::string(106, 'a');
const std::string kTooLongSocketPath = kLongestSocketPath + "a";

const std::vector<Bounds> kBounds{
    {"port", {"0", "65535"}, {"65536", "-1", "", "x"}},
    {"ip", {"0.0.0.0", "127.0.0.2"}, {"localhost", "1.2.3", "::1"}},
    {"advertise-ip", {"10.0.0.1"}, {"0.0.0.0", "localhost", ""}},
    {"advertise-port", {"1", "65535"}, {"0", "65536", ""}},
    {"hostname", {"rack-1.example"}, {"", "a b", "a/b"}},
    {"domain-socket-location",
     {"/a b", kLongestSocketPath.c_str()},
     {"", "a", kTooLongSocketPath.c_str()}},
    {"max-connections", {"1", "1000000"}, {"0", "1000001", "-1", ""}},
    {"http-executor-domain-sockets", {"true", "false"}, {"maybe"}},
    {"v0-api", {"true", "false"}, {"maybe"}},
    {"v0-networks",
     {"0.0.0.0/0", "10.1.0.0/16,10.2.0.1,10.2.0.2/32"},
     {"", "10.0.0.0/33", "10.0.0.1/8", "10.0.0.0/", "10.0.0.0/8,", "a/8", "::/0"}},
    {"v0-connections-max", {"1", "1000000"}, {"0", "1000001"}},
    {"v0-address-connections-max", {"1", "1000000"}, {"0", "1000001"}},
    {"v0-queue-size-max", {"1KB", "16GB"}, {"1023", "17GB"}},
    {"v0-queue-total-max", {"1KB", "16GB"}, {"1023", "17GB"}},
    {"v0-connect-timeout", {"1ms", "10mins"}, {"0secs", "601secs"}},
    {"authentication-v0-timeout", {"1ms", "1days"}, {"0secs", "25hrs"}},
    {"java-library", {"none", "/bin/sh"}, {"", "/", "/none/libmesos.so"}},
    {"work-dir", {"a b"}, {""}},
    {"disk-reserve", {"4KB", "1GB"}, {"2GB", "-1"}},
    {"domain",
     {"eu/a", R"({"fault_domain": {"region": {"name": "eu"}, "zone": {"name": "a"}}})"},
     {"", "/", "eu/", R"({"fault_domain": {"region": {"name": "eu"}}})"}},
    {"logging-level", {"debug", "INFO", "warning", "error", "off"}, {"", "loud"}},
    {"cluster", {"one"}, {""}},
    {"cluster-id",
     {"00000001", "ffffffff"},
     {"", "00000000", "c0ffee0", "c0ffee011", "-0ffee01", "x0ffee01"}},
    {"upgrade-registry", {"true", "false"}, {"yes", ""}},
    {"acls", {"{}"}, {"[]", "{", "none.json", R"({"run_task": []})"}},
    {"rate-limits", {R"({"limits": []})"}, {"{", R"({"limits": [{"qps": 1}]})"}},
    {"allocation-interval",
     {"1ms", "1hrs", "60mins", "0.5secs"},
     {"999us", "3601secs", "1", "-1s"}},
    {"allocation-policy", {"drf", "random"}, {"", "fifo"}},
    {"roles", {"a", "a,b/c"}, {"a b", "a,.."}},
    {"weights",
     {"a=2", "a=0.001,a/b=1048.576"},
     {"a", "a=", "a=0", "a=1048.577", "a=1,a=2", "=1", "a=1,,b=1", "/=1"}},
    {"min-allocatable-resources", {"cpus:0.01|mem:32"}, {"cpus", "cpus:1|"}},
    {"max-offer", {"cpus:8;mem:100"}, {"cpus:0", "8"}},
    {"preemption", {"true", "false"}, {"yes", ""}},
    {"preemption-grace-max", {"0secs", "1days"}, {"-1s", "25hrs"}},
    {"preemption-hold", {"100ms", "1days"}, {"99ms", "25hrs"}},
    {"preemption-recovery", {"0secs", "1days"}, {"-1s", "25hrs"}},
    {"preemption-agents-max", {"1", "100000"}, {"0", "100001"}},
    {"offer-timeout", {"1ms", "365days"}, {"999us", "366days", "0secs"}},
    {"fair-sharing-excluded-resource-names", {"gpus", "gpus,disk"}, {"a:b", "gpus,,disk"}},
    {"filter-gpu-resources", {"true", "false"}, {"yes", ""}},
    {"webui-dir", {"apps/web"}, {"none", "docs"}},
    {"max-executors-per-agent", {"0", "4294967295"}, {"4294967296", "-1", ""}},
    {"whitelist", {"*"}, {"none"}},
    {"store",
     {"zk://a:1/b", "etcd://a:1,b:2/c/d"},
     {"a:1", "zk://a:1", "zk://a/b", "zk://a:1/b/..", "zk://u:p/q@a:1/b"}},
    {"session-timeout", {"1secs", "10mins"}, {"999ms", "11mins"}},
    {"quorum", {"1", "100"}, {"0", "101", ""}},
    {"leader-timeout", {"1secs", "1days"}, {"999ms", "25hrs"}},
    {"heartbeat-interval", {"100ms", "15secs"}, {"99ms", "16secs"}},
    {"event-stream-timeout", {"1secs", "1hrs"}, {"999ms", "61mins"}},
    {"secrets-key", {"/etc/meseta/secrets.key"}, {"a\nb"}},
    {"services-drain-timeout", {"1secs", "1days"}, {"999ms", "25hrs"}},
    {"private-network-range", {"10.0.0.0/8", "10.0.0.0/20"}, {"10.0.0.0/7", "10.0.0.0/21"}},
    {"private-network-tunnel", {"wireguard", "vxlan"}, {"gre"}},
    {"usage-dir", {"/var/lib/meseta/usage"}, {"a\nb"}},
    {"usage-max-size", {"16KB", "8GB"}, {"15KB", "9GB"}},
    {"usage-max-queue", {"1", "10000000"}, {"0", "10000001"}},
    {"master-silence-timeout", {"1secs", "30secs"}, {"999ms", "31secs"}},
    {"agent-ping-timeout", {"1ms", "1days"}, {"999us", "25hrs"}},
    {"max-agent-ping-timeouts", {"1", "1000000"}, {"0", "1000001"}},
    {"agent-reregister-timeout", {"1ms", "365days"}, {"0ms", "366days"}},
    {"recovery-agent-removal-limit", {"0%", "12.5%", "100%"}, {"101%", "5", "-1%"}},
    {"agent-removal-rate-limit",
     {"1/10mins", "1/1hrs", "1000000000/1secs"},
     {"1/2hrs", "0/1secs", "1", "/1s", "2000000000/1secs"}},
    {"max-operator-event-stream-subscribers", {"0", "1000000"}, {"1000001"}},
    {"max-completed-executors-per-framework", {"0", "1000000"}, {"1000001"}},
    {"max-completed-frameworks", {"0", "1000000"}, {"1000001"}},
    {"max-completed-tasks-per-framework", {"0", "1000000"}, {"1000001"}},
    {"registry-max-agent-count", {"1", "1000000"}, {"0", "1000001"}},
    {"offer-constraints-re2-max-mem",
     {"1B", "4096", "32MB", "1GB"},
     {"0B", "1025MB", "1XB", "1.5B"}},
    {"offer-constraints-re2-max-program-size", {"1", "1000000"}, {"0", "1000001"}},
    {"default-role", {"*", "eng", "eng/web"}, {"", "/", "a b", "-a"}},
    {"resources",
     {"cpus:2;mem:1024", R"("cpus:2;mem:1024")"},
     {"cpus", "[{}]", R"({"cpus": 2})", R"("cpus:2";"mem:1")"}},
    {"attributes",
     {"rack:a;level:[1-2]", "'rack:a;zone:b'"},
     {"rack", R"({"rack": "a"})", R"("rack:a";"zone:b")"}},
    {"registration-backoff-factor", {"1ms", "1mins"}, {"999us", "61secs"}},
    {"authenticate-http-executors", {"true", "false"}, {"yes", ""}},
    {"executor-registration-timeout", {"1ms", "1days"}, {"999us", "25hrs"}},
    {"executor-reregistration-timeout", {"1ms", "1days"}, {"999us", "25hrs"}},
    {"executor-shutdown-grace-period", {"0secs", "1days"}, {"-1secs", "25hrs"}},
    {"recovery-timeout", {"1secs", "365days"}, {"999ms", "366days"}},
    {"strict", {"true", "false"}, {"yes", ""}},
    {"eth0-name", {"eth1"}, {""}},
    {"ephemeral-ports-per-container", {"16", "32768"}, {"15", "32769"}},
    {"network-link-speed", {"0", "100GB"}, {"-1", "101GB"}},
    {"network-enable-rate-statistics", {"true", "false"}, {"yes", ""}},
    {"network-rate-statistics-window", {"40ms", "1days"}, {"39ms", "25hrs"}},
    {"network-rate-statistics-interval", {"20ms", "1hrs"}, {"19ms", "61mins"}},
    {"egress-rate-limit-per-container", {"0", "100GB"}, {"-1", "101GB"}},
    {"egress-rate-per-cpu", {"0", "100GB", "auto"}, {"-1", "101GB"}},
    {"minimum-egress-rate-limit", {"0", "100GB"}, {"-1", "101GB"}},
    {"maximum-egress-rate-limit", {"0", "100GB"}, {"-1", "101GB"}},
    {"ingress-rate-limit-per-container", {"0", "100GB"}, {"-1", "101GB"}},
    {"ingress-rate-per-cpu", {"0", "100GB", "auto"}, {"-1", "101GB"}},
    {"minimum-ingress-rate-limit", {"0", "100GB"}, {"-1", "101GB"}},
    {"maximum-ingress-rate-limit", {"0", "100GB"}, {"-1", "101GB"}},
    {"containerizers", {"mesos,process"}, {""}},
    {"isolation", {"namespaces/pid,cgroups/mem"}, {""}},
    {"isolation-on-request", {"none", "filesystem/shared"}, {""}},
    {"effective-capabilities", {R"({"capabilities": []})"}, {R"({"other": []})", "[]"}},
    {"bounding-capabilities", {R"({"capabilities": ["KILL"]})"}, {R"({"capabilities": ["FLY"]})"}},
    {"cgroups-root", {"mine"}, {""}},
    {"cgroups-enable-cfs", {"true", "false"}, {"yes", ""}},
    {"cgroups-limit-swap", {"true", "false"}, {"yes", ""}},
    {"cgroups-pids-max", {"1", "4194304"}, {"0", "4194305"}},
    {"perf-events", {"cycles,task-clock"}, {"a\nb"}},
    {"perf-interval", {"1ms", "1days"}, {"999us", "25hrs"}},
    {"perf-duration", {"1ms", "1days"}, {"999us", "25hrs"}},
    {"default-container-info", {R"({"type": "MESOS"})"}, {"{}", "[]", "none.json"}},
    {"enforce-container-disk-quota", {"true", "false"}, {"yes", ""}},
    {"container-disk-watch-interval", {"1ms", "1days"}, {"999us", "25hrs"}},
    {"network-cni-config-dir", {"a b"}, {""}},
    {"network-cni-plugins-dir", {"a:b"}, {""}},
    {"network-cni-plugin-timeout", {"1ms", "10mins"}, {"999us", "601secs"}},
    {"container-ports-watch-interval", {"1ms", "1days"}, {"999us", "25hrs"}},
    {"enforce-container-ports", {"true", "false"}, {"yes", ""}},
    {"check-agent-port-range-only", {"true", "false"}, {"yes", ""}},
    {"container-ports-isolated-range", {"[0-65535]", "[1-2, 80]"}, {"[1-65536]", "[]", ""}},
    {"images-dir", {"a b"}, {""}},
    {"docker-registry", {"registry.example:5000"}, {""}},
    {"docker-store-dir", {"a b"}, {""}},
    {"docker-volume-plugins-dir", {"a:b"}, {""}},
    {"docker-volume-plugin-timeout", {"1ms", "1hrs"}, {"999us", "61mins"}},
    {"docker-volume-chown", {"true", "false"}, {"yes", ""}},
    {"docker-volume-user-options", {"size,iops"}, {""}},
    {"docker-socket",
     {kLongestSocketPath.c_str(), "unix:///run/docker.sock"},
     {"", "docker.sock", kTooLongSocketPath.c_str()}},
    {"docker-config", {R"({"auths": {}})"}, {"", "{", "none.json"}},
    {"docker-timeout", {"1secs", "1days"}, {"999ms", "25hrs"}},
    {"gpu-devices", {"0,1"}, {""}},
    {"cdi-spec-dirs", {"/a,/b"}, {""}},
    {"docker-kill-orphans", {"true", "false"}, {"yes", ""}},
    {"sandbox-directory", {"/sandbox"}, {"", "/", "sandbox", "/a:b"}},
    {"seccomp-config-dir", {"a b"}, {""}},
    {"hooks", {}, {"not_loaded"}},
    {"http-authenticators", {"basic"}, {"not_loaded"}},
    {"resource-estimator", {}, {"not_loaded"}},
    {"secret-resolver", {}, {"not_loaded"}},
    {"secrets-dir", {}, {"", "none", "/"}},
    {"secrets-tmpfs", {"/dev/shm"}, {"", "none", "/proc"}},
    {"qos-controller", {}, {"not_loaded"}},
    {"oversubscribed-resources-interval", {"0ns", "1days"}, {"-1ns", "25hrs"}},
    {"qos-correction-interval-min", {"0ns", "1days"}, {"-1ns", "25hrs"}},
    {"max-stdout-size", {"4KB", "1GB", "16TB"}, {"4095", "17TB", "0"}},
    {"max-stderr-size", {"4KB", "16TB"}, {"4095", "17TB"}},
    {"fetcher-cache-size", {"0B", "2GB", "16TB"}, {"17TB", "-1"}},
    {"fetcher-cache-dir", {"a b"}, {""}},
    {"frameworks-home", {"/", "/a b/"}, {"", "a", "./a", "/a\nb"}},
    {"hadoop-home", {"a b"}, {""}},
    {"require-agent-domain", {"true", "false"}, {"maybe"}},
    {"ip6", {"::1", "fd00::1"}, {"", "10.0.0.1"}},
    {"executor-environment-variables",
     {"{}", R"({"A": ""})"},
     {R"({"A": 1})", R"({"A=": "b"})", R"({"A": "\u0000"})", "{"}},
    {"default-container-dns",
     {"{}", R"({"mesos": [{"network_mode": "CNI", "dns": {"nameservers": ["10.0.0.1"]}}]})"},
     {R"({"cni": []})", R"({"mesos": [{"network_mode": "HOST", "dns": {}}]})",
      R"({"docker": [{"network_mode": "USER"}]})",
      R"({"docker": [{"network_mode": "USER", "dns": {"search": ["a\nb"]}}]})",
      R"({"docker": [{"network_mode": "BRIDGE", "dns": {}}, {"network_mode": "BRIDGE", "dns": {}}]})"}},
    {"gc-delay", {"0secs", "365days"}, {"-1secs", "366days"}},
    {"gc-disk-headroom", {"0", "0.125", "1"}, {"1.001", "-0.1", "10%", ""}},
    {"disk-watch-interval", {"1ms", "1days"}, {"999us", "25hrs"}},
    {"disallow-sharing-agent-pid-namespace", {"true", "false"}, {"maybe"}},
    {"seccomp-profile-name", {"default.json"}, {""}},
};

TEST(OptionFlags, EachIsBounded) {
  for (const Bounds& bounds : kBounds) {
    for (const char* const value : bounds.good) {
      const auto read = options(bounds.name, value);
      EXPECT_TRUE(read) << bounds.name << " " << value << ": " << read.error().message;
    }
    for (const char* const value : bounds.bad) {
      const auto read = options(bounds.name, value);
      ASSERT_FALSE(read) << bounds.name << " " << value;
      EXPECT_THAT(read.error().message, ::testing::HasSubstr("--" + std::string(bounds.name)));
    }
  }
}

TEST(OptionFlags, NoneIsWithoutABound) {
  std::vector<std::string> names;
  for (const Bounds& bounds : kBounds) names.emplace_back(bounds.name);
  for (const OptionFlag& option : all()) EXPECT_THAT(names, ::testing::Contains(option.flag.name));
}

// A default that help shows is a valid value, and means the same.
TEST(OptionFlags, WhatTheyShowTheyRead) {
  for (const OptionFlag& option : all()) {
    const std::string shown = option.show({.work = "w", .cluster = "c"});
    if (shown.empty()) continue;
    const auto read = options(option.flag.name, shown);
    ASSERT_TRUE(read) << option.flag.name << " " << shown << ": " << read.error().message;
    EXPECT_EQ(option.show(*read), shown);
  }
}

TEST(OptionFlags, TheySetWhatTheySay) {
  EXPECT_EQ(options("agent-ping-timeout", "5mins")->policy.agent_ping_interval, minutes(5));
  EXPECT_EQ(options("agent-removal-rate-limit", "2/10mins")->policy.agent_removal_interval,
            minutes(5));
  EXPECT_EQ(
      options("recovery-agent-removal-limit", "12.5%")->policy.recovery_agent_removals_per_million,
      125'000U);
  EXPECT_EQ(options("offer-constraints-re2-max-mem", "32KB")->regexes.memory_bytes_max, 32'768);
  EXPECT_EQ(options("domain", "eu/a")->policy.allocator.region, Text("eu"));
  const auto weights = options("weights", "a=1.5,b=2")->policy.allocator.weights;
  EXPECT_THAT(weights,
              ::testing::ElementsAre(RoleWeight{Text("a"), 1500}, RoleWeight{Text("b"), 2000}));
}

TEST(OptionFlags, AFileStandsForWhatIsInIt) {
  const Scratch scratch;
  const std::string file = "file://" + scratch.write("value", "20secs\n");
  EXPECT_EQ(options("offer-timeout", file)->policy.offer_timeout, seconds(20));
  EXPECT_THAT(options("offer-timeout", "file:///none").error().message,
              ::testing::StartsWith("--offer-timeout: cannot read"));
  const std::string hosts = scratch.write("hosts", "a\r\n\nb\n");
  EXPECT_THAT(*options("whitelist", hosts)->policy.allocator.whitelist,
              ::testing::ElementsAre(Text("a"), Text("b")));
}

// What editors and container tools add to a text does not belong to it.
TEST(OptionFlags, AFileCanBeginWithAMarkAndHaveQuotes) {
  const Scratch scratch;
  const auto in_file = [&](const std::string& flag, const std::string& text) {
    return options(flag, "file://" + scratch.write("value", text));
  };
  const auto resources = in_file("resources",
                                 "\xEF\xBB\xBF"
                                 "cpus:4;mem:1024\r\n")
                             ->resources;
  EXPECT_EQ(to_string(resources), "cpus:4;mem:1024");
  EXPECT_EQ(options("resources",
                    "\xEF\xBB\xBF"
                    "cpus:4;mem:1024")
                ->resources,
            resources);
  const auto attributes = in_file("attributes", "\"rack:a1;zone:b\"\n")->attributes;
  EXPECT_EQ(to_string(attributes), "rack:a1;zone:b");
  EXPECT_EQ(in_file("attributes", "rack:a1\nzone:b\n")->attributes, attributes);
  const std::string hosts = scratch.write("hosts",
                                          "\xEF\xBB\xBF"
                                          "a \r\n \n\tb");
  EXPECT_THAT(*options("whitelist", hosts)->policy.allocator.whitelist,
              ::testing::ElementsAre(Text("a"), Text("b")));
}

const Flag& flag_of(const CommandLine& line, const char* name) { return *line.find(name); }

TEST(OptionFlags, HelpHasDefaultsAndRanges) {
  const CommandLine line = with_options({.command = "master"}, all(), {});
  const Flag& timeout = flag_of(line, "agent-ping-timeout");
  EXPECT_EQ(timeout.range, "1ms to 1d");
  EXPECT_EQ(timeout.standard, "15s");
  EXPECT_EQ(flag_of(line, "gc-delay").standard, "7d");
  EXPECT_EQ(flag_of(line, "offer-constraints-re2-max-mem").standard, "4KB");
  EXPECT_EQ(flag_of(line, "min-allocatable-resources").standard, "cpus:0.01|mem:32");
  EXPECT_EQ(flag_of(line, "recovery-agent-removal-limit").standard, "100%");
}

// A reader must know what happens without the flag.
TEST(OptionFlags, EachHasADescriptionADefaultAndAHeading) {
  const CommandLine line = with_options({.command = "master"}, all(), {.work = "w"});
  for (const Flag& flag : line.flags) {
    EXPECT_THAT(flag.help, ::testing::EndsWith(".")) << flag.name;
    EXPECT_NE(flag.standard, "") << flag.name;
    EXPECT_NE(flag.group, "") << flag.name;
  }
}

TEST(OptionFlags, NoSecretIsAmongThoseThatAreShown) {
  const auto read = options("port", "1");
  EXPECT_EQ(read->flags.at("port"), "1");
  for (const auto& [name, value] : read->flags) {
    EXPECT_THAT(name, ::testing::Not(::testing::HasSubstr("credential")));
  }
}

}  // namespace
}  // namespace meseta::cli
