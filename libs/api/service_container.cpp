#include "api/service_container.hpp"

#include <algorithm>
#include <limits>

#include "api/container_labels.hpp"
#include "mesos/v1/mesos.pb.h"
#include "services/abilities/container_rights.hpp"

namespace meseta::api {

namespace {

void add_container_label(const char* key, const std::string& value, mesos::v1::TaskInfo& to) {
  if (value.empty()) return;
  mesos::v1::Label& label = *to.mutable_labels()->add_labels();
  label.set_key(key);
  label.set_value(value);
}

void require_newer_agent(const char* uri, mesos::v1::TaskInfo& to) {
  const auto is_it = [&](const auto& one) { return one.value() == uri; };
  if (std::ranges::none_of(to.command().uris(), is_it))
    to.mutable_command()->add_uris()->set_value(uri);
}

// Adds a label that only newer agents know. An older agent would ignore the label, so this also
// adds the fake URI `uri`, which makes the launch fail on such an agent.
void add_newer_label(const char* key, const char* uri, const std::string& value,
                     mesos::v1::TaskInfo& to) {
  if (value.empty()) return;
  add_container_label(key, value, to);
  require_newer_agent(uri, to);
}

// Returns true if the container uses any of the settings that require the fake URI
// kContainerLabelsUri. Other settings have URIs of their own.
bool needs_labels_uri(const services::ContainerSettings& from) {
  return !from.mounts.empty() || !from.entrypoint.empty() || !from.folder.empty() ||
         !from.user.empty() || from.megabytes_max != 0 || from.shared_megabytes != 0 ||
         !from.tmpfs.empty() || !from.rlimits.empty() || from.read_only ||
         !from.capabilities.empty() || !from.devices.empty() || !from.data_folders.empty() ||
         !from.other_data.empty();
}

std::string pids_limit_text(const services::ContainerSettings& from) {
  return from.processes_max == 0 ? "" : std::to_string(from.processes_max);
}

void write_mount(const services::ContainerSettings::Mount& from, mesos::v1::TaskInfo& to) {
  add_container_label(kMountLabel, from.target, to);
  for (const services::NamedText& file : from.files) {
    mesos::v1::Volume& volume = *to.mutable_container()->add_volumes();
    volume.set_mode(mesos::v1::Volume::RO);
    volume.set_container_path(from.target + (file.name.empty() ? "" : "/" + file.name));
    volume.mutable_source()->set_type(mesos::v1::Volume::Source::SECRET);
    mesos::v1::Secret& secret = *volume.mutable_source()->mutable_secret();
    secret.set_type(mesos::v1::Secret::VALUE);
    secret.mutable_value()->set_data(file.text);
  }
}

void write_settings_for_docker(const services::ContainerSettings& from, mesos::v1::TaskInfo& to) {
  const auto add = [&](const char* key, const std::string& value) {
    if (value.empty()) return;
    mesos::v1::Parameter& parameter = *to.mutable_container()->mutable_docker()->add_parameters();
    parameter.set_key(key);
    parameter.set_value(value);
  };
  if (!from.entrypoint.empty()) add("entrypoint", from.entrypoint.front());
  add("workdir", from.folder);
  add("user", from.user);
  add("read-only", from.read_only ? "true" : "");
  for (const auto& [path, megabytes] : from.tmpfs) {
    add("tmpfs", path + ":exec,mode=1777" +
                     (megabytes == 0 ? "" : ",size=" + std::to_string(megabytes) + "m"));
  }
  for (const std::string& name : from.capabilities) add("cap-add", "CAP_" + name);
  for (const services::Volume& device : from.devices)
    add("device", device.host + ":" + device.inner + (device.read_only ? ":r" : ""));
  for (const std::string& name : from.dropped_capabilities)
    add("cap-drop", name == services::kAllCapabilities ? name : "CAP_" + name);
  add("security-opt", from.no_new_privileges ? "no-new-privileges" : "");
  add("pids-limit", pids_limit_text(from));
  add("init", from.init ? "true" : "");
  add("stop-signal", from.stop_signal.empty() ? "" : "SIG" + from.stop_signal);
  // Only a task in the private network already has a hostname, which is replaced in the field
  // `hostname`. Other tasks use Docker's parameter, because in the host's network the field would
  // be refused, whereas Docker accepts the parameter.
  const bool is_private = to.container().has_hostname();
  if (!is_private) add("hostname", from.hostname);
  if (is_private && !from.hostname.empty()) to.mutable_container()->set_hostname(from.hostname);
  for (const auto& [name, value] : from.sysctls) {
    add("sysctl", name + "=" + value);
    // An older agent overwrites these two sysctls when it connects the container to the private
    // network.
    if (is_private &&
        (name == "net.ipv4.ip_unprivileged_port_start" || name == "net.ipv4.ping_group_range"))
      require_newer_agent(kSysctlUri, to);
  }
}

// Writes the capabilities that the task keeps into `bounding_capabilities`, a field that older
// agents know too. Names that the protobuf enum lacks are skipped here, and reach the agent as
// added capabilities.
void write_kept_capabilities(const services::ContainerSettings& from, mesos::v1::TaskInfo& to) {
  if (from.dropped_capabilities.empty()) return;
  auto& set = *to.mutable_container()->mutable_linux_info()->mutable_bounding_capabilities();
  for (const std::string& name : services::kept_capabilities(from)) {
    auto capability = mesos::v1::CapabilityInfo::UNKNOWN;
    if (mesos::v1::CapabilityInfo::Capability_Parse(name, &capability))
      set.add_capabilities(capability);
  }
}

// Writes the restrictions for the Mesos containerizer. The setting `init` needs no translation,
// because the first process of a container with an image is always meseta-init.
void write_restrictions_for_mesos(const services::ContainerSettings& from,
                                  mesos::v1::TaskInfo& to) {
  write_kept_capabilities(from, to);
  add_newer_label(kNoNewPrivilegesLabel, kNoNewPrivilegesUri, from.no_new_privileges ? "true" : "",
                  to);
  add_newer_label(kPidsLimitLabel, kPidsLimitUri, pids_limit_text(from), to);
  add_newer_label(kStopSignalLabel, kStopSignalUri, from.stop_signal, to);
  for (const services::Volume& device : from.devices) {
    if (device.read_only)
      add_newer_label(kReadOnlyDeviceLabel, kReadOnlyDeviceUri, device.host, to);
  }
  for (const auto& [name, value] : from.sysctls) {
    add_newer_label(kSysctlLabel, kSysctlUri, name + "=" + value, to);
    if (services::scope_of_sysctl(name) == services::SysctlScope::Ipc)
      to.mutable_container()->mutable_linux_info()->set_ipc_mode(mesos::v1::LinuxInfo::PRIVATE);
  }
}

void write_settings_for_mesos(const services::ContainerSettings& from, mesos::v1::TaskInfo& to) {
  if (!from.entrypoint.empty()) to.mutable_command()->set_value(from.entrypoint.front());
  add_container_label(kWorkingFolderLabel, from.folder, to);
  add_container_label(kImageUserLabel, from.user, to);
  add_container_label(kReadOnlyLabel, from.read_only ? "true" : "", to);
  for (const auto& [path, megabytes] : from.tmpfs)
    add_container_label(kTmpfsLabel, path + ":" + std::to_string(megabytes), to);
  for (const std::string& name : services::granted_capabilities(from))
    add_container_label(kCapabilityLabel, name, to);
  if (!from.hostname.empty()) to.mutable_container()->set_hostname(from.hostname);
  write_restrictions_for_mesos(from, to);
  for (const services::Volume& device : from.devices) {
    mesos::v1::Volume& volume = *to.mutable_container()->add_volumes();
    volume.set_mode(mesos::v1::Volume::RW);
    volume.set_host_path(device.host);
    volume.set_container_path(device.inner);
  }
}

void write_setting_limits(const services::ContainerSettings& from, mesos::v1::TaskInfo& to) {
  if (from.megabytes_max != 0) {
    (*to.mutable_limits())["mem"].set_value(from.megabytes_max == UINT32_MAX
                                                ? std::numeric_limits<double>::infinity()
                                                : from.megabytes_max);
  }
  constexpr double kMillicpusPerCpu = 1'000;
  if (from.millicpus_max != 0)
    (*to.mutable_limits())["cpus"].set_value(from.millicpus_max / kMillicpusPerCpu);
  if (from.millicpus_max != 0 || !from.dropped_capabilities.empty())
    add_container_label(kOnlyRestrictsLabel, "true", to);
  mesos::v1::ContainerInfo& container = *to.mutable_container();
  if (from.shared_megabytes != 0) {
    container.mutable_linux_info()->set_ipc_mode(mesos::v1::LinuxInfo::PRIVATE);
    container.mutable_linux_info()->set_shm_size(from.shared_megabytes);
  }
  for (const auto& [name, soft, hard] : from.rlimits) {
    auto type = mesos::v1::RLimitInfo::RLimit::UNKNOWN;
    mesos::v1::RLimitInfo::RLimit::Type_Parse("RLMT_" + name, &type);
    mesos::v1::RLimitInfo::RLimit& limit = *container.mutable_rlimit_info()->add_rlimits();
    limit.set_type(type);
    limit.set_soft(soft);
    limit.set_hard(hard);
  }
}

}  // namespace

void write_container_settings(const services::ContainerSettings& from, mesos::v1::TaskInfo& to) {
  const bool in_docker = to.container().type() == mesos::v1::ContainerInfo::DOCKER;
  mesos::v1::CommandInfo& command = *to.mutable_command();
  if (!from.entrypoint.empty()) {
    // Docker's `entrypoint` parameter takes only the first word, so the other words become
    // arguments. In the Mesos containerizer, the arguments also include the first word, as argv[0].
    std::vector<std::string> words(from.entrypoint.begin() + (in_docker ? 1 : 0),
                                   from.entrypoint.end());
    words.insert(words.end(), command.arguments().begin(), command.arguments().end());
    command.mutable_arguments()->Assign(words.begin(), words.end());
  }
  if (needs_labels_uri(from)) require_newer_agent(kContainerLabelsUri, to);
  for (const auto& [path, part] : from.subpaths)
    add_newer_label(kSubpathLabel, kSubpathUri, path + ":" + part, to);
  for (const services::ContainerSettings::Mount& mount : from.mounts) write_mount(mount, to);
  in_docker ? write_settings_for_docker(from, to) : write_settings_for_mesos(from, to);
  write_setting_limits(from, to);
}

}  // namespace meseta::api
