// A ConditionKind says what is wrong with a service, or what the service waits for. Programs decide
// by the kind of a condition, and only show its sentences.
//
// To add a kind, add an enumerator here and a row in condition.cpp. Then call note_wait() if the
// service cannot become complete meanwhile, or derive the condition in service_conditions.cpp.
// Every command, the metrics and the web page show it without a further change.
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

// An error needs a person. A wait usually ends by itself. With a warning the service runs, but not
// quite as it was asked to.
inline constexpr std::string_view kErrorSeverity = "error";
inline constexpr std::string_view kWaitSeverity = "wait";
inline constexpr std::string_view kWarningSeverity = "warning";

struct ConditionTraits {
  ConditionKind kind;
  std::string_view word;  // The name of the kind in JSON and in metrics.
  std::string_view severity;
  bool in_detail = true;  // False if commands print the condition on a line of its own.
};

// The rows are in the order of ConditionKind.
[[nodiscard]] std::span<const ConditionTraits> condition_traits();
[[nodiscard]] const ConditionTraits& traits_of(ConditionKind kind);

// Records why the service cannot become complete in this step. It keeps the first wait of a kind.
void note_wait(Service& service, Condition wait);
[[nodiscard]] bool has_condition(const std::vector<Condition>& conditions, ConditionKind kind);

[[nodiscard]] ConditionStatus status_of(Condition condition);
// Returns the first condition of this kind, or null.
[[nodiscard]] const ConditionStatus* find_condition(const ServiceStatus& service,
                                                    ConditionKind kind);
// Returns what is wrong, followed by the remedy if there is one.
[[nodiscard]] std::string to_string(const ConditionStatus& condition);

// A condition keeps its `since` if `before` has the same kind and subject. A new one gets `wall`.
void date_conditions(const std::vector<ConditionStatus>& before, Time wall,
                     std::vector<ConditionStatus>& conditions);

}  // namespace meseta::services
