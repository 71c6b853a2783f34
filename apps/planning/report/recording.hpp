// Recording holds the time series and samples that the HTML report of a run shows. Its size has an
// upper limit that depends neither on the length of the run nor on the number of tasks.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "planning/report/gantt_sample.hpp"
#include "planning/report/heat_map.hpp"
#include "planning/report/run_layout.hpp"
#include "planning/report/shares.hpp"
#include "planning/report/timeline.hpp"
#include "planning/report/wait_sample.hpp"

namespace meseta::planning {

class Recording {
 public:
  // The quantities that are recorded for the whole cluster. Resources and GPU cards are measured in
  // thousandths.
  enum Gauge : std::uint8_t {
    Cpus,
    Mem,
    Gpus,
    Waiting,
    Running,
    AgentsUp,
    Cards,
    Fragmented,
    JobsWaiting,
    JobsRunning
  };
  static constexpr std::size_t kGauges = 10;
  enum Wait : std::uint8_t { UntilLaunch, UntilRunning, OfJobs };

  Recording(const Scenario& scenario, std::size_t points_max);
  Recording(const Recording&) = delete;
  Recording& operator=(const Recording&) = delete;
  ~Recording() = default;

  void set(Gauge gauge, Duration now, double level) { timeline_.set(gauge, now, level); }
  void set_waiting(std::uint32_t framework, std::uint64_t tasks, Duration now);
  void add_wait(Wait kind, std::uint32_t framework, Duration length, Duration now);
  void placed(const TaskRecord& task, Duration now) { record_use(task, 1, now); }
  void closed(const TaskRecord& task);
  void job_closed(const TaskRecord& job);
  void close(Duration end);

  [[nodiscard]] const RunLayout& layout() const { return layout_; }
  [[nodiscard]] Duration end() const { return end_; }
  [[nodiscard]] const Timeline& timeline() const { return timeline_; }
  [[nodiscard]] const Shares& frameworks() const { return frameworks_; }
  [[nodiscard]] const Shares& roles() const { return roles_; }
  [[nodiscard]] std::uint32_t role_of(std::uint32_t framework) const { return role_of_[framework]; }
  [[nodiscard]] const WaitSample& waits(Wait kind) const { return waits_.at(kind); }
  [[nodiscard]] const HeatMap& heat_map() const { return heat_map_; }
  [[nodiscard]] const GanttSample& gantt() const { return gantt_; }

 private:
  std::uint32_t role_named(std::string_view name);
  void record_use(const TaskRecord& task, int sign, Duration now);

  RunLayout layout_;
  Duration end_;
  Timeline timeline_;
  Shares frameworks_;
  Shares roles_;
  std::map<std::string, std::uint32_t, std::less<>> role_names_;
  std::vector<std::uint32_t> role_of_;  // For each framework, the index of its role in `roles_`.
  // For each framework, the number of its tasks that are waiting.
  std::vector<std::uint64_t> waiting_;
  std::array<WaitSample, 3> waits_{WaitSample(), WaitSample(), WaitSample()};
  HeatMap heat_map_;
  GanttSample gantt_;
};

}  // namespace meseta::planning
