#include "engine/master/maintenance_check.hpp"

#include <algorithm>
#include <cstddef>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "engine/master/tables/machine_index.hpp"

namespace meseta::master {

namespace {

std::string name_of(const Machine& machine) {
  return "machine '" + machine.hostname.str() + (machine.ip.empty() ? "" : "/" + machine.ip.str()) +
         "'";
}

std::string at(const std::string& list, std::size_t i) {
  return list + "[" + std::to_string(i) + "]";
}

// A machine, with the name of the call's field that lists it, for error messages.
struct NamedMachine {
  Machine machine;
  std::string field;
};

Result<Machine> check_machine(const Machine& machine, const std::string& field,
                              const MasterOptions& options) {
  if (machine.hostname.empty() && machine.ip.empty()) {
    return refuse(field + ": empty; expected a hostname or an ip");
  }
  const std::size_t size_max = options.machine_name_size_max;
  for (const auto& [name, text] :
       {std::pair(".hostname", &machine.hostname), std::pair(".ip", &machine.ip)}) {
    if (text->size() > size_max) {
      return refuse(field + name + ": " + std::to_string(text->size()) +
                    " bytes are too long; at most " + std::to_string(size_max));
    }
  }
  return Machine{lower_case(machine.hostname.view()), machine.ip};
}

// Returns an entry that may name the same machine as another entry, or null. That is the case if
// their `first` fields are equal, and their `second` fields are equal or one is empty. `first` and
// `second` are the hostname and the ip, in either order.
template <class First, class Second>
const NamedMachine* find_duplicate(std::vector<NamedMachine>& named, First first, Second second) {
  std::sort(named.begin(), named.end(), [&](const NamedMachine& a, const NamedMachine& b) {
    return std::pair(a.machine.*first, a.machine.*second) <
           std::pair(b.machine.*first, b.machine.*second);
  });
  for (std::size_t i = 1; i < named.size(); ++i) {
    const Machine& a = named[i - 1].machine;
    const Machine& b = named[i].machine;
    if ((a.*first).empty() || a.*first != b.*first) continue;
    // Only `a` has to be checked for emptiness, because an empty second field sorts first.
    if (a.*second == b.*second || (a.*second).empty()) return &named[i];
  }
  return nullptr;
}

Result<void> check_distinct(std::vector<NamedMachine> named) {
  const NamedMachine* twice = find_duplicate(named, &Machine::hostname, &Machine::ip);
  if (twice == nullptr) twice = find_duplicate(named, &Machine::ip, &Machine::hostname);
  if (twice == nullptr) return {};
  return refuse(twice->field + ": " + name_of(twice->machine) +
                " is listed twice; expected it once");
}

Result<void> check_unavailability(const Unavailability& unavailability, const std::string& field) {
  if (unavailability.empty()) return refuse(field + ".start: missing; expected a time");
  if (unavailability.duration < Duration{})
    return refuse(field + ".duration: negative; expected 0 or more");
  return {};
}

Result<std::vector<NamedMachine>> check_machines(const std::vector<Machine>& machines,
                                                 const std::string& field,
                                                 const MasterOptions& options) {
  if (machines.empty()) return refuse(field + ": empty; expected at least one machine");
  if (machines.size() > options.maintenance_machines_max) {
    return refuse(field + ": " + std::to_string(machines.size()) +
                  " machines are too many; at most " +
                  std::to_string(options.maintenance_machines_max));
  }
  std::vector<NamedMachine> named;
  named.reserve(machines.size());
  for (std::size_t i = 0; i < machines.size(); ++i) {
    auto machine = check_machine(machines[i], at(field, i), options);
    if (!machine) return std::unexpected(std::move(machine.error()));
    named.push_back({*std::move(machine), at(field, i)});
  }
  return named;
}

std::vector<Machine> machines_of(const std::vector<NamedMachine>& named) {
  std::vector<Machine> machines;
  machines.reserve(named.size());
  for (const NamedMachine& one : named) machines.push_back(one.machine);
  return machines;
}

// Validates the machines of a call that starts or stops maintenance. `fault(machine)` returns an
// error text for a machine, or null if the machine is acceptable.
template <class Fault>
Result<std::vector<Machine>> check_transition(const std::vector<Machine>& machines,
                                              const MasterOptions& options, Fault fault) {
  auto named = check_machines(machines, "machines", options);
  if (!named) return std::unexpected(std::move(named.error()));
  if (auto valid = check_distinct(*named); !valid) return std::unexpected(std::move(valid.error()));
  for (const NamedMachine& one : *named) {
    const char* const why = fault(one.machine);
    if (why != nullptr) return refuse(one.field + ": " + name_of(one.machine) + " " + why);
  }
  return machines_of(*named);
}

}  // namespace

Result<MaintenanceScheduled> check(const UpdateMaintenance& call, const MaintenancePlan& plan,
                                   const MasterOptions& options) {
  if (call.windows.size() > options.maintenance_windows_max) {
    return refuse("windows: " + std::to_string(call.windows.size()) +
                  " windows are too many; at most " +
                  std::to_string(options.maintenance_windows_max));
  }
  MaintenanceScheduled record;
  std::vector<NamedMachine> all;
  for (std::size_t i = 0; i < call.windows.size(); ++i) {
    const MaintenanceWindow& window = call.windows[i];
    const std::string field = at("windows", i);
    auto named = check_machines(window.machines, field + ".machines", options);
    if (!named) return std::unexpected(std::move(named.error()));
    auto valid = check_unavailability(window.unavailability, field + ".unavailability");
    if (!valid) return std::unexpected(std::move(valid.error()));
    all.insert(all.end(), named->begin(), named->end());
    if (all.size() > options.maintenance_machines_max) {
      return refuse("windows: too many machines in all; at most " +
                    std::to_string(options.maintenance_machines_max));
    }
    record.windows.push_back({machines_of(*named), window.unavailability});
  }
  if (auto valid = check_distinct(all); !valid) return std::unexpected(std::move(valid.error()));
  std::set<Machine> scheduled;
  for (const NamedMachine& one : all) scheduled.insert(one.machine);
  for (const Machine& machine : plan.down()) {
    if (scheduled.contains(machine)) continue;
    return refuse("windows: " + name_of(machine) +
                  " is missing but down for maintenance; stop its maintenance first");
  }
  return record;
}

Result<MachinesDown> check(const StartMaintenance& call, const MaintenancePlan& plan,
                           const MasterOptions& options) {
  auto machines =
      check_transition(call.machines, options, [&](const Machine& machine) -> const char* {
        if (!plan.scheduled().contains(machine)) return "is not in the maintenance schedule";
        return plan.down().contains(machine) ? "is already down for maintenance" : nullptr;
      });
  if (!machines) return std::unexpected(std::move(machines.error()));
  return MachinesDown{*std::move(machines)};
}

Result<MachinesUp> check(const StopMaintenance& call, const MaintenancePlan& plan,
                         const MasterOptions& options) {
  auto machines =
      check_transition(call.machines, options, [&](const Machine& machine) -> const char* {
        return plan.down().contains(machine) ? nullptr : "is not down for maintenance";
      });
  if (!machines) return std::unexpected(std::move(machines.error()));
  return MachinesUp{*std::move(machines)};
}

}  // namespace meseta::master
