#include "backends/sim/faults/draw.hpp"

#include <algorithm>
#include <bit>
#include <boost/container/static_vector.hpp>
#include <string>

#include "engine/base/check.hpp"
#include "engine/base/choices.hpp"
#include "model/components/workloads.hpp"
#include "model/scenario/fault_kinds.hpp"

namespace meseta {

namespace {

constexpr Site kShare{"faults.share"};
constexpr Site kOn{"faults.on"};
constexpr Site kOnly{"faults.only"};
constexpr Site kTimes{"faults.times"};
constexpr Site kRole{"faults.role"};
constexpr Site kScope{"faults.scope"};
constexpr Site kWhom{"faults.whom"};
constexpr Site kMember{"faults.member"};
constexpr Site kEarly{"faults.early"};
constexpr Site kBegin{"faults.begin"};
constexpr Site kLasts{"faults.lasts"};
constexpr Site kSize{"faults.size"};

// With at least this many possible kinds, a run often uses fewer than half of them.
constexpr std::size_t kManyKinds = 16;
constexpr std::uint64_t kTimesMax = 3;
constexpr Duration kShortest = milliseconds(1);

class Drawer {
 public:
  Drawer(const Scenario& scenario, std::uint64_t seed) : scenario_(scenario), choices_(seed) {
    for (const AgentClass& agents : scenario.cluster) agents_ += agents.count;
    for (const FrameworkSpec& framework : scenario.frameworks) frameworks_ += framework.count;
  }

  [[nodiscard]] auto victims(const FaultKind& kind) const {
    boost::container::static_vector<FaultKind::Victims, 3> found;
    if (!can_draw(scenario_, kind.kind)) return found;
    if (kind.hits(FaultKind::Masters)) found.push_back(FaultKind::Masters);
    if (kind.hits(FaultKind::Agents) && agents_ > 0) found.push_back(FaultKind::Agents);
    if (kind.hits(FaultKind::Frameworks) && frameworks_ > 0) found.push_back(FaultKind::Frameworks);
    return found;
  }

  // Chooses the kinds of faults that this run uses. The result has at least one kind if any allowed
  // kind can affect the scenario.
  [[nodiscard]] std::vector<const FaultKind*> kinds(
      std::span<const FaultSpec::Kind> allowed) const {
    std::vector<const FaultKind*> able;
    for (const FaultSpec::Kind kind : allowed) {
      if (!victims(fault_kind(kind)).empty()) able.push_back(&fault_kind(kind));
    }
    std::vector<const FaultKind*> on;
    const std::uint64_t halvings =
        able.size() < kManyKinds ? 1 : 1 + choices_.below(4, kShare, 0, 0);
    const std::uint64_t one_of = std::uint64_t{1} << halvings;
    std::copy_if(able.begin(), able.end(), std::back_inserter(on), [&](const FaultKind* kind) {
      return choices_.below(one_of, kOn, entity(*kind, 0), 0) == 0;
    });
    if (on.empty() && !able.empty()) on = {able[choices_.below(able.size(), kOnly, 0, 0)]};
    return on;
  }

  void draw(const FaultKind& kind, Duration from, Duration until, std::vector<FaultSpec>& faults) {
    const std::uint64_t times = 1 + choices_.below(kTimesMax, kTimes, entity(kind, 0), 0);
    for (std::uint64_t i = 0; i < times; ++i) {
      fault_ = entity(kind, i);
      FaultSpec fault{.kind = kind.kind, .at = from};
      // One fault in eight begins at the earliest possible time. A cluster starts only once, so a
      // uniformly drawn time would rarely test its start.
      if (below(8, kEarly) != 0) {
        fault.at = choices_.between(from, until - kShortest, kBegin, fault_, 0);
      }
      if (kind.heals != FaultKind::Heals::AtOnce) {
        fault.heal = {between_evenly(kShortest.ns, (until - fault.at).ns, kLasts)};
      }
      if (kind.unit != FaultKind::Unit::None) {
        fault.size = between_evenly(kind.size_min, kind.size_max, kSize);
      }
      const auto able = victims(kind);
      name_victim(able[below(able.size(), kRole)], fault);
      faults.push_back(std::move(fault));
    }
  }

 private:
  static std::uint64_t entity(const FaultKind& kind, std::uint64_t i) {
    return (i << 32U) | static_cast<std::uint64_t>(kind.kind);
  }
  [[nodiscard]] std::uint64_t below(std::uint64_t bound, Site site) const {
    return choices_.below(bound, site, fault_, 0);
  }

  // Draws a number between `low` and `high`. Each doubling of the range is equally likely, so small
  // values are not rare.
  [[nodiscard]] std::int64_t between_evenly(std::int64_t low, std::int64_t high, Site site) const {
    const auto doublings =
        static_cast<std::uint64_t>(std::bit_width(static_cast<std::uint64_t>(high / low)));
    const std::uint64_t doubled = below(doublings, site);
    const Duration least{low << doubled};
    const Duration most{least.ns > high / 2 ? high : least.ns * 2};
    return choices_.between(least, most, site, fault_, 1).ns;
  }

  void name_victim(FaultKind::Victims victim, FaultSpec& fault) const {
    if (victim == FaultKind::Masters) {
      fault.master = draw_master();
    } else if (victim == FaultKind::Frameworks) {
      auto member = static_cast<std::uint32_t>(below(frameworks_, kWhom));
      const auto& frameworks = owner(scenario_.frameworks, member);
      fault.framework = framework_name(frameworks, member);
    } else {
      auto member = static_cast<std::uint32_t>(below(agents_, kWhom));
      const AgentClass& agents = owner(scenario_.cluster, member);
      const std::uint64_t scope = below(8, kScope);
      if (scope == 0) {
        fault.agents = agents.name;
      } else if (scope == 1 && !agents.domain.empty()) {
        fault.domain = agents.domain;
      } else {
        fault.agents = agent_name(agents, member);
      }
    }
  }

  [[nodiscard]] std::string draw_master() const {
    const std::uint64_t scope = below(8, kScope);
    if (scope < 4) return FaultSpec::kLeader;
    if (scope == 4) return FaultSpec::kAllMasters;
    return std::to_string(below(scenario_.policy.masters, kMember));
  }

  // Returns the entry of `all` that contains the member with the overall index `member`, and
  // changes `member` to the index within that entry.
  template <class Spec>
  static const Spec& owner(const std::vector<Spec>& all, std::uint32_t& member) {
    auto one = all.begin();
    for (; member >= one->count; ++one) member -= one->count;
    return *one;
  }

  const Scenario& scenario_;
  Choices choices_;
  std::uint64_t agents_ = 0;
  std::uint64_t frameworks_ = 0;
  // Identifies the fault that is being drawn. It is the entity of that fault's random choices.
  std::uint64_t fault_ = 0;
};

}  // namespace

bool can_draw(const Scenario& scenario, FaultSpec::Kind kind) {
  using enum FaultSpec::Kind;
  if (kind != FailCard && kind != FailImages && kind != TakeRoom) return true;
  if (scenario.frameworks.empty() || !scenario.frameworks.back().runs_services()) return false;
  const auto has_cards = [](const AgentClass& one) {
    return agent_info(one).resources.gpus() > Quantity{};
  };
  return kind != FailCard ||
         std::any_of(scenario.cluster.begin(), scenario.cluster.end(), has_cards);
}

std::vector<FaultSpec> draw_faults(const Scenario& scenario,
                                   std::span<const FaultSpec::Kind> allowed, Duration from,
                                   Duration until, std::uint64_t seed) {
  CHECK(Duration{} <= from && from + kShortest <= until);
  Drawer drawer(scenario, seed);
  std::vector<FaultSpec> faults;
  for (const FaultKind* const kind : drawer.kinds(allowed)) drawer.draw(*kind, from, until, faults);
  std::stable_sort(faults.begin(), faults.end(),
                   [](const FaultSpec& a, const FaultSpec& b) { return a.at < b.at; });
  return faults;
}

}  // namespace meseta
