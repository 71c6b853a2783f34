#include "backends/linux/containers/containerizers/process_usage.hpp"

#include <unistd.h>

namespace meseta {

namespace {

template <class T>
void set_missing(std::optional<T>& field, T value) {
  if (!field) field = value;
}

}  // namespace

ProcessUsage ProcessUsage::read() {
  ProcessUsage all;
  all.processes_ = read_processes();
  for (const auto& [pid, process] : all.processes_) all.children_[process.parent].push_back(pid);
  return all;
}

void ProcessUsage::measure(int pid, ContainerUsage& usage) const {
  ProcessStat sum;
  std::uint64_t count = 0;
  std::vector<int> left{pid};
  while (!left.empty()) {
    const auto process = processes_.find(left.back());
    const auto children = children_.find(left.back());
    left.pop_back();
    if (process == processes_.end()) continue;
    ++count;
    sum.user_ticks += process->second.user_ticks;
    sum.system_ticks += process->second.system_ticks;
    sum.threads += process->second.threads;
    sum.resident_pages += process->second.resident_pages;
    if (children != children_.end()) {
      left.insert(left.end(), children->second.begin(), children->second.end());
    }
  }
  if (count == 0) return;
  const auto seconds = [](std::uint64_t ticks) {
    return static_cast<double>(ticks) / static_cast<double>(sysconf(_SC_CLK_TCK));
  };
  set_missing(usage.cpus_user_time_secs, seconds(sum.user_ticks));
  set_missing(usage.cpus_system_time_secs, seconds(sum.system_ticks));
  set_missing(usage.mem_rss_bytes,
              sum.resident_pages * static_cast<std::uint64_t>(sysconf(_SC_PAGESIZE)));
  set_missing(usage.processes, count);
  set_missing(usage.threads, sum.threads);
}

}  // namespace meseta
