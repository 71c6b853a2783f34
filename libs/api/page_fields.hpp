// JsonFields are the members of an object on the pages of a daemon that the engine does not know:
// they are read from payloads, in the format of Mesos' pages.
//
//     task_fields(task)  ->  "name": "web", "labels": [{"key": "tier", "value": "1"}]
//
// Fields that are not set are left out, unless the comment says otherwise.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "engine/event/info.hpp"

namespace meseta::api {

struct JsonField {
  std::string_view name;  // Valid for ever.
  std::string json;
};
using JsonFields = std::vector<JsonField>;

// Always the `name`, and `labels`, `discovery`, `container`, `health_check` and `limits`.
[[nodiscard]] JsonFields task_fields(const TaskInfo& task);

// What filters and sums need of a task, without the cost of reading its whole description. The
// texts are parts of the task.
struct TaskNames {
  std::string_view name;
  std::string_view discovery;  // The name for discovery, and
  std::string_view version;    // its version.
  bool checked = false;        // It has a health check.
};
[[nodiscard]] TaskNames task_names(const TaskInfo& task);

// Always the `capabilities`, `hostname` and `webui_url`, and `labels`.
[[nodiscard]] JsonFields framework_fields(const FrameworkInfo& framework);

// `labels` and `container_status`. `known`: see StatusDetails.
[[nodiscard]] JsonFields status_fields(const Text& known);
[[nodiscard]] std::string status_message(const Text& known);
// Returns the name in the v1 API, also for a reason that only custom executors give.
[[nodiscard]] std::string reason_name(StatusReason reason);
// `known` with the reason and the message of a preemption.
[[nodiscard]] Text with_preemption(const Text& known, const PreemptionCause& cause);
// `known` with the beginning of this message.
[[nodiscard]] Text with_message(const Text& known, const Text& message);

// Always the `name`, `type` and `command`, and `labels`. The command is without its environment and
// its URIs, which can have secrets.
[[nodiscard]] JsonFields executor_fields(const ExecutorInfo& executor);

// A list of objects in the format of `Resource`. A resource with one reservation has it in the old
// form, too.
[[nodiscard]] std::string resources_json(const Resources& resources);
// The same with the role that each is allocated to.
[[nodiscard]] std::string resources_json(const std::map<Text, Resources>& by_role);

// Returns an object in the format of `AgentInfo`, with the resources that the reader may see.
[[nodiscard]] std::string agent_info_json(AgentId agent, const AgentInfo& info,
                                          const Resources& visible);

[[nodiscard]] std::string constraints_json(const OfferConstraints& constraints);

}  // namespace meseta::api
