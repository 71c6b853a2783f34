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
// Layers of images that no container uses are removed first, when less than one and a half times
// the headroom is free: they can be pulled again.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "backends/linux/reactor/reactor.hpp"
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

  // An agent keeps its tasks below the folder `work`, and the layers of images in `images`.
  void add(std::string work, std::string images) {
    agents_.push_back({std::move(work), std::move(images)});
  }

  // `used`: part of the disk that is used, 0 to 1.
  [[nodiscard]] static Duration age_max(const Options& options, double used);
  [[nodiscard]] static bool removes_layers(const Options& options, double used);
  // Removes the sandboxes below `work` that are older, and folders that are empty then. Returns
  // early when another thread sets `stopped`.
  static Run remove(const std::string& work, Duration age_max,
                    const std::atomic<bool>& stopped = false);

 private:
  struct Folders {
    std::string work;
    std::string images;
  };

  void schedule();

  Reactor& reactor_;
  Options options_;
  Finished finished_;
  std::vector<Folders> agents_;
  std::shared_ptr<std::atomic<bool>> stopped_ = std::make_shared<std::atomic<bool>>(false);
};

}  // namespace meseta
