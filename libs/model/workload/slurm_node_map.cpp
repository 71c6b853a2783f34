#include "model/workload/slurm_node_map.hpp"

#include <algorithm>
#include <bit>

#include "model/workload/placement_ledger.hpp"

namespace meseta {

SlurmNodeMap::SlurmNodeMap(const SlurmPolicy& policy, const PlacementLedger& rules)
    : policy_(policy), rules_(rules), nodes_(rules.sites()) {
  for (const SlurmPolicy::Reservation& one : policy.reservations) {
    const Period period{one.from, one.to, Text(one.name)};
    for (std::uint32_t node = 0; node < nodes_.size(); ++node) {
      const std::string& name = rules.rule_index().layout().agents[node].name;
      if (one.nodes.empty() || std::binary_search(one.nodes.begin(), one.nodes.end(), name))
        nodes_[node].reserved.push_back(period);
    }
  }
}

const SlurmNodeMap::Mask& SlurmNodeMap::allowed(std::uint32_t kind) {
  Mask& mask = allowed_[kind];
  for (auto node = static_cast<std::uint32_t>(mask.size()); node < nodes_.size(); ++node) {
    mask.push_back(rules_.most(kind, node) > 0);
  }
  return mask;
}

// An agent that returns after a failure can have a new number, so each new number replaces the
// node's previous agent.
void SlurmNodeMap::begin(std::span<JobQueue::Agent> agents, Duration now) {
  agents_ = agents;
  now_ = now;
  for (auto agent = static_cast<std::uint32_t>(node_of_.size()); agent < agents.size(); ++agent) {
    node_of_.push_back(agents[agent].site);
    nodes_[agents[agent].site].agent = agent;
  }
  open_.clear();
  later_fits_.clear();
  end_groups_.clear();
  for (std::uint32_t node = 0; node < nodes_.size(); ++node) {
    Node& one = nodes_[node];
    one.planned.clear();
    while (!one.reserved.empty() && one.reserved[0].to <= now)
      one.reserved.erase(one.reserved.begin());
    if (one.agent < agents.size() && agents[one.agent].free.cpus > 0) open_.push_back(node);
  }
}

void SlurmNodeMap::close(const Mask& nodes) {
  std::erase_if(open_, [&](std::uint32_t node) { return nodes[node]; });
}

void SlurmNodeMap::add(std::uint32_t job, const Shares& shares, Duration end) {
  later_fits_.clear();
  end_groups_.clear();
  for (const JobQueue::Share& share : shares) {
    agents_[share.agent].free.subtract(share.room);
    std::vector<RunningJob>& jobs = nodes_[node_of_[share.agent]].jobs;
    jobs.insert(std::ranges::upper_bound(jobs, end, {}, &RunningJob::end), {end, job, share.room});
  }
}

void SlurmNodeMap::remove(std::uint32_t job, const Shares& shares) {
  for (const JobQueue::Share& share : shares) {
    std::vector<RunningJob>& jobs = nodes_[node_of_[share.agent]].jobs;
    jobs.erase(std::ranges::find(jobs, job, &RunningJob::job));
  }
}

bool SlurmNodeMap::suits(std::uint32_t node, const Request& request) const {
  const std::uint32_t agent = nodes_[node].agent;
  return (*request.allowed)[node] && agent < agents_.size() &&
         request.need->accepts(agents_[agent].model);
}

Duration SlurmNodeMap::first_gap(std::uint32_t node, const Request& request, Duration from) const {
  const Node& on = nodes_[node];
  const auto avoid = [&](const std::vector<Period>& periods) {
    for (const Period& one : periods) {
      if (one.from >= from + request.length) break;
      from = std::max(from, one.to);
    }
  };
  for (;;) {
    avoid(on.planned);
    const Duration unplanned = from;
    if (request.reservation.empty()) {
      avoid(on.reserved);
    } else {
      const auto own = std::ranges::find_if(on.reserved, [&](const Period& one) {
        return one.reservation == request.reservation && one.to > from;
      });
      from = own == on.reserved.end() ? kNever : std::max(from, own->from);
    }
    if (from == unplanned || from >= kNever) return from;
  }
}

std::uint32_t SlurmNodeMap::tasks_now(std::uint32_t node, const Request& request) const {
  const std::uint32_t tasks =
      agents_[nodes_[node].agent].free.copies(*request.need, request.tasks_per_node_max);
  return tasks > 0 && suits(node, request) && first_gap(node, request, now_) == now_ ? tasks : 0;
}

bool SlurmNodeMap::fits_now(const Request& request) const {
  if (open_.size() * request.tasks_per_node_max < request.tasks) return false;
  std::uint32_t tasks = 0;
  for (std::size_t i = 0; i < open_.size() && tasks < request.tasks; ++i) {
    tasks += tasks_now(open_[i], request);
  }
  return tasks >= request.tasks;
}

bool SlurmNodeMap::fits_without_jobs(const Request& request) const {
  std::uint32_t tasks = 0;
  for (std::uint32_t node = 0; node < nodes_.size() && tasks < request.tasks; ++node) {
    if (suits(node, request) && first_gap(node, request, now_) == now_)
      tasks += later_fit(node, request, {}).tasks;
  }
  return tasks >= request.tasks;
}

// Imitates Slurm's node selection. Among the rows of consecutive nodes, Slurm takes the smallest
// row that fits all remaining tasks. If no row does, it takes the largest row and repeats. If only
// one task remains, that task goes to the fullest node of the chosen row.
std::vector<SlurmNodeMap::Fit> SlurmNodeMap::best_fit(std::span<const Fit> rooms,
                                                      std::uint32_t tasks) {
  struct Row {
    std::size_t first = 0;
    std::size_t nodes = 0;
    std::uint64_t tasks = 0;
    std::int64_t space = 0;
  };
  std::vector<Row> rows;
  for (std::size_t i = 0; i < rooms.size(); ++i) {
    if (i == 0 || rooms[i].node != rooms[i - 1].node + 1) rows.push_back({i});
    ++rows.back().nodes;
    rows.back().tasks += rooms[i].tasks;
    rows.back().space += rooms[i].space;
  }
  std::vector<Fit> chosen;
  while (tasks > 0) {
    Row& best = *std::ranges::min_element(rows, {}, [&](const Row& row) {
      return row.tasks >= tasks ? std::pair(0, row.space) : std::pair(1, -row.space);
    });
    std::span<const Fit> row = rooms.subspan(best.first, best.nodes);
    if (tasks == 1) row = {std::ranges::min_element(row, {}, &Fit::space), 1};
    for (std::size_t i = 0; i < row.size() && tasks > 0; ++i) {
      Fit& fit = chosen.emplace_back(row[i]);
      fit.tasks = std::min(fit.tasks, tasks);
      tasks -= fit.tasks;
    }
    best = {};
  }
  return chosen;
}

std::uint32_t SlurmNodeMap::space_at(std::uint32_t node, const Request& request, Duration at,
                                     EndGroups groups) const {
  std::int64_t cpus = agents_[nodes_[node].agent].free.cpus;
  for (const RunningJob& job : nodes_[node].jobs) {
    if (expected_end(job, groups) > at) break;
    cpus += job.capacity.cpus;
  }
  const std::int64_t tasks = cpus / std::max<std::int64_t>(request.need->cpus, 1);
  return static_cast<std::uint32_t>(std::clamp<std::int64_t>(tasks, 1, UINT32_MAX));
}

SlurmNodeMap::Shares SlurmNodeMap::choose(const Request& request) const {
  std::vector<Fit> rooms;
  for (const std::uint32_t node : open_) {
    if (const std::uint32_t tasks = tasks_now(node, request))
      rooms.push_back({now_, node, tasks, space_at(node, request, now_, {})});
  }
  Shares shares;
  for (const Fit& fit : best_fit(rooms, request.tasks)) {
    shares.push_back({.agent = nodes_[fit.node].agent, .tasks = fit.tasks});
    JobQueue::Share& share = shares.back();
    share.room =
        NodeCapacity(agents_[share.agent].free).take(*request.need, fit.tasks, share.cards);
  }
  return shares;
}

// Slurm does not test a waiting job after the end of each running job. It tests once after all ends
// within a time window, and each window is twice as long as the previous one. The windows start at
// the next half minute of Slurm's clock, which is 15 s away on average. Slurm ignores running jobs
// that share no node with the waiting job.
SlurmNodeMap::EndGroups SlurmNodeMap::end_groups(const Request& request) {
  constexpr Duration kFirstWindow = seconds(30);
  const auto [known, fresh] = end_groups_.try_emplace(request.shape);
  std::vector<Duration>& groups = known->second;
  if (!fresh) return groups;
  Duration first = kNever;
  for (std::uint32_t node = 0; node < nodes_.size(); ++node) {
    const std::vector<RunningJob>& jobs = nodes_[node].jobs;
    if (!jobs.empty() && jobs.front().end < first && suits(node, request)) first = jobs.front().end;
  }
  for (std::uint32_t node = 0; node < nodes_.size(); ++node) {
    if (!suits(node, request)) continue;
    for (const RunningJob& job : nodes_[node].jobs) {
      if (job.end >= kNever) break;
      const Duration after = std::max(job.end - first - kFirstWindow / 2 - Duration{1}, Duration{});
      const std::size_t window = std::bit_width(static_cast<std::uint64_t>(after / kFirstWindow));
      if (window >= groups.size()) groups.resize(window + 1, kNever);
      if (groups[window] == kNever || groups[window] < job.end) groups[window] = job.end;
    }
  }
  std::erase(groups, kNever);
  return groups;
}

// Returns the job's end time, rounded up to the end of its group. A job that has exceeded its time
// limit is expected to end in one second.
Duration SlurmNodeMap::expected_end(const RunningJob& job, EndGroups groups) const {
  const auto group = std::ranges::lower_bound(groups, job.end);
  return std::max(group == groups.end() ? job.end : *group, now_ + seconds(1));
}

SlurmNodeMap::Fit SlurmNodeMap::later_fit(std::uint32_t node, const Request& request,
                                          EndGroups groups) const {
  const JobQueue::Agent& agent = agents_[nodes_[node].agent];
  NodeCapacity free = agent.free;
  free.add(agent.spare);
  Fit fit{now_, node, free.copies(*request.need, request.tasks_per_node_max)};
  for (const RunningJob& job : nodes_[node].jobs) {
    if (fit.tasks == request.tasks_per_node_max) break;
    free.add(job.capacity);
    const std::uint32_t tasks = free.copies(*request.need, request.tasks_per_node_max);
    if (tasks > fit.tasks) fit = {expected_end(job, groups), node, tasks};
  }
  return fit;
}

SlurmNodeMap::Fits& SlurmNodeMap::later_fits(const Request& request) {
  const EndGroups groups = end_groups(request);
  auto& known = later_fits_[{request.shape, request.tasks_per_node_max}];
  const auto [plain, fresh] = known.try_emplace({Duration{-1}, Text()});
  for (std::uint32_t node = 0; fresh && node < nodes_.size(); ++node) {
    if (!suits(node, request)) continue;
    const Fit fit = later_fit(node, request, groups);
    if (fit.tasks > 0) plain->second.push(fit);
  }
  return known.try_emplace({request.length, request.reservation}, plain->second).first->second;
}

// Moves the start time forward until enough nodes have become available. Nodes that are not
// available at that time any more are put back, and the search repeats until enough nodes are
// available at the same time.
SlurmNodeMap::Slot SlurmNodeMap::find_slot(const Request& request) {
  Fits& unseen = later_fits(request);
  Fits missed;  // Nodes that were available earlier, but not at the current start time.
  std::vector<Fit> seen;
  std::vector<Fit> ready;
  std::uint64_t tasks = 0;
  Slot slot{.from = now_};
  const auto misses = [&](const Fit& fit) {
    const Duration gap = first_gap(fit.node, request, slot.from);
    if (gap == slot.from) return false;
    missed.push({gap, fit.node, fit.tasks});
    tasks -= fit.tasks;
    return true;
  };
  for (;;) {
    Fits& next =
        missed.empty() || (!unseen.empty() && missed.top() > unseen.top()) ? unseen : missed;
    const Duration from = next.empty() ? kNever : next.top().from;
    if (tasks >= request.tasks && from > slot.from) {
      if (std::erase_if(ready, misses) == 0) break;
      continue;
    }
    if (from > now_ + policy_.bf_window) break;
    Fit fit = next.top();
    next.pop();
    fit.from = first_gap(fit.node, request, from);
    if (fit.from > from) {
      next.push(fit);
      continue;
    }
    if (&next == &unseen) seen.push_back(fit);
    ready.push_back(fit);
    tasks += fit.tasks;
    slot.from = from;
  }
  for (const Fit& fit : seen) unseen.push(fit);
  if (tasks < request.tasks) return {};
  std::ranges::sort(ready, {}, &Fit::node);
  const EndGroups groups = end_groups(request);
  for (Fit& fit : ready) fit.space = space_at(fit.node, request, slot.from, groups);
  for (const Fit& fit : best_fit(ready, request.tasks)) {
    slot.shares.push_back({.agent = nodes_[fit.node].agent});
  }
  return slot;
}

void SlurmNodeMap::plan(const Slot& slot, Duration length) {
  const auto rounded = [this](Duration time) { return time - time % policy_.bf_resolution; };
  const Period period{.from = rounded(slot.from), .to = rounded(slot.from + length)};
  for (const JobQueue::Share& share : slot.shares) {
    std::vector<Period>& planned = nodes_[node_of_[share.agent]].planned;
    planned.insert(std::ranges::upper_bound(planned, period.from, {}, &Period::from), period);
  }
}

}  // namespace meseta
