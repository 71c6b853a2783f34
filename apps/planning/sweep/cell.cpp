#include "planning/sweep/cell.hpp"

#include <fstream>
#include <sstream>
#include <utility>

#include "engine/base/try.hpp"
#include "engine/event/decoder.hpp"
#include "engine/event/encoder.hpp"
#include "model/results/money_figures.hpp"
#include "planning/money/cost_ledger.hpp"
#include "planning/report/run_layout.hpp"
#include "planning/run/module_arguments.hpp"
#include "planning/run/replay_error.hpp"
#include "planning/run/speed_hints.hpp"
#include "planning/sweep/program_id.hpp"
#include "planning/trials/in_parallel.hpp"
#include "planning/trials/same_jobs.hpp"
#include "planning/trials/trial.hpp"

namespace meseta::planning {

namespace {

void fold_text(Digest& digest, const std::string& text) {
  digest.fold_bytes(text.data(), text.size());
}

// Returns a hash that identifies this build of the program and its module arguments. The version
// number would not be enough, because custom policies are compiled into the program.
const Digest& digest_of_program() {
  static const Digest kDigest = [] {
    Digest digest;
    const std::string id = program_id();
    fold_text(digest, id.empty() ? bytes_of_file("/proc/self/exe") : id);
    for (const std::string& argument : module_arguments()) fold_text(digest, argument);
    return digest;
  }();
  return kDigest;
}

// Returns the value for Cell::key. It depends neither on the seed in the scenario nor on the folder
// in which the files are.
std::string key_of_cell(Scenario scenario) {
  Digest digest = digest_of_program();
  scenario.seed = 0;
  std::string& allocator = scenario.policy.allocator;
  if (allocator.ends_with(".lua")) allocator = bytes_of_file(allocator);
  fold_text(digest, encode_scenario(scenario));
  return digest.hex();
}

Result<std::string> encoded_cell(const std::string& path,
                                 const std::vector<std::string>& overrides) {
  Cell cell;
  auto plan = plan_trial(path, overrides, &cell.warnings);
  TRY(plan);
  cell.name = plan->scenario.name;
  cell.again = plan->again;
  cell.columns = columns_of(*plan);
  for (const Goal& goal : plan->goals) {
    cell.goals.push_back(goal.expr);
    cell.goal_figures.push_back(figure_of_goal(goal));
  }
  cell.losses = plan->scenario.losses;
  cell.replays_log = has_recorded_waits(plan->scenario);
  cell.same_jobs = replays_same_jobs(plan->scenario);
  cell.has_faults =
      !plan->scenario.faults.empty() || plan->scenario.network.session_breaks_per_hour_milli > 0;
  cell.imported_from = plan->scenario.imported_from;
  cell.imported_at = plan->scenario.imported_at;
  cell.currency = plan->scenario.currency;
  cell.unpriced_note = unpriced_note(money_before_run(plan->scenario));
  for (const FrameworkSpec& framework : plan->scenario.frameworks) {
    cell.has_jobs = cell.has_jobs || replays_jobs(plan->scenario, framework);
  }
  for (const std::string& hint : speed_hints(plan->scenario)) cell.hint += hint + "\n";
  cell.key = key_of_cell(std::move(plan->scenario));
  std::string bytes;
  Encoder(bytes).encode(cell);
  return bytes;
}

}  // namespace

Result<std::vector<Cell>> read_cells(const std::string& path,
                                     std::span<const std::vector<std::string>> overrides,
                                     unsigned jobs) {
  // Compute the digest once here, so that the child processes inherit it.
  (void)digest_of_program();
  const auto read = in_parallel(overrides.size(), jobs, [&](std::size_t cell) {
    return encoded_cell(path, overrides[cell]);
  });
  TRY(read);
  std::vector<Cell> cells;
  for (const std::string& bytes : *read) {
    Decoder decoder;
    decoder.feed(bytes);
    decoder.decode(cells.emplace_back());
    CHECK(decoder.done());
  }
  return cells;
}

Result<std::string> run_cell(const Cell& cell, const std::string& path,
                             const std::vector<std::string>& overrides, std::uint64_t seed) {
  auto plan = plan_trial(path, overrides);
  if (!plan || key_of_cell(plan->scenario) != cell.key) {
    return refuse("the scenario or one of its files has changed during the sweep");
  }
  const std::vector<Goal> goals = plan->goals;
  return row_bytes(row_of(run_trial(*std::move(plan), seed).summary, goals, cell.columns));
}

std::string bytes_of_file(const std::string& path) {
  std::ostringstream bytes;
  bytes << std::ifstream(path, std::ios::binary).rdbuf();
  return std::move(bytes).str();
}

}  // namespace meseta::planning
