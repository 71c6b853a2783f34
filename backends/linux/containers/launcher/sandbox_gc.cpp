#include "backends/linux/containers/launcher/sandbox_gc.hpp"

#include <algorithm>
#include <chrono>
#include <cstring>
#include <filesystem>
#include <system_error>

#include "backends/linux/containers/common/framework_file.hpp"
#include "backends/linux/containers/common/sandbox.hpp"
#include "backends/linux/containers/common/task_folder.hpp"
#include "backends/linux/containers/launcher/ended_sandboxes.hpp"
#include "backends/linux/io/os/disk_capacity.hpp"
#include "backends/linux/io/os/folder_tree.hpp"
#include "backends/linux/io/os/output_times.hpp"

namespace meseta {

namespace fs = std::filesystem;

namespace {

// The minimum free space to aim for, in thousandths. With this much free space, no disk counts as
// full.
constexpr std::int64_t kKeptFreeMilliMin = 20;

bool older(const fs::path& folder, fs::file_time_type than) {
  std::error_code error;
  const fs::file_time_type changed = fs::last_write_time(folder, error);
  return !error && changed < than;
}

struct Scan {
  fs::file_time_type oldest;
  const TaskFolder::NeededSandboxes& needed;
  const std::atomic<bool>& stopped;
  SandboxGc::Run& counts;
};

// Removes the old, unneeded sandboxes in the folder `runs`. Next to a sandbox `RUN` are the folder
// `RUN.root`, with what the container has written to its image's file system, and the files with
// the timestamps of its output. The timestamp files are kept as long as the sandbox.
void remove_runs(const fs::path& runs, const Scan& look) {
  for_each_entry(runs, [&](const fs::path& run) {
    std::error_code error;
    if (look.stopped || fs::is_symlink(run, error)) return;  // Skip the link `latest`.
    const fs::path sandbox = fs::path(run).replace_extension();
    if (look.needed.has(sandbox.string())) return;
    const bool is_index = run.native().ends_with(kTimesSuffix);
    if (is_index ? fs::exists(sandbox, error) && !older(sandbox, look.oldest)
                 : !older(run, look.oldest)) {
      if (run == sandbox) ++look.counts.pending;
      return;
    }
    const int failure = remove_tree(run);
    if (failure != 0) look.counts.failure = run.string() + ": " + strerror(failure);
    if (run == sandbox) ++(failure != 0 ? look.counts.failed : look.counts.removed);
  });
}

void remove_executors(const fs::path& all, const Scan& look) {
  std::error_code error;
  for_each_entry(all, [&](const fs::path& executor) {
    const fs::path runs = executor / "runs";
    remove_runs(runs, look);
    // Remove the link `latest` only if it is dangling, because a new run may have begun in the
    // meantime.
    if (!fs::exists(runs / "latest", error)) fs::remove(runs / "latest", error);
    fs::remove(runs, error);
    fs::remove(executor, error);
  });
  fs::remove(all, error);
}

// Removes the old sandboxes of a task group's tasks from executor sandboxes that are still needed.
void remove_members(const Scan& look) {
  for (const std::string& executor : look.needed.groups) {
    remove_runs(fs::path(executor) / kMemberSandboxes, look);
    remove_dead_links(executor);
  }
}

}  // namespace

std::int64_t SandboxGc::kept_free_milli(std::int64_t headroom_milli) {
  return std::max(headroom_milli * 3 / 2, kKeptFreeMilliMin);
}

Duration SandboxGc::age_max(const Options& options, double used) {
  const double left = 1 - static_cast<double>(options.headroom_milli) / 1'000 - used;
  return {static_cast<std::int64_t>(static_cast<double>(options.delay.ns) * std::max(0.0, left))};
}

// Only remove_runs() removes folders with contents. Every other removal here fails harmlessly
// unless the folder is empty.
SandboxGc::Run SandboxGc::remove(const std::string& work, Duration age_max,
                                 const std::atomic<bool>& stopped) {
  Run run{.age_max = std::max(age_max, kDelayMin)};
  // The cutoff time is fixed now, however long the run takes. A task that is launched during the
  // run is not in `needed`, so only the age of its sandbox protects it.
  const fs::file_time_type oldest =
      fs::file_time_type::clock::now() - std::chrono::nanoseconds(run.age_max.ns);
  const auto needed = TaskFolder::needed_sandboxes(work);
  if (!needed) {
    run.failure = needed.error().message;
    return run;
  }
  const Scan look{oldest, *needed, stopped, run};
  remove_members(look);
  remove_executors(fs::path(work) / kStandaloneSandboxes, look);
  std::error_code error;
  for_each_entry(work + "/slaves", [&](const fs::path& agent) {
    for_each_entry(agent / "frameworks", [&](const fs::path& framework) {
      remove_executors(framework / "executors", look);
      if (!fs::exists(framework / "executors", error))
        fs::remove(framework / kFrameworkFile, error);
      fs::remove(framework, error);
    });
    fs::remove(agent / "frameworks", error);
    fs::remove(agent, error);
  });
  return run;
}

void SandboxGc::Run::add(const Run& other) {
  removed += other.removed;
  failed += other.failed;
  pending += other.pending;
  age_max = other.age_max;
  if (!other.failure.empty()) failure = other.failure;
}

SandboxGc::Run SandboxGc::collect(const std::vector<Folders>& agents, const Options& options,
                                  const std::atomic<bool>& stopped) {
  Run all;
  std::vector<std::string> full;
  for (const auto& [work, kept] : agents) {
    free_disk_space(kept, kept_free_milli(options.headroom_milli), stopped);
    const DiskCapacity capacity = DiskCapacity::of(work);
    all.add(
        remove(work, age_max(options, capacity.full() ? 1 : capacity.used_fraction()), stopped));
    if (capacity.full()) full.push_back(work);
  }
  all.emptied = empty_ended_sandboxes(full, stopped);
  return all;
}

void SandboxGc::schedule() {
  reactor_.after(options_.interval, [this] { run([this] { schedule(); }); });
}

void SandboxGc::run(std::function<void()> done) {
  waiting_.push_back(std::move(done));
  if (!running_) begin_run();
}

void SandboxGc::begin_run() {
  running_ = true;
  const auto all = std::make_shared<Run>();
  reactor_.run_in_background(
      Reactor::BackgroundQueue::General,
      [agents = agents_, options = options_, stopped = stopped_, all] {
        *all = collect(agents, options, *stopped);
      },
      [this, all, waiting = std::exchange(waiting_, {})] {
        finished_(*all);
        for (const auto& done : waiting) done();
        running_ = false;
        if (!waiting_.empty()) begin_run();
      });
}

}  // namespace meseta
