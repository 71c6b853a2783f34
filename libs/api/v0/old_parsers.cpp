#include "api/v0/old_parsers.hpp"

#include <algorithm>

namespace meseta::api::v0 {

namespace {

using DiskSource = mesos::v1::Resource::DiskInfo::Source;

bool is_newer_disk_type(const mesos::v1::Resource& resource) {
  if (!resource.disk().has_source()) return false;
  const auto type = resource.disk().source().type();
  return type != DiskSource::PATH && type != DiskSource::MOUNT;
}

// Removes disks of types that old releases do not know, and adds fields that were once required. A
// mutable_x() call adds a missing field with an empty value, which the master treats like a missing
// field.
void fit_resources(google::protobuf::RepeatedPtrField<mesos::v1::Resource>& all, Release release) {
  all.erase(std::remove_if(all.begin(), all.end(), is_newer_disk_type), all.end());
  for (mesos::v1::Resource& resource : all) {
    if (release < Release::From028 && resource.has_reservation()) {
      resource.mutable_reservation()->mutable_principal();
    }
    if (!resource.disk().has_source()) continue;
    DiskSource& source = *resource.mutable_disk()->mutable_source();
    if (source.has_path()) source.mutable_path()->mutable_root();
    if (source.has_mount()) source.mutable_mount()->mutable_root();
  }
}

void fit_command(mesos::v1::CommandInfo& command) {
  if (!command.has_environment()) return;
  for (auto& variable : *command.mutable_environment()->mutable_variables()) {
    variable.mutable_value();
  }
}

template <class Info>
void fit_container(Info& info, Release release) {
  if (release == Release::From020 && info.container().type() == mesos::v1::ContainerInfo::MESOS) {
    info.clear_container();
  }
}

}  // namespace

void fit(mesos::v1::Offer& offer, Release release) {
  fit_resources(*offer.mutable_resources(), release);
}

void fit(mesos::v1::TaskStatus& status, Release release) {
  if (release == Release::From020 && status.state() == mesos::v1::TASK_ERROR) {
    status.set_state(mesos::v1::TASK_LOST);
  }
}

void fit(mesos::v1::TaskInfo& task, Release release) {
  fit_resources(*task.mutable_resources(), release);
  fit_container(task, release);
  if (task.has_executor()) fit(*task.mutable_executor(), release);
  if (task.has_command()) fit_command(*task.mutable_command());
  if (task.health_check().has_command()) {
    fit_command(*task.mutable_health_check()->mutable_command());
  }
}

void fit(mesos::v1::ExecutorInfo& executor, Release release) {
  fit_resources(*executor.mutable_resources(), release);
  fit_container(executor, release);
  fit_command(*executor.mutable_command());
}

void fit(mesos::v1::FrameworkInfo& framework, Release release) {
  using Capability = mesos::v1::FrameworkInfo::Capability;
  const auto is_later = [&](const Capability& one) {
    if (one.type() == Capability::TASK_KILLING_STATE) return release < Release::From028;
    return one.type() != Capability::REVOCABLE_RESOURCES;
  };
  auto& all = *framework.mutable_capabilities();
  all.erase(std::remove_if(all.begin(), all.end(), is_later), all.end());
}

void fit(mesos::v1::AgentInfo& agent, Release release) {
  fit_resources(*agent.mutable_resources(), release);
}

}  // namespace meseta::api::v0
