// RunHistories: the files to which a run writes its events: the one of --history and, unless the
// run is too long, history.bin in the folder of --out.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "planning/run/history_recorder.hpp"
#include "planning/run/run_plan.hpp"

namespace meseta::planning {

// Runs with so many events or more write no history.bin.
inline constexpr std::uint64_t kOutHistoryEventsMax = 5'000'000;

class RunHistories final : public Observer {
 public:
  // The folder must exist.
  [[nodiscard]] static Result<std::unique_ptr<RunHistories>> create(
      const RunPlan& plan, std::uint64_t out_events_max = kOutHistoryEventsMax);

  // Called once, as soon as a file cannot be written.
  void on_failure(std::function<void()> failure) { failure_ = std::move(failure); }

  [[nodiscard]] bool any() const { return !recorders_.empty(); }

  void handled(const Handled& what, std::span<const Want> wants) override;

  // Completes all files, or none if one of them could not be written. If the run was too long for
  // history.bin, the history.bin of an earlier run is removed.
  [[nodiscard]] Result<void> finish(const Dispatcher& dispatcher);

 private:
  struct Kept {
    std::string path;
    std::unique_ptr<HistoryRecorder> recorder;
  };
  std::vector<Kept> recorders_;
  std::function<void()> failure_;
};

}  // namespace meseta::planning
