#include "api/page_fields.hpp"

#include <google/protobuf/io/coded_stream.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <initializer_list>
#include <map>
#include <utility>

#include "api/codec/descriptions.hpp"
#include "api/codec/framework.hpp"
#include "api/json/json.hpp"
#include "engine/base/utf8.hpp"
#include "engine/resources/compact_json.hpp"

namespace meseta::api {

namespace {

namespace wire = mesos::v1;

// Skips the value of the protobuf field with this tag. Returns false if the input is truncated or
// malformed.
bool skip(google::protobuf::io::CodedInputStream& in, std::uint32_t tag) {
  constexpr std::uint32_t kTypeBits = 7;
  std::uint64_t number = 0;
  std::uint32_t size = 0;
  switch (tag & kTypeBits) {
    case 0:
      return in.ReadVarint64(&number);
    case 1:
      return in.Skip(8);
    case 2:
      return in.ReadVarint32(&size) && in.Skip(static_cast<int>(size));
    case 5:
      return in.Skip(4);
    default:
      return false;
  }
}

// Parses only the fields of `payload` with the given numbers. This is faster, because most of a
// task's payload is its command, which pages do not show.
template <class Message>
Message read_fields(const Text& payload, std::initializer_list<std::uint32_t> numbers) {
  const std::string_view all = payload.view();
  google::protobuf::io::CodedInputStream in(reinterpret_cast<const std::uint8_t*>(all.data()),
                                            static_cast<int>(all.size()));
  std::string kept;
  for (;;) {
    const auto begin = static_cast<std::size_t>(in.CurrentPosition());
    const std::uint32_t tag = in.ReadTag();
    if (tag == 0 || !skip(in, tag)) break;
    if (std::find(numbers.begin(), numbers.end(), tag >> 3U) == numbers.end()) continue;
    kept.append(all.substr(begin, static_cast<std::size_t>(in.CurrentPosition()) - begin));
  }
  Message message;
  static_cast<void>(message.ParsePartialFromString(kept));
  return message;
}

// Calls `visit(number, bytes)` for each length-delimited field, such as a string or a nested
// message.
template <class Visit>
void for_each_delimited_field(std::string_view all, Visit visit) {
  google::protobuf::io::CodedInputStream in(reinterpret_cast<const std::uint8_t*>(all.data()),
                                            static_cast<int>(all.size()));
  for (std::uint32_t tag = in.ReadTag(); tag != 0; tag = in.ReadTag()) {
    std::uint32_t size = 0;
    if ((tag & 7U) != 2) {
      if (!skip(in, tag)) return;
      continue;
    }
    if (!in.ReadVarint32(&size) || !in.Skip(static_cast<int>(size))) return;
    visit(static_cast<int>(tag >> 3U),
          all.substr(static_cast<std::size_t>(in.CurrentPosition()) - size, size));
  }
}

template <class Message>
void add_labels(const Message& from, JsonFields& to) {
  if (from.has_labels())
    to.push_back({"labels", json_array(from.labels().labels(), to_standard_json)});
}

// Returns the task's limits as JSON, such as `{"cpus": 2, "mem": "Infinity"}`.
std::string limits_json(const wire::TaskInfo& task) {
  // The map is sorted, so that the order is always the same.
  std::map<std::string, std::string> limits;
  for (const auto& [name, limit] : task.limits()) {
    const std::string scalar = to_standard_json(limit);  // This gives a text such as `{"value":2}`.
    const std::size_t begin = scalar.find(':') + 1;
    limits[name] = scalar.substr(begin, scalar.size() - begin - 1);
  }
  return json_object(limits);
}

// Returns the capabilities of a framework that did not subscribe through the Mesos API, and
// therefore has no payload.
std::string capabilities_json(const FrameworkInfo& info) {
  const Capabilities& known = info.capabilities;
  const std::array<std::pair<bool, const char*>, 6> all{
      {{info.partition_aware, "PARTITION_AWARE"},
       {known.revocable_resources, "REVOCABLE_RESOURCES"},
       {known.shared_resources, "SHARED_RESOURCES"},
       {known.gpu_resources, "GPU_RESOURCES"},
       {known.reservation_refinement, "RESERVATION_REFINEMENT"},
       {known.region_aware, "REGION_AWARE"}}};
  std::vector<std::string_view> names;
  for (const auto& [has, name] : all) {
    if (has) names.emplace_back(name);
  }
  return json_array(names, json_quoted);
}

std::string capabilities_json(const wire::FrameworkInfo& info) {
  return json_array(info.capabilities(), [](const auto& capability) {
    return json_quoted(wire::FrameworkInfo::Capability::Type_Name(capability.type()));
  });
}

}  // namespace

JsonFields task_fields(const TaskInfo& task) {
  using Task = wire::TaskInfo;
  const auto info =
      read_fields<Task>(task.payload, {Task::kNameFieldNumber, Task::kHealthCheckFieldNumber,
                                       Task::kContainerFieldNumber, Task::kLabelsFieldNumber,
                                       Task::kDiscoveryFieldNumber, Task::kLimitsFieldNumber});
  JsonFields fields{{"name", json_quoted(info.has_name() ? info.name() : task.name.str())}};
  add_labels(info, fields);
  if (info.has_discovery()) fields.push_back({"discovery", to_standard_json(info.discovery())});
  if (info.has_container()) {
    fields.push_back({"container", to_standard_json(without_logins(info.container()))});
  }
  if (info.has_health_check())
    fields.push_back({"health_check", to_standard_json(check_without_secrets(info))});
  if (!info.limits().empty()) fields.push_back({"limits", limits_json(info)});
  return fields;
}

TaskNames task_names(const TaskInfo& task) {
  TaskNames names{.name = task.name.view()};
  for_each_delimited_field(task.payload.view(), [&](int number, std::string_view bytes) {
    if (number == wire::TaskInfo::kNameFieldNumber) names.name = bytes;
    if (number == wire::TaskInfo::kHealthCheckFieldNumber) names.has_health_check = true;
    if (number != wire::TaskInfo::kDiscoveryFieldNumber) return;
    for_each_delimited_field(bytes, [&](int inner, std::string_view text) {
      if (inner == wire::DiscoveryInfo::kNameFieldNumber) names.discovery = text;
      if (inner == wire::DiscoveryInfo::kVersionFieldNumber) names.version = text;
    });
  });
  return names;
}

JsonFields framework_fields(const FrameworkInfo& framework) {
  wire::FrameworkInfo info;
  static_cast<void>(info.ParsePartialFromString(framework.payload.str()));
  JsonFields fields{{"capabilities", framework.payload.empty() ? capabilities_json(framework)
                                                               : capabilities_json(info)},
                    {"hostname", json_quoted(info.hostname())},
                    {"webui_url", json_quoted(info.webui_url())}};
  add_labels(info, fields);
  return fields;
}

JsonFields status_fields(const Text& known) {
  JsonFields fields;
  if (known.empty()) return fields;
  wire::TaskStatus status;
  static_cast<void>(status.ParsePartialFromString(known.str()));
  add_labels(status, fields);
  if (status.has_container_status()) {
    fields.push_back({"container_status", to_standard_json(status.container_status())});
  }
  return fields;
}

std::string status_message(const Text& known) {
  return read_fields<wire::TaskStatus>(known, {wire::TaskStatus::kMessageFieldNumber}).message();
}

std::string reason_name(StatusReason reason) {
  return wire::TaskStatus::Reason_Name(static_cast<wire::TaskStatus::Reason>(reason));
}

Text with_preemption(const Text& known, const PreemptionCause& cause) {
  wire::TaskStatus more;
  more.set_reason(wire::TaskStatus::REASON_CONTAINER_PREEMPTED);
  more.set_message(cause.message().str());
  return Text(known.str() + more.SerializePartialAsString());
}

Text with_message(const Text& known, const Text& message) {
  constexpr std::size_t kMessageSizeMax = 300;
  wire::TaskStatus more;
  more.set_message(std::string(whole_characters(message.view(), kMessageSizeMax)));
  return Text(known.str() + more.SerializePartialAsString());
}

JsonFields executor_fields(const ExecutorInfo& executor) {
  using Executor = wire::ExecutorInfo;
  const auto info = read_fields<Executor>(
      executor.payload,
      {Executor::kNameFieldNumber, Executor::kLabelsFieldNumber, Executor::kCommandFieldNumber});
  const wire::CommandInfo& command = info.command();
  JsonFields fields{
      {"name", json_quoted(info.name())},
      {"type", json_quoted(executor.custom ? "CUSTOM" : "DEFAULT")},
      {"command", json_object({{"shell", command.shell() ? "true" : "false"},
                               {"value", json_quoted(command.value())},
                               {"argv", json_array(command.arguments(), json_quoted)}})}};
  add_labels(info, fields);
  return fields;
}

std::string resources_json(const Resources& resources) {
  Repeated<wire::Resource> list;
  describe(resources, {}, list);
  return json_array(list, to_standard_json);
}

std::string resources_json(const std::map<Text, Resources>& by_role) {
  Repeated<wire::Resource> all;
  for (const auto& [role, resources] : by_role) {
    Repeated<wire::Resource> list;
    describe(resources, role, list);
    all.MergeFrom(list);
  }
  return json_array(all, to_standard_json);
}

std::string agent_info_json(AgentId agent, const AgentInfo& info, const Resources& visible) {
  wire::AgentInfo message;
  describe(agent, info, visible, message);
  return to_standard_json(message);
}

std::string constraints_json(const OfferConstraints& constraints) {
  wire::scheduler::OfferConstraints message;
  write(constraints, message);
  return to_standard_json(message);
}

}  // namespace meseta::api
