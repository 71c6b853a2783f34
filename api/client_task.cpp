#include "api/client_task.hpp"

#include "api/codec/message.hpp"
#include "api/codec/resources.hpp"
#include "api/json/json.hpp"
#include "engine/base/try.hpp"

namespace meseta::api {

namespace {

void add_scalar(mesos::v1::TaskInfo& task, const char* name, double amount) {
  auto& resource = *task.add_resources();
  resource.set_name(name);
  resource.set_type(mesos::v1::Value::SCALAR);
  resource.mutable_scalar()->set_value(amount);
}

void write_container(const Container& container, mesos::v1::TaskInfo& task) {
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
  for (const Container::Volume& volume : container.volumes) {
    auto& mount = *to.add_volumes();
    mount.set_host_path(volume.path);
    mount.set_container_path(volume.target);
    mount.set_mode(volume.read_only ? mesos::v1::Volume::RO : mesos::v1::Volume::RW);
  }
}

void write_client_task(const ClientTask& task, mesos::v1::TaskInfo& to) {
  to.set_name(task.name);
  to.mutable_task_id()->set_value(task.name);
  if (task.docker) write_container(*task.docker, to);
  if (task.docker && task.command.empty()) {
    to.mutable_command()->set_shell(false);  // The image has a command.
  } else {
    to.mutable_command()->set_value(task.command);
  }
  if (!task.user.empty()) to.mutable_command()->set_user(task.user);
  for (const auto& [name, value] : task.environment) {
    auto& variable = *to.mutable_command()->mutable_environment()->add_variables();
    variable.set_name(name);
    variable.set_value(value);
  }
  if (task.cpus > 0) add_scalar(to, "cpus", task.cpus);
  if (task.mem > 0) add_scalar(to, "mem", task.mem);
  if (task.gpus > 0) add_scalar(to, "gpus", task.gpus);
}

void fill_in(mesos::v1::TaskInfo& task, const ClientTask& defaults) {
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
  if (!task.has_agent_id()) task.mutable_agent_id()->set_value("");  // The launch sets the agent.
}

bool is_docker(const mesos::v1::ContainerInfo& container) {
  return container.has_type() && container.type() == mesos::v1::ContainerInfo::DOCKER;
}

Result<DescribedTask> described(const mesos::v1::TaskInfo& task) {
  auto all = task.resources();
  all.MergeFrom(task.executor().resources());
  auto resources = api::resources(all);
  TRY(resources);
  const std::string& id = task.task_id().value();
  return DescribedTask{
      .id = id,
      .executor = task.has_executor() ? task.executor().executor_id().value() : id,
      .agent = task.agent_id().value(),
      .resources = *std::move(resources),
      .info = task.SerializeAsString(),
      .docker = is_docker(task.container()) || is_docker(task.executor().container()),
      .has_executor = task.has_executor()};
}

}  // namespace

std::optional<std::string> DescribedTask::info_for(const Resources& offered) const {
  if (offered.contains(resources)) return info;
  if (!amounts) return std::nullopt;
  const auto usable = [](const Resource& one) {
    return one.kind == ValueKind::Scalar && one.divisible() && !one.revocable;
  };
  const Resources share = offered.filter(usable).shrink_to(resources.quantities());
  if (!share.contains(resources.quantities())) return std::nullopt;
  mesos::v1::TaskInfo task;
  static_cast<void>(task.ParseFromString(info));
  task.clear_resources();
  write(share, ResourceForm(), *task.mutable_resources());
  return task.SerializeAsString();
}

Result<DescribedTask> describe(const ClientTask& task) {
  mesos::v1::TaskInfo info;
  write_client_task(task, info);
  info.mutable_agent_id()->set_value("");
  auto made = described(info);
  if (made) made->amounts = true;
  return made;
}

Result<DescribedTask> read_task(std::string_view json, const ClientTask& defaults) {
  mesos::v1::TaskInfo task;
  TRY(from_partial_json(json, task));
  if (task.has_command() && task.has_executor()) {
    return refuse("the task has both a command and an executor: expected one of them");
  }
  if (!task.has_command() && !task.has_executor()) {
    return refuse("the task has neither a command nor an executor: expected one of them");
  }
  fill_in(task, defaults);
  TRY(check_required(task));
  return described(task);
}

}  // namespace meseta::api
