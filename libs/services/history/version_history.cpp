#include "services/history/version_history.hpp"

#include <algorithm>
#include <array>
#include <map>

namespace meseta::services {

void note_version(Service& service, const ChangeFacts& facts) {
  std::vector<PastVersion>& history = service.history;
  if (!history.empty() && history.back().version.number >= service.target.number) return;
  // A state in an older format has no history, only the previous and the stable version.
  if (history.empty()) {
    for (const auto& good : {service.previous, service.stable}) {
      if (good) history.push_back({.version = *good, .outcome = PastVersion::Outcome::Good});
    }
  }
  history.push_back({service.target, facts.author, facts.at});
  if (history.size() > kHistorySizeMax) history.erase(history.begin());
}

void note_outcome(Service& service, PastVersion::Outcome outcome) {
  for (PastVersion& past : service.history) {
    if (past.version.number != service.target.number) continue;
    past.outcome = outcome;
    past.version.image = service.target.image;
  }
}

std::vector<std::string> changed_keys(const TaskSpec& a, const TaskSpec& b) {
  std::vector<std::string> keys;
  const auto compare = [&](const char* key, auto... fields) {
    if (((a.*fields != b.*fields) || ...)) keys.emplace_back(key);
  };
  compare("image", &TaskSpec::image);
  compare("command", &TaskSpec::command, &TaskSpec::arguments);
  compare("resources", &TaskSpec::resources);
  compare("role", &TaskSpec::role);
  compare("user", &TaskSpec::user);
  compare("network", &TaskSpec::network, &TaskSpec::private_network);
  compare("containerizer", &TaskSpec::containerizer);
  compare("environment", &TaskSpec::environment);
  compare("files", &TaskSpec::files);
  compare("uris", &TaskSpec::uris);
  compare("ports", &TaskSpec::ports, &TaskSpec::private_ports);
  compare("volumes", &TaskSpec::volumes);
  compare("health", &TaskSpec::health);
  compare("constraints", &TaskSpec::constraints);
  compare("spread", &TaskSpec::spread, &TaskSpec::spread_max);
  compare("stop_grace", &TaskSpec::stop_grace);
  compare("timeout", &TaskSpec::run_time_max);
  if (a.data != b.data || a.container.data_folders != b.container.data_folders ||
      a.container.data_owner != b.container.data_owner ||
      a.container.other_data != b.container.other_data) {
    keys.emplace_back("data");
  }
  compare("uses", &TaskSpec::uses);
  compare("templates", &TaskSpec::templates);
  compare("sidecars", &TaskSpec::sidecars);
  compare("before", &TaskSpec::before);
  compare("priority", &TaskSpec::priority);
  const auto compare_setting = [&](const char* key, auto field) {
    if (a.container.*field != b.container.*field) keys.emplace_back(key);
  };
  compare_setting("mounts", &ContainerSettings::mounts);
  compare_setting("entrypoint", &ContainerSettings::entrypoint);
  compare_setting("working_dir", &ContainerSettings::folder);
  compare_setting("image_user", &ContainerSettings::user);
  compare_setting("memory_limit", &ContainerSettings::megabytes_max);
  compare_setting("shm_size", &ContainerSettings::shared_megabytes);
  compare_setting("tmpfs", &ContainerSettings::tmpfs);
  compare_setting("rlimits", &ContainerSettings::rlimits);
  compare_setting("read_only", &ContainerSettings::read_only);
  compare_setting("capabilities", &ContainerSettings::capabilities);
  compare_setting("devices", &ContainerSettings::devices);
  compare_setting("dropped_capabilities", &ContainerSettings::dropped_capabilities);
  compare_setting("no_new_privileges", &ContainerSettings::no_new_privileges);
  compare_setting("pids_limit", &ContainerSettings::processes_max);
  compare_setting("cpu_limit", &ContainerSettings::millicpus_max);
  compare_setting("hostname", &ContainerSettings::hostname);
  compare_setting("extra_hosts", &ContainerSettings::extra_hosts);
  compare_setting("dns", &ContainerSettings::dns);
  compare_setting("dns_search", &ContainerSettings::dns_search);
  compare_setting("dns_options", &ContainerSettings::dns_options);
  compare_setting("sysctls", &ContainerSettings::sysctls);
  compare_setting("init", &ContainerSettings::init);
  compare_setting("stop_signal", &ContainerSettings::stop_signal);
  compare_setting("subpaths", &ContainerSettings::subpaths);
  compare_setting("all_gpus", &ContainerSettings::all_gpus);
  return keys;
}

bool differ_in_secrets(const TaskSpec& a, const TaskSpec& b) {
  const auto has_other_secret = [](const TaskSpec& one, const TaskSpec& other) {
    return std::any_of(one.environment.begin(), one.environment.end(), [&](const NamedText& own) {
      return own.secret && std::find(other.environment.begin(), other.environment.end(), own) ==
                               other.environment.end();
    });
  };
  return has_other_secret(a, b) || has_other_secret(b, a);
}

std::vector<VersionStatus> history_of(const Service& service) {
  constexpr std::array kOutcomes{"unproven", "good", "failed"};
  std::map<std::uint32_t, VersionStatus> known{{service.target.number, {.outcome = "unproven"}}};
  if (service.previous) known[service.previous->number].outcome = "good";
  if (service.stable) known[service.stable->number].outcome = "good";
  for (const PastVersion& past : service.history) {
    known[past.version.number] = {
        .outcome = kOutcomes[static_cast<std::size_t>(past.outcome) % kOutcomes.size()],
        .author = past.author,
        .at = past.at};
  }
  std::vector<VersionStatus> all;
  const Version* before = nullptr;
  for (auto& [number, status] : known) {
    const Version& version = *service.version(number);
    status.version = number;
    status.image =
        version.task.image + (version.image.digest.empty() ? "" : "@" + version.image.digest);
    if (before != nullptr) status.changes = changed_keys(before->task, version.task);
    if (before != nullptr && before->task.image == version.task.image &&
        all.back().image != status.image) {
      status.changes.emplace_back("image");
    }
    all.push_back(std::move(status));
    before = &version;
  }
  return all;
}

}  // namespace meseta::services
