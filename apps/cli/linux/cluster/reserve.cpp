// `meseta reserve`, `meseta unreserve` and `meseta reservations` manage reservations, which set
// resources of an agent aside for one role.
#include "cli/linux/cluster/agent_resources.hpp"
#include "cli/linux/cluster/cluster.hpp"
#include "cli/linux/cluster/master_command.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/text_form.hpp"

namespace meseta::cli {

namespace {

bool is_dynamic(const Resource& resource) {
  return resource.reservations->back().type == ReservationType::Dynamic;
}

Result<std::string> list_reservations(MasterQuery& master, const Flags& flags) {
  const auto page = master.get("/slaves");
  TRY(page);
  if (flags.has("json")) return shown_json(master.body());
  TableRows rows;
  for (const Json agent : list_in(*page, "slaves")) {
    const auto reserved = reserved_on(agent);
    TRY(reserved);
    for (Resource resource : reserved->list()) {
      const Reservation last = resource.reservations->back();
      const char* const type = is_dynamic(resource) ? "dynamic" : "static";
      resource.reservations = nullptr;
      rows.push_back({text_in(agent, "hostname"), text_in(agent, "id"), last.role.str(), type,
                      last.principal.empty() ? "-" : last.principal.str(), to_string(resource)});
    }
  }
  return sorted_table({"HOSTNAME", "AGENT", "ROLE", "TYPE", "PRINCIPAL", "RESOURCE"}, rows, 6);
}

struct ReservationRequest {
  std::string role;
  Resources amounts;  // The value of --resources, or empty if that flag was not given.
  KnownAgent agent;
};

Result<ReservationRequest> reservation_request(MasterQuery& master, const Flags& flags) {
  const auto role = reserving_role(flags);
  TRY(role);
  const std::string text = flags.get("resources").value_or("");
  const auto amounts = parse_resources(text);
  if (!amounts) return refuse(quoted_value("--resources", text) + ": " + amounts.error().message);
  if (flags.has("resources") && (amounts->empty() || !amounts->reserved().empty())) {
    return invalid_value("--resources", text, "amounts without roles, as in 'cpus:2;mem:1024'");
  }
  const auto agent = find_agent(master, flags.argument());
  TRY(agent);
  return ReservationRequest{*role, *amounts, *agent};
}

Result<std::string> reserve(MasterQuery& master, const Flags& flags) {
  if (!flags.has("resources")) return refuse("missing resources; expected --resources ENTRIES");
  const auto request = reservation_request(master, flags);
  TRY(request);
  const Resources reserved = request->amounts.push_reservation(
      {ReservationType::Dynamic, Text(request->role), Text(master.principal())});
  TRY(master.change("RESERVE_RESOURCES", reservation_json(request->agent, reserved),
                    Repeat::Never));
  return report_line("Reserved " + to_string(request->amounts) + " on " + request->agent.hostname +
                     " for the role " + request->role);
}

// Returns the part of `reserved` that covers `amounts`. The user gives only amounts, but an
// UNRESERVE_RESOURCES call must name each reservation with its principal and labels.
Resources reservations_with(Resources amounts, const Resources& reserved) {
  Resources taken;
  for (const Resource& resource : reserved.list()) {
    Resources missing = amounts;
    missing.subtract_saturating(Resources(resource).to_unreserved());
    for (Resource part : (amounts - missing).list()) {
      part.reservations = resource.reservations;
      taken.add(part);
    }
    amounts = missing;
  }
  return taken;
}

Result<std::string> unreserve(MasterQuery& master, const Flags& flags) {
  const auto request = reservation_request(master, flags);
  TRY(request);
  const auto all = reserved_on(request->agent.entry);
  TRY(all);
  Resources freed = all->reserved_to(request->role).filter([](const Resource& resource) {
    return is_dynamic(resource) && !resource.persistent_volume();
  });
  const std::string place = " on " + request->agent.hostname + " for the role " + request->role;
  if (freed.empty() || !freed.to_unreserved().contains(request->amounts)) {
    return refuse((freed.empty() ? "nothing" : "only " + to_string(freed.to_unreserved())) +
                  " can be unreserved" + place + "; see `meseta reservations`");
  }
  if (!request->amounts.empty()) freed = reservations_with(request->amounts, freed);
  TRY(master.change("UNRESERVE_RESOURCES", reservation_json(request->agent, freed), Repeat::Never));
  return report_line("Unreserved " + to_string(freed.to_unreserved()) + place);
}

std::vector<Flag> reservation_flags(const std::string& default_value) {
  return {{.name = "role", .value = "ROLE", .help = "Role of the reservation."},
          {.name = "resources",
           .value = std::string(kEntries),
           .help = "Resources, such as 'cpus:2;mem:1024'. mem and disk are in MB.",
           .standard = default_value}};
}

}  // namespace

std::vector<Command> reservation_commands() {
  return {command_of<list_reservations>({.command = "reservations",
                                         .summary = "List the reserved resources of all agents.",
                                         .flags = {json_flag()}},
                                        Purpose::Inspect),
          command_of<reserve>(
              {.command = "reserve",
               .argument = "AGENT",
               .summary = "Reserve resources on an agent for a role.",
               .about = "AGENT is an id or a hostname. The resources must be unused. They are "
                        "added to the role's existing reservation on the agent.",
               .flags = reservation_flags("")}),
          command_of<unreserve>(
              {.command = "unreserve",
               .argument = "AGENT",
               .summary = "Undo a reservation.",
               .about = "AGENT is an id or a hostname. The resources must be unused. Persistent "
                        "volumes, and reservations made by the agent's flags, are kept.",
               .flags = reservation_flags("everything reserved for the role")})};
}

}  // namespace meseta::cli
