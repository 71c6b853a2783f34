// Launches, updates, kills and restarts, with the kernel's filters compared to an obvious model.
#include <gmock/gmock.h>
#include <rapidcheck/gtest.h>

#include <sstream>

#include "backends/linux/containers/isolators/network/port_mapping/bandwidth.hpp"
#include "tests/backends/linux/container_props.hpp"
#include "tests/backends/linux/containers/isolators/network/mapped_host.hpp"

namespace meseta::port_mapping {
namespace {

using Targets = std::multimap<std::uint64_t, int>;  // The link to which a port leads.

void lead(const Ranges& ports, int link, Targets& targets) {
  for (const Range& range : ports.list()) {
    for (std::uint64_t port = range.begin; port <= range.end; ++port) targets.emplace(port, link);
  }
}

Targets targets_of(netlink::Socket& socket, const netlink::Link& link) {
  Targets targets;
  for (const netlink::Filter& filter : must(filters(socket, link))) {
    if (const auto ports = ports_of(filter)) lead(Ranges({ports->range()}), filter.target, targets);
  }
  return targets;
}

std::size_t pick(std::size_t count) {
  return *rc::gen::resize(rc::kNominalSize, rc::gen::inRange<std::size_t>(0, count));
}

class Model {
 public:
  void step() {
    const std::size_t kind = pick(containers_.empty() ? 3 : 6);
    if (kind < 2) return launch();
    if (kind == 2) return restart();
    const auto one = containers_.begin() + static_cast<int>(pick(containers_.size()));
    free_.add(one->ports);
    if (kind < 5) return must(host_.update(one->plan, one->ports = take_ports()));
    must(disconnect_network(one->plan));
    free_.add(one->ephemeral);
    containers_.erase(one);
  }

  void compare() {
    Targets inwards;
    std::multiset<int> veths;
    for (const Container& each : containers_) {
      const netlink::Link veth = host_.veth(each.plan);
      veths.insert(veth.index);
      Targets outwards;
      Targets within;
      for (const Ranges& ports : {each.ports, each.ephemeral}) {
        lead(ports, veth.index, inwards);
        lead(ports, host_.wire.index, outwards);
        lead(ports, 0, within);
      }
      auto inside = must(host_.inside(each.plan).run([] { return netlink::Socket::open(); }));
      RC_ASSERT(targets_of(host_.socket, veth) == outwards);
      RC_ASSERT(targets_of(inside, loopback()) == within);
    }
    RC_ASSERT(targets_of(host_.socket, host_.wire) == inwards);
    RC_ASSERT(targets_of(host_.socket, loopback()) == inwards);
    std::multiset<int> copies;
    for (const netlink::Filter& filter : must(filters(host_.socket, host_.wire))) {
      if (filter.action == netlink::Filter::Action::Mirror) copies.insert(filter.target);
    }
    RC_ASSERT(copies == veths);
    RC_ASSERT(must(links(host_.socket)).size() == links_ + containers_.size());
  }

 private:
  struct Container {
    ContainerPlan plan;
    Ranges ports;
    Ranges ephemeral;
  };

  Ranges take_ports() {
    Ranges ports;
    const std::uint64_t first = MappedHost::kTaskPorts.begin + pick(40);
    for (std::uint64_t port = first, end = first + pick(30); port < end; ++port) {
      if (free_.contains(port)) ports.add(Ranges({{port, port}}));
    }
    free_.subtract(ports);
    return ports;
  }

  void launch() {
    std::set<Range> blocks;
    for (std::uint64_t first = 32'256; first < MappedHost::kEphemeral.end; first += block_size_) {
      const Range block{first, first + block_size_ - 1};
      if (free_.contains(Ranges({block}))) blocks.insert(block);
    }
    const Ranges ports = take_ports();
    const ContainerPlan plan = host_.plan(ports);
    RC_ASSERT(host_.connect(plan).has_value() == !blocks.empty());
    if (blocks.empty()) return free_.add(ports);
    const auto read = [] {
      return Result<std::string>(*network_setting("ipv4/ip_local_port_range"));
    };
    Range block;
    std::istringstream(must(host_.inside(plan).run(read))) >> block.begin >> block.end;
    RC_ASSERT(blocks.contains(block));
    containers_.push_back({plan, ports, Ranges({block})});
    free_.subtract(Ranges({block}));
  }

  void restart() {
    host_.restart(block_size_ = kEphemeralPortsMin << pick(6));
    for (const Container& each : containers_) must(host_.update(each.plan, each.ports));
  }

  MappedHost host_;
  const std::size_t links_ = must(links(host_.socket)).size();
  std::uint32_t block_size_ = 512;
  Ranges free_{{MappedHost::kTaskPorts, MappedHost::kEphemeral}};
  std::vector<Container> containers_;
};

TEST(PortMappingModel, HasTheBlocksAndFiltersOfTheKernel) {
  NEEDS_ROOT();
  EXPECT_TRUE(rc::check([] {
    Model model;
    for (int steps = *rc::gen::inRange(1, 30); steps > 0; --steps) {
      model.step();
      model.compare();
    }
  }));
}

TEST(MappedPorts, StayWithTheirNewOwnerWhenTheOldOneGoes) {
  NEEDS_ROOT();
  MappedHost host;
  const Ranges port({{2'030, 2'030}});
  const ContainerPlan old = host.plan(port);
  const ContainerPlan next = host.plan(port);
  must(host.connect(old));
  must(host.connect(next));
  must(host.update(old, port));
  must(disconnect_network(old));
  EXPECT_THAT(targets_of(host.socket, host.wire),
              testing::Contains(testing::Pair(2'030, host.veth(next).index)));
}

TEST(MappedPorts, MustBeThoseOfTheAgent) {
  NEEDS_ROOT();
  MappedHost host;
  const ContainerPlan plan = host.plan({});
  must(host.connect(plan));
  const auto before = host.state();
  EXPECT_EQ(host.update(plan, Ranges({{2'069, 2'070}})).error().message,
            "the ports [2070-2070] are not among the agent's resources");
  EXPECT_TRUE(host.state() == before);
}

TEST(MappedPorts, HaveAFairQueueIfTheKernelHasIt) {
  NEEDS_ROOT();
  MappedHost host;
  const bool fair = set_qdisc(host.socket, host.wire, {"fq_codel"}).has_value();
  const ContainerPlan plan = host.plan({});
  must(host.connect(plan));
  for (const std::int64_t rate : {5'000, 6'000}) {
    host.restart(512, rate);
    must(host.update(plan, {}));
    const NetworkUsage::Limit limit = must(bandwidth_of(host.socket, host.veth(plan))).value();
    EXPECT_EQ(limit.rate.rate, rate);
    EXPECT_EQ(limit.queue.qdisc.kind, fair ? "fq_codel" : "bfifo");
  }
}

}  // namespace
}  // namespace meseta::port_mapping
