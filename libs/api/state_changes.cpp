#include "api/state_changes.hpp"

#include <google/protobuf/io/coded_stream.h>
#include <google/protobuf/wire_format_lite.h>

#include <cmath>
#include <cstdint>
#include <string>
#include <utility>

#include "api/earlier_changes.hpp"
#include "api/page_fields.hpp"
#include "mesos/v1/mesos.pb.h"

namespace meseta::api {

namespace {

namespace wire = mesos::v1;

// The number of the extra TaskInfo field that holds the state changes, each as a TaskStatus
// message.
constexpr int kChangesField = 50'001;
constexpr int kEarlierField = 50'011;
// Microseconds per second. A protobuf timestamp is not more precise than a microsecond.
constexpr double kMicrosPerSecond = 1e6;

std::string write_change(const StateChange& change) {
  wire::TaskStatus status;
  static_cast<void>(status.ParsePartialFromString(change.partial_status.str()));
  status.set_state(static_cast<wire::TaskState>(change.state));
  status.set_timestamp(static_cast<double>(change.at.ns) / 1e9);
  if (change.healthy) status.set_healthy(*change.healthy);
  if (change.source) status.set_source(static_cast<wire::TaskStatus::Source>(*change.source));
  if (change.reason != StatusReason::None)
    status.set_reason(static_cast<wire::TaskStatus::Reason>(change.reason));
  return status.SerializePartialAsString();
}

std::optional<StateChange> read(std::string_view text) {
  wire::TaskStatus status;
  const bool parsed = status.ParsePartialFromArray(text.data(), static_cast<int>(text.size()));
  if (!parsed || !status.has_state()) return std::nullopt;
  const auto micros =
      static_cast<std::int64_t>(std::llround(status.timestamp() * kMicrosPerSecond));
  StateChange change{.state = static_cast<TaskState>(status.state()),
                     .at = Time{microseconds(micros).ns},
                     .healthy = std::nullopt,
                     .partial_status = Text(text)};
  if (status.has_healthy()) change.healthy = status.healthy();
  if (status.has_source()) change.source = static_cast<StatusSource>(status.source());
  if (status.has_reason()) change.reason = static_cast<StatusReason>(status.reason());
  return change;
}

Text with_field(int number, const Text& payload, const std::vector<StateChange>& changes) {
  wire::TaskInfo more;
  auto& fields = *wire::TaskInfo::GetReflection()->MutableUnknownFields(&more);
  for (const StateChange& change : changes) fields.AddLengthDelimited(number, write_change(change));
  return Text(payload.str() + more.SerializePartialAsString());
}

// Returns the state changes in the field `number` of `payload`. The other fields are skipped
// without parsing, because a new leader calls this for every task.
std::vector<StateChange> changes_in_field(int number, const Text& payload) {
  using Format = google::protobuf::internal::WireFormatLite;
  google::protobuf::io::CodedInputStream input(
      reinterpret_cast<const std::uint8_t*>(payload.view().data()),
      static_cast<int>(payload.size()));
  std::vector<StateChange> changes;
  std::string bytes;
  while (const std::uint32_t tag = input.ReadTag()) {
    const bool wanted = tag == Format::MakeTag(number, Format::WIRETYPE_LENGTH_DELIMITED);
    if (!(wanted ? Format::ReadBytes(&input, &bytes) : Format::SkipField(&input, tag))) break;
    if (auto change = wanted ? read(bytes) : std::nullopt) changes.push_back(*std::move(change));
  }
  return changes;
}

}  // namespace

StateChange change_of(const StatusUpdate& status) {
  StateChange change{.state = status.state,
                     .at = status.timestamp,
                     .healthy = status.details ? status.details->healthy : std::nullopt,
                     .partial_status = status.details ? status.details->known : Text(),
                     .source = status.source,
                     .reason = status.reason};
  if (is_terminal(status.state) && status.state != TaskState::Finished && !status.message.empty())
    change.partial_status = with_message(change.partial_status, status.message);
  return change;
}

Text with_changes(const Text& payload, const std::vector<StateChange>& changes) {
  return with_field(kChangesField, payload, changes);
}

std::vector<StateChange> changes_in(const Text& payload) {
  return changes_in_field(kChangesField, payload);
}

Text with_earlier_changes(const Text& payload, const std::vector<StateChange>& changes) {
  return with_field(kEarlierField, payload, changes);
}

std::vector<StateChange> earlier_changes_in(const Text& payload) {
  return changes_in_field(kEarlierField, payload);
}

}  // namespace meseta::api
