#include "api/task_labels.hpp"

#include "api/codec/priorities.hpp"
#include "api/codec/resources.hpp"

namespace meseta::api {

namespace {

// Returns the labels in `payload`. `Info` is the payload's type: TaskInfo or ExecutorInfo.
template <class Info>
Labels labels_in(const Text& payload) {
  Info info;
  Labels labels;
  if (!info.ParsePartialFromString(payload.str())) return labels;
  for (const auto& label : info.labels().labels()) labels.emplace_back(label.key(), label.value());
  return labels;
}

template <class Change>
void change_payload(TaskInfo& task, Change change) {
  mesos::v1::TaskInfo info;
  static_cast<void>(info.ParsePartialFromString(task.payload.str()));
  change(info);
  task.payload = Text(info.SerializePartialAsString());
}

}  // namespace

Labels labels_of_task(const TaskInfo& task) { return labels_in<mesos::v1::TaskInfo>(task.payload); }

Labels labels_of_process(const TaskInfo& task) {
  return task.command ? labels_of_task(task) : labels_in<mesos::v1::ExecutorInfo>(task.payload);
}

void set_labels(TaskInfo& task, const Labels& labels) {
  Result<void> valid;
  change_payload(task, [&](mesos::v1::TaskInfo& info) {
    info.clear_labels();
    for (const auto& [key, value] : labels) {
      mesos::v1::Label& label = *info.mutable_labels()->add_labels();
      label.set_key(key);
      if (!value.empty()) label.set_value(value);
    }
    valid = read_priorities(info, task);
  });
  if (valid) return;
  task.resources = nullptr;
  task.payload = Text("invalid after a hook changed the task's labels: " + valid.error().message);
}

void set_resources(TaskInfo& task, const Resources& resources, bool refined) {
  task.resources = make_ref(resources);
  change_payload(task, [&](mesos::v1::TaskInfo& info) {
    info.clear_resources();
    write(resources, {.role = task.role, .refined = refined}, *info.mutable_resources());
  });
}

}  // namespace meseta::api
