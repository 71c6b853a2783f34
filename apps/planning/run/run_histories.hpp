// RunHistories writes the events of a run to up to two history files: the file given with
// --history, and history.bin in the folder given with --out. history.bin is omitted if the run is
// too long.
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

// A run with at least this many events writes no history.bin.
inline constexpr std::uint64_t kOutHistoryEventsMax = 5'000'000;

class RunHistories final : public Observer {
 public:
  // Opens the history files that `plan` requests. The folder `plan.out` must already exist.
  [[nodiscard]] static Result<std::unique_ptr<RunHistories>> create(
      const RunPlan& plan, std::uint64_t out_events_max = kOutHistoryEventsMax);

  // Sets a callback that is called once, as soon as a write to one of the files fails.
  void on_failure(std::function<void()> failure) { failure_ = std::move(failure); }

  [[nodiscard]] bool any() const { return !recorders_.empty(); }

  void handled(const Handled& what, std::span<const Want> wants) override;

  // Completes all files, or none if one of them could not be written. If the run was too long for
  // history.bin, the history.bin of an earlier run is removed.
  [[nodiscard]] Result<void> finish(const Dispatcher& dispatcher);

 private:
  struct Entry {
    std::string path;
    std::unique_ptr<HistoryRecorder> recorder;
  };
  std::vector<Entry> recorders_;
  std::function<void()> failure_;
};

}  // namespace meseta::planning
