#include "api/task_words.hpp"

#include <utility>

#include "api/v0/raw_fields.hpp"
#include "mesos/v1/mesos.pb.h"

namespace meseta::api {

namespace {

std::string command_line_in(std::string_view command) {
  using Info = mesos::v1::CommandInfo;
  const std::string_view value = v0::bytes_in(command, Info::kValueFieldNumber);
  std::string line(value);
  if (v0::raw_field(command, Info::kShellFieldNumber).integer != 0U) return line;
  bool first = true;
  v0::for_each_bytes(command, Info::kArgumentsFieldNumber, [&](std::string_view word) {
    // Skip the first argument if it only repeats the program, as argv[0] usually does. The
    // arguments for an image's entrypoint do not begin with the program.
    const bool repeats = word == value || word == value.substr(value.rfind('/') + 1);
    if (std::exchange(first, false) && repeats) return;
    line.append(line.empty() ? "" : " ").append(word);
  });
  return line;
}

Labels raw_labels_in(std::string_view labels) {
  using Label = mesos::v1::Label;
  Labels all;
  v0::for_each_bytes(labels, mesos::v1::Labels::kLabelsFieldNumber, [&](std::string_view label) {
    all.emplace_back(v0::bytes_in(label, Label::kKeyFieldNumber),
                     v0::bytes_in(label, Label::kValueFieldNumber));
  });
  return all;
}

}  // namespace

std::optional<TaskWords> task_words(const TaskInfo& task) {
  using Info = mesos::v1::TaskInfo;
  TaskWords words;
  std::string_view id;
  v0::for_each_raw(task.payload.view(), [&](const v0::RawField& field) {
    if (!field.bytes) return;
    if (field.number == Info::kNameFieldNumber) words.name = *field.bytes;
    if (field.number == Info::kTaskIdFieldNumber) id = *field.bytes;
    if (field.number == Info::kCommandFieldNumber) words.command = command_line_in(*field.bytes);
    if (field.number == Info::kLabelsFieldNumber) words.labels = raw_labels_in(*field.bytes);
    if (field.number == Info::kContainerFieldNumber) words.has_container = true;
  });
  if (v0::bytes_in(id, mesos::v1::TaskID::kValueFieldNumber) != task.name.view())
    return std::nullopt;
  if (!task.command && task.executor) {
    words.command = command_line_in(
        v0::bytes_in(task.executor->payload.view(), mesos::v1::ExecutorInfo::kCommandFieldNumber));
  }
  return words;
}

}  // namespace meseta::api
