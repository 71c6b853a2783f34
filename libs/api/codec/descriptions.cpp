#include "api/codec/descriptions.hpp"

#include <arpa/inet.h>

#include <array>

#include "api/codec/ids.hpp"
#include "api/codec/numbers.hpp"
#include "api/plain_secrets.hpp"
#include "api/version.hpp"

namespace meseta::api {

namespace {

namespace wire = mesos::v1;

// Formats an IPv4 address that is given in network byte order.
std::string ip_text(std::uint32_t ip) {
  std::array<char, INET_ADDRSTRLEN> text{};
  inet_ntop(AF_INET, &ip, text.data(), text.size());
  return text.data();
}

// Parses `payload` into `to`, or clears `to` if that fails. The frameworks of a scenario have
// payloads that are not protobuf messages.
void read_description(const Text& payload, google::protobuf::Message& to) {
  const std::string_view bytes = payload.view();
  if (!to.ParsePartialFromArray(bytes.data(), static_cast<int>(bytes.size()))) to.Clear();
}

void add_status(const StateChange& change, wire::Task& task) {
  wire::TaskStatus& status = *task.add_statuses();
  read_description(change.partial_status, status);
  *status.mutable_task_id() = task.task_id();
  *status.mutable_agent_id() = task.agent_id();
  status.set_state(static_cast<wire::TaskState>(change.state));
  if (change.at != Time{}) status.set_timestamp(seconds_of(change.at));
  if (change.healthy) status.set_healthy(*change.healthy);
  if (change.source) status.set_source(static_cast<wire::TaskStatus::Source>(*change.source));
  if (change.reason != StatusReason::None)
    status.set_reason(static_cast<wire::TaskStatus::Reason>(change.reason));
}

void clear_secrets(wire::CommandInfo& command) {
  command.clear_environment();
  command.clear_uris();
}

}  // namespace

void describe(const TaskDescription& task, wire::Task& to) {
  const TaskInfo& info = task.info;
  wire::TaskInfo given;
  read_description(info.payload, given);
  to.set_name(given.has_name() ? given.name() : info.name.str());
  to.mutable_task_id()->set_value(info.name.str());
  to.mutable_framework_id()->set_value(task.framework);
  if (info.executor) to.mutable_executor_id()->set_value(info.executor->name.str());
  to.mutable_agent_id()->set_value(to_string(info.agent));
  to.set_state(static_cast<wire::TaskState>(task.state));
  if (info.resources) describe(*info.resources, task.role, *to.mutable_resources());
  for (const StateChange& change : task.changes) {
    // TASK_STAGING is left out, because no status update reports that state.
    if (change.state != TaskState::Staging) add_status(change, to);
  }
  if (!to.statuses().empty()) to.set_status_update_state(to.statuses().rbegin()->state());
  if (task.status_uuid.valid()) {
    to.set_status_update_state(static_cast<wire::TaskState>(task.status_state));
    to.set_status_update_uuid(bytes_of(task.status_uuid));
  }
  if (!task.user.empty()) to.set_user(task.user.str());
  if (given.has_labels()) *to.mutable_labels() = given.labels();
  if (given.has_discovery()) *to.mutable_discovery() = given.discovery();
  if (given.has_container()) *to.mutable_container() = without_logins(given.container());
  if (given.has_health_check()) *to.mutable_health_check() = check_without_secrets(given);
  if (given.has_kill_policy()) *to.mutable_kill_policy() = given.kill_policy();
  if (!given.limits().empty()) *to.mutable_limits() = given.limits();
}

void describe(const std::string& framework, const ExecutorInfo& info, wire::ExecutorInfo& to) {
  read_description(info.payload, to);
  to.mutable_executor_id()->set_value(info.name.str());
  to.mutable_framework_id()->set_value(framework);
  to.clear_data();
  if (to.has_command()) clear_secrets(*to.mutable_command());
  if (to.has_container()) *to.mutable_container() = without_logins(to.container());
}

void describe(const std::string& framework, const FrameworkInfo& info, wire::FrameworkInfo& to) {
  read_description(info.payload, to);
  to.mutable_id()->set_value(framework);
  to.set_name(info.name.str());
  to.set_user(info.user.str());
  if (!info.principal.empty()) to.set_principal(info.principal.str());
  if (!info.payload.empty()) return;
  if (info.priority) to.set_priority(*info.priority);
  to.add_capabilities()->set_type(wire::FrameworkInfo::Capability::MULTI_ROLE);
  for (const Text& role : info.roles) to.add_roles(role.str());
}

void describe(AgentId agent, const AgentInfo& info, const Resources& visible, wire::AgentInfo& to) {
  to.set_hostname(info.hostname.str());
  if (agent.valid()) to.mutable_id()->set_value(to_string(agent));
  if (const auto port = parse_quantity(info.port.view())) {
    to.set_port(static_cast<std::int32_t>(port->milli / 1'000));
  }
  describe(visible, {}, *to.mutable_resources());
  write(info.attributes, *to.mutable_attributes());
  if (!info.domain.empty()) write_domain(info.domain.view(), *to.mutable_domain());
}

void describe(const DrainTerms& settings, wire::DrainConfig& to) {
  if (settings.grace_max) to.mutable_max_grace_period()->set_nanoseconds(settings.grace_max->ns);
  to.set_mark_gone(settings.mark_gone);
}

void describe(const Resources& resources, const Text& role, Repeated<wire::Resource>& list) {
  write(resources, {.role = role, .refined = true}, list);
  for (wire::Resource& one : list) {
    // The older format cannot express refined reservations.
    if (one.reservations_size() > 1) continue;
    if (one.reservations().empty()) {
      one.set_role("*");
      continue;
    }
    const wire::Resource::ReservationInfo& reservation = one.reservations(0);
    one.set_role(reservation.role());
    if (reservation.type() != wire::Resource::ReservationInfo::DYNAMIC) continue;
    wire::Resource::ReservationInfo& old = *one.mutable_reservation();
    old = reservation;
    old.clear_type();
    old.clear_role();
  }
}

void describe_scalars(const Quantities& scalars, const Text& role, Repeated<wire::Resource>& list) {
  scalars.for_each([&](const ResourceName& name, Quantity amount) {
    wire::Resource& to = *list.Add();
    to.set_name(std::string(name.view()));
    to.set_type(wire::Value::SCALAR);
    to.mutable_scalar()->set_value(number_of(amount));
    to.set_role("*");
    if (!role.empty()) to.mutable_allocation_info()->set_role(role.str());
  });
}

void write_offer_fields(const std::string& framework, const Offer& from, wire::Offer& to) {
  to.mutable_id()->set_value(to_string(from.id));
  to.mutable_framework_id()->set_value(framework);
  to.mutable_agent_id()->set_value(to_string(from.agent));
  to.set_hostname(from.info->hostname.str());
  write(from.info->attributes, *to.mutable_attributes());
  if (!from.info->domain.empty()) write_domain(from.info->domain.view(), *to.mutable_domain());
  if (!from.unavailability.empty()) {
    write_unavailability(from.unavailability, *to.mutable_unavailability());
  }
}

void write_inverse_offer(const std::string& framework, const InverseOffer& from,
                         wire::InverseOffer& to) {
  to.mutable_id()->set_value(to_string(from.id));
  to.mutable_framework_id()->set_value(framework);
  to.mutable_agent_id()->set_value(to_string(from.agent));
  write_unavailability(from.unavailability, *to.mutable_unavailability());
  if (from.drains) to.set_drains(true);
}

void write_master(const MasterAddress& master, wire::MasterInfo& to) {
  const std::string ip = ip_text(master.ip);
  to.set_id(master.id);
  to.set_ip(master.ip);
  to.set_port(master.port);
  to.set_pid(master.process + "@" + ip + ":" + std::to_string(master.port));
  to.set_hostname(master.hostname);
  to.set_version(kMesosVersion);
  to.mutable_address()->set_hostname(master.hostname);
  to.mutable_address()->set_ip(ip);
  to.mutable_address()->set_port(master.port);
  if (!master.domain.empty()) write_domain(master.domain, *to.mutable_domain());
  for (const char* const name : kMasterCapabilities) {
    wire::MasterInfo::Capability::Type type{};
    if (wire::MasterInfo::Capability::Type_Parse(name, &type))
      to.add_capabilities()->set_type(type);
  }
}

// Writes a domain of the form `region/zone/rack`. The rack is dropped, because the API has no field
// for it.
void write_domain(std::string_view domain, wire::DomainInfo& to) {
  const std::size_t region = domain.find('/');
  if (region == std::string_view::npos) return;
  auto& fault_domain = *to.mutable_fault_domain();
  fault_domain.mutable_region()->set_name(std::string(domain.substr(0, region)));
  domain.remove_prefix(region + 1);
  fault_domain.mutable_zone()->set_name(std::string(domain.substr(0, domain.find('/'))));
}

void write_unavailability(const Unavailability& from, wire::Unavailability& to) {
  to.mutable_start()->set_nanoseconds(from.start.ns);
  if (from.duration > Duration{}) to.mutable_duration()->set_nanoseconds(from.duration.ns);
}

wire::ContainerInfo without_logins(wire::ContainerInfo container) {
  const auto clear = [](auto& holder) {
    if (!holder.image().has_docker()) return;
    wire::Image::Docker shown;
    shown.set_name(holder.image().docker().name());
    *holder.mutable_image()->mutable_docker() = shown;
  };
  if (container.has_mesos()) clear(*container.mutable_mesos());
  for (auto& volume : *container.mutable_volumes()) {
    clear(volume);
    if (volume.source().has_secret()) volume.mutable_source()->mutable_secret()->clear_value();
    if (!volume.source().csi_volume().has_static_provisioning()) continue;
    auto& csi = *volume.mutable_source()->mutable_csi_volume()->mutable_static_provisioning();
    csi.clear_node_stage_secrets();
    csi.clear_node_publish_secrets();
  }
  return container;
}

wire::HealthCheck check_without_secrets(const wire::TaskInfo& task) {
  wire::HealthCheck check = task.health_check();
  if (has_secret_health_command(task)) erase_command_line(*check.mutable_command());
  if (check.has_command()) clear_secrets(*check.mutable_command());
  return check;
}

}  // namespace meseta::api
