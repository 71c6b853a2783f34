#include "model/scenario/external_kinds.hpp"

#include <initializer_list>
#include <iterator>

#include "engine/base/check.hpp"
#include "engine/base/number_text.hpp"
#include "model/scenario/fault_size.hpp"

namespace meseta {

namespace {

using On = FaultTrigger::On;

constexpr std::uint32_t time_or(std::initializer_list<On> triggers) {
  std::uint32_t bits = 1U << static_cast<unsigned>(On::Time);
  for (const On on : triggers) bits |= 1U << static_cast<unsigned>(on);
  return bits;
}

constexpr std::uint32_t kAnyTrigger = ~0U;
constexpr std::uint32_t kCallTriggers = time_or(
    {On::Accept, On::Decline, On::Acknowledge, On::Kill, On::Reconcile, On::Revive, On::Suppress});

constexpr ExternalKind kExternalKinds[] = {
    {ExternalFault::Kind::LoseCall, "lose_call",
     "The call is answered with 202, but has no effect.", "All such calls are lost for that time.",
     kCallTriggers},
    {ExternalFault::Kind::LoseAnswer, "lose_answer",
     "The call takes effect, but the framework gets no answer.",
     "All such answers are lost for that time.", kCallTriggers | time_or({On::Subscribe})},
    {ExternalFault::Kind::BreakStream, "break_stream", "The event stream breaks.",
     "No subscription reaches the master for that time.", kAnyTrigger},
    {ExternalFault::Kind::SilenceStream, "silence_stream",
     "The stream stays open, but delivers no more events or heartbeats.",
     "The stream breaks after that time.", kAnyTrigger},
    {ExternalFault::Kind::RepeatUpdate, "repeat_update",
     "An update that must be acknowledged arrives twice.",
     "All such updates arrive twice for that time.", time_or({On::Update})},
    {ExternalFault::Kind::RescindOffer, "rescind_offer",
     "The offers of an ACCEPT are rescinded just before it arrives.",
     "During that time, every ACCEPT arrives too late.", time_or({On::Accept})},
    {ExternalFault::Kind::NewLeader, "new_leader",
     "The leading master stops, and a new leader is elected.",
     "The former leader stays down for that time.", kAnyTrigger},
    {ExternalFault::Kind::KillFramework, "kill_framework",
     "The command that `meseta check` runs gets SIGKILL, and is started again.",
     "The command is started again after that time.", kAnyTrigger},
    {ExternalFault::Kind::Redirect, "redirect",
     "A new leader listens on a different port, and the former port redirects to it.",
     "The leader returns to the former port after that time.", kAnyTrigger},
    {ExternalFault::Kind::RefuseLaunch, "refuse_launch",
     "The tasks of an ACCEPT get TASK_ERROR, as if the authorizer had failed.",
     "All launches are refused for that time.", time_or({On::Accept})},
};

constexpr std::string_view kTriggerNames[] = {
    "",          "SUBSCRIBE", "ACCEPT",   "DECLINE", "ACKNOWLEDGE", "KILL",
    "RECONCILE", "REVIVE",    "SUPPRESS", "OFFERS",  "UPDATE"};
static_assert(std::size(kTriggerNames) == static_cast<std::size_t>(On::Update) + 1);

std::string as_ordinal(std::uint32_t number) {
  constexpr const char* kEndings[] = {"th", "st", "nd", "rd"};
  const bool regular = number % 10 > 3 || number / 10 % 10 == 1;
  return std::to_string(number) + kEndings[regular ? 0 : number % 10];
}

std::string target_description(const ExternalFault& fault) {
  const FaultSpec& spec = fault.cluster;
  if (fault.targets_framework_agent) return "its agent";
  if (!spec.domain.empty()) return "domain " + spec.domain;
  if (!spec.framework.empty()) return "framework " + spec.framework;
  if (spec.master == FaultSpec::kLeader) return "the leader";
  if (spec.master == FaultSpec::kAllMasters) return "all masters";
  return spec.master.empty() ? spec.agents : "master " + spec.master;
}

}  // namespace

std::span<const ExternalKind> external_kinds() { return kExternalKinds; }

const ExternalKind& external_kind(ExternalFault::Kind kind) {
  const std::size_t place = static_cast<std::size_t>(kind) - 1;
  CHECK(place < std::size(kExternalKinds) && kExternalKinds[place].kind == kind);
  return kExternalKinds[place];
}

const ExternalKind* find_external_kind(std::string_view name) {
  for (const ExternalKind& kind : kExternalKinds) {
    if (kind.name == name) return &kind;
  }
  return nullptr;
}

std::string_view kind_name(const ExternalFault& fault) {
  return fault.kind == ExternalFault::Kind::OfCluster ? fault_kind(fault.cluster.kind).name
                                                      : external_kind(fault.kind).name;
}

std::span<const std::string_view> trigger_names() { return std::span(kTriggerNames).subspan(1); }

std::string_view trigger_name(On on) { return kTriggerNames[static_cast<std::size_t>(on)]; }

std::optional<On> find_trigger(std::string_view name) {
  for (std::size_t i = 1; i < std::size(kTriggerNames); ++i) {
    if (kTriggerNames[i] == name) return static_cast<On>(i);
  }
  return std::nullopt;
}

std::string describe_fault(const ExternalFault& fault) {
  std::string words(kind_name(fault));
  if (fault.kind == ExternalFault::Kind::OfCluster) {
    const std::string size = print_fault_size(fault_kind(fault.cluster.kind), fault.cluster.size);
    words += (size.empty() ? "" : " (" + size + ")") + " of " + target_description(fault);
  }
  if (fault.heal) words += " for " + print_duration(fault.heal->ns);
  const FaultTrigger& trigger = fault.trigger;
  const bool delayed = trigger.delay > Duration{};
  if (trigger.on == On::Time) {
    return delayed ? words + " at " + print_duration(trigger.delay.ns) : words;
  }
  return words + (delayed ? ", " + print_duration(trigger.delay.ns) + " after its " : " at its ") +
         as_ordinal(trigger.number) + " " + std::string(trigger_name(trigger.on));
}

}  // namespace meseta
