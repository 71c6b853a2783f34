// FaultTracker tracks the stage of each fault for ExternalFaults, and decides when a fault must
// occur or heal. It does not know what the faults do.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <utility>

#include "harness/faults/external_faults.hpp"

namespace meseta::harness {

class FaultTracker {
 public:
  using Stage = ExternalFaults::Stage;
  struct Entry {
    std::uint64_t number = 0;
    ExternalFault fault;
    Stage stage = Stage::Waiting;
    std::uint32_t counted = 0;
    // The hostname of the agent that had most recently launched or updated a task when the trigger
    // fired.
    std::string agent;
  };
  struct Hooks {
    // Called when the delay of a fault has passed, so that the fault is Armed.
    std::function<void()> armed;
    std::function<void(const Entry&)> healed;
  };

  FaultTracker(LiveWorld& world, Hooks hooks) : world_(world), hooks_(std::move(hooks)) {}

  void add(const ExternalFault& fault);
  // If the tracker is full, removes the oldest fault that has ended. Returns false if the tracker
  // is still full.
  [[nodiscard]] bool make_room();
  // Allows triggers to fire from now on. Before this call, calls and events are only counted.
  void open() { open_ = true; }
  [[nodiscard]] bool is_open() const { return open_; }
  // Returns true if the next call or event of this kind would fire the trigger of a waiting fault.
  [[nodiscard]] bool awaits_next(FaultTrigger::On on) const;
  // Counts one call or event of the kind `on`, and advances the faults whose trigger fires. With
  // On::Time, starts the delay of the faults that wait for no call or event.
  void count(FaultTrigger::On on, const std::string& agent);
  // Records that the fault has occurred, and schedules its healing if it has a duration. A fault
  // without a duration ends immediately, unless `lasting` is true.
  void mark_injected(Entry& entry, bool lasting);
  // Returns true if a fault of this kind applies to the message that was just counted, and records
  // that this fault has occurred.
  [[nodiscard]] bool hits(ExternalFault::Kind kind, FaultTrigger::On on);
  void heal(std::uint64_t number);
  void heal_all();

  [[nodiscard]] bool is_active(ExternalFault::Kind kind) const;
  [[nodiscard]] std::map<std::uint64_t, Entry>& entries() { return entries_; }

 private:
  // Returns the fault with this number, or null if it is not in the given stage.
  [[nodiscard]] Entry* find(std::uint64_t number, Stage stage);

  LiveWorld& world_;
  Hooks hooks_;
  std::map<std::uint64_t, Entry> entries_;
  std::uint64_t added_ = 0;
  bool open_ = false;
};

}  // namespace meseta::harness
