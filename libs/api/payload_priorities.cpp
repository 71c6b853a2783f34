#include "api/payload_priorities.hpp"

#include <map>
#include <string_view>
#include <utility>
#include <variant>

#include "api/codec/priorities.hpp"

namespace meseta::api {

namespace {

// Returns false if the payload certainly has no priority, so that most payloads need not be parsed.
// Searches for the prefix of Meseta's labels and for the protobuf tags of the fields 1000 and 1001.
bool may_hold_priorities(const Text& payload) {
  const auto has = [&](std::string_view part) {
    return payload.view().find(part) != std::string_view::npos;
  };
  return has("meseta.") || has("\xC0\x3E") || has("\xCA\x3E");
}

void restore_task_priorities(Ref<TaskInfo>& task) {
  if (!task || task->priority || task->away || !may_hold_priorities(task->payload)) return;
  mesos::v1::TaskInfo given;
  if (!given.ParsePartialFromString(task->payload.str())) return;
  // The `priority` field may have been added from the task's shape, and then overrides a priority
  // label. So the labels are read without the field.
  const auto field = given.has_priority() ? std::optional(given.priority()) : std::nullopt;
  given.clear_priority();
  TaskInfo info = *task;
  if (!read_priorities(given, info) || !validate_priority("priority", field)) return;
  if (field) info.priority = field;
  task = make_ref(std::move(info));
}

Ref<FrameworkInfo> with_restored_priority(const Ref<FrameworkInfo>& framework) {
  if (!framework || framework->priority || !may_hold_priorities(framework->payload))
    return framework;
  mesos::v1::FrameworkInfo given;
  if (!given.ParsePartialFromString(framework->payload.str())) return framework;
  FrameworkInfo info = *framework;
  info.priority = priority_of(given).value_or(std::nullopt);
  return make_ref(std::move(info));
}

}  // namespace

void keep_priority_in_payload(Ref<TaskInfo>& task) {
  const std::optional<Priority> priority = task->priority;
  if (!priority) return;
  mesos::v1::TaskInfo more;
  more.set_priority(*priority);
  TaskInfo info = *task;
  info.payload = Text(info.payload.str() + more.SerializePartialAsString());
  task = make_ref(std::move(info));
}

void restore_priorities(RegisterAgent& message) {
  std::map<FrameworkId, Ref<FrameworkInfo>> owners;
  const auto restore_owner = [&](auto& owned) {
    Ref<FrameworkInfo>& owner = owners[owned.framework];
    if (!owner) owner = with_restored_priority(owned.owner);
    owned.owner = owner;
  };
  for (RegisterAgent::Running& running : message.tasks) {
    restore_task_priorities(running.task);
    restore_owner(running);
  }
  for (RegisterAgent::Hosted& hosted : message.executors) restore_owner(hosted);
}

void restore_priorities(std::vector<Record>& registry) {
  for (Record& record : registry) {
    if (auto* const admitted = std::get_if<FrameworkAdmitted>(&record))
      admitted->info = with_restored_priority(admitted->info);
  }
}

}  // namespace meseta::api
