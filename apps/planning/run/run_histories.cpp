#include "planning/run/run_histories.hpp"

#include <algorithm>
#include <cstdio>
#include <utility>

#include "backends/sim/world_options.hpp"
#include "engine/base/try.hpp"
#include "planning/run/backend.hpp"

namespace meseta::planning {

Result<std::unique_ptr<RunHistories>> RunHistories::create(const RunPlan& plan,
                                                           std::uint64_t out_events_max) {
  auto histories = std::make_unique<RunHistories>();
  const bool direct = plan.scenario.detail == Scenario::Detail::Placement;
  const std::uint64_t simulated = kAssembledFeature | (direct ? kDirectFeature : 0);
  const HistoryHead head{.seed = plan.scenario.seed,
                         .features = plan.backend->name == "sim" ? simulated : 0,
                         .configuration = plan.configuration};
  std::vector<std::pair<std::string, std::uint64_t>> wanted;
  if (plan.history) wanted.emplace_back(*plan.history, HistoryRecorder::kUnbounded);
  const bool fits = plan.configuration.size() < kHistoryRecordMax / 2;
  if (plan.out && fits) wanted.emplace_back(*plan.out + "/history.bin", out_events_max);
  for (const auto& [path, events_max] : wanted) {
    auto recorder = HistoryRecorder::create(path, head, events_max);
    TRY(recorder);
    histories->recorders_.push_back({path, std::move(*recorder)});
  }
  return histories;
}

void RunHistories::handled(const Handled& what, std::span<const Want> wants) {
  for (const Entry& kept : recorders_) {
    kept.recorder->handled(what, wants);
    if (kept.recorder->failed() && failure_) std::exchange(failure_, nullptr)();
  }
}

Result<void> RunHistories::finish(const Dispatcher& dispatcher) {
  // If one file failed, the run was stopped early, so the other files are not complete either.
  const auto failed = std::find_if(recorders_.begin(), recorders_.end(),
                                   [](const Entry& kept) { return kept.recorder->failed(); });
  if (failed != recorders_.end()) {
    return std::unexpected(failed->recorder->finish(dispatcher).error());
  }
  for (const Entry& kept : recorders_) {
    const auto written = kept.recorder->finish(dispatcher);
    TRY(written);
    if (!*written) std::remove(kept.path.c_str());
  }
  return {};
}

}  // namespace meseta::planning
