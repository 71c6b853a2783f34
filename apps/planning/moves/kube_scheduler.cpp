#include "planning/moves/kube_scheduler.hpp"

#include <algorithm>
#include <bit>
#include <cmath>
#include <numeric>
#include <utility>

#include "engine/resources/text_form.hpp"
#include "model/components/unwrap.hpp"

namespace meseta::planning {

namespace {

constexpr Site kRoundStart{"plan.round_start"};
constexpr Site kOwnerTurn{"plan.owner_turn"};
constexpr Site kTaskTurn{"plan.task_turn"};
constexpr Site kEqualScores{"plan.equal_scores"};
constexpr std::uint64_t kWorkOfChange =
    40;  // Adding or removing one task costs as much work as examining this many agents.

// Rounds points down to an integer. The small addend keeps a product such as 3000 * 0.025 from
// falling just below its exact integer value.
std::int32_t whole_points(double points) { return static_cast<std::int32_t>(points + 1e-11); }

// Returns all agents in the scheduler's order: the first agent of each zone, then the second of
// each, and so on. kube-scheduler keeps a zone's agents in the order in which it learned of them.
// After it has started, that is the order of their names.
std::vector<std::uint32_t> interleave_zones(Arrangement& cluster) {
  const auto& agents = cluster.state().agents;
  const AgentFinder::Places& zones = cluster.finder().places("topology.kubernetes.io/zone");
  std::vector<std::uint32_t> order(agents.size());
  std::iota(order.begin(), order.end(), 0U);
  std::ranges::sort(order, {}, [&](std::uint32_t agent) {
    return std::pair(agents[agent].spare, std::string_view(agents[agent].name));
  });
  std::vector<std::uint32_t> seen(zones.count);
  std::vector<std::uint32_t> rank(agents.size());
  for (const std::uint32_t agent : order) rank[agent] = seen[zones.of_agent[agent]]++;
  std::ranges::stable_sort(order, {}, [&](std::uint32_t agent) { return rank[agent]; });
  return order;
}

// Returns true if only CPUs, memory and placement rules decide which agents admit the shape.
bool is_plain_shape(const ClusterState& state, const ClusterState::Shape& shape) {
  const Resources& needs = shape.needs.resources;
  const ClusterState::Tenant& tenant = state.tenants[shape.tenant];
  return needs.simple() && needs.gpus() == Quantity{} &&
         needs.total(KnownName::Disk) == Quantity{} && needs.ports().empty() &&
         shape.needs.ports == 0 && shape.models.empty() && tenant.excluded.empty() &&
         tenant.excluded_spares.empty();
}

double thousandths_of(const Resources& resources, KnownName name) {
  return static_cast<double>(resources.total(name).milli);
}

}  // namespace

std::uint64_t SchedulerSeeds::count_for(std::uint64_t work_of_one) const {
  return count.value_or(std::clamp(kWork / (work_of_one + 1), kCountMin, kCountMax));
}

KubeScheduler::KubeScheduler(Arrangement& cluster)
    : cluster_(cluster),
      state_(cluster.state()),
      preferences_(cluster),
      suits_(cluster.rule_index().layout().kinds.size()),
      nodes_(state_.agents.size()),
      order_(interleave_zones(cluster)),
      members_(state_.scenario.cluster.size()) {
  for (std::uint32_t position = 0; position < order_.size(); ++position) {
    nodes_[order_[position]].position = position;
    auto& blocks = members_[state_.agents[order_[position]].of_class];
    const std::size_t block = position / FreeBlocks::kBlock;
    if (blocks.empty() || blocks.back().first != block) blocks.emplace_back(block, 0);
    blocks.back().second |= FreeBlocks::bit(position);
  }
  for (const placement::Rules& rules : cluster.rule_index().layout().kinds) {
    const std::string& text = rules.prefers.assumed;
    const Resources more = text.empty() ? Resources() : unwrap(parse_resources(text));
    assumed_.push_back(
        {thousandths_of(more, KnownName::Cpus), thousandths_of(more, KnownName::Mem)});
  }
  for (std::uint32_t agent = 0; agent < nodes_.size(); ++agent) {
    const Resources& total = state_.agents[agent].total;
    nodes_[agent].percent = {100 / std::max(thousandths_of(total, KnownName::Cpus), 1.0),
                             100 / std::max(thousandths_of(total, KnownName::Mem), 1.0)};
    nodes_[agent].of_class = state_.agents[agent].of_class;
    agent_changed(agent);
    for (const std::uint32_t task : cluster.tasks_on(agent))
      task_counted(cluster.shape_of(task), agent, 1);
  }
  cluster.set_watcher(this);
}

KubeScheduler::~KubeScheduler() { cluster_.set_watcher(nullptr); }

void KubeScheduler::use_seed(std::uint64_t seed) {
  seed_ = seed;
  next_ = Choices(seed).below(nodes_.size(), kRoundStart, 0, 0);
}

void KubeScheduler::each_seed(const SchedulerSeeds& seeds, const std::function<void()>& look,
                              const std::function<bool()>& enough) {
  const Arrangement::Mark start = cluster_.mark();
  const std::uint64_t before = work();
  for (std::uint64_t done = 0, count = 1; done < count; ++done) {
    use_seed(seeds.first + done);
    look();
    cluster_.roll_back(start);
    // Estimate the work per seed from the first seed. Each seed's answer also needs one pass over
    // the state's tasks.
    if (done == 0) count = seeds.count_for(work() - before + 4 * state_.tasks.size());
    if (!seeds.count && enough && enough()) return;
  }
}

bool KubeScheduler::is_of_manifest(std::uint32_t task) const {
  return task < state_.tasks.size() && state_.tasks[task].framework >= frameworks_;
}

// Kubernetes controllers work on several owners at once, and create each owner's pods in batches.
// So tasks from manifests arrive in the order of their workloads, but the seed mixes the tasks of 1
// to 6 neighbouring workloads. All other tasks arrive in random order, and with every third seed
// they arrive owner by owner.
std::uint64_t KubeScheduler::queue_position(std::uint32_t task) const {
  constexpr std::uint64_t kMixedWorkloadsMax = 6;
  constexpr std::uint64_t kTurnsOfWorkload = 1U << 24U;
  const Choices choices(seed_);
  if (is_of_manifest(task)) {
    const std::uint64_t mixed = 1 + (seed_ - 1) % kMixedWorkloadsMax;
    return state_.tasks[task].framework * kTurnsOfWorkload +
           choices.below(mixed * kTurnsOfWorkload, kTaskTurn, task, 0);
  }
  return seed_ % 3 == 0 ? choices.choose(kOwnerTurn, cluster_.shape_of(task), 0)
                        : choices.choose(kTaskTurn, task, 0);
}

// The share falls from half of a small cluster to one twentieth of a cluster with 5,625 or more
// agents. The result is at least 100.
std::size_t KubeScheduler::candidates_among(std::size_t agents) {
  const std::size_t percent = 50 - std::min<std::size_t>(agents / 125, 45);
  return std::max<std::size_t>(agents * percent / 100, 100);
}

void KubeScheduler::task_counted(std::uint32_t shape, std::uint32_t agent, int change) {
  const std::uint32_t kind = state_.shapes[shape].kind;
  nodes_[agent].assumed.cpus += change * assumed_[kind].cpus;
  nodes_[agent].assumed.mem += change * assumed_[kind].mem;
  preferences_.count(kind, agent, change);
  agent_changed(agent);
  work_ += kWorkOfChange;
}

void KubeScheduler::agent_changed(std::uint32_t agent) {
  if (!std::exchange(nodes_[agent].stale, true)) stale_.push_back(agent);
}

void KubeScheduler::refresh() {
  bool round_changed = false;
  for (const std::uint32_t agent : stale_) {
    Node& node = nodes_[agent];
    node.stale = false;
    if (std::exchange(node.gone, cluster_.is_gone(agent)) != cluster_.is_gone(agent))
      node.gone ? --present_ : ++present_;
    round_changed |= std::exchange(node.open, cluster_.is_open(agent)) != cluster_.is_open(agent);
    const Resources& free = cluster_.free(agent);
    node.free = {thousandths_of(free, KnownName::Cpus), thousandths_of(free, KnownName::Mem)};
    if (!node.open || cluster_.free_slots(agent) == 0U) node.free = {-1, -1};
    free_.set(node.position, node.free);
    node.plain = !cluster_.has_reservations(agent) &&
                 cluster_.rule_index().standing(agent) == placement::Standing::Open;
  }
  stale_.clear();
  if (!round_changed) return;
  open_positions_.clear();
  for (const std::uint32_t agent : order_) {
    if (nodes_[agent].open) open_positions_.push_back(nodes_[agent].position);
  }
}

bool KubeScheduler::suits(std::uint32_t kind, std::size_t position) {
  Verdicts& known = suits_[cluster_.rule_index().filter_of(kind)];
  const bool yes = !cluster_.rule_index().static_violation(kind, order_[position]);
  (yes ? known.yes : known.no)[position / FreeBlocks::kBlock] |= FreeBlocks::bit(position);
  return yes;
}

bool KubeScheduler::tasks_allow(std::uint32_t kind, std::size_t position, bool by_class) {
  const std::uint32_t agent = order_[position];
  const auto violation = cluster_.rule_index().violation_by_tasks(kind, agent);
  if (by_class || (violation && cluster_.rule_index().holds_for_class(kind, violation))) {
    Bits& known = violation ? allowed_.no : allowed_.yes;
    for (const auto& [block, bits] : members_[nodes_[agent].of_class]) known[block] |= bits;
  }
  return !violation;
}

// Searches the positions [from, end), and adds candidates until there are `wanted` of them. Returns
// the first position that was not examined.
std::size_t KubeScheduler::search(std::uint32_t shape, std::size_t from, std::size_t end,
                                  std::size_t wanted) {
  const ClusterState::Shape& of = state_.shapes[shape];
  const Amounts needs{thousandths_of(of.needs.resources, KnownName::Cpus),
                      thousandths_of(of.needs.resources, KnownName::Mem)};
  const bool plain =
      is_plain_shape(state_, of) && cluster_.exceeded_limit(shape, of.needs.resources).empty();
  const bool by_class = cluster_.rule_index().holds_for_class(of.kind, std::nullopt);
  Verdicts& lasting = suits_[cluster_.rule_index().filter_of(of.kind)];
  for (Bits* const bits : {&lasting.yes, &lasting.no}) bits->resize(free_.blocks());
  std::uint64_t ahead = ~(FreeBlocks::bit(from) - 1);
  for (std::size_t block = from / FreeBlocks::kBlock; block * FreeBlocks::kBlock < end; ++block) {
    std::uint64_t left =
        std::exchange(ahead, UINT64_MAX) & ~lasting.no[block] & ~allowed_.no[block];
    if (left != 0) left &= free_.fitting_mask(block, needs);
    for (; left != 0; left &= (left - 1) & ~allowed_.no[block]) {
      const std::size_t position =
          block * FreeBlocks::kBlock + static_cast<std::size_t>(std::countr_zero(left));
      if (position >= end) return end;
      const std::uint64_t bit = FreeBlocks::bit(position);
      if ((lasting.yes[block] & bit) == 0 && !suits(of.kind, position)) continue;
      if ((allowed_.yes[block] & bit) == 0 && !tasks_allow(of.kind, position, by_class)) continue;
      const std::uint32_t agent = order_[position];
      const Node& node = nodes_[agent];
      if (node.free.cpus < needs.cpus || node.free.mem < needs.mem) continue;
      if (!(plain && node.plain) && !cluster_.admits(shape, agent)) continue;
      candidates_.push_back({.agent = agent});
      if (candidates_.size() == wanted) return position + 1;
    }
  }
  return end;
}

void KubeScheduler::find_candidates(std::uint32_t shape) {
  candidates_.clear();
  if (open_positions_.empty()) return;
  for (Bits* const bits : {&allowed_.yes, &allowed_.no}) bits->assign(free_.blocks(), 0);
  const std::size_t wanted = candidates_among(present_);
  const std::size_t first = next_ % open_positions_.size();
  std::size_t end = search(shape, open_positions_[first], order_.size(), wanted);
  if (candidates_.size() < wanted && first > 0) {
    end = search(shape, 0, open_positions_[first], wanted);
    work_ += open_positions_.size();
  }
  next_ = static_cast<std::size_t>(std::ranges::lower_bound(open_positions_, end) -
                                   open_positions_.begin());
  work_ = work_ + next_ - first;
}

// Gives each candidate two scores: for its free resources, and for the balance of CPUs and memory.
// Only the first score includes the assumed requests of containers without requests. A task with no
// requests at all gets no balance score.
void KubeScheduler::score_resources(std::uint32_t shape) {
  const ClusterState::Shape& wanted = state_.shapes[shape];
  const double cpus = thousandths_of(wanted.needs.resources, KnownName::Cpus);
  const double mem = thousandths_of(wanted.needs.resources, KnownName::Mem);
  const Amounts more = assumed_[wanted.kind];
  const bool packs = state_.scenario.most_allocated;
  const auto points = [packs](double percent_free) {
    const double free = std::max(percent_free, 0.0);
    return whole_points(packs ? 100 - free : free);
  };
  for (ScoredAgent& one : candidates_) {
    const Node& node = nodes_[one.agent];
    const Amounts left{node.free.cpus - cpus, node.free.mem - mem};
    one.score = (points((left.cpus - node.assumed.cpus - more.cpus) * node.percent.cpus) +
                 points((left.mem - node.assumed.mem - more.mem) * node.percent.mem)) /
                2;
    const double skew = std::abs(left.cpus * node.percent.cpus - left.mem * node.percent.mem);
    if (cpus + mem > 0) one.score += whole_points(100 - skew / 2);
  }
}

std::uint32_t KubeScheduler::choose(std::uint32_t task) {
  refresh();
  const std::uint32_t shape = cluster_.shape_of(task);
  find_candidates(shape);
  if (candidates_.empty()) return kNowhere;
  fewest_candidates_ = std::min(fewest_candidates_, candidates_.size());
  score_resources(shape);
  preferences_.add_to(candidates_, state_.shapes[shape].kind);
  const std::int32_t best = std::ranges::max(candidates_, {}, &ScoredAgent::score).score;
  // Break ties with a random number that depends only on the task and the agent, so that agents
  // which are not tied cannot change the choice.
  const Choices choices(seed_);
  std::pair<std::uint64_t, std::uint32_t> chosen{UINT64_MAX, kNowhere};
  for (const ScoredAgent& one : candidates_) {
    if (one.score == best)
      chosen = std::min(chosen, {choices.choose(kEqualScores, task, one.agent), one.agent});
  }
  return chosen.second;
}

}  // namespace meseta::planning
