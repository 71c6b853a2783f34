// The allocator's use of memory, as the growth of the memory allocated by malloc. This includes the
// spare room of malloc and of vectors.
#include <malloc.h>

#include <cstddef>
#include <cstdint>

#include "bench/allocator/cluster.hpp"
#include "engine/allocator/filters.hpp"
#include "engine/base/check.hpp"

// A function of jemalloc, null if the program is not linked with it.
extern "C" int mallctl(const char* name, void* old_value, std::size_t* old_size, void* new_value,
                       std::size_t new_size) __attribute__((weak));

namespace meseta::bench {

namespace {

std::uint64_t jemalloc_count(const char* name) {
  std::uint64_t count = 0;
  std::size_t size = sizeof count;
  CHECK(mallctl(name, &count, &size, nullptr, 0) == 0);
  return count;
}

double bytes_in_use() {
  if (mallctl != nullptr) {
    return double(jemalloc_count("thread.allocated") - jemalloc_count("thread.deallocated"));
  }
  const struct mallinfo2 info = mallinfo2();
  return double(info.uordblks) + double(info.hblkhd);
}

struct Amount {
  Size size;
  const char* what;
  double bytes;
  double count;
  Goal goal;
};

void record_amount(Suite& suite, const Amount& amount) {
  suite.record({.workload = "memory",
                .size = amount.size,
                .what = amount.what,
                .unit = "B",
                .value = amount.bytes / amount.count,
                .goal = amount.goal});
}

// Filters with different agents, clients and ends.
void measure_alone(Suite& suite, const Size& size, std::int64_t kinds, const char* what,
                   Goal goal) {
  Filters filters;
  const double empty = bytes_in_use();
  for (std::uint32_t i = 0; i < size.agents; ++i) {
    const Resources refused = amounts({.cpus = 8, .mem = 1 + i % kinds, .disk = 0});
    filters.add(i, i, refused, Time{} + seconds(1 + i), refused, true);
  }
  CHECK(filters.count() == size.agents);
  record_amount(suite, {size, what, bytes_in_use() - empty, double(filters.count()), goal});
}

void add_agents_of_size(Cluster& cluster, const Size& size) {
  const Text role("*");
  cluster.add_frameworks(size.frameworks, role);
  cluster.grants.reserve(size.agents);
  for (std::uint32_t i = 0; i < size.agents; ++i) {
    const Machine machine = common_machine(1024);
    cluster.allocator.add_agent(Cluster::agent(i), machine.total, cluster.now);
    cluster.allocator.occupy(
        {Cluster::framework(i % size.frameworks), Cluster::agent(i), role, machine.used},
        cluster.now);
  }
}

// With the frameworks, and then after offers that were returned without a filter.
void measure_agents(Suite& suite, const Size& size) {
  Cluster cluster(suite);
  const double empty = bytes_in_use();
  add_agents_of_size(cluster, size);
  const double agents = bytes_in_use() - empty;
  cluster.run();
  cluster.decline(Duration{});
  cluster.cycle();
  cluster.decline(Duration{});
  const double idle = bytes_in_use() - empty;
  record_amount(suite,
                {size, "per idle agent, before it was offered", agents, double(size.agents), {}});
  record_amount(
      suite,
      {size, "per idle agent, offers returned", idle, double(size.agents), {.value_max = 4096}});
}

// `rounds` filters on each agent, each of another framework. At first the offers are outstanding.
void measure_filters(Suite& suite, const Size& size, std::uint32_t rounds, const char* what,
                     Goal goal) {
  Cluster cluster(suite);
  add_agents_of_size(cluster, size);
  cluster.run();
  const double offered = bytes_in_use();
  for (std::uint32_t round = 0; round < rounds; ++round) {
    if (round > 0) cluster.cycle();
    CHECK(cluster.grants.size() == size.agents);
    cluster.decline(kForEver);
  }
  const std::uint64_t filters = cluster.allocator.stats().filters;
  CHECK(filters == std::uint64_t{rounds} * size.agents);
  record_amount(suite, {size, what, bytes_in_use() - offered, double(filters), goal});
}

}  // namespace

void measure_memory(Suite& suite) {
  const Goal goal{.value_max = 64};
  const char* const alone = "per filter, each alone";
  const char* const unlike = "per filter, each alone and of other resources";
  if (suite.tiny()) {
    measure_agents(suite, {20, 5});
    measure_alone(suite, {20, 20}, 1, alone, goal);
    measure_filters(suite, {20, 5}, 1, "per filter, 1 on each agent", goal);
    return;
  }
  measure_agents(suite, {10'000, 50});
  measure_alone(suite, {10'000, 10'000}, 1, alone, goal);
  measure_alone(suite, {10'000, 10'000}, 10'000, unlike, {});
  measure_filters(suite, {10'000, 50}, 1, "per filter, 1 on each agent", goal);
  measure_filters(suite, {10'000, 50}, 10, "per filter, 10 on each agent", goal);
  measure_filters(suite, {1'000, 200}, 200, "per filter, 200 on each agent", goal);
}

}  // namespace meseta::bench
