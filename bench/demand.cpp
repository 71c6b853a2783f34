// What does a placement on demand cost, by the number of agents?
//
//     build/bench/demand [--tiny]
//
// The agents have three sizes, and tasks of 24 shapes use about four fifths of their CPUs. A step
// ends a random task. Then one of 16 frameworks asks for one task, and launches it after the run.
// The time is for the whole step, as only then the index has to follow changes all over the
// cluster. The alternative is a framework that is offered all agents and declines the others.
#include <algorithm>
#include <cstdio>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "bench/allocator/stopwatch.hpp"
#include "engine/allocator/allocator.hpp"
#include "engine/base/check.hpp"
#include "engine/base/choices.hpp"
#include "engine/base/digest.hpp"
#include "text/re2_matchers.hpp"

namespace meseta::bench {
namespace {

constexpr Site kStep("bench.demand");
constexpr std::uint32_t kFrameworks = 16;
constexpr std::uint32_t kTasksPerAgent = 8;

enum class Way : std::uint8_t { Pack, Spread, AllOffers };

Resources cpus_and_mem(std::int64_t cpus_milli, std::int64_t mem) {
  return Resources(Resource::of(KnownName::Cpus, {cpus_milli})) +
         Resources(Resource::of(KnownName::Mem, Quantity::whole(mem)));
}

class Cluster {
 public:
  Cluster(std::uint32_t agents, Way way) : way_(way) {
    for (std::int64_t i = 0; i < 24; ++i) {
      shapes_.push_back(
          make_ref(DemandShape{.name = Text(std::to_string(i)),
                               .resources = cpus_and_mem(1000 + i % 6 * 1000, 2048 << (i / 6))}));
    }
    for (std::uint32_t i = 0; i < agents; ++i) {
      const std::int64_t size = 1 << (i % 3);
      allocator_.add_agent({1, i}, cpus_and_mem(16'000 * size, 65'536 * size), now_);
    }
    for (std::uint32_t i = 0; i < kFrameworks; ++i) {
      allocator_.add_framework({.framework = {1, i}, .name = role_, .roles = {&role_, 1}});
      ask({1, i}, shapes_[0], 0);
    }
    tasks_.resize(std::size_t{agents} * kTasksPerAgent);
    for (Task& task : tasks_) task = place(Way::Pack);
  }

  // The task is read a step ahead, as a master has it in the cache when it ends.
  void step() {
    Task& task = tasks_[next_];
    next_ = choices_.below(tasks_.size(), kStep, 1, steps_);
    __builtin_prefetch(&tasks_[next_]);
    allocator_.release({1, task.framework}, role_, {1, task.agent}, shapes_[task.shape]->resources,
                       now_);
    task = place(way_);
  }

  Digest digest;

 private:
  struct Task {
    std::uint32_t framework;
    std::uint32_t agent;
    std::uint32_t shape;
  };

  void ask(FrameworkId framework, const Ref<DemandShape>& shape, std::uint32_t count) {
    demand_.shapes.assign(shape ? 1 : 0, {shape, count});
    CHECK(allocator_.set_demand(framework, demand_, matchers_).has_value());
  }

  Task place(Way way) {
    const std::uint64_t word = choices_.choose(kStep, 0, ++steps_);
    const FrameworkId framework{1, static_cast<std::uint32_t>(word % kFrameworks)};
    const auto shape = static_cast<std::uint32_t>(word / kFrameworks % shapes_.size());
    const Resources& needed = shapes_[shape]->resources;
    demand_.placement = way == Way::Spread ? PreferredPlacement::Spread : PreferredPlacement::Pack;
    if (way == Way::AllOffers) allocator_.revive(framework, {});
    ask(framework, way == Way::AllOffers ? nullptr : shapes_[shape], 1);
    now_ = now_ + microseconds(100);
    grants_.clear();
    allocator_.run(now_, grants_);
    const auto taken = std::find_if(grants_.begin(), grants_.end(), [&](const Grant& grant) {
      return grant.resources.contains(needed);
    });
    CHECK(taken != grants_.end());
    if (way != Way::AllOffers) allocator_.settle(framework, role_, {taken->shape, 1, 1});
    allocator_.launch(framework, role_, taken->agent, needed);
    if (way == Way::AllOffers) decline_rest(framework, *taken, needed);
    digest.fold(taken->agent.word());
    return {framework.number, taken->agent.number, shape};
  }

  void decline_rest(FrameworkId framework, Grant& taken, const Resources& needed) {
    taken.resources -= needed;
    std::vector<DeclinedOffer> rest;
    for (const Grant& grant : grants_) {
      if (!grant.resources.empty()) rest.push_back({grant.agent, &grant.resources});
    }
    allocator_.decline(framework, role_, rest, now_, Duration{});
    ask(framework, shapes_[0], 0);
  }

  Way way_;
  Text role_{"*"};
  Allocator allocator_{{}};
  Re2Matchers matchers_;
  Choices choices_{1};
  RoleDemand demand_{.role = role_};
  std::vector<Ref<DemandShape>> shapes_;
  std::vector<Task> tasks_;
  std::vector<Grant> grants_;
  Time now_;
  std::uint64_t steps_ = 0;
  std::size_t next_ = 0;
};

// The sizes take turns, so that a slow minute of the computer hits all of them.
std::vector<double> nanoseconds_per_step(const std::vector<std::uint32_t>& sizes, Way way,
                                         std::uint32_t steps, Digest& digest) {
  constexpr std::size_t kRounds = 9;
  std::vector<std::unique_ptr<Cluster>> clusters;
  for (const std::uint32_t agents : sizes) {
    clusters.push_back(std::make_unique<Cluster>(agents, way));
    // Until the free resources are scattered as they stay.
    for (std::uint32_t i = 0; way != Way::AllOffers && i < agents * kTasksPerAgent; ++i)
      clusters.back()->step();
  }
  std::vector<std::vector<double>> samples(sizes.size());
  for (std::size_t round = 0; round < kRounds * sizes.size(); ++round) {
    Cluster& cluster = *clusters[round % sizes.size()];
    const Spent spent = timed([&] {
      for (std::uint32_t i = 0; i < steps; ++i) cluster.step();
    });
    samples[round % sizes.size()].push_back(static_cast<double>(spent.cpu_ns) / steps);
  }
  std::vector<double> medians;
  for (std::size_t i = 0; i < sizes.size(); ++i) {
    std::sort(samples[i].begin(), samples[i].end());
    medians.push_back(samples[i][kRounds / 2]);
    digest.fold(clusters[i]->digest);
  }
  return medians;
}

}  // namespace
}  // namespace meseta::bench

int main(int count, char** arguments) {
  using meseta::bench::Way;
  const bool tiny = count == 2 && std::string_view(arguments[1]) == "--tiny";
  if (count > 1 && !tiny) {
    std::fprintf(stderr, "demand: %s: expected [--tiny]\n", arguments[1]);
    return 2;
  }
  const auto sizes = tiny ? std::vector{100U, 300U} : std::vector{1'000U, 10'000U, 100'000U};
  meseta::Digest digest;
  std::printf("Nanoseconds of processor time to end one task and place another; medians.\n\n%-12s",
              "agents");
  for (const std::uint32_t agents : sizes) std::printf("%12u", agents);
  std::printf("%12s\n", "growth");
  for (const auto& [name, way] :
       {std::pair{"pack", Way::Pack}, {"spread", Way::Spread}, {"all offers", Way::AllOffers}}) {
    const std::uint32_t steps = way == Way::AllOffers ? 10 : (tiny ? 100 : 100'000);
    const std::vector<double> times =
        meseta::bench::nanoseconds_per_step(sizes, way, steps, digest);
    std::printf("%-12s", name);
    for (const double time : times) std::printf("%12.0f", time);
    std::printf("%11.2fx\n", times.back() / times.front());
  }
  std::printf("\ndigest %s\n", digest.hex().c_str());
}
