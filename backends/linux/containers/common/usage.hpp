// ContainerUsage is the measured resource usage of a container. The fields are named as in Mesos'
// ResourceStatistics, and the blkio fields are sums over all disks. A field that was not measured
// is empty.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "backends/linux/containers/common/network_usage.hpp"
#include "backends/linux/containers/common/planned_volume.hpp"
#include "engine/base/time.hpp"

namespace meseta {

// The events that the kernel has counted for a container during one sample.
struct PerfSample {
  Duration began{};     // The time at which the sample began, as a duration since 1970.
  Duration duration{};  // The length of the sample. It is zero until the first sample is complete.
  // The count of each event, keyed by its field name in Mesos' PerfStatistics. The values of the
  // two clock events are in nanoseconds.
  std::map<std::string, std::uint64_t> counts;
};

struct ContainerUsage {
  using Number = std::optional<std::uint64_t>;

  std::optional<double> cpus_user_time_secs;
  std::optional<double> cpus_system_time_secs;
  std::optional<double> cpus_limit;
  std::optional<double> cpus_throttled_time_secs;
  Number cpus_nr_periods;
  Number cpus_nr_throttled;
  Number mem_limit_bytes;
  Number mem_soft_limit_bytes;
  Number mem_total_bytes;
  Number mem_rss_bytes;
  Number mem_anon_bytes;
  Number mem_file_bytes;
  Number mem_cache_bytes;
  Number mem_mapped_file_bytes;
  Number mem_swap_bytes;
  Number mem_unevictable_bytes;
  Number mem_low_pressure_counter;
  Number mem_medium_pressure_counter;
  Number mem_critical_pressure_counter;
  Number processes;
  Number threads;
  Number disk_limit_bytes;
  Number disk_used_bytes;
  Number blkio_read_bytes;
  Number blkio_write_bytes;
  Number blkio_reads;
  Number blkio_writes;
  // The container's network traffic, or the reason why it was not measured. visit_fields() skips
  // this field.
  Result<NetworkUsage> network = refuse("not measured");
  struct Volume {
    PlannedVolume volume;
    std::uint64_t used_bytes = 0;
  };
  // The usage of the container's persistent volumes. visit_fields() skips this field.
  std::vector<Volume> volumes;
  std::optional<double> cpus_soft_limit;
  // The part of `mem_cache_bytes` that is shared memory. visit_fields() skips this field.
  Number mem_shared_bytes;
  // How often the program was restarted inside its container, and how often it was killed for lack
  // of memory. They are set only for a program that restarts in its container. visit_fields() skips
  // both fields.
  Number restarts;
  Number memory_kills;
  Number mem_kmem_usage_bytes;
  Number mem_kmem_tcp_usage_bytes;
  // The latest sample of perf events, if any. visit_fields() skips this field.
  std::optional<PerfSample> perf;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("cpus_user_time_secs", self.cpus_user_time_secs);
    v("cpus_system_time_secs", self.cpus_system_time_secs);
    v("cpus_limit", self.cpus_limit);
    v("cpus_soft_limit", self.cpus_soft_limit);
    v("cpus_throttled_time_secs", self.cpus_throttled_time_secs);
    v("cpus_nr_periods", self.cpus_nr_periods);
    v("cpus_nr_throttled", self.cpus_nr_throttled);
    v("mem_limit_bytes", self.mem_limit_bytes);
    v("mem_soft_limit_bytes", self.mem_soft_limit_bytes);
    v("mem_total_bytes", self.mem_total_bytes);
    v("mem_rss_bytes", self.mem_rss_bytes);
    v("mem_anon_bytes", self.mem_anon_bytes);
    v("mem_file_bytes", self.mem_file_bytes);
    v("mem_cache_bytes", self.mem_cache_bytes);
    v("mem_mapped_file_bytes", self.mem_mapped_file_bytes);
    v("mem_swap_bytes", self.mem_swap_bytes);
    v("mem_unevictable_bytes", self.mem_unevictable_bytes);
    v("mem_kmem_usage_bytes", self.mem_kmem_usage_bytes);
    v("mem_kmem_tcp_usage_bytes", self.mem_kmem_tcp_usage_bytes);
    v("mem_low_pressure_counter", self.mem_low_pressure_counter);
    v("mem_medium_pressure_counter", self.mem_medium_pressure_counter);
    v("mem_critical_pressure_counter", self.mem_critical_pressure_counter);
    v("processes", self.processes);
    v("threads", self.threads);
    v("disk_limit_bytes", self.disk_limit_bytes);
    v("disk_used_bytes", self.disk_used_bytes);
    v("blkio_read_bytes", self.blkio_read_bytes);
    v("blkio_write_bytes", self.blkio_write_bytes);
    v("blkio_reads", self.blkio_reads);
    v("blkio_writes", self.blkio_writes);
  }
};

}  // namespace meseta
