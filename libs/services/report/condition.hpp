// A ConditionKind says what is wrong with a service, or what the service is waiting for. Programs
// make decisions only from the kind of a condition. Its text is only shown to users.
//
// To add a kind, add an enumerator here and a row in condition.cpp. Then call note_wait() if the
// service cannot become complete while the condition holds, or derive the condition in
// service_conditions.cpp. All commands, the metrics and the web page show the new kind without
// further changes.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "services/status.hpp"

namespace meseta::services {

enum class ConditionKind : std::uint8_t {
  NoAbleAgent,
  NoMatchingAgent,
  NoRoom,
  Quota,
  NoAddresses,
  Failure,
  CheckFailed,
  Suspect,
  WrongVolume,
  VolumeNotGrown,
  Held,
  Dependency,
  Promotion,
  CheckPending,
  Peer,
  Move,
  AgentAway,
  AgentSearch,
  AgentRoom,
  Volume,
  Transfer,
  Paths,
  Pull,
  Publication,
  StopOrder,
  UnknownInstance,
  NextRun,
  Adopted,
  OldImage,
  Preempted,
  MissedRun,
  Unconfirmed,
  NotEnforced,
  FieldIgnored,
  NoEffect,
  MayNotWork,
  Notice,
};

// The severities of conditions. An error needs a person to act. A wait usually ends by itself. A
// warning means that the service runs, but not exactly as requested.
inline constexpr std::string_view kErrorSeverity = "error";
inline constexpr std::string_view kWaitSeverity = "wait";
inline constexpr std::string_view kWarningSeverity = "warning";

struct ConditionTraits {
  ConditionKind kind;
  std::string_view name;  // The name of the kind in JSON and in metrics.
  std::string_view severity;
  // True if the condition is included in ServiceStatus::detail. False if commands print it on a
  // separate line.
  bool in_detail = true;
};

// Returns the traits of all kinds of conditions, in the order of the enum ConditionKind.
[[nodiscard]] std::span<const ConditionTraits> condition_traits();
[[nodiscard]] const ConditionTraits& traits_of(ConditionKind kind);

// Records why the service cannot become complete in this step. If a wait of the same kind has
// already been recorded, the call has no effect.
void note_wait(Service& service, Condition wait);
[[nodiscard]] bool has_condition(const std::vector<Condition>& conditions, ConditionKind kind);

[[nodiscard]] ConditionStatus status_of(Condition condition);
// Returns the first condition of this kind, or null.
[[nodiscard]] const ConditionStatus* find_condition(const ServiceStatus& service,
                                                    ConditionKind kind);
// Returns the text that says what is wrong, followed by the remedy if there is one.
[[nodiscard]] std::string to_string(const ConditionStatus& condition);

// Sets `since` in each of `conditions`. A condition with the same kind and subject as a condition
// in `before` keeps that earlier time. A new condition gets the time `wall`.
void set_condition_times(const std::vector<ConditionStatus>& before, Time wall,
                         std::vector<ConditionStatus>& conditions);

}  // namespace meseta::services
