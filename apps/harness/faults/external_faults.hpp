// ExternalFaults is all faults that follow what external frameworks do, over all leaders.
//
//     Waiting --trigger--> Due --delay--> Armed --a message or a stream--> Active --for--> Over
//
// Calls and events of all external frameworks are counted together. A fault that needs no message
// and no stream is never Armed, and one that ends at once is never Active.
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
  // For add(). Those that are over make room.
  static constexpr std::size_t kFaultsMax = 1'000;
  // In real time. A framework that watches the heartbeats has left a silent stream by then.
  static constexpr Duration kSilenceNoticed = seconds(7);

  struct Hooks {
    // These two are called between two events. Without them, `kill_framework` never strikes.
    std::function<void()> kill;
    std::function<void()> restart;  // Once after each kill.
    // Gives the next leader another port. It is empty if each master has a port of its own.
    std::function<Result<void>()> move_leader;
  };
  enum class Stage : std::uint8_t { Waiting, Due, Armed, Active, Over, Dropped };
  struct Listed {
    ExternalFault fault;
    Stage stage = Stage::Waiting;
  };

  // With the faults of the world's scenario. The observer can be null. This must outlive the
  // gates that have its tap, and the world must not turn after its end.
  ExternalFaults(LiveWorld& world, FrameworkObserver* framework_observer);
  ~ExternalFaults();
  ExternalFaults(const ExternalFaults&) = delete;
  ExternalFaults& operator=(const ExternalFaults&) = delete;

  [[nodiscard]] Hooks& hooks();
  [[nodiscard]] SchedulerTap& tap();

  // Starts the time of the scenario, also in the world. No fault strikes earlier. The first ACCEPT
  // starts the time too, and so does a SUBSCRIBE that is the trigger of a fault.
  void begin();
  // Its trigger and its time count from now.
  [[nodiscard]] Result<void> add(const ExternalFault& fault);
  // Heals all faults, also those of the world, and drops those that have not struck. A silent
  // stream of v1 without a duration stays silent: the framework must notice that.
  void heal();
  // Ends all streams but the silent ones. For a driver of v0 that takes a new leader.
  void end_streams();

  // Places in ExternalSpec::faults, growing.
  [[nodiscard]] std::vector<std::uint32_t> struck() const;
  // The faults that wait for the framework: Waiting or Armed.
  [[nodiscard]] std::uint32_t waiting() const;
  // Those that only need time to strike or to heal. After heal(), only a silent stream counts, for
  // kSilenceNoticed at most.
  [[nodiscard]] std::uint32_t pending() const;
  [[nodiscard]] std::vector<Listed> list() const;

 private:
  class Parts;
  std::unique_ptr<Parts> parts_;
};

}  // namespace meseta::harness
