// The pages of a master are what Mesos and Meseta say about their cluster: /state, /slaves,
// /frameworks, /roles, /weights and /maintenance/schedule, and the answers to GET_STATE, GET_ROLES,
// GET_WEIGHTS and GET_QUOTA. One JSON object can have the keys of several of them.
//
// Pages and answers spell most facts differently. These functions read both into the same structs.
// They keep the first invalid value in `error`, and continue with a harmless one.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "engine/event/records.hpp"
#include "planning/import/cluster_snapshot.hpp"
#include "text/page_values.hpp"

namespace meseta::planning {

// The resources of an agent, a task or an executor. Pages have only sums.
struct MasterResources {
  SeenAmounts total;
  std::map<std::string, SeenAmounts> reserved;  // The parts of `total`, by role.
  std::string ports;                            // Without a reservation, if the source says.
  std::string reserved_ports;
  std::string role;                // The role to which they are allocated, if the source says.
  std::optional<bool> has_volume;  // Absent: the source does not say.
  std::string left_out;            // The name of one that is revocable, a set or a range.
  std::optional<Json> list;        // An answer lists them. It is valid as long as the answer.

  // With each reservation, volume and port. Empty without a list.
  [[nodiscard]] Result<Resources> exact() const;
};

struct MasterAgent {
  std::string id;
  std::string hostname;
  std::string ip;
  std::vector<std::pair<std::string, std::string>> attributes;
  std::string region;
  std::string zone;
  MasterResources resources;
  MasterResources used;
  std::multimap<std::string, std::int64_t> volumes;  // The sizes of those in use, by role.
  bool has_special_disk = false;                     // An unused volume, or a separate disk.
  bool connected = true;
  bool active = true;
  bool deactivated = false;
  bool drained = false;
};

struct MasterFramework {
  std::string id;
  std::string name;
  std::string principal;
  std::vector<std::string> roles;
  std::string role;  // It counts only without `roles`.
  std::optional<Priority> priority;
  std::map<std::string, std::vector<placement::Selector>> offer_constraints;  // Groups, by role.
};

struct MasterExecutor {
  std::string id;
  std::string framework;
  std::string agent;
  MasterResources resources;
  bool custom = true;
};

struct MasterTask {
  enum class State : std::uint8_t { Running, Killing, Unreachable, Ended };

  std::string id;
  std::string framework;
  std::string agent;
  std::string executor;
  State state = State::Running;  // A task that is staging or starting counts as running.
  MasterResources resources;     // Only if it is live.
  std::optional<Priority> priority;
  bool asked_other_priority = false;
  double since_seconds = 0;  // The time of its first status.

  [[nodiscard]] bool live() const { return state == State::Running || state == State::Killing; }
};

// By name, without dashes. Empty if the caller may not see them.
using MasterFlags = std::map<std::string, std::string>;

// Gets the parts of a state one by one, because a state can have a million tasks. A framework comes
// before its executors, and they come before its tasks. Flags and agents are first.
class MasterStateHandler {
 public:
  virtual ~MasterStateHandler() = default;

  virtual void add_flags(MasterFlags /*flags*/) {}
  virtual void add_agent(MasterAgent agent) = 0;
  // The registry has this agent, but it has not reregistered.
  virtual void add_recovered_agent(const std::string& /*hostname*/) {}
  virtual void add_framework(MasterFramework /*framework*/) {}
  virtual void add_executor(MasterExecutor /*executor*/) {}
  virtual void add_task(MasterTask task) = 0;
};

enum class StateFound : std::uint8_t { No, WithoutTaskList, WithTaskList };

StateFound read_master_state(Json page, MasterStateHandler& handler, std::optional<Refusal>& error);

// Gets a page with a query, or makes a call of the operator API. An answer is valid until the next.
using AskMaster = std::function<Result<Json>(const std::string& what, const std::string& query)>;

// Gets /state in parts, each of which is a state with some of the agents, and has the exact
// resources of their tasks. Mesos and older masters answer with all of /state, which has only sums.
[[nodiscard]] Result<void> for_each_state_part(const AskMaster& ask,
                                               const std::function<Result<void>(Json)>& take);
[[nodiscard]] bool is_state_part(Json page);

// The maps are by role, and amounts are thousandths.
struct MasterRoles {
  std::map<std::string, std::int64_t> weights;
  std::map<std::string, SeenQuota> quotas;  // Only for cpus, mem, disk and gpus.
  std::vector<std::string> other_quotas;    // The name of the resource, for each other amount.
  std::map<std::string, std::map<std::string, std::int64_t>> allocated;
  std::set<std::string> lending_paused_by;  // The ids of frameworks.
  bool hides_quotas = false;                // The caller may not see the quota of some role.
};

// Nullopt if the JSON has neither roles nor weights nor quotas.
[[nodiscard]] std::optional<MasterRoles> read_master_roles(Json page,
                                                           std::optional<Refusal>& error);

[[nodiscard]] MaintenanceScheduled read_master_schedule(Json page);

}  // namespace meseta::planning
