#include "api/client_task.hpp"

#include <algorithm>

#include "api/codec/message.hpp"
#include "api/codec/priorities.hpp"
#include "api/codec/resources.hpp"
#include "api/json/json.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/volume_identity.hpp"

namespace meseta::api {

namespace {

void add_scalar(mesos::v1::TaskInfo& task, const char* name, double amount) {
  auto& resource = *task.add_resources();
  resource.set_name(name);
  resource.set_type(mesos::v1::Value::SCALAR);
  resource.mutable_scalar()->set_value(amount);
}

void write_docker(const Container& container, mesos::v1::TaskInfo& task) {
  using Docker = mesos::v1::ContainerInfo::DockerInfo;
  auto& to = *task.mutable_container();
  to.set_type(mesos::v1::ContainerInfo::DOCKER);
  Docker& docker = *to.mutable_docker();
  docker.set_image(container.image);
  const std::string& network = container.docker.network;
  docker.set_network(network == "host"     ? Docker::HOST
                     : network == "bridge" ? Docker::BRIDGE
                     : network == "none"   ? Docker::NONE
                                           : Docker::USER);
  if (docker.network() == Docker::USER) to.add_network_infos()->set_name(network);
  for (const Container::Docker::Port& port : container.docker.ports) {
    auto& mapping = *docker.add_port_mappings();
    mapping.set_host_port(port.host);
    mapping.set_container_port(port.container);
    mapping.set_protocol(port.protocol);
    auto& owned = *task.add_resources();
    owned.set_name("ports");
    owned.set_type(mesos::v1::Value::RANGES);
    auto& range = *owned.mutable_ranges()->add_range();
    range.set_begin(port.host);
    range.set_end(port.host);
  }
}

void refer_to_secret(const std::string& name, mesos::v1::Secret& secret) {
  secret.set_type(mesos::v1::Secret::REFERENCE);
  secret.mutable_reference()->set_name(name);
}

void write_client_volume(const Container::Volume& volume, mesos::v1::Volume& to) {
  to.set_container_path(volume.target);
  to.set_mode(volume.read_only ? mesos::v1::Volume::RO : mesos::v1::Volume::RW);
  if (volume.from == Container::Volume::From::Secret) {
    to.mutable_source()->set_type(mesos::v1::Volume::Source::SECRET);
    refer_to_secret(volume.path, *to.mutable_source()->mutable_secret());
  } else if (!volume.path.empty()) {
    to.set_host_path(volume.path);
  }
}

void write_container(const Container& container, mesos::v1::TaskInfo& task) {
  auto& to = *task.mutable_container();
  to.set_type(mesos::v1::ContainerInfo::MESOS);
  if (container.type == Container::Type::Docker) {
    write_docker(container, task);
  } else if (!container.image.empty()) {
    auto& image = *to.mutable_mesos()->mutable_image();
    image.set_type(mesos::v1::Image::DOCKER);
    image.mutable_docker()->set_name(container.image);
  }
  for (const Container::Volume& volume : container.volumes)
    write_client_volume(volume, *to.add_volumes());
}

// Adds a persistent volume to `task`. A persistent volume is always mounted inside the sandbox, so
// for an absolute target, a second volume mounts it again at that path.
void write_persistent(const ClientTask::Persistent& persistent, mesos::v1::TaskInfo& task) {
  const auto& [volume, target, read_only] = persistent;
  const std::string inside = target.starts_with('/') ? volume.disk->container_path.str() : target;
  write(Resources(volume), ResourceForm(), *task.mutable_resources());
  write_client_volume({.target = inside, .read_only = read_only},
                      *task.mutable_resources()->rbegin()->mutable_disk()->mutable_volume());
  if (inside == target) return;
  if (!task.has_container()) write_container({}, task);
  write_client_volume({.path = inside, .target = target, .read_only = read_only},
                      *task.mutable_container()->add_volumes());
}

void write_client_task(const ClientTask& task, mesos::v1::TaskInfo& to) {
  to.set_name(task.name);
  to.mutable_task_id()->set_value(task.name);
  to.mutable_agent_id()->set_value(task.agent);
  if (task.container) write_container(*task.container, to);
  for (const ClientTask::Persistent& volume : task.persistent) write_persistent(volume, to);
  if (task.container && !task.container->image.empty() && task.command.empty()) {
    to.mutable_command()->set_shell(false);  // Run the image's own command.
  } else {
    to.mutable_command()->set_value(task.command);
  }
  if (!task.user.empty()) to.mutable_command()->set_user(task.user);
  for (const auto& [name, value] : task.environment) {
    auto& variable = *to.mutable_command()->mutable_environment()->add_variables();
    variable.set_name(name);
    variable.set_value(value);
  }
  for (const auto& [name, secret] : task.secrets) {
    auto& variable = *to.mutable_command()->mutable_environment()->add_variables();
    variable.set_name(name);
    variable.set_type(mesos::v1::Environment::Variable::SECRET);
    refer_to_secret(secret, *variable.mutable_secret());
  }
  if (task.priority) to.set_priority(*task.priority);
  if (task.cpus > 0) add_scalar(to, "cpus", task.cpus);
  if (task.mem > 0) add_scalar(to, "mem", task.mem);
  if (task.gpus > 0) add_scalar(to, "gpus", task.gpus);
}

void apply_defaults(mesos::v1::TaskInfo& task, const ClientTask& defaults) {
  if (!task.has_task_id()) {
    task.mutable_task_id()->set_value(task.has_name() ? task.name() : defaults.name);
  }
  if (!task.has_name()) task.set_name(task.task_id().value());
  if (task.resources().empty()) {
    add_scalar(task, "cpus", defaults.cpus);
    add_scalar(task, "mem", defaults.mem);
  }
  if (task.has_executor() && !task.executor().has_executor_id()) {
    task.mutable_executor()->mutable_executor_id()->set_value(task.task_id().value());
  }
  // The real agent id is filled in when the task is launched.
  if (!task.has_agent_id()) task.mutable_agent_id()->set_value("");
}

bool is_docker(const mesos::v1::ContainerInfo& container) {
  return container.has_type() && container.type() == mesos::v1::ContainerInfo::DOCKER;
}

Result<DescribedTask> describe_task(const mesos::v1::TaskInfo& task) {
  auto all = task.resources();
  all.MergeFrom(task.executor().resources());
  auto resources = api::resources(all);
  TRY(resources);
  TaskInfo ranked;
  TRY(read_priorities(task, ranked));
  std::optional<Resources> shape;
  if (resources->persistent_volumes().empty()) shape = *resources;
  const std::string& id = task.task_id().value();
  return DescribedTask{
      .id = id,
      .executor = task.has_executor() ? task.executor().executor_id().value() : id,
      .agent = task.agent_id().value(),
      .resources = *std::move(resources),
      .info = task.SerializeAsString(),
      .docker = is_docker(task.container()) || is_docker(task.executor().container()),
      .has_executor = task.has_executor(),
      .priority = ranked.priority,
      .shape = std::move(shape)};
}

// Returns `wanted` with the container_path of each persistent volume replaced by the path in
// `offered`, so that the two can be compared. Offers carry the path with which a volume was
// created, but a task may choose a different path.
Resources with_paths_of_offer(const Resources& wanted, const Resources& offered) {
  Resources needed;
  const std::vector<Resource> volumes = offered.persistent_volumes().list();
  for (Resource entry : wanted.list()) {
    for (const Resource& volume : volumes) {
      if (!same_storage(entry, volume)) continue;
      Disk disk = *entry.disk;
      disk.container_path = volume.disk->container_path;
      entry.disk = make_ref(std::move(disk));
    }
    needed.add(entry);
  }
  return needed;
}

}  // namespace

std::optional<std::string> DescribedTask::info_for(const Resources& offered) const {
  const Resources needed = with_paths_of_offer(resources, offered);
  if (offered.contains(needed)) return info;
  const Resources volumes = needed.persistent_volumes();
  if (!amounts_only || !offered.contains(volumes)) return std::nullopt;
  const Quantities rest = (needed - volumes).quantities();
  const auto usable = [](const Resource& one) {
    return one.kind == ValueKind::Scalar && one.divisible() && !one.revocable;
  };
  const Resources share = offered.filter(usable).shrink_to(rest);
  if (!share.contains(rest)) return std::nullopt;
  mesos::v1::TaskInfo task;
  static_cast<void>(task.ParseFromString(info));
  auto& list = *task.mutable_resources();
  const auto is_amount = [](const mesos::v1::Resource& one) {
    return !one.disk().has_persistence();
  };
  list.erase(std::remove_if(list.begin(), list.end(), is_amount), list.end());
  write(share, ResourceForm(), list);
  return task.SerializeAsString();
}

std::optional<std::string> DescribedTask::info_for_copy(const Resources& copy) const {
  auto exact = info_for(copy);
  if (exact || has_executor || !resources.persistent_volumes().empty()) return exact;
  mesos::v1::TaskInfo task;
  static_cast<void>(task.ParseFromString(info));
  task.clear_resources();
  write(copy, ResourceForm(), *task.mutable_resources());
  return task.SerializeAsString();
}

Result<DescribedTask> describe(const ClientTask& task) {
  mesos::v1::TaskInfo info;
  write_client_task(task, info);
  auto description = describe_task(info);
  TRY(description);
  description->amounts_only = true;
  Resources created;
  for (const ClientTask::Persistent& one : task.persistent) created.add(one.volume);
  description->shape = with_paths_of_offer(description->resources, created);
  return description;
}

Result<DescribedTask> read_task(std::string_view json, const ClientTask& defaults) {
  mesos::v1::TaskInfo task;
  TRY(from_partial_json(json, task));
  if (task.has_command() && task.has_executor()) {
    return refuse("the task has both a command and an executor: expected only one of them");
  }
  if (!task.has_command() && !task.has_executor()) {
    return refuse("the task has neither a command nor an executor: expected one of them");
  }
  apply_defaults(task, defaults);
  TRY(check_required(task));
  return describe_task(task);
}

}  // namespace meseta::api
