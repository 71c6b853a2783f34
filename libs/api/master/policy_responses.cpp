#include "api/master/policy_responses.hpp"

#include "api/codec/descriptions.hpp"
#include "api/codec/message.hpp"
#include "api/codec/numbers.hpp"
#include "api/json/json.hpp"
#include "mesos/v1/master/master.pb.h"

namespace meseta::api {

namespace {

namespace wire = mesos::v1;
using wire::master::Response;

std::string serialize_as(Response::Type type, Response& response,
                         const google::protobuf::Message& content, ResponseForm form) {
  response.set_type(type);
  return form ? serialize_strict(response, *form) : to_standard_json(content);
}

void write_machine_id(const Machine& machine, wire::MachineID& to) {
  if (!machine.hostname.empty()) to.set_hostname(machine.hostname.str());
  if (!machine.ip.empty()) to.set_ip(machine.ip.str());
}

}  // namespace

std::string roles_response(const std::map<Text, RoleDescription>& roles, ResponseForm form) {
  Response response;
  auto& all = *response.mutable_get_roles();
  for (const auto& [name, role] : roles) {
    wire::Role& to = *all.add_roles();
    to.set_name(name.str());
    to.set_weight(number_of(Quantity{role.weight_milli}));
    for (const std::string& id : role.frameworks) to.add_frameworks()->set_value(id);
    describe_scalars(role.allocated, {}, *to.mutable_resources());
  }
  return serialize_as(Response::GET_ROLES, response, all, form);
}

std::string weights_response(const std::map<Text, std::int64_t>& weights_milli, ResponseForm form) {
  Response response;
  auto& all = *response.mutable_get_weights();
  std::string list;
  for (const auto& [role, milli] : weights_milli) {
    wire::WeightInfo& to = *all.add_weight_infos();
    to.set_role(role.str());
    to.set_weight(number_of(Quantity{milli}));
    if (!form) list += (list.empty() ? "" : ",") + to_standard_json(to);
  }
  return form ? serialize_as(Response::GET_WEIGHTS, response, all, form) : "[" + list + "]";
}

std::string quota_response(const std::vector<QuotaConfig>& quotas, ResponseForm form) {
  Response response;
  auto& status = *response.mutable_get_quota()->mutable_status();
  for (const QuotaConfig& quota : quotas) {
    auto& config = *status.add_configs();
    config.set_role(quota.role.str());
    Quantities guarantee;
    for (const auto& [name, amount] : quota.guarantees) {
      (*config.mutable_guarantees())[std::string(name.view())].set_value(number_of(amount));
      guarantee.set(name, amount);
    }
    for (const auto& [name, amount] : quota.limits) {
      (*config.mutable_limits())[std::string(name.view())].set_value(number_of(amount));
    }
    if (quota.lend) config.set_lend(true);
    if (quota.priority) config.set_priority(*quota.priority);
    if (quota.priority_max) config.set_priority_max(*quota.priority_max);
    if (quota.guarantees.empty() && quota.limits.empty()) continue;
    auto& older = *status.add_infos();
    older.set_role(quota.role.str());
    describe_scalars(guarantee, {}, *older.mutable_guarantee());
  }
  return serialize_as(Response::GET_QUOTA, response, status, form);
}

std::string master_response(const MasterDescription& master, ResponseForm form) {
  Response response;
  auto& to = *response.mutable_get_master();
  write_master(master.address, *to.mutable_master_info());
  to.set_start_time(seconds_of(master.started));
  to.set_elected_time(seconds_of(master.elected));
  return serialize_as(Response::GET_MASTER, response, to, form);
}

std::string schedule_response(const std::vector<MaintenanceWindow>& windows, ResponseForm form) {
  Response response;
  auto& schedule = *response.mutable_get_maintenance_schedule()->mutable_schedule();
  for (const MaintenanceWindow& window : windows) {
    auto& to = *schedule.add_windows();
    for (const Machine& machine : window.machines) write_machine_id(machine, *to.add_machine_ids());
    write_unavailability(window.unavailability, *to.mutable_unavailability());
  }
  return serialize_as(Response::GET_MAINTENANCE_SCHEDULE, response, schedule, form);
}

std::string maintenance_status_response(const std::vector<DrainingMachine>& draining,
                                        const std::vector<Machine>& down, ResponseForm form) {
  using Said = wire::allocator::InverseOfferStatus;
  Response response;
  auto& status = *response.mutable_get_maintenance_status()->mutable_status();
  for (const auto& [machine, answers] : draining) {
    auto& to = *status.add_draining_machines();
    write_machine_id(machine, *to.mutable_id());
    for (const DrainingMachine::Answer& answer : answers) {
      Said& offer_status = *to.add_statuses();
      offer_status.set_status(Said::UNKNOWN);
      if (answer.accepted) offer_status.set_status(*answer.accepted ? Said::ACCEPT : Said::DECLINE);
      offer_status.mutable_framework_id()->set_value(answer.framework);
      offer_status.mutable_timestamp()->set_nanoseconds(answer.at.ns);
    }
  }
  for (const Machine& machine : down) write_machine_id(machine, *status.add_down_machines());
  return serialize_as(Response::GET_MAINTENANCE_STATUS, response, status, form);
}

}  // namespace meseta::api
