// LiveWorld is a simulated cluster that follows a real clock, so that processes outside the
// simulation can take part. It opens no sockets itself, and it runs indefinitely.
//
//     construct --> set the hooks --> assemble() --> begin() -------------------->
//                                     |-- turn(), post, turn() ... --->
//
// 1. Simulated time starts at the real clock's time, and passes `speed` times as fast. If the
//    machine cannot keep up, simulated time passes more slowly, and it does not catch up later.
// 2. A timeout that waits for an external framework lasts at least its full length in real time.
// 3. Hooks are called between two events, unless their comments say otherwise.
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
    // The ratio of simulated to real time, in thousandths, from kSpeedMilliMin to kSpeedMilliMax.
    std::int64_t speed_milli = 1'000;
    // An optional observer that is notified of the cluster's faults.
    FrameworkObserver* framework_observer = nullptr;
    // The goals for which outcome() needs figures. If null, no figures are recorded, because their
    // memory grows with the length of the run.
    const std::vector<Goal>* goals = nullptr;
    // The port that each agent reports together with its own IP address.
    std::uint16_t agent_port = 5051;
  };

  struct Leader {
    // The leading master, or null while there is no leader. The object stays readable after its
    // simulated process has ended, but the pointer must be released before the world is destroyed.
    std::shared_ptr<Master> master;
    NodeId node;
    std::uint32_t index = 0;  // The leader's index among the masters of the scenario.
    std::uint64_t term = 0;   // The number of this leader's term, counted from 1.
    // True while the leader's process hangs. Messages to the leader wait until it resumes.
    bool paused = false;
  };

  struct Hooks {
    // Called when a leader's term has begun or ended, or when `paused` has changed. Between two
    // leaders, there is one call with a null master. Whoever owns sessions with the old leader must
    // end them.
    std::function<void(const Leader&)> leader;
    // Asks the owner to call turn() soon. Called after begin(), after() and changes to the faults.
    std::function<void()> wake;
    // Called at most once a minute if the machine cannot keep up, with the speed that was actually
    // reached.
    std::function<void(std::int64_t speed_milli)> on_lag;
    // Called when a checker has found a violated invariant, which is a bug in Meseta.
    std::function<void(const std::string& what)> on_violation;
  };

  // Copies the scenario. `real` and the objects that the options point to must outlive the world.
  LiveWorld(const Scenario& scenario, const Clock& real, const Options& options);
  ~LiveWorld();
  LiveWorld(const LiveWorld&) = delete;
  LiveWorld& operator=(const LiveWorld&) = delete;

  [[nodiscard]] Hooks& hooks();
  // Makes all nodes use the transport `outer` from now on. Returns the transport that they used
  // before.
  [[nodiscard]] Transport& interpose(Transport& outer);
  // Adds an observer, which sees each event of every node before the resulting actions are carried
  // out. The exception is Elected, which the observer sees only after Hooks::leader has been
  // called.
  void observe(Observer& observer);
  void forget(Observer& observer);

  // Starts the masters and agents, and simulates at full speed until all agents have registered.
  void assemble();
  // Starts the scenario's clock, its frameworks and its faults. Calls after the first have no
  // effect. This may be called during an event.
  void begin();
  // Returns the simulated time at which begin() was called, or nothing before that call.
  [[nodiscard]] std::optional<Time> begun() const;

  // Handles the events that are due, for at most a few milliseconds. Returns the real time at which
  // turn() should be called again, which may already have passed. Also call turn() after posting an
  // event to the loop.
  [[nodiscard]] Time turn();

  [[nodiscard]] Time now() const;  // Returns the current simulated time.
  [[nodiscard]] std::int64_t speed_milli() const;
  [[nodiscard]] Duration to_simulated(Duration real) const;
  [[nodiscard]] Duration to_real(Duration simulated) const;
  // Returns the total real time by which the simulation has fallen behind because the machine was
  // too slow.
  [[nodiscard]] Duration total_lag() const;
  // Calls `work` once, between two events, after `span` of simulated time. after() itself may be
  // called during an event.
  void after(Duration span, std::function<void()> work);

  [[nodiscard]] const Leader& leader() const;
  // Returns the node of the agent with this index, or an invalid id while the agent is down.
  [[nodiscard]] NodeId agent_node(std::uint32_t index) const;
  // Returns the router through which external frameworks, operators and executors open sessions
  // with simulated nodes.
  [[nodiscard]] SessionRouter& router();
  [[nodiscard]] Loop& loop();
  // Returns the clock of simulated time, which also advances between calls of turn().
  [[nodiscard]] const Clock& clock() const;
  // Returns true if the framework is not one of the scenario's simulated frameworks.
  [[nodiscard]] bool is_external(FrameworkId framework) const;
  [[nodiscard]] const ExternalFrameworks& externals() const;

  // Schedules a fault. It begins `fault.at` after now, or after begin() if that comes later. This
  // may be called during an event.
  [[nodiscard]] Result<void> inject(const FaultSpec& fault);
  // Makes the leader step down. The next leader may be the same master or another master.
  void replace_leader();
  // Heals all faults, including permanent faults, and drops the faults that have not begun. A fault
  // that delays work until its end, such as hung_disk, is not cut short.
  void heal_all();
  // Returns the number of faults that have not begun yet or that will heal by themselves.
  [[nodiscard]] std::uint32_t faults_pending() const;
  // Returns true if the cluster has recovered: there is a leader, no fault is active, all running
  // agents have registered, and the master waits for no agent. Agents that were marked gone are
  // ignored.
  [[nodiscard]] bool has_recovered() const;

  [[nodiscard]] std::vector<std::string> violations() const;
  // Returns the figures from begin() until now. This may only be called if Options::goals was set.
  [[nodiscard]] planning::RunOutcome outcome();

  [[nodiscard]] const Scenario& scenario() const;
  [[nodiscard]] const World& world() const;
  [[nodiscard]] SimLauncher& launcher();

 private:
  class Parts;
  std::unique_ptr<Parts> parts_;
};

}  // namespace meseta::harness
