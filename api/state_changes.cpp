#include "api/state_changes.hpp"

#include <cmath>
#include <cstdint>
#include <string>
#include <utility>

#include "mesos/v1/mesos.pb.h"

namespace meseta::api {

namespace {

namespace wire = mesos::v1;

constexpr int kField = 50'001;   // Messages of type TaskStatus.
constexpr double kMicros = 1e6;  // In a second. A timestamp is not more exact.

std::string write_change(const StateChange& change) {
  wire::TaskStatus status;
  static_cast<void>(status.ParsePartialFromString(change.known.str()));
  status.set_state(static_cast<wire::TaskState>(change.state));
  status.set_timestamp(static_cast<double>(change.at.ns) / 1e9);
  if (change.healthy) status.set_healthy(*change.healthy);
  return status.SerializePartialAsString();
}

std::optional<StateChange> read(std::string_view text) {
  wire::TaskStatus status;
  const bool parsed = status.ParsePartialFromArray(text.data(), static_cast<int>(text.size()));
  if (!parsed || !status.has_state()) return std::nullopt;
  const auto micros = static_cast<std::int64_t>(std::llround(status.timestamp() * kMicros));
  StateChange change{.state = static_cast<TaskState>(status.state()),
                     .at = Time{microseconds(micros).ns},
                     .healthy = std::nullopt,
                     .known = Text(text)};
  if (status.has_healthy()) change.healthy = status.healthy();
  return change;
}

}  // namespace

Text with_changes(const Text& payload, const std::vector<StateChange>& changes) {
  wire::TaskInfo more;
  auto& fields = *wire::TaskInfo::GetReflection()->MutableUnknownFields(&more);
  for (const StateChange& change : changes) fields.AddLengthDelimited(kField, write_change(change));
  return Text(payload.str() + more.SerializePartialAsString());
}

std::vector<StateChange> changes_in(const Text& payload) {
  wire::TaskInfo task;
  static_cast<void>(task.ParsePartialFromString(payload.str()));
  const auto& fields = wire::TaskInfo::GetReflection()->GetUnknownFields(task);
  std::vector<StateChange> changes;
  for (int i = 0; i < fields.field_count(); ++i) {
    const auto& field = fields.field(i);
    if (field.number() != kField ||
        field.type() != google::protobuf::UnknownField::TYPE_LENGTH_DELIMITED) {
      continue;
    }
    if (auto change = read(field.length_delimited())) changes.push_back(*std::move(change));
  }
  return changes;
}

}  // namespace meseta::api
