// FaultKind is the description of one kind of fault. What can go wrong in a scenario?
//
// The reader of scenarios, the random faults of `meseta check` and docs/reference/faults.md all use
// the table behind fault_kinds().
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>

#include "model/scenario/fault.hpp"

namespace meseta {

struct FaultKind {
  // The part of the cluster that fails.
  enum class Of : std::uint8_t {
    Processes,
    Network,
    Clocks,
    Disks,
    Tasks,
    Frameworks,
    Operators,
    Identities,  // Masters must recognize agents and frameworks, for which the cluster has an id.
    Leadership,  // Masters report to each other, and a useless leader hands over.
  };
  static constexpr std::size_t kGroups = 9;
  // The targets that a kind can have.
  enum Victims : std::uint8_t { Masters = 1, Agents = 2, Frameworks = 4, Anybody = 7 };
  // Unit of the size: millionths, nanoseconds, or a number.
  enum class Unit : std::uint8_t { None, Odds, Time, Count };
  enum class Heals : std::uint8_t {
    AtOnce,     // Ends at once and has no duration.
    IfAsked,    // Can last until the end of the run.
    Certainly,  // Must have a duration, because nothing works while it lasts.
  };

  FaultSpec::Kind kind;
  Of of;
  std::string_view name;
  std::string_view does;  // Its effect on each target, in plain sentences.
  std::uint8_t victims;   // Victims, combined by `|`.
  Heals heals;
  Unit unit = Unit::None;
  std::int64_t size_min = 0;  // Inclusive, like size_max. Above 0 if there is a unit.
  std::int64_t size_max = 0;

  [[nodiscard]] bool hits(Victims victim) const { return (victims & victim) != 0; }
};

// In the order of FaultSpec::Kind.
std::span<const FaultKind> fault_kinds();

const FaultKind& fault_kind(FaultSpec::Kind kind);
// Null if there is no kind of this name.
const FaultKind* find_fault_kind(std::string_view name);

[[nodiscard]] bool has_fault_of(FaultKind::Of group, std::span<const FaultSpec> faults);

[[deprecated("use fault_kind")]] inline const FaultKind& about(FaultSpec::Kind kind) {
  return fault_kind(kind);
}

}  // namespace meseta
