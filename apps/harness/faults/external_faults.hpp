// ExternalFaults injects the faults that are triggered by the calls and events of external
// frameworks. It lasts across leader changes. Each fault goes through these stages:
//
//     Waiting --trigger--> Due --delay--> Armed --a message or a stream--> Active --for--> Over
//
// Triggers count the calls and events of all external frameworks together. A fault skips Armed if
// it needs no message or stream to hit, and it skips Active if it ends immediately.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <vector>

#include "engine/base/result.hpp"
#include "model/scenario/external.hpp"

namespace meseta {
class SchedulerTap;
}

namespace meseta::harness {

class LiveWorld;
class FrameworkObserver;

class ExternalFaults {
 public:
  // The maximum number of faults that add() keeps. Faults that have ended are discarded to make
  // space.
  static constexpr std::size_t kFaultsMax = 1'000;
  // The real time after which a framework that watches heartbeats is expected to have left a silent
  // stream.
  static constexpr Duration kSilenceNoticed = seconds(7);

  struct Hooks {
    // Kills the framework's process. `kill` and `restart` are called between two events. If they
    // are not set, the fault `kill_framework` never occurs.
    std::function<void()> kill;
    // Starts the framework's process again. It is called once after each kill.
    std::function<void()> restart;
    // Makes the next leader listen on a different port. Not set if each master has its own port.
    std::function<Result<void>()> move_leader;
  };
  enum class Stage : std::uint8_t { Waiting, Due, Armed, Active, Ended, Dropped };
  struct Listed {
    ExternalFault fault;
    Stage stage = Stage::Waiting;
  };

  // Starts with the external faults of the world's scenario. The observer may be null. This object
  // must outlive every SchedulerGate that uses tap(), and the world must not run after this object
  // is destroyed.
  ExternalFaults(LiveWorld& world, FrameworkObserver* framework_observer);
  ~ExternalFaults();
  ExternalFaults(const ExternalFaults&) = delete;
  ExternalFaults& operator=(const ExternalFaults&) = delete;

  [[nodiscard]] Hooks& hooks();
  [[nodiscard]] SchedulerTap& tap();

  // Starts the scenario's clock, both here and in the world. No fault occurs before that. The clock
  // also starts by itself at the first ACCEPT, or at a SUBSCRIBE that triggers a fault.
  void begin();
  // Adds a fault at run time. Its trigger counts only later calls and events, and its time is
  // relative to now.
  [[nodiscard]] Result<void> add(const ExternalFault& fault);
  // Heals all faults, including the world's, and drops the faults that have not occurred yet. A v1
  // stream that was silenced without a duration stays silent, because the framework must detect
  // that itself.
  void heal();
  // Ends all streams, except silenced v1 streams. For a v0 driver, this is done by electing a new
  // leader.
  void end_streams();

  // Returns the faults that have occurred, as ascending indexes into ExternalSpec::faults.
  [[nodiscard]] std::vector<std::uint32_t> injected() const;
  // Returns the number of faults that are waiting for the framework to do something, which are in
  // the stages Waiting and Armed.
  [[nodiscard]] std::uint32_t waiting() const;
  // Returns the number of faults that will occur or heal when enough time has passed. After heal(),
  // only silent streams count, each for at most kSilenceNoticed.
  [[nodiscard]] std::uint32_t pending() const;
  [[nodiscard]] std::vector<Listed> list() const;

 private:
  class Parts;
  std::unique_ptr<Parts> parts_;
};

}  // namespace meseta::harness
