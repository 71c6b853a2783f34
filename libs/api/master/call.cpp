#include "api/master/call.hpp"

#include <arpa/inet.h>

#include <algorithm>
#include <cctype>
#include <map>
#include <utility>

#include "api/codec/ids.hpp"
#include "api/codec/message.hpp"
#include "api/codec/numbers.hpp"
#include "api/codec/tasks.hpp"
#include "api/json/json.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/compact_json.hpp"
#include "mesos/v1/master/master.pb.h"

namespace meseta::api {

namespace {

namespace wire = mesos::v1;
using OperatorCall = wire::master::Call;
using OfferOperation = wire::Offer::Operation;
using QuotaAmounts = std::vector<Quantities::Amount>;

Result<MasterChange> weights_change(const OperatorCall::UpdateWeights& from) {
  UpdateWeights call;
  for (const wire::WeightInfo& one : from.weight_infos()) {
    const auto weight = quantity(one.weight());
    if (!weight || weight->milli < kWeightMilliMin || weight->milli > kWeightMilliMax) {
      return refuse("weight of role '" + one.role() + "': expected " +
                    to_string(Quantity{kWeightMilliMin}) + " to " +
                    to_string(Quantity{kWeightMilliMax}) + ", not " + to_string(one.weight()));
    }
    call.weights.push_back({Text(one.role()), weight->milli});
  }
  return MasterChange{.message = std::move(call)};
}

// Translates the amounts of a quota. `from` holds pairs of a resource name and a scalar.
template <class Pairs>
Result<QuotaAmounts> quota_amounts(const std::string& role, const Pairs& from) {
  // Sort the entries by name, because protobuf maps are unordered.
  std::multimap<std::string, double> sorted;
  for (const auto& [name, scalar] : from) sorted.emplace(name, scalar.value());
  QuotaAmounts amounts;
  for (const auto& [name, value] : sorted) {
    const auto known = parse_resource_name(name);
    const auto amount = quantity(value);
    if (!known || !amount) {
      return refuse("quota of role '" + role + "', resource '" + name +
                    "': " + (known ? amount.error() : known.error()).message);
    }
    amounts.push_back({*known, *amount});
  }
  return amounts;
}

Result<MasterChange> quota_change(const OperatorCall::UpdateQuota& from) {
  UpdateQuotas call{.forced = from.force()};
  for (const wire::quota::QuotaConfig& config : from.quota_configs()) {
    auto guarantees = quota_amounts(config.role(), config.guarantees());
    TRY(guarantees);
    auto limits = quota_amounts(config.role(), config.limits());
    TRY(limits);
    call.configs.push_back(
        {Text(config.role()), *std::move(guarantees), *std::move(limits), config.lend()});
    if (config.has_priority()) call.configs.back().priority = config.priority();
    if (config.has_priority_max()) call.configs.back().priority_max = config.priority_max();
  }
  return MasterChange{.message = std::move(call)};
}

// Translates the older SET_QUOTA call, in which the guarantee is also the limit.
Result<MasterChange> quota_change(const wire::quota::QuotaRequest& from) {
  if (from.guarantee().empty()) return refuse("guarantee: missing; expected a list of resources");
  std::vector<std::pair<std::string, wire::Value::Scalar>> scalars;
  for (const wire::Resource& one : from.guarantee()) {
    if (!one.has_scalar() || one.role() != "*" || !one.reservations().empty() || one.has_disk() ||
        one.has_revocable()) {
      return refuse("guarantee: '" + one.name() + "': expected only a name and a scalar");
    }
    scalars.emplace_back(one.name(), one.scalar());
  }
  const auto amounts = quota_amounts(from.role(), scalars);
  TRY(amounts);
  const QuotaConfig config{Text(from.role()), *amounts, *amounts};
  return MasterChange{.message = UpdateQuotas{.configs = {config}, .forced = from.force()},
                      .has_quota = false};
}

template <class Message>
MasterChange agent_change(const wire::AgentID& agent, Message message) {
  message.agent = agent_id(agent.value());
  return {.message = std::move(message), .id = agent.value()};
}

// Writes the equivalent offer operation for `call` into `to`, and returns the id of the call's
// agent.
const wire::AgentID& as_operation(const OperatorCall& call, OfferOperation& to) {
  switch (call.type()) {
    case OperatorCall::RESERVE_RESOURCES:
      to.set_type(OfferOperation::RESERVE);
      *to.mutable_reserve()->mutable_source() = call.reserve_resources().source();
      *to.mutable_reserve()->mutable_resources() = call.reserve_resources().resources();
      return call.reserve_resources().agent_id();
    case OperatorCall::UNRESERVE_RESOURCES:
      to.set_type(OfferOperation::UNRESERVE);
      *to.mutable_unreserve()->mutable_resources() = call.unreserve_resources().resources();
      return call.unreserve_resources().agent_id();
    case OperatorCall::CREATE_VOLUMES:
      to.set_type(OfferOperation::CREATE);
      *to.mutable_create()->mutable_volumes() = call.create_volumes().volumes();
      return call.create_volumes().agent_id();
    case OperatorCall::DESTROY_VOLUMES:
      to.set_type(OfferOperation::DESTROY);
      *to.mutable_destroy()->mutable_volumes() = call.destroy_volumes().volumes();
      return call.destroy_volumes().agent_id();
    case OperatorCall::GROW_VOLUME:
      to.set_type(OfferOperation::GROW_VOLUME);
      *to.mutable_grow_volume()->mutable_volume() = call.grow_volume().volume();
      *to.mutable_grow_volume()->mutable_addition() = call.grow_volume().addition();
      return call.grow_volume().agent_id();
    default:
      to.set_type(OfferOperation::SHRINK_VOLUME);
      *to.mutable_shrink_volume()->mutable_volume() = call.shrink_volume().volume();
      *to.mutable_shrink_volume()->mutable_subtract() = call.shrink_volume().subtract();
      return call.shrink_volume().agent_id();
  }
}

Result<MasterChange> operation_change(const OperatorCall& call) {
  OfferOperation operation;
  const wire::AgentID& agent = as_operation(call, operation);
  auto content = read_operation(operation);
  TRY(content);
  return agent_change(agent, OperateOnAgent{.operation = {.content = *std::move(content)}});
}

Result<std::vector<Machine>> machines_of(const Repeated<wire::MachineID>& from) {
  std::vector<Machine> machines;
  for (const wire::MachineID& one : from) {
    in_addr address{};
    if (!one.ip().empty() && inet_pton(AF_INET, one.ip().c_str(), &address) != 1) {
      return refuse("machine ip: '" + one.ip() + "': expected an address, as in 10.0.0.1");
    }
    machines.push_back({Text(one.hostname()), Text(one.ip())});
  }
  return machines;
}

template <class Message>
Result<MasterChange> machines_change(const Repeated<wire::MachineID>& from) {
  auto machines = machines_of(from);
  TRY(machines);
  return MasterChange{.message = Message{.machines = *std::move(machines)}};
}

Result<MasterChange> schedule_change(const wire::maintenance::Schedule& from) {
  UpdateMaintenance call;
  for (const wire::maintenance::Window& window : from.windows()) {
    auto machines = machines_of(window.machine_ids());
    TRY(machines);
    const wire::Unavailability& away = window.unavailability();
    call.windows.push_back(
        {*std::move(machines),
         {Time{away.start().nanoseconds()}, Duration{away.duration().nanoseconds()}}});
  }
  return MasterChange{.message = std::move(call)};
}

Result<MasterChange> drain_change(const OperatorCall::DrainAgent& from) {
  DrainAgent call{.terms = {.mark_gone = from.mark_gone()}};
  if (from.has_max_grace_period()) {
    const auto& given = from.max_grace_period();
    const auto grace = duration(static_cast<double>(given.seconds()) + given.nanos() / 1e9);
    if (!grace) return refuse("drain_agent.max_grace_period: " + grace.error().message);
    call.terms.grace_max = *grace;
  }
  return agent_change(from.agent_id(), call);
}

// Fails if the field with the call's arguments is missing. That field's name is the call's type in
// lower case.
Result<void> check_arguments(const OperatorCall& call) {
  std::string name = OperatorCall::Type_Name(call.type());
  for (char& letter : name) letter = static_cast<char>(std::tolower(letter));
  const auto* const field = OperatorCall::descriptor()->FindFieldByName(name);
  if (field == nullptr || OperatorCall::GetReflection()->HasField(call, field)) return {};
  return refuse(name + ": missing");
}

Result<MasterChange> change_in(const OperatorCall& call) {
  TRY(check_arguments(call));
  switch (call.type()) {
    case OperatorCall::UPDATE_WEIGHTS:
      return weights_change(call.update_weights());
    case OperatorCall::UPDATE_QUOTA:
      return quota_change(call.update_quota());
    case OperatorCall::SET_QUOTA:
      return quota_change(call.set_quota().quota_request());
    case OperatorCall::REMOVE_QUOTA:
      return MasterChange{
          .message = UpdateQuotas{.configs = {{.role = Text(call.remove_quota().role())}}},
          .has_quota = true};
    case OperatorCall::RESERVE_RESOURCES:
    case OperatorCall::UNRESERVE_RESOURCES:
    case OperatorCall::CREATE_VOLUMES:
    case OperatorCall::DESTROY_VOLUMES:
    case OperatorCall::GROW_VOLUME:
    case OperatorCall::SHRINK_VOLUME:
      return operation_change(call);
    case OperatorCall::UPDATE_MAINTENANCE_SCHEDULE:
      return schedule_change(call.update_maintenance_schedule().schedule());
    case OperatorCall::START_MAINTENANCE:
      return machines_change<StartMaintenance>(call.start_maintenance().machines());
    case OperatorCall::STOP_MAINTENANCE:
      return machines_change<StopMaintenance>(call.stop_maintenance().machines());
    case OperatorCall::DRAIN_AGENT:
      return drain_change(call.drain_agent());
    case OperatorCall::DEACTIVATE_AGENT:
      return agent_change(call.deactivate_agent().agent_id(), DeactivateAgent());
    case OperatorCall::REACTIVATE_AGENT:
      return agent_change(call.reactivate_agent().agent_id(), ReactivateAgent());
    case OperatorCall::MARK_AGENT_GONE:
      return agent_change(call.mark_agent_gone().agent_id(), MarkAgentGone());
    case OperatorCall::TEARDOWN: {
      const std::string& id = call.teardown().framework_id().value();
      return MasterChange{.message = TeardownFramework{.framework = framework_id(id)}, .id = id};
    }
    default:
      return refuse("type: " + OperatorCall::Type_Name(call.type()) +
                    " is not a call that changes the master's state");
  }
}

// Finds the type of a call that the schema does not know. The parsers leave `type` unset in that
// case, so we look in the unknown protobuf fields or in the raw JSON.
Result<MasterCall> unknown_call(const OperatorCall& call, std::string_view body) {
  if (call.has_type()) return UnknownCall{"UNKNOWN"};
  for (int i = 0; i < call.unknown_fields().field_count(); ++i) {
    const auto& field = call.unknown_fields().field(i);
    if (field.number() == OperatorCall::kTypeFieldNumber &&
        field.type() == google::protobuf::UnknownField::TYPE_VARINT) {
      return UnknownCall{std::to_string(field.varint())};
    }
  }
  const auto json = parse_json(body);
  const JsonValue* const type = json ? json->find("type") : nullptr;
  if (type != nullptr && type->kind == JsonValue::Kind::String) return UnknownCall{type->text};
  return refuse("type: missing; expected a call such as GET_STATE");
}

// Parses the JSON array `json` into the repeated field `field` of `to`.
Result<void> read_list(const std::string& field, const std::string& json,
                       google::protobuf::Message& to) {
  const auto list = parse_json(json);
  if (!list) return refuse(field + ": " + list.error().message);
  if (list->kind != JsonValue::Kind::Array) return refuse(field + ": expected a JSON array");
  return from_partial_json(json_object({{field, json}}), to);
}

template <class Arguments>
Result<void> read_for_agent(const std::string& field, const EndpointCall& from, Arguments& to) {
  auto read = read_list(field, from.json, to);
  to.mutable_agent_id()->set_value(from.id);
  return read;
}

Result<void> read_reservation(const EndpointCall& from, OperatorCall::ReserveResources& to) {
  auto read = read_for_agent("resources", from, to);
  if (!read || from.source.empty()) return read;
  OperatorCall::ReserveResources source;
  read = read_list("source", from.source, source);
  to.MergeFrom(source);
  return read;
}

Result<void> read_arguments(const EndpointCall& from, OperatorCall& to) {
  switch (to.type()) {
    case OperatorCall::UPDATE_WEIGHTS:
      return read_list("weight_infos", from.json, *to.mutable_update_weights());
    case OperatorCall::SET_QUOTA:
      return from_json(from.json, *to.mutable_set_quota()->mutable_quota_request());
    case OperatorCall::REMOVE_QUOTA:
      to.mutable_remove_quota()->set_role(from.id);
      return {};
    case OperatorCall::RESERVE_RESOURCES:
      return read_reservation(from, *to.mutable_reserve_resources());
    case OperatorCall::UNRESERVE_RESOURCES:
      return read_for_agent("resources", from, *to.mutable_unreserve_resources());
    case OperatorCall::CREATE_VOLUMES:
      return read_for_agent("volumes", from, *to.mutable_create_volumes());
    case OperatorCall::DESTROY_VOLUMES:
      return read_for_agent("volumes", from, *to.mutable_destroy_volumes());
    case OperatorCall::UPDATE_MAINTENANCE_SCHEDULE:
      return from_json(from.json, *to.mutable_update_maintenance_schedule()->mutable_schedule());
    case OperatorCall::START_MAINTENANCE:
      return read_list("machines", from.json, *to.mutable_start_maintenance());
    case OperatorCall::STOP_MAINTENANCE:
      return read_list("machines", from.json, *to.mutable_stop_maintenance());
    default:
      to.mutable_teardown()->mutable_framework_id()->set_value(from.id);
      return {};
  }
}

}  // namespace

Result<MasterCall> read_master_call(std::string_view body, Encoding encoding) {
  OperatorCall call;
  TRY(parse(body, encoding, call));
  switch (call.type()) {
    case OperatorCall::UNKNOWN:
      return unknown_call(call, body);
    case OperatorCall::GET_STATE:
      return StateQuery::State;
    case OperatorCall::GET_AGENTS:
      return StateQuery::Agents;
    case OperatorCall::GET_FRAMEWORKS:
      return StateQuery::Frameworks;
    case OperatorCall::GET_EXECUTORS:
      return StateQuery::Executors;
    case OperatorCall::GET_OPERATIONS:
      return StateQuery::Operations;
    case OperatorCall::GET_TASKS:
      return StateQuery::Tasks;
    case OperatorCall::SUBSCRIBE:
      return StateQuery::Subscribe;
    case OperatorCall::GET_ROLES:
      return PolicyQuery::Roles;
    case OperatorCall::GET_WEIGHTS:
      return PolicyQuery::Weights;
    case OperatorCall::GET_QUOTA:
      return PolicyQuery::Quota;
    case OperatorCall::GET_MASTER:
      return PolicyQuery::Master;
    case OperatorCall::GET_MAINTENANCE_STATUS:
      return PolicyQuery::MaintenanceStatus;
    case OperatorCall::GET_MAINTENANCE_SCHEDULE:
      return PolicyQuery::MaintenanceSchedule;
    default:
      return change_in(call).transform(
          [](MasterChange change) { return MasterCall(std::move(change)); });
  }
}

Result<MasterChange> read_endpoint_call(const EndpointCall& from) {
  OperatorCall::Type type{};
  CHECK(OperatorCall::Type_Parse(std::string(from.type), &type));
  OperatorCall call;
  call.set_type(type);
  TRY(read_arguments(from, call));
  TRY(check_required(call));
  return change_in(call);
}

}  // namespace meseta::api
