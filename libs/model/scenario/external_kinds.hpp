// ExternalKind describes one kind of fault that affects an external framework: what goes wrong on
// the framework's connection, and which triggers can start the fault.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "model/scenario/external.hpp"

namespace meseta {

// A fault of any of these kinds has an optional duration, and has neither a target nor a size.
struct ExternalKind {
  ExternalFault::Kind kind;
  std::string_view name;
  std::string_view effect;          // A description of the fault's effect, in full sentences.
  std::string_view lasting_effect;  // A description of the effect when the fault has a duration.
  std::uint32_t triggers;           // The allowed triggers, as one bit for each FaultTrigger::On.

  [[nodiscard]] bool allows_trigger(FaultTrigger::On on) const {
    return (triggers >> static_cast<unsigned>(on) & 1U) != 0;
  }
};

// The value of a fault's `agents` key in a scenario file that sets
// ExternalFault::targets_framework_agent.
inline constexpr std::string_view kItsAgent = "its";

// Returns the descriptions of all kinds in the order of ExternalFault::Kind. OfCluster, which
// allows every trigger, has no entry.
std::span<const ExternalKind> external_kinds();
const ExternalKind& external_kind(ExternalFault::Kind kind);
// Returns the kind called `name`, or null if there is none.
const ExternalKind* find_external_kind(std::string_view name);
// Returns the name of the fault's kind. For Kind::OfCluster, this is the name of the kind in
// `fault.cluster`.
std::string_view kind_name(const ExternalFault& fault);

// Returns the names of the triggers, such as `SUBSCRIBE` and `ACCEPT`. On::Time has no name and is
// left out.
std::span<const std::string_view> trigger_names();
std::string_view trigger_name(FaultTrigger::On on);
std::optional<FaultTrigger::On> find_trigger(std::string_view name);

// Describes the fault in words, such as `cut_off of its agent for 2m, 1s after its 3rd ACCEPT`.
std::string describe_fault(const ExternalFault& fault);

}  // namespace meseta
