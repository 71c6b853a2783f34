// RealWorld runs the cluster of a scenario on this computer, with real processes as tasks.
//
// Like `meseta local` it is one process, with the same components as the simulator makes for the
// scenario. Agents have the resources of the scenario, not those of this computer.
//
// The run ends after the scenario's duration, or without one when no task can change any more.
// SIGINT and SIGTERM end it early. All tasks end with this object.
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
    std::string work;  // A new folder.
    std::string init;  // The path of meseta-init.
    Observer* observer = nullptr;
    std::function<void(Time now, std::uint64_t events)> progress;  // Called several times a second.
  };

  // The scenario and the census must outlive the result. SIGINT and SIGTERM take effect in run()
  // from now on.
  [[nodiscard]] static Result<std::unique_ptr<RealWorld>> start(const Scenario& scenario,
                                                                Census& census, Options options);

  void run();
  // Ends the run early. Its results are incomplete then.
  void stop() { daemon_->stop(); }

  // Whether SIGINT or SIGTERM has ended the run.
  [[nodiscard]] bool interrupted() const { return interrupted_; }
  [[nodiscard]] Time begin() const { return begin_; }
  [[nodiscard]] Time end() const { return end_; }

  [[nodiscard]] const ScenarioComponents& cast() const { return cast_; }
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
    Time started = kTimeMax;  // kTimeMax: not started.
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
  ScenarioComponents cast_;
  std::unique_ptr<Daemon> daemon_;
  std::vector<ProcessComponent> frameworks_;  // They own components of the daemon's loop.
  std::map<std::uint32_t, NodeId> nodes_;     // By framework, if jobs wait for jobs.

  Time begin_;
  Time end_;
  bool interrupted_ = false;
  std::map<TaskId, Task> tasks_;  // Launched, and not ended.
  Usage usage_;
  Series series_{Time{}, kSampleInterval};
};

}  // namespace meseta
