#include "services/report/condition.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace meseta::services {

namespace {

constexpr auto kConditionTraits = std::to_array<ConditionTraits>({
    {ConditionKind::NoAbleAgent, "no_able_agent", kErrorSeverity},
    {ConditionKind::NoMatchingAgent, "no_matching_agent", kWarningSeverity},
    {ConditionKind::NoRoom, "no_room", kErrorSeverity},
    {ConditionKind::Quota, "quota", kErrorSeverity},
    {ConditionKind::NoAddresses, "no_addresses", kErrorSeverity},
    {ConditionKind::Failure, "failure", kErrorSeverity},
    {ConditionKind::CheckFailed, "check_failed", kErrorSeverity},
    {ConditionKind::Suspect, "suspect", kErrorSeverity},
    {ConditionKind::WrongVolume, "wrong_volume", kErrorSeverity},
    {ConditionKind::VolumeNotGrown, "volume_not_grown", kErrorSeverity},
    {ConditionKind::Held, "held", kWaitSeverity},
    {ConditionKind::Dependency, "dependency", kWaitSeverity},
    {ConditionKind::Promotion, "promotion", kWaitSeverity},
    {ConditionKind::CheckPending, "check_pending", kWaitSeverity},
    {ConditionKind::Peer, "peer", kWaitSeverity},
    {ConditionKind::Move, "move", kWaitSeverity},
    {ConditionKind::AgentAway, "agent_away", kWaitSeverity},
    {ConditionKind::AgentSearch, "agent_search", kWaitSeverity},
    {ConditionKind::AgentRoom, "agent_room", kWaitSeverity},
    {ConditionKind::Volume, "volume", kWaitSeverity},
    {ConditionKind::Transfer, "transfer", kWaitSeverity},
    {ConditionKind::Paths, "paths", kWaitSeverity},
    {ConditionKind::Pull, "pull", kWaitSeverity},
    {ConditionKind::Publication, "publication", kWaitSeverity},
    {ConditionKind::StopOrder, "stop_order", kWaitSeverity},
    {ConditionKind::UnknownInstance, "unknown_instance", kWaitSeverity},
    {ConditionKind::NextRun, "next_run", kWaitSeverity},
    {ConditionKind::Adopted, "adopted", kWarningSeverity},
    {ConditionKind::OldImage, "old_image", kWarningSeverity},
    {ConditionKind::Preempted, "preempted", kWarningSeverity},
    {ConditionKind::MissedRun, "missed_run", kWarningSeverity},
    {ConditionKind::Unconfirmed, "unconfirmed", kWarningSeverity},
    {ConditionKind::NotEnforced, "not_enforced", kWarningSeverity, false},
    {ConditionKind::FieldIgnored, "field_ignored", kWarningSeverity, false},
    {ConditionKind::NoEffect, "no_effect", kWarningSeverity, false},
    {ConditionKind::MayNotWork, "may_not_work", kWarningSeverity, false},
    {ConditionKind::Notice, "notice", kWarningSeverity, false},
});

constexpr bool has_a_row_for_each_kind() {
  for (std::size_t i = 0; i < kConditionTraits.size(); ++i) {
    if (static_cast<std::size_t>(kConditionTraits.at(i).kind) != i) return false;
  }
  return kConditionTraits.back().kind == ConditionKind::Notice;
}
static_assert(has_a_row_for_each_kind());

}  // namespace

std::span<const ConditionTraits> condition_traits() { return kConditionTraits; }

const ConditionTraits& traits_of(ConditionKind kind) {
  return kConditionTraits.at(static_cast<std::size_t>(kind));
}

void note_wait(Service& service, Condition wait) {
  if (!has_condition(service.waits, wait.kind)) service.waits.push_back(std::move(wait));
}

bool has_condition(const std::vector<Condition>& conditions, ConditionKind kind) {
  return std::ranges::find(conditions, kind, &Condition::kind) != conditions.end();
}

ConditionStatus status_of(Condition condition) {
  const ConditionTraits& traits = traits_of(condition.kind);
  return {.kind = std::string(traits.name),
          .severity = std::string(traits.severity),
          .subject = std::move(condition.subject),
          .what = std::move(condition.what),
          .remedy = std::move(condition.remedy),
          .in_detail = traits.in_detail};
}

const ConditionStatus* find_condition(const ServiceStatus& service, ConditionKind kind) {
  const auto found =
      std::ranges::find(service.conditions, traits_of(kind).name, &ConditionStatus::kind);
  return found == service.conditions.end() ? nullptr : &*found;
}

std::string to_string(const ConditionStatus& condition) {
  return condition.remedy.empty() ? condition.what : condition.what + "; " + condition.remedy;
}

void set_condition_times(const std::vector<ConditionStatus>& before, Time wall,
                         std::vector<ConditionStatus>& conditions) {
  for (ConditionStatus& one : conditions) {
    const auto earlier = std::ranges::find_if(before, [&](const ConditionStatus& other) {
      return other.kind == one.kind && other.subject == one.subject;
    });
    one.since = earlier == before.end() ? wall : earlier->since;
  }
}

}  // namespace meseta::services
