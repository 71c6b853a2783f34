#include "api/team_view.hpp"

#include <algorithm>
#include <array>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "mesos/v1/mesos.pb.h"

namespace meseta::api {

namespace {

using google::protobuf::FieldDescriptor;
using ShownFields = std::span<const std::string_view>;

// The paths of the fields that other teams may see. docs/reference/accounts.md repeats these lists.
constexpr auto kShownTaskFields = std::to_array<std::string_view>({
    "name",
    "labels.labels.key",
    "labels.labels.value",
    "limits.key",
    "limits.value.value",
    "container.type",
    "health_check.type",
    "kill_policy.grace_period.nanoseconds",
    "discovery.visibility",
    "discovery.name",
    "discovery.version",
    "discovery.ports.ports.number",
    "discovery.ports.ports.name",
    "discovery.ports.ports.protocol",
});
constexpr auto kShownStatusFields = std::to_array<std::string_view>({
    "state",
    "source",
    "reason",
    "healthy",
    "timestamp",
    "executor_id.value",
    "container_status.container_id.value",
    "container_status.container_id.parent.value",
    "container_status.executor_pid",
    "container_status.network_infos.ip_addresses.protocol",
    "container_status.network_infos.ip_addresses.ip_address",
});
constexpr auto kShownFrameworkFields = std::to_array<std::string_view>({
    "name",
    "user",
    "principal",
    "role",
    "roles",
    "checkpoint",
    "failover_timeout",
    "priority",
    "capabilities.type",
});
// The labels with the prefix `meseta.` whose values other teams may see. The other labels with that
// prefix are hidden, because they hold container settings such as paths.
constexpr auto kShownOwnLabels = std::to_array<std::string_view>({
    "meseta.priority",
    "meseta.away_group",
    "meseta.away_max",
    "meseta.private_address",
    "meseta.confined",
});

void blank_field(google::protobuf::Message& message, const FieldDescriptor* field) {
  const google::protobuf::Reflection& all = *message.GetReflection();
  const FieldDescriptor::CppType type = field->cpp_type();
  if (field->is_repeated() && type == FieldDescriptor::CPPTYPE_STRING) {
    for (int i = 0; i < all.FieldSize(message, field); ++i)
      all.SetRepeatedString(&message, field, i, "");
    return;
  }
  if (field->is_repeated()) return all.ClearField(&message, field);
  switch (type) {
    case FieldDescriptor::CPPTYPE_STRING:
      return all.SetString(&message, field, "");
    case FieldDescriptor::CPPTYPE_BOOL:
      return all.SetBool(&message, field, false);
    case FieldDescriptor::CPPTYPE_INT32:
      return all.SetInt32(&message, field, 0);
    case FieldDescriptor::CPPTYPE_UINT32:
      return all.SetUInt32(&message, field, 0);
    case FieldDescriptor::CPPTYPE_INT64:
      return all.SetInt64(&message, field, 0);
    case FieldDescriptor::CPPTYPE_UINT64:
      return all.SetUInt64(&message, field, 0);
    case FieldDescriptor::CPPTYPE_DOUBLE:
      return all.SetDouble(&message, field, 0);
    default:
      // Clear the field, because an enum has no empty value. Keep a required field, because clients
      // could not parse the message without it.
      if (!field->is_required()) all.ClearField(&message, field);
  }
}

void hide_unlisted(google::protobuf::Message& message, const std::string& prefix,
                   ShownFields shown) {
  const google::protobuf::Reflection& all = *message.GetReflection();
  all.MutableUnknownFields(&message)->Clear();
  std::vector<const FieldDescriptor*> fields;
  all.ListFields(message, &fields);
  for (const FieldDescriptor* const field : fields) {
    const std::string path = prefix + std::string(field->name());
    if (field->cpp_type() != FieldDescriptor::CPPTYPE_MESSAGE) {
      if (std::ranges::count(shown, path) == 0) blank_field(message, field);
    } else if (field->is_repeated()) {
      for (int i = 0; i < all.FieldSize(message, field); ++i)
        hide_unlisted(*all.MutableRepeatedMessage(&message, field, i), path + ".", shown);
    } else {
      hide_unlisted(*all.MutableMessage(&message, field), path + ".", shown);
    }
  }
}

// Parses `payload` and hides all fields that are not in `shown`. Returns an empty message if the
// payload cannot be parsed.
template <class Message>
Message visible_part(const Text& payload, ShownFields shown) {
  Message message;
  if (!message.ParsePartialFromString(payload.str())) message.Clear();
  hide_unlisted(message, "", shown);
  return message;
}

std::vector<Label> emptied_labels(const std::vector<Label>& labels) {
  std::vector<Label> empty;
  empty.reserve(labels.size());
  for (const Label& label : labels)
    empty.push_back({Text(), label.value ? std::optional(Text()) : std::nullopt});
  return empty;
}

Ref<Resources> visible_resources(const Ref<Resources>& resources) {
  if (!resources || resources->simple()) return resources;
  Resources shown;
  resources->for_each([&](const Resource& one) { shown.add(resource_for_other_teams(one)); });
  return make_ref(std::move(shown));
}

}  // namespace

TaskInfo task_for_other_teams(const TaskInfo& task) {
  auto given = visible_part<mesos::v1::TaskInfo>(task.payload, kShownTaskFields);
  if (given.has_labels()) {
    for (mesos::v1::Label& label : *given.mutable_labels()->mutable_labels()) {
      if (label.key().starts_with("meseta.") &&
          std::ranges::count(kShownOwnLabels, label.key()) == 0)
        label.set_value("");
    }
  }
  return {.name = task.name,
          .agent = task.agent,
          .resources = visible_resources(task.resources),
          .role = task.role,
          .user = task.user,
          .executor = task.executor ? make_ref(ExecutorInfo{.name = task.executor->name}) : nullptr,
          .command = task.command,
          .payload = Text(given.SerializePartialAsString()),
          .priority = task.priority};
}

FrameworkInfo framework_for_other_teams(const FrameworkInfo& framework) {
  const auto given =
      visible_part<mesos::v1::FrameworkInfo>(framework.payload, kShownFrameworkFields);
  return {.name = framework.name,
          .user = framework.user,
          .principal = framework.principal,
          .roles = framework.roles,
          .failover_timeout = framework.failover_timeout,
          .checkpoint = framework.checkpoint,
          .partition_aware = framework.partition_aware,
          .capabilities = framework.capabilities,
          .payload = Text(given.SerializePartialAsString()),
          .id = framework.id,
          .priority = framework.priority};
}

Text status_for_other_teams(const Text& known) {
  return Text(
      visible_part<mesos::v1::TaskStatus>(known, kShownStatusFields).SerializePartialAsString());
}

StatusUpdate update_for_other_teams(const StatusUpdate& status) {
  const StatusDetails all = status.details ? *status.details : StatusDetails();
  auto known = visible_part<mesos::v1::TaskStatus>(all.known, kShownStatusFields);
  if (!status.message.empty()) known.set_message("");
  if (!all.data.empty()) known.set_data("");
  return {.framework = status.framework,
          .agent = status.agent,
          .task = status.task,
          .uuid = status.uuid,
          .timestamp = status.timestamp,
          .state = status.state,
          .latest_state = status.latest_state,
          .source = status.source,
          .reason = status.reason,
          .details = make_ref(StatusDetails{.known = Text(known.SerializePartialAsString()),
                                            .healthy = all.healthy,
                                            .check = all.check})};
}

Resource resource_for_other_teams(const Resource& resource) {
  Resource shown{.name = resource.name,
                 .kind = resource.kind,
                 .revocable = resource.revocable,
                 .shared = resource.shared,
                 .uses = resource.uses,
                 .scalar = resource.scalar,
                 .ranges = resource.ranges,
                 .set = resource.set,
                 .cards = resource.cards,
                 .provider = resource.provider};
  if (resource.reserved()) {
    ReservationStack stack;
    for (const Reservation& one : *resource.reservations)
      stack.push_back({one.type, one.role, one.principal, emptied_labels(one.labels)});
    shown.reservations = make_ref(std::move(stack));
  }
  if (const Ref<Disk>& disk = resource.disk) {
    // The fields that describe the disk are shown, because only an agent sets them. The container
    // path is shown because released programs cannot parse a volume without it.
    shown.disk = make_ref(Disk{.source = disk->source,
                               .root = disk->root,
                               .source_id = disk->source_id,
                               .profile = disk->profile,
                               .vendor = disk->vendor,
                               .metadata = disk->metadata,
                               .persistence_id = disk->persistence_id,
                               .persistence_principal = disk->persistence_principal,
                               .container_path = disk->container_path});
  }
  return shown;
}

}  // namespace meseta::api
