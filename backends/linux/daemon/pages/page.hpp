// Page is what the writers of a master's pages share: the data they show, and functions for common
// values.
//
// Keys and values have the names and formats that the tools of Mesos read.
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

// Its address stays the same until all steps are done.
struct Page {
  const Master& master;
  const MasterHistory& master_history;
  const MasterReader& state;  // As the reader may see it at this step.
  const View& view;           // The view of `state`.
  const Subject& reader;
  const HttpRequest& request;
  const DaemonInfo& info;
  JsonWriter& json;
  Steps& steps;  // See walks.hpp.

  // Whether to show the object with this id: the query names it, or names none.
  [[nodiscard]] bool wants(std::string_view parameter, std::string_view id) const;
};

// Numbers of tasks by state: `TASK_RUNNING: 3`.
class StateCounts {
 public:
  void add(TaskState state) { ++counts_[static_cast<std::size_t>(state)]; }
  void write(JsonWriter& json) const;
  void write_present(JsonWriter& json) const;  // Without zeros.

 private:
  std::array<std::uint64_t, kTaskStates> counts_{};
};

// What the parameter `show` of /summary asks for.
struct SummaryParts {
  bool totals = false;
  bool slaves = false;
  bool frameworks = false;
  bool services = false;

  [[nodiscard]] static Result<SummaryParts> of(const HttpRequest& request);
};

// The parameter `task_limit` of /frameworks.
[[nodiscard]] Result<std::uint64_t> task_limit_of(const HttpRequest& request);

// The parameter `part` of /state. Nothing for the first part.
[[nodiscard]] Result<std::optional<AgentId>> first_agent_of_part(const HttpRequest& request);

// Each adds steps that write one or more members of the page's JSON object.
void write_slaves(const Page& page, bool full);  // `full`: also resources as the API has them.
void write_recovered_slaves(const Page& page);
void write_unreachable_slaves(const Page& page);
// `task_limit`: for each list of tasks.
void write_frameworks(const Page& page, std::uint64_t task_limit);
void write_completed_frameworks(const Page& page, std::uint64_t task_limit);
void write_tasks(const Page& page);  // Its parameters must make a TaskFilter.
void write_state_part(const Page& page);
void write_roles(const Page& page);
void write_registry(const Page& page);  // Writes all members but `master`.
void write_summary(const Page& page);   // Writes the page /state-summary.
void write_sums(const Page& page, SummaryParts parts);
void write_discovered_services(const Page& page);

// These write members of an open object at once.
void write_slave_fields(const Page& page, const AgentRecord& agent, bool full);
void write_framework_summary(const api::FrameworkDescription& framework, JsonWriter& json);
void write_framework_info(const api::FrameworkDescription& framework, JsonWriter& json);
void write_registration(const api::RegistrationTimes& times, JsonWriter& json);
// Whether the agent has registered with this master, and is not unreachable.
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
  const TaskHistory* history;  // Null for a task that has ended: the master's history has it.
  Roster::Entry place;         // In the master's task table, for a task that has not ended.
  // Set for a task that was removed with its agent.
  const RemovedTask* removed = nullptr;
};
// `details`: with the hostname of its agent, and the messages of its statuses.
void write_task(const Page& page, const ShownTask& task, bool details = false);
[[nodiscard]] api::StateChange latest_change(const Page& page, const ShownTask& task);
// What the pages of masters and agents have in common. `framework`: its id.
void write_task_fields(const std::string& framework, const TaskInfo& info, TaskState state,
                       JsonWriter& json);
void write_statuses(const std::vector<TaskState>& states, std::span<const api::StateChange> changes,
                    JsonWriter& json, bool messages = false);
// Writes the members `source` and `reason` of an open object, as far as the change has them.
void write_source_and_reason(const api::StateChange& change, JsonWriter& json);

// Known scalars are always written. Ranges and sets are texts, such as `[31000-32000]`.
void write_resources(const Resources& resources, JsonWriter& json);
void write_resources(const Quantities& scalars, JsonWriter& json);
// Written in seconds with three decimals.
void write_time(std::string_view key, Time at, JsonWriter& json);
void write_version(JsonWriter& json);
void write_framework_settings(const FrameworkInfo& info, JsonWriter& json);
void write_agent_capabilities(JsonWriter& json);
// `reserved_resources` by role and `unreserved_resources`, both with this suffix. With `_full` they
// are as the API has them.
void write_reservations(const Resources& all, const std::string& suffix, JsonWriter& json);
void write_drain_config(const DrainTerms& terms, JsonWriter& json);
void write_fields(const api::JsonFields& fields, JsonWriter& json);
void write_attributes(const Attributes& attributes, JsonWriter& json);
void write_domain(std::string_view domain, JsonWriter& json);  // Nothing if it is unknown.

// The page /readyz.
[[nodiscard]] HttpResponse readiness(bool ready, const std::string& why_not);

}  // namespace meseta
