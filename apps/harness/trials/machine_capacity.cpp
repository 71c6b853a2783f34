#include "harness/trials/machine_capacity.hpp"

#include <sched.h>

#include <algorithm>
#include <sstream>
#include <string_view>
#include <utility>

#include "backends/linux/io/os/read_file.hpp"

namespace meseta::harness {

namespace {

constexpr std::int64_t kSpareBytes = std::int64_t{128} << 20;
constexpr std::int64_t kStartsPerProcessor = 2;
constexpr std::int64_t kUsedPercentMax = 70;
constexpr std::int64_t kWaitedMilliMax = 500;

// Returns the number that follows the text `after` in the file. Returns 0 if there is no number, as
// with the cgroup limit `max`.
std::int64_t number_in_file(const std::string& path, std::string_view after = "") {
  const std::string text = read_file(path).value_or("");
  const std::size_t at = text.find(after);
  std::int64_t number = 0;
  if (at != std::string::npos) std::istringstream(text.substr(at + after.size())) >> number;
  return number;
}

void apply_cgroup(const std::string& folder, MachineCapacity& capacity) {
  const auto number = [&](const char* file, std::string_view after = "") {
    return number_in_file(folder + "/" + file, after);
  };
  // A folder has the files of either cgroup v1 or v2, so one term of each sum is 0.
  const std::int64_t quota = number("cpu.max") + number("cpu.cfs_quota_us");
  const std::int64_t period = number("cpu.max", " ") + number("cpu.cfs_period_us");
  if (quota > 0 && period > 0)
    capacity.cpus_milli = std::min(capacity.cpus_milli, quota * 1'000 / period);
  // The page cache does not count as used, because the kernel frees it when memory is needed.
  for (const auto& [file, used] :
       {std::pair("memory.max", "anon "), std::pair("memory.limit_in_bytes", "total_rss ")}) {
    const std::int64_t limit = number(file);
    if (limit > 0)
      capacity.free_bytes = std::min(capacity.free_bytes, limit - number("memory.stat", used));
  }
}

}  // namespace

MachineCapacity read_machine_capacity(const std::string& root) {
  MachineCapacity capacity;
  cpu_set_t cores;
  if (sched_getaffinity(0, sizeof cores, &cores) == 0) capacity.cpus_milli *= CPU_COUNT(&cores);
  const std::int64_t kilobytes = number_in_file(root + "/proc/meminfo", "MemAvailable:");
  if (kilobytes > 0) capacity.free_bytes = kilobytes * 1'024;
  std::istringstream lines(read_file(root + "/proc/self/cgroup").value_or(""));
  const std::string mounts = root + "/sys/fs/cgroup/";
  for (std::string id, controllers, path; std::getline(lines, id, ':') &&
                                          std::getline(lines, controllers, ':') &&
                                          std::getline(lines, path);) {
    if (!controllers.empty() && controllers != "memory" && !controllers.starts_with("cpu"))
      continue;
    const std::string top = mounts + controllers;
    apply_cgroup(top, capacity);
    for (; path.size() > 1 && path.front() == '/'; path.resize(path.rfind('/'))) {
      apply_cgroup(top + path, capacity);
    }
  }
  return capacity;
}

bool has_room(const MachineCapacity& capacity, std::span<const TrialLoad> running,
              std::int64_t trial_bytes) {
  if (running.empty()) return true;
  std::int64_t needed_bytes = kSpareBytes + trial_bytes;
  std::int64_t starting_milli = 0;
  std::int64_t ran_milli = 0;
  std::int64_t overdue_milli = 0;
  for (const TrialLoad& load : running) {
    // Add 50% to the estimate, because trials are measured early, before they have grown.
    needed_bytes += trial_bytes * 3 / 2 - load.memory_bytes;
    if (load.subscribed) {
      ran_milli += load.ran_milli;
      overdue_milli += load.waited_milli - kWaitedMilliMax;
    } else {
      starting_milli += load.ran_milli + load.waited_milli;
    }
  }
  if (needed_bytes > capacity.free_bytes) return false;
  if (std::ssize(running) * 1'000 < capacity.cpus_milli) return true;
  return starting_milli < kStartsPerProcessor * capacity.cpus_milli &&
         ran_milli * 100 < kUsedPercentMax * capacity.cpus_milli && overdue_milli <= 0;
}

}  // namespace meseta::harness
