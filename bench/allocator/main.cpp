// What does allocation cost, for the workloads of Mesos' own benchmarks?
//
// Each step of a workload is a benchmark. An iteration runs the whole workload, which the column
// CPU shows. The column Time is the processor time of the step (wall time for sorts and `one`), or
// the median if the workload repeats the step. With `on_release:0`, released resources are offered
// at the next interval, as in Mesos. With `on_release:1` they are offered every 10 ms, the default.
//
// bench/README.md explains the counters.
#include <algorithm>
#include <cctype>
#include <string>

#include "bench/allocator/machine_speed.hpp"
#include "bench/allocator/mesos_figures.hpp"
#include "bench/allocator/workloads.hpp"
#include "bench/parts.hpp"
#include "engine/base/check.hpp"

namespace meseta::bench {
namespace {

// With one underscore for each run of characters that a filter would have to quote.
std::string plain(const std::string& text) {
  std::string name;
  for (const char c : text) {
    const bool kept = std::isalnum(static_cast<unsigned char>(c)) != 0;
    if (kept || !name.ends_with('_')) name += kept ? c : '_';
  }
  return name;
}

// Mesos' figures are from another machine, so they are scaled by the speed of this one.
void count_and_judge(benchmark::UserCounters& counters, const Step& step,
                     const std::optional<Figure>& mesos) {
  const auto ask = [&](const char* bound, double value, bool met) {
    if (value == 0) return;
    counters[bound] = value;
    counters["goals_missed"].value += met ? 0 : 1;
  };
  if (step.unit != "ms") counters[step.unit] = step.value;
  ask("goal_max", step.goal.value_max, step.value <= step.goal.value_max);
  if (step.count > 0) {
    const double each_ns = step.value * 1e6 / step.count;
    counters["ns_per_" + step.of] = each_ns;
    ask("goal_ns_max", step.goal.each_max, each_ns <= step.goal.each_max);
  }
  if (!mesos) return;
  const double speed = sha256_mb_s();
  const double factor = kReferenceSha256MbS / speed;
  const double ratio = mesos->median * factor / std::max(step.value, 1e-6);
  counters["sha256_mb_s"] = speed;
  counters["mesos_ms"] = mesos->median * factor;
  counters["mesos_best_ms"] = mesos->best * factor;
  counters["ratio"] = ratio;
  ask("goal_ratio_min", step.goal.ratio_min, ratio >= step.goal.ratio_min);
}

// `first` is the digest of an earlier trial of the same size without offers on release, if any.
void measure_step(benchmark::State& state, const Workload& workload, const std::string& what,
                  const std::optional<Digest>& first) {
  const Size size{static_cast<std::uint32_t>(state.range(0)),
                  static_cast<std::uint32_t>(state.range(1))};
  const bool on_release = workload.releases && state.range(2) == 1;
  Trial trial({.tiny = first.has_value(), .offers_on_release = on_release});
  Step step;
  while (state.KeepRunning()) {
    workload.run(trial, size);
    step = trial.median(what);
    if (step.unit == "ms") state.SetIterationTime(step.value / 1e3);
  }
  CHECK(!first || on_release || trial.digest == *first);
  if (trial.tiny()) step.goal = {};  // Fixed costs dominate at tiny sizes.
  count_and_judge(state.counters, step, mesos_figure(workload.name, what, size));
  state.SetLabel(trial.digest.hex());
  state.SetComplexityN(workload.growth == Growth::Frameworks ? size.frameworks : size.agents);
}

void register_workload(const Selection& selection, const Workload& workload) {
  std::vector<Size> sizes = selection.tiny ? std::vector{workload.tiny} : workload.usual;
  if (selection.full) sizes.insert(sizes.end(), workload.more.begin(), workload.more.end());
  Trial first({.tiny = true});  // It shows which steps there are.
  workload.run(first, workload.tiny);
  for (const Step& step : first.steps()) {
    const std::string name = plain(workload.name) + "/" + plain(step.what);
    auto* const family =
        benchmark::RegisterBenchmark(name.c_str(), measure_step, workload, step.what,
                                     selection.tiny ? std::optional(first.digest) : std::nullopt);
    family->Iterations(1)->Unit(benchmark::kMicrosecond);
    if (step.unit == "ms") family->UseManualTime();
    if (workload.growth == Growth::Agents) family->Complexity(benchmark::oN);
    if (workload.growth == Growth::Frameworks) family->Complexity(benchmark::oLogN);
    if (!workload.releases) {
      family->ArgNames({"agents", "frameworks"});
      for (const Size& size : sizes) family->Args({size.agents, size.frameworks});
      continue;
    }
    family->ArgNames({"agents", "frameworks", "on_release"});
    for (const int on_release : {0, 1}) {
      for (const Size& size : sizes) family->Args({size.agents, size.frameworks, on_release});
    }
  }
}

void register_all(const Selection& selection) {
  for (const Workload& workload : all_workloads()) register_workload(selection, workload);
}

}  // namespace
}  // namespace meseta::bench

int main(int count, char** arguments) {
  return meseta::bench::run_part(count, arguments, {}, meseta::bench::register_all);
}
