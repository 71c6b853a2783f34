#include "api/service_group.hpp"

#include <algorithm>
#include <filesystem>

#include "api/group_labels.hpp"
#include "api/refill.hpp"
#include "api/service_task.hpp"
#include "engine/resources/text_form.hpp"
#include "mesos/v1/mesos.pb.h"

namespace meseta::api {

namespace {

void add_group_label(const char* key, const std::string& value, mesos::v1::TaskInfo& to) {
  mesos::v1::Label& label = *to.mutable_labels()->add_labels();
  label.set_key(key);
  label.set_value(value);
}

// Adds a sandbox file to the command. The agent writes the file, so the file already exists when
// the task counts as started.
void add_group_file(const services::NamedText& file, mesos::v1::CommandInfo& to) {
  auto& variable = *to.mutable_environment()->add_variables();
  variable.set_name(std::string(kFileVariable) + file.name);
  variable.set_type(mesos::v1::Environment::Variable::SECRET);
  variable.mutable_secret()->set_type(mesos::v1::Secret::VALUE);
  variable.mutable_secret()->mutable_value()->set_data(file.text);
}

// Mounts the executor's persistent volume `folder` in a task of the group. A task sees that volume
// only at the paths where it requests a PARENT volume.
void mount_group_data(const std::string& folder, mesos::v1::ContainerInfo& to) {
  using Source = mesos::v1::Volume::Source;
  const auto normal = [](const std::string& path) {
    return std::filesystem::path(path + "/").lexically_normal().string();
  };
  to.set_type(mesos::v1::ContainerInfo::MESOS);
  mesos::v1::Volume& in_sandbox = *to.add_volumes();
  in_sandbox.set_mode(mesos::v1::Volume::RW);
  in_sandbox.set_host_path(folder);
  in_sandbox.set_container_path(folder);
  for (mesos::v1::Volume& volume : *to.mutable_volumes()) {
    if (!normal(volume.host_path()).starts_with(normal(folder))) continue;
    Source& source = *volume.mutable_source();
    source.set_type(Source::SANDBOX_PATH);
    source.mutable_sandbox_path()->set_type(Source::SandboxPath::PARENT);
    source.mutable_sandbox_path()->set_path(volume.host_path());
    volume.clear_host_path();
  }
}

// Changes `task` and `instance`, which describe the main program, so that they describe the step or
// sidecar `one`.
void convert_to_companion(const services::Companion& one, services::TaskSpec& task,
                          services::Instance& instance) {
  task.command = one.command;
  task.arguments.clear();
  task.health = {};
  task.container.entrypoint.clear();
  task.container.megabytes_max = 0;
  task.container.stop_signal.clear();
  if (std::uint32_t& limit = task.container.millicpus_max; limit != 0) {
    // Raise the CPU limit to the request of this step or sidecar, because a task is refused if its
    // limit is below its request.
    const Quantity own = parse_resources(one.resources).value_or(Resources()).cpus();
    limit = static_cast<std::uint32_t>(std::clamp<std::int64_t>(own.milli, limit, UINT32_MAX));
  }
  instance.port_closed = false;
  if (!one.image.empty() && one.image != task.image) {
    task.image = one.image;
    task.container.folder.clear();
    task.container.user.clear();
    instance.digest.clear();
    instance.pulls = false;
    instance.image_user = task.user.empty();
  }
  if (!one.user.empty()) {
    task.user = one.user;
    task.container.user.clear();
    instance.image_user = false;
  }
  for (const services::NamedText& own : one.environment) {
    std::erase_if(task.environment, [&](const auto& other) { return other.name == own.name; });
    task.environment.push_back(own);
  }
}

struct ServiceGroupWriter {
  const std::string& service;
  const services::TaskSpec& task;
  const services::Instance& instance;
  bool job;
  mesos::v1::ExecutorInfo executor;

  // The label that makes the next task wait for the task named in `after`.
  const char* order_label = kAfterLabel;
  std::string after = {};

  // Returns the payload of the next task of the group, which waits for the previous task.
  // `companion` is the step or sidecar, or null for the main program.
  Text next_payload(const services::Companion* companion, bool is_step) {
    Text payload = member_payload(companion);
    order_label = is_step ? kAfterLabel : kAfterStartLabel;
    after = instance.task.str() + (companion == nullptr ? "" : "." + companion->name);
    return payload;
  }

  Text member_payload(const services::Companion* companion) {
    services::TaskSpec spec = task;
    services::Instance member_instance = instance;
    spec.files.clear();
    spec.templates.clear();
    spec.uris = {kGroupLabelsUri};
    if (after.empty()) spec.uris.insert(spec.uris.end(), task.uris.begin(), task.uris.end());
    if (companion != nullptr && companion->restarts) spec.uris.emplace_back(kRestartLabelUri);
    if (companion != nullptr) convert_to_companion(*companion, spec, member_instance);
    mesos::v1::TaskInfo info;
    static_cast<void>(
        info.ParsePartialFromString(service_payload(service, spec, member_instance, job).str()));
    if (companion != nullptr) {
      info.set_name(service + "." + companion->name);
      info.clear_discovery();
      if (companion->restarts) add_group_label(kRestartLabel, "true", info);
    }
    add_group_label(kSharedSandboxLabel, "true", info);
    if (after.empty()) {
      for (const auto& file : task.files) add_group_file(file, *info.mutable_command());
      for (const auto& one : task.templates) add_group_file(one.file, *info.mutable_command());
    } else {
      add_group_label(order_label, after, info);
    }
    if (!task.data.empty() && task.container.data_folders.empty())
      mount_group_data(task.data.folder(), *info.mutable_container());
    if (!info.container().network_infos().empty()) {
      executor.mutable_container()->set_type(mesos::v1::ContainerInfo::MESOS);
      *executor.mutable_container()->mutable_network_infos() = info.container().network_infos();
      info.mutable_container()->clear_network_infos();
      if (info.container().has_hostname())
        executor.mutable_container()->set_hostname(info.container().hostname());
    }
    return Text(info.SerializePartialAsString());
  }
};

}  // namespace

services::Payloads group_payloads(const std::string& service, const services::TaskSpec& task,
                                  const services::Instance& instance, bool job) {
  ServiceGroupWriter writer{service, task, instance, job, {}};
  services::Payloads all;
  all.companions.resize(task.before.size() + task.sidecars.size());
  const auto add_sidecars = [&](bool before_steps) {
    for (std::size_t i = 0; i < task.sidecars.size(); ++i) {
      if (task.sidecars[i].before_steps != before_steps) continue;
      all.companions[task.before.size() + i] = writer.next_payload(&task.sidecars[i], false);
    }
  };
  add_sidecars(true);
  for (std::size_t i = 0; i < task.before.size(); ++i)
    all.companions[i] = writer.next_payload(&task.before[i], true);
  add_sidecars(false);
  all.task = writer.next_payload(nullptr, false);
  writer.executor.set_name(service);
  all.executor = Text(writer.executor.SerializePartialAsString());
  return all;
}

}  // namespace meseta::api
