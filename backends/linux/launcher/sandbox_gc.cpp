#include "backends/linux/launcher/sandbox_gc.hpp"

#include <sys/statvfs.h>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <set>
#include <system_error>

#include "backends/linux/container/framework_file.hpp"
#include "backends/linux/container/sandbox.hpp"
#include "backends/linux/container/task_folder.hpp"
#include "backends/linux/container/unused_layers.hpp"
#include "backends/linux/os/folder_tree.hpp"

namespace meseta {

namespace fs = std::filesystem;

namespace {

double used_part(const std::string& folder) {
  struct statvfs disk {};
  if (statvfs(folder.c_str(), &disk) != 0 || disk.f_blocks == 0) return 0;
  return 1 - static_cast<double>(disk.f_bavail) / static_cast<double>(disk.f_blocks);
}

std::vector<fs::path> entries(const fs::path& folder) {
  std::vector<fs::path> all;
  std::error_code error;
  for (const auto& entry : fs::directory_iterator(folder, error)) all.push_back(entry.path());
  return all;
}

bool older(const fs::path& folder, fs::file_time_type than) {
  std::error_code error;
  const fs::file_time_type changed = fs::last_write_time(folder, error);
  return !error && changed < than;
}

struct Look {
  fs::file_time_type oldest;
  std::set<std::string> needed;
  const std::atomic<bool>& stopped;
  SandboxGc::Run& counts;
};

// What a container writes over its image is in `RUN.root`, beside its sandbox `RUN`.
void remove_runs(const fs::path& runs, const Look& look) {
  std::error_code error;
  for (const fs::path& run : entries(runs)) {
    if (look.stopped) break;
    if (fs::is_symlink(run, error)) continue;  // `latest`
    const fs::path sandbox = fs::path(run).replace_extension();
    if (look.needed.contains(sandbox.string())) continue;
    if (!older(run, look.oldest)) {
      if (run == sandbox) ++look.counts.pending;
      continue;
    }
    remove_tree(run);
    if (run == sandbox) ++(fs::exists(run, error) ? look.counts.failed : look.counts.removed);
  }
}

void remove_executors(const fs::path& all, const Look& look) {
  std::error_code error;
  for (const fs::path& executor : entries(all)) {
    const fs::path runs = executor / "runs";
    remove_runs(runs, look);
    // A new run may have begun meanwhile.
    if (!fs::exists(runs / "latest", error)) fs::remove(runs / "latest", error);
    fs::remove(runs, error);
    fs::remove(executor, error);
  }
  fs::remove(all, error);
}

// The sandboxes of a group's tasks, while their executor is still needed.
void remove_members(const Look& look) {
  std::set<std::string> executors;
  for (const std::string& sandbox : look.needed) executors.insert(executor_sandbox(sandbox));
  executors.erase("");
  for (const std::string& executor : executors) {
    remove_runs(fs::path(executor) / kMemberSandboxes, look);
    remove_dead_links(executor);
  }
}

}  // namespace

Duration SandboxGc::age_max(const Options& options, double used) {
  const double left = 1 - static_cast<double>(options.headroom_milli) / 1'000 - used;
  return {static_cast<std::int64_t>(static_cast<double>(options.delay.ns) * std::max(0.0, left))};
}

bool SandboxGc::removes_layers(const Options& options, double used) {
  constexpr double kHeadrooms = 1.5;
  return 1 - used < kHeadrooms * static_cast<double>(options.headroom_milli) / 1'000;
}

// Only remove_runs() removes folders that are not empty.
SandboxGc::Run SandboxGc::remove(const std::string& work, Duration age_max,
                                 const std::atomic<bool>& stopped) {
  Run run{.age_max = std::max(age_max, kDelayMin)};
  // Counted from now, however long this takes: a task that is launched meanwhile is not in
  // `needed`.
  const fs::file_time_type oldest =
      fs::file_time_type::clock::now() - std::chrono::nanoseconds(run.age_max.ns);
  const Look look{oldest, TaskFolder::sandboxes(work), stopped, run};
  remove_members(look);
  remove_executors(fs::path(work) / kStandaloneSandboxes, look);
  std::error_code error;
  for (const fs::path& agent : entries(fs::path(work) / "slaves")) {
    for (const fs::path& framework : entries(agent / "frameworks")) {
      remove_executors(framework / "executors", look);
      if (!fs::exists(framework / "executors", error))
        fs::remove(framework / kFrameworkFile, error);
      fs::remove(framework, error);
    }
    fs::remove(agent / "frameworks", error);
    fs::remove(agent, error);
  }
  return run;
}

void SandboxGc::schedule() {
  reactor_.after(options_.pause, [this] {
    auto all = std::make_shared<Run>();
    reactor_.run_in_background(
        Reactor::BackgroundQueue::General,
        [agents = agents_, options = options_, stopped = stopped_, all] {
          for (const auto& [work, images] : agents) {
            if (removes_layers(options, used_part(images))) remove_unused_layers(images, *stopped);
            const Run run = remove(work, age_max(options, used_part(work)), *stopped);
            *all = {.removed = all->removed + run.removed,
                    .failed = all->failed + run.failed,
                    .pending = all->pending + run.pending,
                    .age_max = run.age_max};
          }
        },
        [this, all] {
          finished_(*all);
          schedule();
        });
  });
}

}  // namespace meseta
