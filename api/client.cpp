#include "api/client.hpp"

#include "api/codec/message.hpp"
#include "api/codec/resources.hpp"
#include "api/json/json.hpp"
#include "engine/base/try.hpp"
#include "engine/event/task_state.hpp"
#include "mesos/v1/scheduler/scheduler.pb.h"

namespace meseta::api {

namespace {

using mesos::v1::scheduler::Call;
using mesos::v1::scheduler::Event;

Call call(const std::string& framework, Call::Type type) {
  Call call;
  call.mutable_framework_id()->set_value(framework);
  call.set_type(type);
  return call;
}

// An ACCEPT with an empty LAUNCH.
Call accept_call(const std::string& framework, const ClientOffer& offer) {
  Call accept = call(framework, Call::ACCEPT);
  accept.mutable_accept()->add_offer_ids()->set_value(offer.id);
  accept.mutable_accept()->mutable_filters()->set_refuse_seconds(0);
  auto& operation = *accept.mutable_accept()->add_operations();
  operation.set_type(mesos::v1::Offer::Operation::LAUNCH);
  return accept;
}

auto& launch_in(Call& accept) {
  return *accept.mutable_accept()->mutable_operations(0)->mutable_launch();
}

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
  if (!task.has_agent_id())
    task.mutable_agent_id()->set_value("");  // launch_call() sets the agent.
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
      .docker = is_docker(task.container()) || is_docker(task.executor().container())};
}

}  // namespace

bool ClientStatus::terminal() const {
  for (int i = 0; i < kTaskStates; ++i) {
    const auto known = static_cast<TaskState>(i);
    if (to_string(known) == state) return is_terminal(known);
  }
  return false;
}

std::optional<Resources> DescribedTask::share_of(const ClientOffer& offer) const {
  if (!agent.empty() && agent != offer.agent) return std::nullopt;
  if (offer.resources.contains(resources)) return resources;
  if (!amounts) return std::nullopt;
  const Quantities needed = resources.quantities();
  Resources share = offer.resources
                        .filter([](const Resource& one) {
                          return one.kind == ValueKind::Scalar && one.divisible() && !one.revocable;
                        })
                        .shrink_to(needed);
  return share.contains(needed) ? std::optional(std::move(share)) : std::nullopt;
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

Result<ClientEvent> read_client_event(std::string_view text, Encoding encoding) {
  Event from;
  TRY(parse(text, encoding, from));
  ClientEvent event{.type = Event::Type_Name(from.type()),
                    .framework = from.subscribed().framework_id().value(),
                    .error = from.error().message()};
  for (const auto& one : from.offers().offers()) {
    auto resources = api::resources(one.resources());
    if (!resources) return refuse("offers: " + resources.error().message);
    event.offers.push_back({.id = one.id().value(),
                            .agent = one.agent_id().value(),
                            .resources = *std::move(resources)});
  }
  const auto& status = from.update().status();
  event.status = {.task = status.task_id().value(),
                  .agent = status.agent_id().value(),
                  .state = mesos::v1::TaskState_Name(status.state()),
                  .message = status.message(),
                  .uuid = status.uuid()};
  return event;
}

std::string subscribe_call(const ClientFramework& framework, Encoding encoding) {
  Call call;
  call.set_type(Call::SUBSCRIBE);
  auto& info = *call.mutable_subscribe()->mutable_framework_info();
  info.set_name(framework.name);
  info.set_user(framework.user);
  if (!framework.role.empty()) info.set_role(framework.role);
  if (!framework.id.empty()) {
    info.mutable_id()->set_value(framework.id);
    call.mutable_framework_id()->set_value(framework.id);
  }
  if (framework.failover_timeout > 0) info.set_failover_timeout(framework.failover_timeout);
  if (framework.checkpoint) info.set_checkpoint(true);
  if (framework.gpus) {
    info.add_capabilities()->set_type(mesos::v1::FrameworkInfo::Capability::GPU_RESOURCES);
  }
  if (framework.revocable) {
    info.add_capabilities()->set_type(mesos::v1::FrameworkInfo::Capability::REVOCABLE_RESOURCES);
  }
  return serialize(call, encoding);
}

std::string launch_call(const std::string& framework, const ClientOffer& offer,
                        const std::vector<ClientTask>& tasks, Encoding encoding) {
  Call accept = accept_call(framework, offer);
  for (const ClientTask& task : tasks) {
    auto& info = *launch_in(accept).add_task_infos();
    write_client_task(task, info);
    info.mutable_agent_id()->set_value(offer.agent);
  }
  return serialize(accept, encoding);
}

std::string launch_call(const std::string& framework, const ClientOffer& offer,
                        const DescribedTask& task) {
  Call accept = accept_call(framework, offer);
  auto& info = *launch_in(accept).add_task_infos();
  static_cast<void>(info.ParseFromString(task.info));
  if (task.amounts) {
    info.clear_resources();
    write(task.share_of(offer).value_or(task.resources), ResourceForm(), *info.mutable_resources());
  }
  info.mutable_agent_id()->set_value(offer.agent);
  return to_json(accept);
}

std::string decline_call(const std::string& framework, const std::vector<ClientOffer>& offers,
                         std::optional<double> refuse_seconds, Encoding encoding) {
  Call decline = call(framework, Call::DECLINE);
  if (refuse_seconds) {
    decline.mutable_decline()->mutable_filters()->set_refuse_seconds(*refuse_seconds);
  }
  for (const ClientOffer& offer : offers) {
    decline.mutable_decline()->add_offer_ids()->set_value(offer.id);
  }
  return serialize(decline, encoding);
}

std::string suppress_call(const std::string& framework, Encoding encoding) {
  return serialize(call(framework, Call::SUPPRESS), encoding);
}

std::string acknowledge_call(const std::string& framework, const ClientStatus& status,
                             Encoding encoding) {
  Call acknowledge = call(framework, Call::ACKNOWLEDGE);
  auto& to = *acknowledge.mutable_acknowledge();
  to.mutable_agent_id()->set_value(status.agent);
  to.mutable_task_id()->set_value(status.task);
  to.set_uuid(status.uuid);
  return serialize(acknowledge, encoding);
}

std::string reconcile_call(const std::string& framework, const std::string& task) {
  Call reconcile = call(framework, Call::RECONCILE);
  reconcile.mutable_reconcile()->add_tasks()->mutable_task_id()->set_value(task);
  return to_json(reconcile);
}

std::string kill_call(const std::string& framework, const std::string& task) {
  Call kill = call(framework, Call::KILL);
  kill.mutable_kill()->mutable_task_id()->set_value(task);
  return to_json(kill);
}

std::string teardown_call(const std::string& framework) {
  return to_json(call(framework, Call::TEARDOWN));
}

}  // namespace meseta::api
