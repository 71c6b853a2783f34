// `cgroups/mem` ends a container that needs more memory than its limit, and reports how much it
// used.
//
// The task's `mem` is the soft limit, which counts when the computer runs out of memory. The hard
// limit is the same, or `mem` in the task's `limits`. Neither is below 32 MiB, as in Mesos. When a
// running task is given less memory, only the soft limit is lowered, as the memory may be in use.
// Swap counts as memory if it is limited, too.
#pragma once

#include <map>
#include <memory>
#include <mutex>
#include <string>

#include "backends/linux/containers/common/cgroups.hpp"
#include "backends/linux/containers/common/isolator.hpp"
#include "backends/linux/containers/isolators/memory_protection.hpp"

namespace meseta {

class MemoryPressure;

class MemoryCgroup final : public Isolator {
 public:
  MemoryCgroup(Cgroups::Controller controller, bool swap_limited)
      : controller_(std::move(controller)),
        swap_limited_(swap_limited),
        protection_(std::make_shared<MemoryProtection>()) {}
  // Refused: this computer cannot limit swap.
  [[nodiscard]] static Result<void> check_swap_limit(const Cgroups::Controller& controller);

  [[nodiscard]] Result<void> prepare(const ContainerConfig& container,
                                     ContainerPlan& plan) const override;
  void resize(const ContainerPlan& plan, const ContainerConfig& container) const override;
  [[nodiscard]] std::optional<Limitation> limitation(const ContainerPlan& plan,
                                                     bool alarmed) const override;
  [[nodiscard]] int alarm(const ContainerPlan& plan) const override;
  [[nodiscard]] std::shared_ptr<const void> count(const ContainerPlan& plan) const override;
  void measure(const ContainerPlan& plan, ContainerUsage& usage) const override;

 private:
  Cgroups::Controller controller_;
  bool swap_limited_;
  std::shared_ptr<MemoryProtection> protection_;  // With version 2.
  mutable std::mutex mutex_;
  mutable std::map<std::string, std::weak_ptr<MemoryPressure>> pressures_;  // By cgroup.
};

// Reads the memory that the kernel uses for the cgroup in this folder, which has version 1 or 2.
void measure_kernel_memory(int version, const std::string& cgroup, ContainerUsage& usage);

// Returns the `oom_score_adj` of a task whose limit exceeds its request. The kernel adds the
// thousandths of the machine's memory that a process uses, so the sum passes 1000 when the task
// exceeds its request. Other tasks and custom executors get no value.
[[nodiscard]] std::optional<std::uint64_t> oom_score_of(const ContainerConfig& container,
                                                        std::int64_t machine_bytes);

}  // namespace meseta
