// LiveWorld is a simulated cluster that follows a real clock, and that processes outside of the
// simulation can take part in. It has no sockets and no end.
//
//     construct --> set the hooks --> assemble() --> begin() -------------------->
//                                     |-- turn(), post, turn() ... --->
//
// 1. Simulated time starts at the real clock's, and passes `speed` times as fast. If the machine is
//    too slow for that, it passes more slowly. Time that was lost is not made up.
// 2. What waits for an external framework takes its time on the real clock, or longer.
// 3. Hooks are called between two events, unless they say otherwise.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "backends/linux/daemon/transport/session_router.hpp"
#include "engine/base/result.hpp"
#include "harness/observer/framework_observer.hpp"
#include "model/scenario/scenario.hpp"

namespace meseta {
class ExternalFrameworks;
class Master;
class SimLauncher;
class World;
struct Goal;
namespace planning {
struct RunOutcome;
}
}  // namespace meseta

namespace meseta::harness {

inline constexpr std::int64_t kSpeedMilliMin = 1'000;
inline constexpr std::int64_t kSpeedMilliMax = 1'000'000;

class LiveWorld {
 public:
  struct Options {
    std::uint64_t seed = 1;
    std::int64_t speed_milli = 1'000;                 // From kSpeedMilliMin to kSpeedMilliMax.
    FrameworkObserver* framework_observer = nullptr;  // It is told the faults of the cluster.
    // For outcome(). Null: no figures are kept, as they grow with the run.
    const std::vector<Goal>* goals = nullptr;
    std::uint16_t agent_port = 5051;  // At the address of each agent.
  };

  struct Leader {
    // Null while none leads. It can be read after its process has ended, but must be dropped before
    // the world is.
    std::shared_ptr<Master> master;
    NodeId node;
    std::uint32_t index = 0;  // Among the masters of the scenario.
    std::uint64_t term = 0;   // Counts the leaderships, from 1.
    bool paused = false;      // Its process hangs. What is sent to it waits.
  };

  struct Hooks {
    // A leadership has begun or ended, or `paused` has changed. Between two leaders there is a call
    // without one. The owner of the sessions with the old one must end them.
    std::function<void(const Leader&)> leader;
    // Asks for a turn() soon, after begin(), after() and changes of the faults.
    std::function<void()> wake;
    // The machine cannot keep the speed. At most once a minute, with the speed that it has reached.
    std::function<void(std::int64_t speed_milli)> lags;
    // A checker has found a defect of Meseta.
    std::function<void(const std::string& what)> violated;
  };

  // The scenario is copied. `real` and what the options point to must outlive this.
  LiveWorld(const Scenario& scenario, const Clock& real, const Options& options);
  ~LiveWorld();
  LiveWorld(const LiveWorld&) = delete;
  LiveWorld& operator=(const LiveWorld&) = delete;

  [[nodiscard]] Hooks& hooks();
  // All nodes call `outer` from now on. Returns the transport that they have called so far.
  [[nodiscard]] Transport& interpose(Transport& outer);
  // The observer sees each event of all nodes, before its wants are carried out. But it sees
  // Elected after Hooks::leader.
  void observe(Observer& observer);
  void forget(Observer& observer);

  // Starts masters and agents, and runs at once until all have registered.
  void assemble();
  // Starts the time of the scenario, with its frameworks and its faults. Only the first call
  // counts. It may be called during an event.
  void begin();
  [[nodiscard]] std::optional<Time> begun() const;  // In simulated time.

  // Handles what is due, for a few milliseconds at most. Returns the instant of the real clock at
  // which it wants the next turn, which may have passed. Call it also after posting to the loop.
  [[nodiscard]] Time turn();

  [[nodiscard]] Time now() const;  // Simulated.
  [[nodiscard]] std::int64_t speed_milli() const;
  [[nodiscard]] Duration to_simulated(Duration real) const;
  [[nodiscard]] Duration to_real(Duration simulated) const;
  // The real time that the world has lost so far, because the machine was too slow.
  [[nodiscard]] Duration lost() const;
  // Calls `work` once, between two events, after a simulated span. It may be called during one.
  void after(Duration span, std::function<void()> work);

  [[nodiscard]] const Leader& leader() const;
  // Invalid while that agent is down.
  [[nodiscard]] NodeId agent_node(std::uint32_t index) const;
  // For sessions from outside with any node: of frameworks, operators and executors.
  [[nodiscard]] SessionRouter& router();
  [[nodiscard]] Loop& loop();
  // Simulated time, which also moves between two turns.
  [[nodiscard]] const Clock& clock() const;
  // Whether the framework is none of the scenario's.
  [[nodiscard]] bool is_external(FrameworkId framework) const;
  [[nodiscard]] const ExternalFrameworks& externals() const;

  // The fault begins `at` from now, or from begin() if that is later. It may be called during an
  // event.
  [[nodiscard]] Result<void> inject(const FaultSpec& fault);
  // Ends the leadership. The same master or another one is elected.
  void replace_leader();
  // Heals all faults, also those without an end, and drops those that have not begun. Those that
  // hold work back until their end, such as hung_disk, run out.
  void heal_all();
  // The faults that have not begun, and those that will heal by themselves.
  [[nodiscard]] std::uint32_t faults_pending() const;
  // There is a leader and no active fault, all living agents have registered, and none is awaited.
  // Agents that were marked gone do not count.
  [[nodiscard]] bool calm() const;

  [[nodiscard]] std::vector<std::string> violations() const;
  // The figures from begin() until now. They are only kept with Options::goals.
  [[nodiscard]] planning::RunOutcome outcome();

  [[nodiscard]] const Scenario& scenario() const;
  [[nodiscard]] const World& world() const;
  [[nodiscard]] SimLauncher& launcher();

 private:
  class Parts;
  std::unique_ptr<Parts> parts_;
};

}  // namespace meseta::harness
