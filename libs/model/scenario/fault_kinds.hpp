// FaultKind describes one kind of fault that a scenario can inject.
//
// The scenario reader, the random faults of `meseta check` and docs/reference/faults.md all use the
// table that fault_kinds() returns.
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
    // Faults that test whether masters recognize their own agents and frameworks. For these faults,
    // the cluster has an id.
    Identities,
    // Faults that make a leader unable to do its work. For these faults, the masters report to each
    // other, so that such a leader can hand over.
    Leadership,
  };
  static constexpr std::size_t kGroups = 9;
  // Bit flags for the types of process that a kind of fault can target.
  enum Victims : std::uint8_t { Masters = 1, Agents = 2, Frameworks = 4, Anybody = 7 };
  // The unit of a fault's size: Odds is in millionths, Time is in nanoseconds, and Count is a plain
  // number.
  enum class Unit : std::uint8_t { None, Odds, Time, Count };
  enum class Heals : std::uint8_t {
    AtOnce,     // The fault is instantaneous and has no duration.
    IfAsked,    // The duration is optional. Without one, the fault lasts until the end of the run.
    Certainly,  // The fault must have a duration, because nothing works while it lasts.
  };

  FaultSpec::Kind kind;
  Of of;
  std::string_view name;
  std::string_view does;  // A description of the fault's effect on each target, in full sentences.
  std::uint8_t victims;   // The allowed targets, as a bitwise OR of Victims flags.
  Heals heals;
  Unit unit = Unit::None;
  // The allowed sizes range from size_min to size_max, inclusive. size_min is above 0 if the kind
  // has a unit.
  std::int64_t size_min = 0;
  std::int64_t size_max = 0;

  [[nodiscard]] bool hits(Victims victim) const { return (victims & victim) != 0; }
};

// Returns the descriptions of all kinds of fault, in the order of FaultSpec::Kind.
std::span<const FaultKind> fault_kinds();

const FaultKind& fault_kind(FaultSpec::Kind kind);
// Returns the kind called `name`, or null if there is none.
const FaultKind* find_fault_kind(std::string_view name);

[[nodiscard]] bool has_fault_of(FaultKind::Of group, std::span<const FaultSpec> faults);

[[deprecated("use fault_kind")]] inline const FaultKind& about(FaultSpec::Kind kind) {
  return fault_kind(kind);
}

}  // namespace meseta
