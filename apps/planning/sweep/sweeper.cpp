#include "planning/sweep/sweeper.hpp"

#include <algorithm>
#include <deque>
#include <numeric>
#include <utility>

#include "engine/base/try.hpp"
#include "planning/run/replay_error.hpp"
#include "planning/sweep/findings.hpp"
#include "planning/sweep/recommendation.hpp"
#include "planning/trials/in_parallel.hpp"
#include "planning/trials/run_count.hpp"
#include "text/terminal.hpp"

namespace meseta::planning {

namespace {

// How long a process waits before it checks again on the runs that other processes have claimed.
constexpr Duration kClaimPollInterval = milliseconds(200);

class Sweeper {
 public:
  Sweeper(const SweepPlan& plan, RowFolder* folder)
      : plan_(plan), folder_(folder), pending_(plan.runs()) {
    std::iota(pending_.begin(), pending_.end(), 0);
    swept_.rows.resize(plan.runs());
  }

  // Adopts results that were already computed. `earlier` must hold the rows for the first `seeds`
  // seeds of each cell.
  void adopt_rows(SweptRows earlier, std::size_t seeds) {
    swept_.simulated = earlier.simulated;
    for (std::size_t i = 0; i < earlier.rows.size(); ++i)
      record_row(i / seeds * plan_.seeds.count() + i % seeds, std::move(earlier.rows[i]));
    std::erase_if(pending_, [&](std::size_t run) { return run % plan_.seeds.count() < seeds; });
  }

  Result<SweptRows> sweep() {
    std::erase_if(pending_, [this](std::size_t run) { return load_stored_row(run); });
    RunCount count(terminal());
    RunCount::Step step(plan_.speaks ? &count : nullptr, plan_.runs(), done_);
    for (;;) {
      TRY(start_runs());
      if (done_ == plan_.runs()) return with_repaired_rows();
      if (auto ended = pieces_.wait(kClaimPollInterval)) {
        TRY(finish(*ended));
      }
      if (folder_ != nullptr) folder_->claims().beat();
      step.show(done_);
    }
  }

 private:
  // Starts runs until all job slots are busy, considering each remaining run at most once. Runs
  // that other processes have claimed move to the end of the queue.
  Result<void> start_runs() {
    for (std::size_t left = pending_.size(); left > 0 && pieces_.running() < plan_.jobs; --left) {
      const std::size_t run = pending_.front();
      pending_.pop_front();
      if (load_stored_row(run)) continue;
      const Result<bool> own =
          folder_ == nullptr ? true : folder_->claims().take(folder_->name_of(run));
      TRY(own);
      if (!*own) {
        pending_.push_back(run);
      } else if (load_stored_row(run)) {
        // Another process finished the run between the first check and our claim.
        release(run);
      } else if (auto started =
                     pieces_.start(run, [this](std::size_t one) { return simulate(one); });
                 !started) {
        return started;
      }
    }
    return {};
  }

  // Returns the results, after checking the folder once more for each run that crashed here. The
  // run may have succeeded in another process.
  SweptRows with_repaired_rows() {
    for (std::size_t run = 0; run < plan_.runs(); ++run) {
      if (!swept_.rows[run].error.empty()) (void)load_stored_row(run);
    }
    return std::move(swept_);
  }

  bool load_stored_row(std::size_t run) {
    if (folder_ == nullptr) return false;
    folder_->claims().beat();
    std::optional<Row> row = folder_->row(run);
    if (!row) return false;
    record_row(run, *std::move(row));
    return true;
  }

  [[nodiscard]] Result<std::string> simulate(std::size_t run) const {
    const std::size_t cell = plan_.cell_of(run);
    return run_cell(plan_.cells[cell], plan_.scenario_path, plan_.overrides[cell],
                    plan_.seed_of(run));
  }

  Result<void> finish(const Pieces::Done& ended) {
    std::optional<Row> row = ended.result ? read_row(*ended.result) : std::nullopt;
    if (row && folder_ != nullptr) {
      TRY(folder_->keep(ended.piece, *ended.result));
    }
    if (!row)
      row = Row{.error =
                    ended.result ? "a run ended without a result" : ended.result.error().message};
    release(ended.piece);
    record_row(ended.piece, *std::move(row));
    ++swept_.simulated;
    return {};
  }

  void release(std::size_t run) {
    if (folder_ != nullptr) folder_->claims().release(folder_->name_of(run));
  }

  void record_row(std::size_t run, Row row) {
    swept_.rows[run] = std::move(row);
    ++done_;
  }

  const SweepPlan& plan_;
  RowFolder* folder_;
  Pieces pieces_;
  // The runs that are not finished and that this process has not started.
  std::deque<std::size_t> pending_;
  SweptRows swept_;
  std::size_t done_ = 0;
};

bool seeds_agree(const SweepFindings& findings) {
  const SweepPlan& plan = findings.plan();
  for (std::size_t cell = 0; cell < plan.cells.size(); ++cell) {
    if (findings.has_intervals(cell)) return false;
    for (const std::size_t column : findings.shown()) {
      const ReplayError* const replay = error_of_wait(plan.wait_errors, plan.columns[column].name);
      const auto waits = findings.figure(cell, column);
      if (replay == nullptr || !waits) continue;
      const double tenth_of_error = static_cast<double>(replay->error.ns) / 1e10;
      if (waits->max - waits->min > std::max(tenth_of_error, 1.0)) return false;
    }
  }
  return !ranking_needs_seeds(findings);
}

}  // namespace

Result<SweptRows> sweep_needed_seeds(SweepPlan& plan, RowFolder* folder) {
  constexpr std::size_t kFirstSeeds = 2;
  const auto repeats_log = [](const Cell& cell) {
    return cell.replays_log && cell.same_jobs && !cell.has_faults && cell.goals.empty();
  };
  if (plan.seeds_given || !std::ranges::all_of(plan.cells, repeats_log))
    return sweep_rows(plan, folder);
  const Seeds all =
      std::exchange(plan.seeds, {plan.seeds.first, plan.seeds.first + kFirstSeeds - 1});
  auto first = sweep_rows(plan, folder);
  plan.stopped_early = first && seeds_agree(SweepFindings(plan, first->rows));
  if (!first || plan.stopped_early) return first;
  plan.seeds = all;
  Sweeper sweeper(plan, folder);
  sweeper.adopt_rows(*std::move(first), kFirstSeeds);
  return sweeper.sweep();
}

Result<SweptRows> sweep_rows(const SweepPlan& plan, RowFolder* folder) {
  return Sweeper(plan, folder).sweep();
}

}  // namespace meseta::planning
