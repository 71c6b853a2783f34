#include "cli/flags/mesos_names.hpp"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

namespace meseta::cli {

namespace {

constexpr std::array<std::pair<std::string_view, std::string_view>, 5> kRenamed{{
    {"authenticate", "authenticate-frameworks"},
    {"authenticate-http", "authenticate-http-readwrite"},
    {"authenticate-http-frameworks", "authenticate-frameworks"},
    {"ssl-require-cert", "ssl-require-client-cert"},
    {"ssl-verify-cert", "ssl-verify-server-cert"},
}};

// Flags without which several masters would lead, or clients could do more than they are allowed.
struct Protection {
  std::string_view name;
  std::string_view harmless;  // The value that changes nothing.
  std::string_view why;
};
constexpr std::array<Protection, 2> kProtections{{
    {"zk", "",
     "election with ZooKeeper is not supported, and several masters would lead; use --standby and "
     "a --work-dir that the masters share"},
    {"firewall-rules", "",
     "rules for endpoints are not supported, and all would be open; use get_endpoints in --acls"},
}};

constexpr std::array<std::string_view, 16> kOfTasks{"agent-endpoint",
                                                    "allocation-role",
                                                    "checkpoint",
                                                    "container-ip",
                                                    "directory",
                                                    "executor-authentication-token",
                                                    "executor-id",
                                                    "framework-id",
                                                    "http-command-executor",
                                                    "native-java-library",
                                                    "native-library",
                                                    "sandbox",
                                                    "slave-id",
                                                    "slave-pid",
                                                    "subscription-backoff-max",
                                                    "task-id"};

}  // namespace

std::string present_name(const std::string& name) {
  for (const auto& [old, present] : kRenamed) {
    if (name == old) return std::string(present);
  }
  constexpr std::string_view kSlave = "slave";
  std::string present = name;
  const std::size_t slave = name.find(kSlave);
  if (slave != std::string::npos) present.replace(slave, kSlave.size(), "agent");
  return present;
}

std::string unsupported_reason(const std::string& name, const std::string& value) {
  for (const Protection& flag : kProtections) {
    if (name == flag.name && value != flag.harmless) return std::string(flag.why);
  }
  return {};
}

bool is_set_by_mesos(const std::string& name) {
  return std::find(kOfTasks.begin(), kOfTasks.end(), name) != kOfTasks.end();
}

}  // namespace meseta::cli
