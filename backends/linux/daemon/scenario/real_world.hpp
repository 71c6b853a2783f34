// RealWorld runs the cluster of a scenario on this computer, with real processes as tasks.
//
// Like `meseta local`, it runs in one process. It has the same components that the simulator
// creates for the scenario. Agents have the resources that the scenario gives them, not the
// resources of this computer.
//
// The run ends after the scenario's duration or, if the scenario has no duration, when no task can
// change its state any more. SIGINT and SIGTERM end the run early. All tasks are killed when this
// object is destroyed.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "backends/linux/daemon/process/daemon.hpp"
#include "model/components/scenario_components.hpp"
#include "model/results/series.hpp"
#include "model/results/usage.hpp"

namespace meseta {

class RealWorld final : private Observer {
 public:
  struct Options {
    std::string work;  // The work folder, which must be new.
    std::string init;  // The path of meseta-init.
    Observer* observer = nullptr;
    // Called several times a second with the current time and the number of events handled so far.
    std::function<void(Time now, std::uint64_t events)> progress;
  };

  // Creates the cluster. `scenario` and `census` must outlive the result. From this call on, SIGINT
  // and SIGTERM are caught, and take effect during run().
  [[nodiscard]] static Result<std::unique_ptr<RealWorld>> start(const Scenario& scenario,
                                                                Census& census, Options options);

  void run();
  // Ends the run early, which leaves its results incomplete.
  void stop() { daemon_->stop(); }

  // Returns true if SIGINT or SIGTERM has ended the run.
  [[nodiscard]] bool interrupted() const { return interrupted_; }
  [[nodiscard]] Time begin() const { return begin_; }
  [[nodiscard]] Time end() const { return end_; }

  [[nodiscard]] const ScenarioComponents& components() const { return components_; }
  [[nodiscard]] const Loop& loop() const { return daemon_->reactor().loop(); }
  [[nodiscard]] const Master& master() const { return daemon_->master(); }
  [[nodiscard]] const Usage& usage() const { return usage_; }
  [[nodiscard]] const Series& series() const { return series_; }
  [[nodiscard]] FrameworkId framework_id(std::uint32_t index) const {
    return frameworks_[index].driver->id();
  }

 private:
  static constexpr Duration kSampleInterval = milliseconds(100);

  struct Task {
    Ref<Resources> resources;
    // The time at which the task started, or kTimeMax if it has not started yet.
    Time started = kTimeMax;
  };

  RealWorld(const Scenario& scenario, Census& census, Options options);

  void handled(const Handled& what, std::span<const Want> wants) override;
  void wake_frameworks(const Handled& what);
  void sample();
  void finish();
  [[nodiscard]] Point point() const;

  const Scenario& scenario_;
  Census& census_;
  Options options_;
  ScenarioComponents components_;
  std::unique_ptr<Daemon> daemon_;
  // The frameworks of the scenario. They own components that run in the daemon's event loop.
  std::vector<ProcessComponent> frameworks_;
  // The node of each framework, by the framework's index. It is filled only if some jobs wait for
  // other jobs.
  std::map<std::uint32_t, NodeId> nodes_;

  Time begin_;
  Time end_;
  bool interrupted_ = false;
  std::map<TaskId, Task> tasks_;  // The tasks that have been launched and have not ended.
  Usage usage_;
  Series series_{Time{}, kSampleInterval};
};

}  // namespace meseta
