// SandboxGc removes the sandboxes of tasks that ended long ago, earlier the fuller the disk is.
//
// A sandbox is removed when it is older than (the formula is that of Mesos):
//
//     delay * max(0, 1 - headroom - used part of the disk)
//
// Its age counts from when the agent forgot its task, which is the folder's time of change. A
// sandbox that a task may still need stays, and so does one younger than kDelayMin. The sandbox of
// a group's executor is needed by each of its tasks; the sandboxes of these tasks are removed one
// by one.
//
// Unused layers of images and cached files are removed first, when less than one and a half times
// the headroom is free: they can be downloaded again. Inodes count like bytes. If the disk is still
// full after all that, younger sandboxes are emptied (ended_sandboxes.hpp).
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "backends/linux/containers/common/kept_files.hpp"
#include "backends/linux/io/reactor/reactor.hpp"
#include "engine/base/time.hpp"

namespace meseta {

class SandboxGc {
 public:
  // While a task is being launched, nothing but its new sandbox shows that it is needed.
  static constexpr Duration kDelayMin = minutes(1);

  struct Options {
    Duration delay = days(7);
    std::int64_t headroom_milli = 100;  // Part of the disk to keep free, 0 to 1,000.
    Duration pause = minutes(1);        // Interval between two runs.
  };

  // What one run did with the sandboxes that no task needs.
  struct Run {
    std::size_t removed = 0;
    std::size_t failed = 0;   // Some of their files are left.
    std::size_t pending = 0;  // They are not old enough.
    Duration age_max;
    std::string failure;  // The last path that could not be removed, and why.
    std::vector<std::string> emptied;

    void add(const Run& other);
  };
  // Called after each run.
  using Finished = std::function<void(const Run&)>;

  // The reactor must outlive this, and not run when this is gone.
  SandboxGc(Reactor& reactor, Options options, Finished finished)
      : reactor_(reactor), options_(options), finished_(std::move(finished)) {
    schedule();
  }
  ~SandboxGc() { *stopped_ = true; }
  SandboxGc(const SandboxGc&) = delete;
  SandboxGc& operator=(const SandboxGc&) = delete;

  // An agent keeps its tasks below the folder `work`.
  void add(std::string work, KeptFiles kept) {
    agents_.push_back({std::move(work), std::move(kept)});
  }

  // Calls `done` after a run that begins now, or after the present one.
  void run(std::function<void()> done);

  // Returns the thousandths of a disk below which unused images and cached files are removed.
  [[nodiscard]] static std::int64_t kept_free_milli(std::int64_t headroom_milli);
  // `used`: part of the disk that is used, 0 to 1.
  [[nodiscard]] static Duration age_max(const Options& options, double used);
  // Removes the sandboxes below `work` that are older, and folders that are empty then. Returns
  // early when another thread sets `stopped`.
  static Run remove(const std::string& work, Duration age_max,
                    const std::atomic<bool>& stopped = false);

 private:
  struct Folders {
    std::string work;
    KeptFiles kept;
  };

  static Run collect(const std::vector<Folders>& agents, const Options& options,
                     const std::atomic<bool>& stopped);
  void schedule();
  void begin_run();

  Reactor& reactor_;
  Options options_;
  Finished finished_;
  std::vector<Folders> agents_;
  std::vector<std::function<void()>> waiting_;  // For the next run.
  bool running_ = false;
  std::shared_ptr<std::atomic<bool>> stopped_ = std::make_shared<std::atomic<bool>>(false);
};

}  // namespace meseta
