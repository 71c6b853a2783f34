#include "cli/flags/mesos_names.hpp"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include "cli/flags/mesos_flags.hpp"

namespace meseta::cli {

namespace {

constexpr std::array<std::pair<std::string_view, std::string_view>, 5> kRenamed{{
    {"authenticate", "authenticate-frameworks"},
    {"authenticate-http", "authenticate-http-readwrite"},
    {"authenticate-http-frameworks", "authenticate-frameworks"},
    {"ssl-require-cert", "ssl-require-client-cert"},
    {"ssl-verify-cert", "ssl-verify-server-cert"},
}};

constexpr std::array<std::string_view, 16> kTaskVariables{"agent-endpoint",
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

std::string mesos_advice(const std::string& name) {
  for (const MesosDaemon daemon : {MesosDaemon::Master, MesosDaemon::Agent}) {
    const MesosFlag* const flag = find_mesos_flag(daemon, name);
    if (flag == nullptr) continue;
    if (flag->fate != MesosFlag::Fate::Applied) return std::string(flag->words);
    if (!flag->target.empty()) return "use --" + flag->meseta_name();
  }
  return {};
}

bool protects_cluster(const std::string& name) { return name == "firewall-rules"; }

bool is_set_by_mesos(const std::string& name) {
  return std::find(kTaskVariables.begin(), kTaskVariables.end(), name) != kTaskVariables.end();
}

}  // namespace meseta::cli
