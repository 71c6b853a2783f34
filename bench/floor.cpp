// How fast can two million tasks be simulated at all?
//
//     build/bench/floor [--tiny]
//
// This is the least that a simulator of scenarios/c2m.yaml must do: it chooses a framework by its
// dominant share and an agent by first fit, and makes twelve events for each task, each of which
// goes into a digest. Time has ticks of a millisecond, a task is 16 bytes, and an event has no
// content. There are no offers, ids, sessions, retries or statistics.
#include <algorithm>
#include <bit>
#include <cstdint>
#include <cstdio>
#include <string_view>
#include <utility>
#include <vector>

#include "bench/allocator/stopwatch.hpp"
#include "engine/base/choices.hpp"
#include "engine/base/digest.hpp"

namespace meseta::bench {
namespace {

constexpr Site kFloor("bench.floor");
constexpr std::uint32_t kEventsPerTask = 12;
constexpr std::uint32_t kTicks = 1U << 17U;  // More than the longest delay.
constexpr std::uint32_t kArrivalsPerTick = 200;

struct Room {
  std::int32_t cpus = -1;
  std::int32_t mem = -1;
};
constexpr Room kAgent{64'000, 262'144};

// A binary tree whose inner nodes have what `join` makes of their children. The root is 1.
template <class Node, auto Join>
struct Tree {
  Tree(std::uint32_t count, Node empty)
      : leaves(std::bit_ceil(count)), nodes(std::size_t{2} * leaves, empty) {}
  void set(std::uint32_t leaf, Node value) {
    std::size_t i = leaves + leaf;
    for (nodes[i] = value; i > 1; i /= 2) nodes[i / 2] = Join(nodes[i], nodes[i ^ 1U]);
  }

  std::uint32_t leaves;
  std::vector<Node> nodes;
};

Room most_of(Room a, Room b) { return {std::max(a.cpus, b.cpus), std::max(a.mem, b.mem)}; }
std::uint64_t least_of(std::uint64_t a, std::uint64_t b) { return std::min(a, b); }

class Floor {
 public:
  Floor(std::uint32_t agents, std::uint32_t frameworks, std::uint32_t tasks)
      : free_(agents, {}), shares_(frameworks, UINT64_MAX), held_(frameworks), tasks_(tasks) {
    for (std::uint32_t i = 0; i < agents; ++i) free_.set(i, kAgent);
    for (std::uint32_t i = 0; i < frameworks; ++i) shares_.set(i, i);
  }

  Digest run() {
    for (; ended_ < tasks_.size(); ++now_) {
      std::vector<Event>& due = wheel_[now_ % kTicks];
      for (const Event event : due) handle(event);
      due.clear();
      for (std::uint32_t i = 0; i < kArrivalsPerTick && launched_ < tasks_.size() && launch(); ++i)
        continue;
    }
    return digest_;
  }

 private:
  struct Task {
    std::uint32_t agent;
    std::uint32_t framework;
    Room needs;
  };
  struct Event {
    std::uint32_t task;
    std::uint32_t step;
  };

  [[nodiscard]] std::size_t first_fit(std::size_t node, Room needs) const {
    const Room& room = free_.nodes[node];
    if (room.cpus < needs.cpus || room.mem < needs.mem) return 0;
    if (node >= free_.leaves) return node;
    const std::size_t left = first_fit(2 * node, needs);
    return left != 0 ? left : first_fit(2 * node + 1, needs);
  }

  void hold(const Task& task, std::int32_t times) {
    const Room free = free_.nodes[free_.leaves + task.agent];
    free_.set(task.agent, {free.cpus - times * task.needs.cpus, free.mem - times * task.needs.mem});
    auto& [cpus, mem] = held_[task.framework];
    cpus += std::int64_t{times} * task.needs.cpus;
    mem += std::int64_t{times} * task.needs.mem;
    const auto share = static_cast<std::uint64_t>(std::max(cpus * kAgent.mem, mem * kAgent.cpus));
    shares_.set(task.framework, share << 12U | task.framework);
  }

  bool launch() {
    const std::uint64_t word = choices_.choose(kFloor, launched_, 0);
    const Room needs{100 * static_cast<std::int32_t>(1 + word % 8),
                     256 * static_cast<std::int32_t>(1 + word / 8 % 8)};
    const std::size_t node = first_fit(1, needs);
    if (node == 0) return false;
    tasks_[launched_] = {static_cast<std::uint32_t>(node - free_.leaves),
                         static_cast<std::uint32_t>(shares_.nodes[1] % 4096), needs};
    hold(tasks_[launched_], 1);
    wheel_[(now_ + 1) % kTicks].push_back({launched_++, 1});
    return true;
  }

  void handle(Event event) {
    digest_.fold((std::uint64_t{event.task} << 32U | event.step) ^ (now_ << 8U));
    if (event.step == kEventsPerTask) {
      ++ended_;
      return hold(tasks_[event.task], -1);
    }
    const std::uint64_t word = digest_.low();
    const std::uint64_t delay =
        event.step + 1 == kEventsPerTask ? 1000 + word % 60'000 : 1 + word % 8;
    wheel_[(now_ + delay) % kTicks].push_back({event.task, event.step + 1});
  }

  Tree<Room, most_of> free_;
  Tree<std::uint64_t, least_of> shares_;  // The share, and the framework in the lowest 12 bits.
  std::vector<std::pair<std::int64_t, std::int64_t>> held_;
  std::vector<Task> tasks_;
  std::vector<std::vector<Event>> wheel_{kTicks};
  Choices choices_{1};
  Digest digest_;
  std::uint64_t now_ = 0;
  std::uint32_t launched_ = 0;
  std::uint32_t ended_ = 0;
};

}  // namespace
}  // namespace meseta::bench

int main(int count, char** arguments) {
  const bool tiny = count == 2 && std::string_view(arguments[1]) == "--tiny";
  if (count > 1 && !tiny) {
    std::fprintf(stderr, "floor: %s: expected [--tiny]\n", arguments[1]);
    return 2;
  }
  const std::uint32_t part = tiny ? 100 : 1;
  meseta::Digest digest;
  const meseta::bench::Spent spent = meseta::bench::timed(
      [&] { digest = meseta::bench::Floor(6'100 / part, 1'000 / part, 2'000'000 / part).run(); });
  std::printf("%u tasks in %.2f s of processor time\n\ndigest %s\n", 2'000'000 / part,
              static_cast<double>(spent.cpu_ns) / 1e9, digest.hex().c_str());
}
