#include "cli/sweep/sweep_plan.hpp"

#include <algorithm>
#include <cstdlib>
#include <initializer_list>
#include <set>
#include <thread>
#include <utility>

#include "cli/flags/module_flags.hpp"
#include "cli/flags/shell_word.hpp"
#include "cli/terminal/output_file.hpp"
#include "cli/trials/in_parallel.hpp"
#include "engine/resources/text_cursor.hpp"
#include "report/closest.hpp"
#include "scenarios/reader.hpp"

namespace meseta::cli {

namespace {

std::optional<std::uint64_t> number_of_launcher(std::initializer_list<const char*> variables) {
  for (const char* const variable : variables) {
    const char* const text = std::getenv(variable);
    if (const auto number = text == nullptr ? std::nullopt : read_number(text)) return number;
  }
  return std::nullopt;
}

// Ranks on one computer share its cores.
Result<unsigned> jobs_of_rank(const Flags& flags) {
  auto jobs = jobs_of(flags);
  const auto ranks = number_of_launcher({"OMPI_COMM_WORLD_LOCAL_SIZE", "MPI_LOCALNRANKS"});
  if (!jobs || flags.has("jobs") || ranks.value_or(0) == 0) return jobs;
  const std::uint64_t share = std::thread::hardware_concurrency() / *ranks;
  return static_cast<unsigned>(std::clamp<std::uint64_t>(share, 1, *jobs));
}

std::vector<std::string> overrides_of_cell(const Flags& flags, const Grid& grid, std::size_t cell) {
  std::vector<std::string> overrides = flags.all("set");
  for (std::string& text : grid.overrides(cell)) overrides.push_back(std::move(text));
  return overrides;
}

// The policies that a scenario compares are one more axis, unless `--vary` names its own.
Result<void> add_compared_policies(const Flags& flags, Grid& grid) {
  Axis axis{.path = "policy.allocator"};
  const auto& axes = grid.axes();
  if (std::any_of(axes.begin(), axes.end(),
                  [&](const Axis& one) { return one.path == axis.path; })) {
    return {};
  }
  const auto file = read_scenario_file(flags.argument(), overrides_of_cell(flags, grid, 0));
  if (!file) return tl::unexpected(file.error());
  if (file->compare_with.empty()) return {};
  axis.values = file->compare_with;
  axis.values.insert(axis.values.begin(), file->scenario.policy.allocator);
  for (const std::string& name : axis.values)
    axis.labels.push_back(name.substr(name.rfind('/') + 1));
  if (std::set(axis.labels.begin(), axis.labels.end()).size() < axis.labels.size())
    axis.labels = axis.values;
  return grid.add(std::move(axis));
}

// The reader knows only --set.
std::string as_error_of_vary(std::string message, const Grid& grid) {
  const auto varies = [&](const Axis& axis) {
    return message.starts_with("--set " + axis.path + "=");
  };
  if (std::any_of(grid.axes().begin(), grid.axes().end(), varies)) message.replace(0, 5, "--vary");
  return message;
}

Result<void> read_grid(const Flags& flags, SweepPlan& plan) {
  for (const std::string& text : flags.all("vary")) {
    auto added =
        parse_axis(text).and_then([&](Axis axis) { return plan.grid.add(std::move(axis)); });
    if (!added) return added;
  }
  if (auto added = add_compared_policies(flags, plan.grid); !added) return added;
  if (plan.grid.cells() * plan.seeds.count() > kSweepRunsMax) {
    return refuse("there are " + with_separators(plan.grid.cells() * plan.seeds.count()) +
                  " runs; expected at most " + with_separators(kSweepRunsMax) +
                  ", so use fewer values or seeds");
  }
  for (std::size_t cell = 0; cell < plan.grid.cells(); ++cell) {
    plan.overrides.push_back(overrides_of_cell(flags, plan.grid, cell));
  }
  auto cells = read_cells(plan.scenario_path, plan.overrides, plan.jobs);
  if (!cells) return tl::unexpected(cells.error());
  plan.cells = *std::move(cells);
  return {};
}

Result<void> choose_columns(const Flags& flags, SweepPlan& plan) {
  std::set<std::string> known;
  for (const Cell& cell : plan.cells) {
    for (const Column& column : cell.columns) {
      if (known.insert(column.name).second) plan.columns.push_back(column);
    }
  }
  plan.shown = flags.all("show");
  for (const std::string& name : plan.shown) {
    if (known.contains(name)) continue;
    const std::vector<std::string> names(known.begin(), known.end());
    const std::string_view near = closest(name, names);
    return invalid_value(
        "--show", name,
        near.empty()
            ? "a figure such as waiting.p99 or 'waiting.p99 for FRAMEWORK', or that of a goal"
            : "a figure; did you mean '" + std::string(near) + "'?");
  }
  return {};
}

std::string command_of_sweep(const Flags& flags) {
  std::vector<std::string> words{flags.argument()};
  for (const std::string flag : {"set", "vary", "seeds", "show"}) {
    for (const std::string& value : flags.all(flag))
      words.insert(words.end(), {"--" + flag, value});
  }
  return "meseta sweep" + shell_words(words) + shell_words(module_arguments());
}

// 0 without mpirun or srun.
std::uint64_t rank_of_process() {
  return number_of_launcher({"OMPI_COMM_WORLD_RANK", "PMI_RANK", "PMIX_RANK", "SLURM_PROCID"})
      .value_or(0);
}

}  // namespace

Result<SweepPlan> plan_sweep(const Flags& flags) {
  SweepPlan plan{.scenario_path = flags.argument(),
                 .command = command_of_sweep(flags),
                 .out = flags.get("out"),
                 .json = flags.has("json"),
                 .speaks = rank_of_process() == 0};
  const auto seeds = parse_seeds(flags.get("seeds").value_or("1..10"), kSweepRunsMax);
  if (!seeds) return tl::unexpected(seeds.error());
  plan.seeds = *seeds;
  const auto jobs = jobs_of_rank(flags);
  if (!jobs) return tl::unexpected(jobs.error());
  plan.jobs = *jobs;
  const auto patience = duration_in(flags, "take-over-after", "1m", {"2s", "24h"});
  if (!patience) return tl::unexpected(patience.error());
  plan.take_over_after = *patience;
  if (plan.out) {
    if (auto checked = check_folder("--out", *plan.out); !checked)
      return tl::unexpected(checked.error());
  } else if (!plan.speaks) {
    return refuse("several ranks need a folder that all of them see; add --out DIR");
  }
  if (auto read = read_grid(flags, plan); !read) {
    return refuse(as_error_of_vary(read.error().message, plan.grid));
  }
  if (auto chosen = choose_columns(flags, plan); !chosen) return tl::unexpected(chosen.error());
  return plan;
}

}  // namespace meseta::cli
