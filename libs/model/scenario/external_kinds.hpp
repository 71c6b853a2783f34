// ExternalKind is the description of one kind of fault that hits an external framework. What can
// go wrong on its connection, and when?
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "model/scenario/external.hpp"

namespace meseta {

// Each kind can have a duration and needs none. None has a target or a size.
struct ExternalKind {
  ExternalFault::Kind kind;
  std::string_view name;
  std::string_view does;     // Its effect, in plain sentences.
  std::string_view lasting;  // What a duration changes.
  std::uint32_t triggers;    // One bit for each FaultTrigger::On.

  [[nodiscard]] bool follows(FaultTrigger::On on) const {
    return (triggers >> static_cast<unsigned>(on) & 1U) != 0;
  }
};

// The value of `agents` for ExternalFault::of_its_agent.
inline constexpr std::string_view kItsAgent = "its";

// All but OfCluster, which can follow any trigger, in the order of ExternalFault::Kind.
std::span<const ExternalKind> external_kinds();
const ExternalKind& external_kind(ExternalFault::Kind kind);
// Null if there is no kind of this name.
const ExternalKind* find_external_kind(std::string_view name);
// Also for a fault of the cluster.
std::string_view kind_name(const ExternalFault& fault);

// `SUBSCRIBE`, `ACCEPT` and so on: all but Time, whose name is empty.
std::span<const std::string_view> trigger_names();
std::string_view trigger_name(FaultTrigger::On on);
std::optional<FaultTrigger::On> find_trigger(std::string_view name);

// `cut_off of its agent for 2m, 1s after its 3rd ACCEPT`
std::string describe_fault(const ExternalFault& fault);

}  // namespace meseta
