// SandboxGc removes the sandboxes of tasks that ended long ago. The fuller the disk is, the sooner
// they are removed.
//
// A sandbox is removed when its age exceeds this limit, which is the same as in Mesos:
//
//     delay * max(0, 1 - headroom - used part of the disk)
//
// The age counts from the time at which the agent forgot the task, which is stored as the folder's
// mtime. A sandbox is kept if a task may still need it, or if it is younger than kDelayMin. The
// sandbox of a task group's executor is needed as long as any of its tasks needs it, but the tasks'
// own sandboxes inside it are removed individually.
//
// When less than 1.5 times the headroom is free, unused image layers and cached files are removed
// first, because they can be downloaded again. The limits apply to inodes as well as to bytes. If
// the disk is still full after these removals, younger sandboxes are emptied (ended_sandboxes.hpp).
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "backends/linux/containers/common/download_caches.hpp"
#include "backends/linux/io/reactor/reactor.hpp"
#include "engine/base/time.hpp"

namespace meseta {

class SandboxGc {
 public:
  // The minimum age at which a sandbox is removed. It protects a task that is being launched, whose
  // sandbox exists before anything records that it is needed.
  static constexpr Duration kDelayMin = minutes(1);

  struct Options {
    Duration delay = days(7);
    // The part of the disk to keep free, in thousandths (0 to 1,000).
    std::int64_t headroom_milli = 100;
    Duration interval = minutes(1);  // The interval between two runs.
  };

  // Run counts what one run of the collector did with the sandboxes that no task needs.
  struct Run {
    std::size_t removed = 0;
    std::size_t failed = 0;   // The number of sandboxes in which some files could not be removed.
    std::size_t pending = 0;  // The number of sandboxes that were not old enough to be removed.
    Duration age_max;
    std::string failure;  // The last path that could not be removed, with the reason.
    std::vector<std::string> emptied;

    void add(const Run& other);
  };
  // Called after each run.
  using Finished = std::function<void(const Run&)>;

  // The reactor must outlive this object, and must not run after this object is destroyed.
  SandboxGc(Reactor& reactor, Options options, Finished finished)
      : reactor_(reactor), options_(options), finished_(std::move(finished)) {
    schedule();
  }
  ~SandboxGc() { *stopped_ = true; }
  SandboxGc(const SandboxGc&) = delete;
  SandboxGc& operator=(const SandboxGc&) = delete;

  // Adds an agent whose tasks are below the folder `work`. `kept` names its image layers and fetch
  // caches.
  void add(std::string work, DownloadCaches kept) {
    agents_.push_back({std::move(work), std::move(kept)});
  }

  // Starts a run, and calls `done` when that run has finished. If a run is in progress, the new run
  // starts after it.
  void run(std::function<void()> done);

  // Returns the free disk space, in thousandths, below which unused image layers and cached files
  // are removed.
  [[nodiscard]] static std::int64_t kept_free_milli(std::int64_t headroom_milli);
  // Returns the age beyond which sandboxes are removed. `used` is the used fraction of the disk,
  // from 0 to 1.
  [[nodiscard]] static Duration age_max(const Options& options, double used);
  // Removes the unneeded sandboxes below `work` that are older than `age_max`, and the parent
  // folders that become empty. Returns early when another thread sets `stopped`.
  static Run remove(const std::string& work, Duration age_max,
                    const std::atomic<bool>& stopped = false);

 private:
  struct Folders {
    std::string work;
    DownloadCaches kept;
  };

  static Run collect(const std::vector<Folders>& agents, const Options& options,
                     const std::atomic<bool>& stopped);
  void schedule();
  void begin_run();

  Reactor& reactor_;
  Options options_;
  Finished finished_;
  std::vector<Folders> agents_;
  std::vector<std::function<void()>> waiting_;  // The callbacks that wait for the next run.
  bool running_ = false;
  std::shared_ptr<std::atomic<bool>> stopped_ = std::make_shared<std::atomic<bool>>(false);
};

}  // namespace meseta
