// FaultBook is the stages of the faults of ExternalFaults: which is to strike now, and which to
// heal? It knows nothing of their effects.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <utility>

#include "harness/faults/external_faults.hpp"

namespace meseta::harness {

class FaultBook {
 public:
  using Stage = ExternalFaults::Stage;
  struct Entry {
    std::uint64_t number = 0;
    ExternalFault fault;
    Stage stage = Stage::Waiting;
    std::uint32_t counted = 0;
    std::string agent;  // Of the latest task when the trigger came.
  };
  struct Hooks {
    std::function<void()> armed;  // After a delay.
    std::function<void(const Entry&)> healed;
  };

  FaultBook(LiveWorld& world, Hooks hooks) : world_(world), hooks_(std::move(hooks)) {}

  void add(const ExternalFault& fault);
  // Forgets the oldest that has ended, if the book is full. False: it stays full.
  [[nodiscard]] bool make_room();
  // Lets triggers set off their faults from now on. Until then they are only counted.
  void open() { open_ = true; }
  [[nodiscard]] bool is_open() const { return open_; }
  // Returns true if the next trigger of this kind would set off a fault.
  [[nodiscard]] bool awaits_next(FaultTrigger::On on) const;
  // Time: starts the delay of those that wait for nothing else.
  void count(FaultTrigger::On on, const std::string& agent);
  // Without a duration it is over at once, unless it is `lasting`.
  void strike(Entry& entry, bool lasting);
  // Whether a fault of this kind hits the message that was just counted. That one has struck then.
  [[nodiscard]] bool hits(ExternalFault::Kind kind, FaultTrigger::On on);
  void heal(std::uint64_t number);
  void heal_all();

  [[nodiscard]] bool is_active(ExternalFault::Kind kind) const;
  [[nodiscard]] std::map<std::uint64_t, Entry>& entries() { return entries_; }

 private:
  // Null if it is in another stage by now.
  [[nodiscard]] Entry* find(std::uint64_t number, Stage stage);

  LiveWorld& world_;
  Hooks hooks_;
  std::map<std::uint64_t, Entry> entries_;
  std::uint64_t added_ = 0;
  bool open_ = false;
};

}  // namespace meseta::harness
