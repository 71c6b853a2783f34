#include "backends/linux/services/use/use_reporter.hpp"

#include <algorithm>
#include <utility>

#include "backends/linux/containers/launcher/host_launcher.hpp"
#include "engine/agent/agent.hpp"

namespace meseta {

namespace {

constexpr Duration kUsePollPause = seconds(1);
// The pause after a measurement is this many times its duration, up to kUseReportInterval. A
// measurement can be slow, because an agent without cgroups reads all of /proc even for one
// instance.
constexpr std::int64_t kPausePerMeasurement = 20;

}  // namespace

UseReporter::UseReporter(Options options) : options_(std::move(options)) { report_and_pause({}); }

void UseReporter::sync_meters() {
  std::map<TaskId, UseMeter> before = std::exchange(meters_, {});
  for (const RunTask& run : options_.agent.launched()) {
    if (!is_instance_task(run.task->name, options_.agent.owners().find(run.framework))) continue;
    const TaskId task{run.framework, run.task->name};
    if (!meters_.insert(before.extract(task)).inserted) meters_.try_emplace(task);
  }
  changed_ = changed_ || !before.empty();
}

void UseReporter::measure() {
  const Clock& clock = options_.reactor.clock();
  const Time begun = clock.now();
  sync_meters();
  volumes_.update(options_.agent.total());
  const bool all = all_due_ <= begun;
  if (all) {
    all_due_ = begun + kUseReportInterval;
    changed_ = changed_ || !volumes_.known().empty();
  }
  std::vector<TaskId> tasks;
  for (const auto& [task, meter] : meters_) {
    if (all || meter.measurements() < 2) tasks.push_back(task);
  }
  if (tasks.empty()) return report_and_pause({});
  options_.launcher.describe_cheaply(
      options_.node, tasks, [this, tasks, begun, &clock](auto found) {
        for (std::size_t i = 0; i < tasks.size(); ++i) {
          UseMeter& meter = meters_[tasks[i]];
          changed_ = changed_ || found[i] || meter.measurements() > 0;
          found[i] ? meter.add(found[i]->usage, clock.now()) : void(meter = {});
        }
        report_and_pause(clock.now() - begun);
      });
}

void UseReporter::report_and_pause(Duration took) {
  options_.reactor.after(std::clamp(took * kPausePerMeasurement, kUsePollPause, kUseReportInterval),
                         [this] { measure(); });
  changed_ = volumes_.take_changed() || changed_;
  if (!options_.agent.registered() || !std::exchange(changed_, false)) return;
  UseReport report{.agent = options_.agent.id(), .volumes = volumes_.known()};
  for (const auto& [task, meter] : meters_) {
    if (meter.measurements() > 0)
      report.containers.push_back({task.framework, task.name.str(), meter.figures()});
  }
  options_.side.to_master(options_.node, SideMessages::Topic::Use, encoded_use(report));
}

}  // namespace meseta
