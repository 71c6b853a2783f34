// These functions read what a Mesos or Meseta master reports about its cluster. The input is a page
// (/state, /slaves, /frameworks, /roles, /weights or /maintenance/schedule), or an answer of the
// operator API (to GET_STATE, GET_ROLES, GET_WEIGHTS or GET_QUOTA). One JSON object can combine the
// keys of several of these.
//
// Pages and API answers represent most facts differently, but both are read into the same structs.
// The functions store the error for the first invalid value in `error`, and continue with a
// harmless substitute value.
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

// The resources of an agent, a task or an executor. A page such as /state gives only sums, whereas
// an API answer lists each resource.
struct MasterResources {
  SnapshotAmounts total;
  // The parts of `total` that are reserved, keyed by role.
  std::map<std::string, SnapshotAmounts> reserved;
  // The port ranges. Reserved ports are excluded if the source distinguishes them.
  std::string ports;
  std::string reserved_ports;
  // The role to which the resources are allocated, or empty if the source does not say.
  std::string role;
  // True if the resources include a persistent volume. It is nullopt if the source does not say.
  std::optional<bool> has_volume;
  // The name of a resource that is left out of the sums, because it is revocable, a set or a range.
  // It is empty if there is none.
  std::string left_out;
  // The JSON list of the individual resources, if the source has one. It is valid only as long as
  // the source's JSON.
  std::optional<Json> list;

  // Returns the exact resources, with each reservation, volume and port. The result is empty if
  // `list` is not set.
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
  // The sizes of the agent's persistent volumes that are in use, keyed by role.
  std::multimap<std::string, std::int64_t> volumes;
  // True if the agent has, or may have, an unused persistent volume or a separate disk.
  bool has_special_disk = false;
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
  std::string role;  // The framework's single role, which is used only if `roles` is empty.
  std::optional<Priority> priority;
  // For each role, the groups of offer constraints. An agent must match one of the groups.
  std::map<std::string, std::vector<placement::Selector>> offer_constraints;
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
  MasterResources resources;     // The task's resources, which are set only if live() is true.
  std::optional<Priority> priority;
  bool asked_other_priority = false;
  double since_seconds = 0;  // The timestamp of the task's first status update.

  [[nodiscard]] bool live() const { return state == State::Running || state == State::Killing; }
};

// The master's flags, keyed by name without the leading dashes. The map is empty if the caller may
// not see the flags.
using MasterFlags = std::map<std::string, std::string>;

// Receives the parts of a master's state one by one, because a state can have a million tasks.
// Flags and agents come first. A framework comes before its executors, and its executors come
// before its tasks.
class MasterStateHandler {
 public:
  virtual ~MasterStateHandler() = default;

  virtual void add_flags(MasterFlags /*flags*/) {}
  virtual void add_agent(MasterAgent agent) = 0;
  // Called for an agent that is in the registry but has not reregistered.
  virtual void add_recovered_agent(const std::string& /*hostname*/) {}
  virtual void add_framework(MasterFramework /*framework*/) {}
  virtual void add_executor(MasterExecutor /*executor*/) {}
  virtual void add_task(MasterTask task) = 0;
};

enum class StateFound : std::uint8_t { No, WithoutTaskList, WithTaskList };

StateFound read_master_state(Json page, MasterStateHandler& handler, std::optional<Refusal>& error);

// A function that fetches the page `what` with `query`, or makes the operator API call `what`. The
// returned JSON is valid until the next call.
using AskMaster = std::function<Result<Json>(const std::string& what, const std::string& query)>;

// Fetches /state in parts, and passes each part to `take`. A part is a state with some of the
// agents, and has the exact resources of their tasks. Mesos and older Meseta masters answer with
// the whole /state at once, which has only sums.
[[nodiscard]] Result<void> for_each_state_part(const AskMaster& ask,
                                               const std::function<Result<void>(Json)>& take);
[[nodiscard]] bool is_state_part(Json page);

// The weights, quotas and allocations of the roles. The maps are keyed by role, and amounts are in
// thousandths.
struct MasterRoles {
  std::map<std::string, std::int64_t> weights;
  std::map<std::string, SnapshotQuota> quotas;  // The quotas for cpus, mem, disk and gpus only.
  // One resource name for each quota amount that `quotas` leaves out.
  std::vector<std::string> other_quotas;
  std::map<std::string, std::map<std::string, std::int64_t>> allocated;
  // The ids of the frameworks that pause the lending of a role.
  std::set<std::string> lending_paused_by;
  bool hides_quotas = false;  // True if there is a role whose quota the caller may not see.
};

// Reads the roles, weights and quotas in `page`. Returns nullopt if it has none of them.
[[nodiscard]] std::optional<MasterRoles> read_master_roles(Json page,
                                                           std::optional<Refusal>& error);

[[nodiscard]] MaintenanceScheduled read_master_schedule(Json page);

}  // namespace meseta::planning
