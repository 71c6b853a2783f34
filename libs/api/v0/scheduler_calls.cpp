#include <initializer_list>
#include <utility>
#include <variant>

#include "api/codec/ids.hpp"
#include "api/v0/driver_uuid.hpp"
#include "api/v0/raw_fields.hpp"
#include "api/v0/scheduler.hpp"
#include "engine/base/try.hpp"
#include "mesos/v1/scheduler/scheduler.pb.h"

namespace meseta::api::v0 {

namespace {

using V1Call = mesos::v1::scheduler::Call;
using V1Operation = mesos::v1::Offer::Operation;

// The maximum number of tasks in one unparsable ACCEPT call that get a status update. Further tasks
// get none.
constexpr std::size_t kUnparsedTasksMax = 100'000;

// Copies string and message fields of `message` under new field numbers. Each pair in `numbers` has
// the old and the new number. All other fields are dropped.
std::string renumbered(std::string_view message,
                       std::initializer_list<std::pair<int, int>> numbers) {
  std::string result;
  result.reserve(message.size());
  for_each_raw(message, [&](const RawField& field) {
    for (const auto& [from, to] : numbers) {
      if (field.number == from && field.bytes) append_bytes(result, to, *field.bytes);
    }
  });
  return result;
}

std::string_view id_in(std::string_view message, int number) {
  return bytes_in(bytes_in(message, number), 1);
}

// Builds a v1 call. `framework` is a serialized FrameworkID. `content` is stored in the call's
// field number `field`, unless `field` is 0.
DriverCall v1_call(std::string_view framework, V1Call::Type type, int field = 0,
                   std::string_view content = {}) {
  DriverCall call;
  call.framework = framework_id(bytes_in(framework, 1));
  if (call.framework.valid()) append_bytes(call.bytes, V1Call::kFrameworkIdFieldNumber, framework);
  append_integer(call.bytes, V1Call::kTypeFieldNumber, type);
  if (field != 0) append_bytes(call.bytes, field, content);
  return call;
}

DriverCall with_kind(DriverCall::Kind kind, DriverCall call) {
  call.kind = kind;
  return call;
}

Result<DriverCall> v1_subscription(std::string_view content, std::optional<std::uint64_t> force) {
  const auto info = raw_field(content, V1Call::Subscribe::kFrameworkInfoFieldNumber).bytes;
  if (!info) return refuse("framework_info: missing");
  DriverCall call = v1_call(bytes_in(*info, mesos::v1::FrameworkInfo::kIdFieldNumber),
                            V1Call::SUBSCRIBE, V1Call::kSubscribeFieldNumber, content);
  call.kind = DriverCall::Kind::Subscribe;
  call.force = force.value_or(0) != 0;
  return call;
}

// Translates a RegisterFrameworkMessage. Its field 1 is `framework`.
Result<DriverCall> from_register(std::string_view body) {
  auto call = v1_subscription(renumbered(body, {{1, 1}}), std::nullopt);
  if (call && call->framework.valid()) call->refusal = "Registering with 'id' already set";
  return call;
}

// Translates a ReregisterFrameworkMessage. Its field 2 is `framework`, and field 3 is `failover`.
Result<DriverCall> from_reregister(std::string_view body) {
  const auto failover = raw_field(body, 3).integer;
  if (!failover) return refuse("failover: missing");
  auto call = v1_subscription(renumbered(body, {{2, 1}}), failover);
  if (call && !call->framework.valid()) call->refusal = "Re-registering without an 'id'";
  return call;
}

// Translates a LaunchTasksMessage. Its field numbers are: 1 framework_id, 3 tasks, 5 filters, 6
// offer_ids.
DriverCall from_launch(std::string_view body) {
  const std::string_view framework = bytes_in(body, 1);
  const std::string tasks = renumbered(body, {{3, 1}});
  if (tasks.empty()) {
    return v1_call(framework, V1Call::DECLINE, V1Call::kDeclineFieldNumber,
                   renumbered(body, {{5, 2}, {6, 1}}));
  }
  std::string operation;
  append_integer(operation, V1Operation::kTypeFieldNumber, V1Operation::LAUNCH);
  append_bytes(operation, V1Operation::kLaunchFieldNumber, tasks);
  std::string accept = renumbered(body, {{5, 3}, {6, 1}});
  append_bytes(accept, V1Call::Accept::kOperationsFieldNumber, operation);
  return v1_call(framework, V1Call::ACCEPT, V1Call::kAcceptFieldNumber, accept);
}

// Translates a ReconcileTasksMessage. Its field numbers are: 1 framework_id, 2 statuses. Within a
// status, 1 is task_id and 5 is slave_id.
DriverCall from_reconcile(std::string_view body) {
  std::string tasks;
  for_each_bytes(body, 2, [&](std::string_view status) {
    append_bytes(tasks, 1, renumbered(status, {{1, 1}, {5, 2}}));
  });
  return v1_call(bytes_in(body, 1), V1Call::RECONCILE, V1Call::kReconcileFieldNumber, tasks);
}

// Translates an acknowledgement or a message to an executor. Their field numbers are: 1 slave_id, 2
// framework_id, 3 task_id or executor_id, 4 uuid or data.
DriverCall from_addressed(std::string_view body, V1Call::Type type, int field) {
  return v1_call(bytes_in(body, 2), type, field, renumbered(body, {{1, 1}, {3, 2}, {4, 3}}));
}

Result<DriverCall> from_classic(std::string_view name, std::string_view body) {
  if (name == "StatusUpdateAcknowledgementMessage") {
    return with_kind(
        bytes_in(body, 4).empty() ? DriverCall::Kind::Nothing : DriverCall::Kind::Other,
        from_addressed(body, V1Call::ACKNOWLEDGE, V1Call::kAcknowledgeFieldNumber));
  }
  if (name == "LaunchTasksMessage") return from_launch(body);
  if (name == "RegisterFrameworkMessage") return from_register(body);
  if (name == "ReregisterFrameworkMessage") return from_reregister(body);
  if (name == "ReconcileTasksMessage") return from_reconcile(body);
  if (name == "FrameworkToExecutorMessage") {
    return from_addressed(body, V1Call::MESSAGE, V1Call::kMessageFieldNumber);
  }
  const std::string_view framework = bytes_in(body, 1);
  if (name == "KillTaskMessage") {  // Field 2 is task_id, and 3 is kill_policy.
    return v1_call(framework, V1Call::KILL, V1Call::kKillFieldNumber,
                   renumbered(body, {{2, 1}, {3, 3}}));
  }
  if (name == "ReviveOffersMessage") {  // Field 2 is roles.
    return v1_call(framework, V1Call::REVIVE, V1Call::kReviveFieldNumber,
                   renumbered(body, {{2, 1}}));
  }
  if (name == "ResourceRequestMessage") {  // Field 2 is requests.
    return v1_call(framework, V1Call::REQUEST, V1Call::kRequestFieldNumber,
                   renumbered(body, {{2, 1}}));
  }
  if (name == "UnregisterFrameworkMessage") {
    return with_kind(DriverCall::Kind::Teardown, v1_call(framework, V1Call::TEARDOWN));
  }
  if (name == "DeactivateFrameworkMessage") {
    return with_kind(DriverCall::Kind::Deactivate, v1_call(framework, V1Call::UNKNOWN));
  }
  return refuse("unknown message; a master accepts only scheduler messages");
}

Result<DriverCall> from_call(std::string_view body) {
  DriverCall call;
  switch (raw_field(body, V1Call::kTypeFieldNumber).integer.value_or(V1Call::UNKNOWN)) {
    // The v0 field numbers of Subscribe are: 1 framework_info, 2 force, 3 suppressed_roles, 4
    // offer_constraints.
    case V1Call::SUBSCRIBE: {
      const std::string_view from = bytes_in(body, V1Call::kSubscribeFieldNumber);
      return v1_subscription(renumbered(from, {{1, 1}, {3, 2}, {4, 3}}),
                             raw_field(from, 2).integer);
    }
    case V1Call::SUPPRESS:
      // In Mesos 0.22, this type number means ACCEPT, which is the only Call that the 0.22 driver
      // sends. Its field 1 is framework_info, and field 10 is accept.
      if (const auto accept = raw_field(body, 10).bytes) {
        return v1_call(bytes_in(bytes_in(body, 1), mesos::v1::FrameworkInfo::kIdFieldNumber),
                       V1Call::ACCEPT, V1Call::kAcceptFieldNumber, *accept);
      }
      break;
    case V1Call::ACKNOWLEDGE:
      if (const auto uuid = raw_field(bytes_in(body, V1Call::kAcknowledgeFieldNumber),
                                      V1Call::Acknowledge::kUuidFieldNumber)
                                .bytes;
          uuid && uuid->empty()) {
        call.kind = DriverCall::Kind::Nothing;
      }
      break;
    case V1Call::UPDATE_FRAMEWORK:
      call.kind = DriverCall::Kind::Update;
      break;
    case V1Call::TEARDOWN:
      call.kind = DriverCall::Kind::Teardown;
      break;
    case V1Call::RECONCILE_OPERATIONS:
    case V1Call::ACKNOWLEDGE_OPERATION_STATUS:
      return refuse("type: operation status calls need the v1 API");
    default:
      break;
  }
  call.framework = framework_id(id_in(body, V1Call::kFrameworkIdFieldNumber));
  call.bytes = body;
  return call;
}

Operation::Launch unparsed_tasks(std::string_view accept, const Text& why) {
  Operation::Launch launch;
  const auto add = [&](std::string_view task) {
    const std::string_view name = id_in(task, mesos::v1::TaskInfo::kTaskIdFieldNumber);
    if (name.empty() || launch.tasks.size() == kUnparsedTasksMax) return;
    const AgentId agent = agent_id(id_in(task, mesos::v1::TaskInfo::kAgentIdFieldNumber));
    launch.tasks.push_back(make_ref(TaskInfo{.name = Text(name), .agent = agent, .payload = why}));
  };
  for_each_bytes(accept, V1Call::Accept::kOperationsFieldNumber, [&](std::string_view operation) {
    for_each_bytes(bytes_in(operation, V1Operation::kLaunchFieldNumber), 1, add);
    const std::string_view group = bytes_in(operation, V1Operation::kLaunchGroupFieldNumber);
    for_each_bytes(bytes_in(group, V1Operation::LaunchGroup::kTaskGroupFieldNumber), 1, add);
  });
  return launch;
}

// Turns an ACCEPT call that cannot be parsed into a call that launches invalid tasks with the error
// `why`. The offers and the filters are obtained by parsing the call again without its operations.
Result<SchedulerCall> unparsed_accept(std::string_view bytes, const Text& why,
                                      const DefaultsOf& defaults_of) {
  const std::string_view accept = bytes_in(bytes, V1Call::kAcceptFieldNumber);
  std::string accept_fields = renumbered(accept, {{3, 3}});
  for_each_bytes(accept, V1Call::Accept::kOfferIdsFieldNumber, [&](std::string_view id) {
    if (!bytes_in(id, 1).empty())
      append_bytes(accept_fields, V1Call::Accept::kOfferIdsFieldNumber, id);
  });
  const DriverCall bare = v1_call(bytes_in(bytes, V1Call::kFrameworkIdFieldNumber), V1Call::ACCEPT,
                                  V1Call::kAcceptFieldNumber, accept_fields);
  auto call = read_scheduler_call(bare.bytes, Encoding::Protobuf, defaults_of);
  TRY(call);
  std::get<Accept>(call->content).operations.push_back({.content = unparsed_tasks(accept, why)});
  call->refused.push_back({.state = OperationState::Error, .message = why});
  return call;
}

// Returns true if a NetworkInfo in `container` uses only the removed fields of Mesos 0.25: 1
// protocol and 2 ip_address. Frameworks that support several releases also set `ip_addresses`, and
// are not affected.
bool has_only_retired_address(std::string_view container) {
  bool found = false;
  const auto check = [&](std::string_view network) {
    if (raw_field(network, mesos::v1::NetworkInfo::kIpAddressesFieldNumber).bytes) return;
    found = found || raw_field(network, 1).integer || raw_field(network, 2).bytes;
  };
  for_each_bytes(container, mesos::v1::ContainerInfo::kNetworkInfosFieldNumber, check);
  return found;
}

// Makes tasks invalid that request an address only in the removed NetworkInfo fields. v1 would
// ignore these fields, as Mesos has done since 1.0. Task groups need no check, because they were
// introduced after 1.0.
void refuse_retired_addresses(Accept& accept) {
  using V1Task = mesos::v1::TaskInfo;
  for (Operation& operation : accept.operations) {
    auto* const launch = std::get_if<Operation::Launch>(&operation.content);
    if (launch == nullptr) continue;
    for (Ref<TaskInfo>& task : launch->tasks) {
      if (!task->resources) continue;  // A task without resources has already been refused.
      const bool own =
          has_only_retired_address(bytes_in(task->payload.view(), V1Task::kContainerFieldNumber));
      const bool of_executor =
          task->executor &&
          has_only_retired_address(bytes_in(task->executor->payload.view(),
                                            mesos::v1::ExecutorInfo::kContainerFieldNumber));
      if (!own && !of_executor) continue;
      const Text why(std::string(own ? "" : "executor.") +
                     "container.network_infos: `protocol` and `ip_address` are not supported; set "
                     "them in `ip_addresses`");
      task = make_ref(TaskInfo{.name = task->name, .agent = task->agent, .payload = why});
    }
  }
}

// Refuses operations that have an id, because v0 has no operation status updates. The ids of
// refusals are cleared, so that the refusals are logged. Launches with an id are left for the
// master to refuse.
void refuse_feedback(Accept& accept, std::vector<OperationStatus>& refused) {
  for (OperationStatus& status : refused) status.operation = {};
  const std::size_t removed = std::erase_if(accept.operations, [](const Operation& one) {
    return !one.id.empty() && !std::holds_alternative<Operation::Launch>(one.content) &&
           !std::holds_alternative<Operation::LaunchGroup>(one.content);
  });
  if (removed == 0) return;
  refused.push_back({.state = OperationState::Error,
                     .message = Text("id: an operation with an id needs the v1 API")});
}

}  // namespace

Result<DriverCall> translate_call(std::string_view name, std::string_view body) {
  constexpr std::string_view kClassic = "mesos.internal.";
  if (!for_each_raw(body, [](const RawField&) {})) return refuse("invalid protobuf");
  if (name == kCallName) return from_call(body);
  return from_classic(name.starts_with(kClassic) ? name.substr(kClassic.size()) : "", body);
}

Result<SchedulerCall> read_call(const DriverCall& call, const TaskDefaults& defaults) {
  if (!call.refusal.empty()) return refuse(std::string(call.refusal));
  const DefaultsOf defaults_of = [&](FrameworkId) { return defaults; };
  auto read = read_scheduler_call(call.bytes, Encoding::Protobuf, defaults_of);
  if (!read &&
      raw_field(call.bytes, V1Call::kTypeFieldNumber).integer == std::uint64_t{V1Call::ACCEPT}) {
    read = unparsed_accept(call.bytes, Text(read.error().message), defaults_of);
  }
  TRY(read);
  // Check that translate_call() and the full parser agree. They can disagree if a field occurs
  // twice, and a Subscribe must not bypass the checks that apply only to subscriptions.
  const bool updates = call.kind == DriverCall::Kind::Update;
  const bool subscribes = updates || call.kind == DriverCall::Kind::Subscribe;
  if (read->framework != call.framework || read->is_update != updates ||
      std::holds_alternative<Subscribe>(read->content) != subscribes) {
    return refuse("type, framework_id: expected exactly one valid value for each of these fields");
  }
  if (auto* const accept = std::get_if<Accept>(&read->content)) {
    refuse_feedback(*accept, read->refused);
    refuse_retired_addresses(*accept);
  }
  if (auto* const ack = std::get_if<Ack>(&read->content)) ack->uuid = driver_uuid(ack->uuid);
  return read;
}

}  // namespace meseta::api::v0
