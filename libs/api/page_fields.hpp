// JsonFields are the JSON members that a daemon's HTTP pages show, but that the engine does not
// model. They are read from payloads, and have the same format as on the pages of Mesos.
//
//     task_fields(task)  ->  "name": "web", "labels": [{"key": "tier", "value": "1"}]
//
// Fields that are not set are left out, unless a function's comment says that they are always
// present.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "engine/event/info.hpp"

namespace meseta::api {

struct JsonField {
  std::string_view name;  // The member's name. It refers to a string literal, so it never dangles.
  std::string json;
};
using JsonFields = std::vector<JsonField>;

// Returns a task's `name`, which is always present, and its `labels`, `discovery`, `container`,
// `health_check` and `limits`.
[[nodiscard]] JsonFields task_fields(const TaskInfo& task);

// The few fields of a task that filters and summaries need. Reading them is cheaper than parsing
// the whole task. The string views point into the task.
struct TaskNames {
  std::string_view name;
  std::string_view discovery;     // The name in the task's DiscoveryInfo.
  std::string_view version;       // The version in the task's DiscoveryInfo.
  bool has_health_check = false;  // True if the task has a health check.
};
[[nodiscard]] TaskNames task_names(const TaskInfo& task);

// Returns a framework's `capabilities`, `hostname` and `webui_url`, which are always present, and
// its `labels`.
[[nodiscard]] JsonFields framework_fields(const FrameworkInfo& framework);

// Returns the `labels` and `container_status` of `known`, a serialized partial TaskStatus (see
// StatusDetails).
[[nodiscard]] JsonFields status_fields(const Text& known);
[[nodiscard]] std::string status_message(const Text& known);
// Returns the name of `reason` in the v1 API. This also works for reasons that only custom
// executors use.
[[nodiscard]] std::string reason_name(StatusReason reason);
// Returns the serialized TaskStatus `known`, with its reason and message set to describe the
// preemption.
[[nodiscard]] Text with_preemption(const Text& known, const PreemptionCause& cause);
// Returns the serialized TaskStatus `known`, with its message set to at most the first 300 bytes of
// `message`.
[[nodiscard]] Text with_message(const Text& known, const Text& message);

// Returns an executor's `name`, `type` and `command`, which are always present, and its `labels`.
// The command's environment and URIs are left out, because they can contain secrets.
[[nodiscard]] JsonFields executor_fields(const ExecutorInfo& executor);

// Returns a JSON array of `Resource` objects. A resource with exactly one reservation also shows
// that reservation in the older, unrefined format.
[[nodiscard]] std::string resources_json(const Resources& resources);
// Returns a JSON array of `Resource` objects, each with the role that it is allocated to.
[[nodiscard]] std::string resources_json(const std::map<Text, Resources>& by_role);

// Returns an `AgentInfo` as JSON. It lists only the resources in `visible`, which the requesting
// client may see.
[[nodiscard]] std::string agent_info_json(AgentId agent, const AgentInfo& info,
                                          const Resources& visible);

[[nodiscard]] std::string constraints_json(const OfferConstraints& constraints);

}  // namespace meseta::api
