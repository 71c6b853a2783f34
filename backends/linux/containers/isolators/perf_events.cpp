#include "backends/linux/containers/isolators/perf_events.hpp"

#include <linux/perf_event.h>

#include <algorithm>
#include <cctype>
#include <sstream>
#include <utility>

#include "engine/resources/text_cursor.hpp"

namespace meseta {

namespace {

// The position of each name in these lists is its number in <linux/perf_event.h>.
constexpr const char* kHardwareEvents[]{"cycles",
                                        "instructions",
                                        "cache_references",
                                        "cache_misses",
                                        "branches",
                                        "branch_misses",
                                        "bus_cycles",
                                        "stalled_cycles_frontend",
                                        "stalled_cycles_backend",
                                        "ref_cycles"};
constexpr const char* kSoftwareEvents[]{"cpu_clock",        "task_clock",       "page_faults",
                                        "context_switches", "cpu_migrations",   "minor_faults",
                                        "major_faults",     "alignment_faults", "emulation_faults"};
constexpr const char* kProcessorCaches[]{"l1_dcache", "l1_icache", "llc", "dtlb",
                                         "itlb",      "branch",    "node"};
constexpr std::pair<const char*, const char*> kAccessesAndMisses[]{
    {"_loads", "_load_misses"}, {"_stores", "_store_misses"}, {"_prefetches", "_prefetch_misses"}};

constexpr std::pair<const char*, const char*> kEventAliases[]{{"cpu_cycles", "cycles"},
                                                              {"branch_instructions", "branches"},
                                                              {"faults", "page_faults"},
                                                              {"cs", "context_switches"},
                                                              {"migrations", "cpu_migrations"}};

bool cache_has_operation(std::uint64_t cache, std::uint64_t operation) {
  if (cache == PERF_COUNT_HW_CACHE_L1I) return operation != PERF_COUNT_HW_CACHE_OP_WRITE;
  const bool only_loads = cache == PERF_COUNT_HW_CACHE_ITLB || cache == PERF_COUNT_HW_CACHE_BPU;
  return !only_loads || operation == PERF_COUNT_HW_CACHE_OP_READ;
}

std::vector<PerfEvent> all_perf_events() {
  std::vector<PerfEvent> all;
  for (std::uint64_t i = 0; i < std::size(kHardwareEvents); ++i)
    all.push_back({kHardwareEvents[i], PERF_TYPE_HARDWARE, i});
  for (std::uint64_t i = 0; i < std::size(kSoftwareEvents); ++i)
    all.push_back({kSoftwareEvents[i], PERF_TYPE_SOFTWARE, i});
  for (std::uint64_t cache = 0; cache < std::size(kProcessorCaches); ++cache) {
    for (std::uint64_t operation = 0; operation < std::size(kAccessesAndMisses); ++operation) {
      if (!cache_has_operation(cache, operation)) continue;
      const std::string name = kProcessorCaches[cache];
      const auto [accesses, misses] = kAccessesAndMisses[operation];
      const std::uint64_t config = cache | operation << 8U;
      all.push_back({name + accesses, PERF_TYPE_HW_CACHE, config});
      all.push_back({name + misses, PERF_TYPE_HW_CACHE, config | 1U << 16U});
    }
  }
  return all;
}

std::string field_of_event(std::string name) {
  for (char& letter : name) {
    letter =
        letter == '-' ? '_' : static_cast<char>(std::tolower(static_cast<unsigned char>(letter)));
  }
  for (const auto& [alias, field] : kEventAliases) {
    if (name == alias) return field;
  }
  return name;
}

}  // namespace

Result<std::vector<PerfEvent>> parse_perf_events(const std::string& list) {
  const std::vector<PerfEvent> all = all_perf_events();
  std::vector<PerfEvent> events;
  std::istringstream names(list);
  for (std::string name; std::getline(names >> std::ws, name, ',');) {
    if (name.empty()) continue;
    const std::string field = field_of_event(name);
    const auto found =
        std::find_if(all.begin(), all.end(), [&](const auto& each) { return each.field == field; });
    if (found == all.end()) {
      return refuse("--perf-events: " + quote_input(name) +
                    ": expected a hardware, software or cache event, such as cycles or task-clock");
    }
    if (std::find(events.begin(), events.end(), *found) == events.end()) events.push_back(*found);
  }
  return events;
}

std::uint64_t estimated_count(const PerfReading& reading) {
  if (reading.running_ns == 0 || reading.running_ns >= reading.enabled_ns) return reading.count;
  const double factor =
      static_cast<double>(reading.enabled_ns) / static_cast<double>(reading.running_ns);
  return static_cast<std::uint64_t>(static_cast<double>(reading.count) * factor);
}

}  // namespace meseta
