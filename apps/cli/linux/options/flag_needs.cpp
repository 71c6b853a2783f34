#include "cli/linux/options/flag_needs.hpp"

namespace meseta::cli {

namespace {

bool lists_name(const std::string& list, const std::string& name) {
  return ("," + list + ",").find("," + name + ",") != std::string::npos;
}

// Returns true if the flag is given with a value other than false or zero. Mesos configurations
// often list a flag with the value that turns it off.
bool is_turned_on(const Flags& flags, const std::string& name) {
  const std::string value = flags.get(name).value_or("true");
  const bool is_zero =
      value.starts_with('0') && value.find_first_of("123456789") == std::string::npos;
  return flags.has(name) && value != "false" && !is_zero;
}

std::vector<FlagNeed> all_flag_needs() {
  std::vector<FlagNeed> all{{"cgroups-enable-cfs", "cgroups/cpu", true},
                            {"cgroups-limit-swap", "cgroups/mem", true},
                            {"cgroups-pids-max", "cgroups/pids"},
                            {"docker-socket", "", true},
                            {"enforce-container-disk-quota", "disk/du"},
                            {"enforce-container-ports", "network/ports"},
                            {"seccomp-profile-name", "linux/seccomp", true},
                            {"perf-events", "cgroups/perf_event"},
                            {"network-link-speed", "network/port_mapping"},
                            {"network-enable-rate-statistics", "network/port_mapping"}};
  for (const std::string way : {"egress", "ingress"}) {
    for (const std::string& flag :
         {way + "-rate-limit-per-container", way + "-rate-per-cpu",
          "minimum-" + way + "-rate-limit", "maximum-" + way + "-rate-limit"})
      all.push_back({flag, "network/port_mapping"});
  }
  return all;
}

}  // namespace

const std::vector<FlagNeed>& flag_needs() {
  static const std::vector<FlagNeed> kAll = all_flag_needs();
  return kAll;
}

// Isolators apply only to the containerizer `mesos`. The exception is disk/du, which also measures
// the volumes of Docker containers.
std::vector<IneffectiveFlag> ineffective_flags(const Flags& flags,
                                               const std::string& containerizers,
                                               const std::string& isolation) {
  const bool has_docker = lists_name(containerizers, "docker");
  std::vector<IneffectiveFlag> idle;
  for (const FlagNeed& need : flag_needs()) {
    if (!is_turned_on(flags, need.flag) || (need.works_in_docker && has_docker)) continue;
    const bool can_isolate =
        lists_name(containerizers, "mesos") || (has_docker && need.isolator == "disk/du");
    if (need.isolator.empty()) {
      idle.push_back({need.flag, "--containerizers=docker"});
    } else if (!can_isolate) {
      idle.push_back({need.flag, "--containerizers=mesos --isolation=" + need.isolator});
    } else if (!lists_name(isolation, need.isolator)) {
      idle.push_back({need.flag, "--isolation=" + need.isolator});
    }
  }
  if (has_docker && !lists_name(containerizers, "mesos") && flags.has("docker-registry"))
    idle.push_back({"docker-registry", "--containerizers=mesos"});
  return idle;
}

}  // namespace meseta::cli
