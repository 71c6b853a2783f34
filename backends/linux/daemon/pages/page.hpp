// Page holds the data that the functions writing a master's pages need. This file also declares
// those functions, and helpers for common values.
//
// Keys and values have the names and formats that Mesos tools expect.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "api/page_fields.hpp"
#include "backends/linux/daemon/pages/master_reader.hpp"
#include "backends/linux/daemon/pages/steps.hpp"
#include "backends/linux/io/net/http_message.hpp"
#include "engine/base/result.hpp"
#include "engine/master/master.hpp"
#include "text/json_writer.hpp"

namespace meseta {

// The context of one page that is being written. Its address stays the same until all steps have
// run, so steps may capture it by reference.
struct Page {
  const Master& master;
  const MasterHistory& master_history;
  // The master's state as the reader may see it, with the ACLs that apply at the current step.
  const MasterReader& state;
  const View& view;  // The same object as `state.view()`.
  const Subject& reader;
  const HttpRequest& request;
  const DaemonInfo& info;
  JsonWriter& json;
  Steps& steps;  // The steps that remain to write the page; see walks.hpp.

  // Returns true if the object with this id should be shown, because the query `parameter` is
  // either absent or equal to `id`.
  [[nodiscard]] bool wants(std::string_view parameter, std::string_view id) const;
};

// The number of tasks in each state, written as members such as `"TASK_RUNNING": 3`.
class StateCounts {
 public:
  void add(TaskState state) { ++counts_[static_cast<std::size_t>(state)]; }
  void write(JsonWriter& json) const;
  // Like write(), but leaves out the states whose count is zero.
  void write_nonzero(JsonWriter& json) const;

 private:
  std::array<std::uint64_t, kTaskStates> counts_{};
};

// The parts of the page /summary that its parameter `show` selects.
struct SummaryParts {
  bool totals = false;
  bool slaves = false;
  bool frameworks = false;
  bool services = false;

  [[nodiscard]] static Result<SummaryParts> of(const HttpRequest& request);
};

// Parses the parameter `task_limit` of /frameworks. Returns UINT64_MAX if the parameter is absent.
[[nodiscard]] Result<std::uint64_t> task_limit_of(const HttpRequest& request);

// Parses the parameter `part` of /state. Returns the id of the part's first agent, or nullopt for
// `part=first`.
[[nodiscard]] Result<std::optional<AgentId>> first_agent_of_part(const HttpRequest& request);

// Each function in this group adds steps that write one or more members of the page's JSON object.
// If `full` is true, each agent also has its resources in the format of the operator API.
void write_slaves(const Page& page, bool full);
void write_recovered_slaves(const Page& page);
void write_unreachable_slaves(const Page& page);
// `task_limit` is the maximum number of entries in each list of tasks.
void write_frameworks(const Page& page, std::uint64_t task_limit);
void write_completed_frameworks(const Page& page, std::uint64_t task_limit);
// The caller must have checked that TaskFilter::of() accepts the request.
void write_tasks(const Page& page);
void write_state_part(const Page& page);
void write_roles(const Page& page);
// Writes the page /registrar(1)/registry, except for its member `master`.
void write_registry(const Page& page);
void write_summary(const Page& page);  // Writes the page /state-summary.
void write_sums(const Page& page, SummaryParts parts);
void write_discovered_services(const Page& page);

// The functions in this group add no steps. They immediately write members of the JSON object that
// is currently open.
void write_slave_fields(const Page& page, const AgentRecord& agent, bool full);
void write_framework_summary(const api::FrameworkDescription& framework, JsonWriter& json);
void write_framework_info(const api::FrameworkDescription& framework, JsonWriter& json);
void write_registration(const api::RegistrationTimes& times, JsonWriter& json);
// Returns true if the agent has registered with this master and is not marked unreachable.
[[nodiscard]] bool is_listed(const AgentRecord& agent);

struct AgentSums {
  Quantities resources;
  Quantities used;
  StateCounts tasks;
};
void write_brief_slave(const Page& page, const AgentRecord& agent,
                       const api::AgentDescription& shown, const AgentSums& sums);

struct ShownTask {
  const FrameworkRecord& framework;
  const TaskInfo& info;
  const Text& role;
  TaskState state;
  // The task's states in the master's task table. Null if the task is not in that table; its states
  // are then in MasterHistory.
  const TaskHistory* history;
  // The task's position in the master's task table. It is valid only if `history` is not null.
  Roster::Entry place;
  // The history's record of the task if the task was removed together with its agent. Null
  // otherwise.
  const RemovedTask* removed = nullptr;
};
// Writes the task as a JSON object. If `details` is true, it includes the hostname of the task's
// agent and the messages of its statuses.
void write_task(const Page& page, const ShownTask& task, bool details = false);
[[nodiscard]] api::StateChange latest_change(const Page& page, const ShownTask& task);
// Writes the task fields that the pages of masters and agents have in common. `framework` is the id
// of the task's framework.
void write_task_fields(const std::string& framework, const TaskInfo& info, TaskState state,
                       JsonWriter& json);
void write_statuses(const std::vector<TaskState>& states, std::span<const api::StateChange> changes,
                    JsonWriter& json, bool messages = false);
// Writes the members `source` and `reason` into the open JSON object, each only if `change` has it.
void write_source_and_reason(const api::StateChange& change, JsonWriter& json);

// Writes the resources as a JSON object. `cpus`, `gpus`, `mem` and `disk` are always written, even
// if they are zero. Ranges and sets are written as strings, such as `[31000-32000]`.
void write_resources(const Resources& resources, JsonWriter& json);
void write_resources(const Quantities& scalars, JsonWriter& json);
// Writes the member `key` with the time in seconds since 1970, with three decimal places.
void write_time(std::string_view key, Time at, JsonWriter& json);
void write_version(JsonWriter& json);
void write_framework_settings(const FrameworkInfo& info, JsonWriter& json);
void write_agent_capabilities(JsonWriter& json);
// Writes the members `reserved_resources`, grouped by role, and `unreserved_resources`, with
// `suffix` appended to both names. If the suffix is `_full`, the resources are in the format of the
// operator API.
void write_reservations(const Resources& all, const std::string& suffix, JsonWriter& json);
void write_drain_config(const DrainTerms& terms, JsonWriter& json);
void write_fields(const api::JsonFields& fields, JsonWriter& json);
void write_attributes(const Attributes& attributes, JsonWriter& json);
// Writes the member `domain` for a `region/zone` string, or nothing if the string is empty.
void write_domain(std::string_view domain, JsonWriter& json);

// Returns the response of a probe such as /readyz: status 200 if `ready` is true, and otherwise 503
// with the text `why_not`.
[[nodiscard]] HttpResponse readiness(bool ready, const std::string& why_not);

}  // namespace meseta
