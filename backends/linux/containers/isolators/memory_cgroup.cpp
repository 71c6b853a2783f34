#include "backends/linux/containers/isolators/memory_cgroup.hpp"

#include <unistd.h>

#include <algorithm>
#include <limits>
#include <string>

#include "backends/linux/containers/common/cgroup_bounds.hpp"
#include "backends/linux/containers/isolators/memory_pressure.hpp"

namespace meseta {

namespace {

struct MemoryFiles {
  const char* soft;
  const char* hard;
  const char* used;
  const char* peak;
  const char* kills;
};
constexpr MemoryFiles kFiles[]{
    {"memory.soft_limit_in_bytes", "memory.limit_in_bytes", "memory.usage_in_bytes",
     "memory.max_usage_in_bytes", "memory.oom_control"},
    {"memory.low", "memory.max", "memory.current", "memory.peak", "memory.events"}};

const MemoryFiles& files_of(const Cgroups::Controller& controller) {
  return kFiles[controller.version - 1];
}

// With cgroups version 1, this file limits the sum of memory and swap.
constexpr const char* kMemoryAndSwap = "memory.memsw.limit_in_bytes";
constexpr const char* kSwap = "memory.swap.max";

// Returns true if the kernel killed a process because the container reached its own limit. An OOM
// kill alone does not prove that, because the kernel also kills processes when the whole machine
// runs out of memory.
bool has_exceeded(const Cgroups::Controller& controller, const std::string& folder) {
  const char* const kills = files_of(controller).kills;
  if (Cgroups::read_number(folder + kills, "oom_kill").value_or(0) == 0) return false;
  if (controller.version == 2) return Cgroups::read_number(folder + kills, "oom").value_or(0) > 0;
  if (Cgroups::read_number(folder + "memory.failcnt").value_or(0) > 0) return true;
  // The kernel checks the limit on memory and swap together first. Linux 6.18 does not count the
  // failures at that limit, so there only the peak shows that it was reached.
  const auto limit = Cgroups::read_number(folder + kMemoryAndSwap);
  return Cgroups::read_number(folder + "memory.memsw.failcnt").value_or(0) > 0 ||
         (limit && Cgroups::read_number(folder + "memory.memsw.max_usage_in_bytes") >= limit);
}

std::string megabytes(std::optional<std::uint64_t> bytes) {
  return bytes ? std::to_string(*bytes >> 20U) + " MB" : "unknown";
}

}  // namespace

void measure_kernel_memory(int version, const std::string& cgroup, ContainerUsage& usage) {
  if (version == 1) {
    usage.mem_kmem_usage_bytes = Cgroups::read_number(cgroup + "/memory.kmem.usage_in_bytes");
    usage.mem_kmem_tcp_usage_bytes =
        Cgroups::read_number(cgroup + "/memory.kmem.tcp.usage_in_bytes");
    return;
  }
  const std::string file = cgroup + "/memory.stat";
  usage.mem_kmem_tcp_usage_bytes = Cgroups::read_number(file, "sock");
  usage.mem_kmem_usage_bytes = Cgroups::read_number(file, "kernel");
  if (usage.mem_kmem_usage_bytes) return;
  // Before version 5.18, Linux has no entry `kernel`, so add up its parts.
  for (const char* const part : {"kernel_stack", "pagetables", "percpu", "slab"}) {
    if (const auto bytes = Cgroups::read_number(file, part))
      usage.mem_kmem_usage_bytes = usage.mem_kmem_usage_bytes.value_or(0) + *bytes;
  }
}

std::optional<std::uint64_t> oom_score_of(const ContainerConfig& container,
                                          std::int64_t machine_bytes) {
  const std::int64_t request = std::max(container.mem_bytes, kMemoryMin);
  const std::int64_t limit_megabytes = container.spec.mem_max.value_or(0) / 1'000;
  if (container.is_executor || limit_megabytes <= request >> 20U || machine_bytes <= 0)
    return std::nullopt;
  return static_cast<std::uint64_t>(1'000 -
                                    1'000 * std::min(request, machine_bytes) / machine_bytes);
}

Result<void> MemoryCgroup::check_swap_limit(const Cgroups::Controller& controller) {
  // With cgroups version 2, the root cgroup lacks this file, but the containers' parent cgroup,
  // which is checked here, has it.
  const std::string file =
      controller.folder + "/" + (controller.version == 1 ? kMemoryAndSwap : kSwap);
  if (access(file.c_str(), F_OK) == 0) return {};
  return refuse("--cgroups-limit-swap needs a kernel with swap accounting; " + file +
                " is missing");
}

Result<void> MemoryCgroup::prepare(const ContainerConfig& container, ContainerPlan& plan) const {
  const MemoryFiles& files = files_of(controller_);
  auto& settings = cgroup_in(controller_, container.id, plan).settings;
  const std::int64_t soft = std::max(container.mem_bytes, kMemoryMin);
  settings.emplace_back(files.soft, std::to_string(soft));
  plan.oom_score = oom_score_of(container, sysconf(_SC_PHYS_PAGES) * sysconf(_SC_PAGE_SIZE));
  const std::optional<std::int64_t> most = container.spec.mem_max;
  if (most == std::numeric_limits<std::int64_t>::max()) return {};
  const std::int64_t hard = most ? std::max(*most / 1'000 << 20U, soft) : soft;
  settings.emplace_back(files.hard, std::to_string(hard));
  if (swap_limited_) {
    settings.emplace_back(controller_.version == 1 ? kMemoryAndSwap : kSwap,
                          controller_.version == 1 ? std::to_string(hard) : "0");
  }
  // Make the kernel kill all processes of the container together, because some of them could not
  // continue without the others.
  if (controller_.version == 2) settings.emplace_back("memory.oom.group", "1");
  return {};
}

void MemoryCgroup::resize(const ContainerPlan& plan, const ContainerConfig& container) const {
  const ContainerPlan::Cgroup* const cgroup = find_cgroup(controller_, plan);
  if (cgroup == nullptr) return;
  const MemoryFiles& files = files_of(controller_);
  const std::string folder = cgroup->folder + "/";
  const auto bytes = static_cast<std::uint64_t>(std::max(container.mem_bytes, kMemoryMin));
  // `hard` is nullopt if the container has no limit.
  const auto hard = Cgroups::read_number(folder + files.hard);
  const auto most = static_cast<std::uint64_t>(updated_memory_max(container));
  if (hard && *hard < most) {
    // Raise the limit on memory plus swap first, because the memory limit cannot exceed it.
    if (swap_limited_ && controller_.version == 1) {
      Cgroups::write(folder + kMemoryAndSwap, std::to_string(most));
    }
    Cgroups::write(folder + files.hard, std::to_string(most));
  }
  Cgroups::write(folder + files.soft, std::to_string(bytes));
  if (controller_.version == 2) protection_->resize(cgroup->folder, bytes);
}

std::optional<Limitation> MemoryCgroup::limitation(const ContainerPlan& plan, bool alarmed) const {
  const ContainerPlan::Cgroup* const cgroup = find_cgroup(controller_, plan);
  // A container that restarts its program is not ended. The kernel kills the program, and the init
  // starts it again.
  if (cgroup == nullptr || plan.restarts) return std::nullopt;
  const MemoryFiles& files = files_of(controller_);
  const std::string folder = cgroup->folder + "/";
  if (!alarmed && !has_exceeded(controller_, folder)) return std::nullopt;
  return Limitation{
      .reason = StatusReason::ContainerLimitationMemory,
      .message = "Memory limit exceeded: Requested: " +
                 megabytes(Cgroups::read_number(folder + files.hard)) +
                 " Maximum Used: " + megabytes(Cgroups::read_number(folder + files.peak))};
}

// With cgroups version 1, the kernel kills only one process of the container, and notifies the
// agent through the returned descriptor.
int MemoryCgroup::alarm_descriptor(const ContainerPlan& plan) const {
  const ContainerPlan::Cgroup* const cgroup = find_cgroup(controller_, plan);
  if (cgroup == nullptr || controller_.version != 1 || plan.restarts) return -1;
  return Cgroups::open_eventfd(cgroup->folder, "memory.oom_control");
}

std::shared_ptr<const void> MemoryCgroup::start_sampling(const ContainerPlan& plan) const {
  const ContainerPlan::Cgroup* const cgroup = find_cgroup(controller_, plan);
  if (cgroup == nullptr) return nullptr;
  if (controller_.version == 2) {
    const auto soft = Cgroups::read_number(cgroup->folder + "/" + files_of(controller_).soft);
    return protection_->protect(cgroup->folder, soft.value_or(0));
  }
  auto pressure = std::make_shared<MemoryPressure>(cgroup->folder);
  const std::lock_guard lock(mutex_);
  std::erase_if(pressures_, [](const auto& each) { return each.second.expired(); });
  pressures_[cgroup->folder] = pressure;
  return pressure;
}

void MemoryCgroup::measure(const ContainerPlan& plan, ContainerUsage& usage) const {
  const ContainerPlan::Cgroup* const cgroup = find_cgroup(controller_, plan);
  if (cgroup == nullptr) return;
  const MemoryFiles& files = files_of(controller_);
  const std::string folder = cgroup->folder + "/";
  const auto of_all = [&](const char* first, const char* second) {
    const char* const key = controller_.version == 1 ? first : second;
    return Cgroups::read_number(folder + "memory.stat", key);
  };
  usage.mem_soft_limit_bytes = Cgroups::read_number(folder + files.soft);
  usage.mem_limit_bytes = Cgroups::read_number(folder + files.hard);
  usage.mem_total_bytes = Cgroups::read_number(folder + files.used);
  usage.mem_rss_bytes = usage.mem_anon_bytes = of_all("total_rss", "anon");
  usage.mem_file_bytes = usage.mem_cache_bytes = of_all("total_cache", "file");
  usage.mem_shared_bytes = of_all("total_shmem", "shmem");
  usage.mem_mapped_file_bytes = of_all("total_mapped_file", "file_mapped");
  usage.mem_unevictable_bytes = of_all("total_unevictable", "unevictable");
  usage.mem_swap_bytes = controller_.version == 1
                             ? of_all("total_swap", "")
                             : Cgroups::read_number(folder + "memory.swap.current");
  measure_kernel_memory(controller_.version, cgroup->folder, usage);
  if (controller_.version == 2) {
    usage.mem_low_pressure_counter = Cgroups::read_number(folder + "memory.events", "max");
    usage.mem_critical_pressure_counter = Cgroups::read_number(folder + "memory.events", "oom");
    return;
  }
  const std::lock_guard lock(mutex_);
  const auto found = pressures_.find(cgroup->folder);
  const auto pressure = found == pressures_.end() ? nullptr : found->second.lock();
  if (pressure) pressure->measure(usage);
}

}  // namespace meseta
