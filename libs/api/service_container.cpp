#include "api/service_container.hpp"

#include <limits>

#include "api/container_labels.hpp"
#include "mesos/v1/mesos.pb.h"

namespace meseta::api {

namespace {

void add_container_label(const char* key, const std::string& value, mesos::v1::TaskInfo& to) {
  if (value.empty()) return;
  mesos::v1::Label& label = *to.mutable_labels()->add_labels();
  label.set_key(key);
  label.set_value(value);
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
    add("device", device.host + ":" + device.inner);
}

void write_settings_for_mesos(const services::ContainerSettings& from, mesos::v1::TaskInfo& to) {
  if (!from.entrypoint.empty()) to.mutable_command()->set_value(from.entrypoint.front());
  add_container_label(kWorkingFolderLabel, from.folder, to);
  add_container_label(kImageUserLabel, from.user, to);
  add_container_label(kReadOnlyLabel, from.read_only ? "true" : "", to);
  for (const auto& [path, megabytes] : from.tmpfs)
    add_container_label(kTmpfsLabel, path + ":" + std::to_string(megabytes), to);
  for (const std::string& name : from.capabilities) add_container_label(kCapabilityLabel, name, to);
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
    // Docker's entry point is one word, and a program is its own first argument.
    std::vector<std::string> words(from.entrypoint.begin() + (in_docker ? 1 : 0),
                                   from.entrypoint.end());
    words.insert(words.end(), command.arguments().begin(), command.arguments().end());
    command.mutable_arguments()->Assign(words.begin(), words.end());
  }
  command.add_uris()->set_value(kContainerLabelsUri);
  for (const services::ContainerSettings::Mount& mount : from.mounts) write_mount(mount, to);
  in_docker ? write_settings_for_docker(from, to) : write_settings_for_mesos(from, to);
  write_setting_limits(from, to);
}

}  // namespace meseta::api
