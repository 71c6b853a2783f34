#include "model/workload/job_queue.hpp"

#include <algorithm>
#include <iterator>
#include <queue>
#include <tuple>

#include "engine/base/check.hpp"
#include "model/workload/agent_blocks.hpp"
#include "model/workload/placement_ledger.hpp"

namespace meseta {

namespace {

bool continues(const JobQueue::Share& before, std::uint32_t agent, std::uint32_t tasks) {
  return before.agent + before.agents == agent && before.tasks == tasks;
}

// The sort key for Options::fullest_first: free GPU capacity, then free CPUs, then agent number.
using Fullness = std::tuple<std::int64_t, std::int64_t, std::uint32_t>;
Fullness fullness(const NodeCapacity& free, std::uint32_t agent) {
  return {free.cards.total().milli, free.cpus, agent};
}

std::vector<std::uint32_t> open_agents(std::span<const JobQueue::Agent> agents,
                                       bool fullest_first) {
  std::vector<std::uint32_t> open;
  for (std::uint32_t i = 0; i < agents.size(); ++i) {
    const NodeCapacity& free = agents[i].free;
    if (free.cpus > 0 || free.mem > 0 || free.disk > 0 || !free.cards.empty()) open.push_back(i);
  }
  if (!fullest_first) return open;
  const auto key = [&](std::uint32_t i) { return fullness(agents[i].free, i); };
  std::sort(open.begin(), open.end(), [&](auto a, auto b) { return key(a) < key(b); });
  return open;
}

}  // namespace

JobQueue::JobQueue(Options options, std::vector<Need> needs)
    : options_(options),
      needs_(std::move(needs)),
      caches_(needs_.size()),
      counts_(options.blocks != nullptr ? needs_.size() : 0) {}

void JobQueue::add(const Job& job) {
  queued_.insert(queued_.end(), job);
  Jobs& alike = groups_[{job.need, job.tasks, job.estimate}];
  alike.insert(alike.end(), job);
}

void JobQueue::remove(const Job& job) {
  const auto found = queued_.find(job);
  CHECK(found != queued_.end());
  const auto alike = groups_.find({found->need, found->tasks, found->estimate});
  alike->second.erase(*found);
  if (alike->second.empty()) groups_.erase(alike);
  queued_.erase(found);
}

std::vector<JobQueue::Job> JobQueue::first_of_each_need() const {
  std::vector<Job> firsts;
  for (const auto& [likeness, jobs] : groups_) {
    const Job& job = *jobs.begin();
    if (firsts.empty() || firsts.back().need != job.need) firsts.push_back(job);
    firsts.back() = std::min(firsts.back(), job, QueuedBefore());
  }
  std::ranges::sort(firsts, QueuedBefore());
  return firsts;
}

const std::vector<JobQueue::Job>& JobQueue::waiting() const {
  copy_of_queue_.assign(queued_.begin(), queued_.end());
  return copy_of_queue_;
}

void JobQueue::stopping(std::uint32_t job, Time now) {
  Time& end = ends_.at(job);
  auto entry = running_.extract({end, job});
  if (entry.key() < horizon_) options_.blocks->unexpect(entry.mapped());
  entry.key().first = end = now;
  if (entry.key() < horizon_) options_.blocks->expect(entry.mapped());
  running_.insert(std::move(entry));
}

void JobQueue::ended(std::uint32_t job) {
  const auto entry = running_.extract({ends_.at(job), job});
  if (entry.key() < horizon_) options_.blocks->unexpect(entry.mapped());
  if (options_.blocks != nullptr) {
    for (const Share& share : entry.mapped()) options_.blocks->drop(share);
  }
  ends_.erase(job);
}

std::optional<JobQueue::Start> JobQueue::start_only(Job job, std::span<Agent> agents, Time now) {
  Pass pass = begin_pass(agents, now);
  if (!fits(job) || !try_start(job, pass)) return std::nullopt;
  remove(job);
  return std::move(end_pass(std::move(pass)).front());
}

std::vector<JobQueue::Start> JobQueue::start(std::span<Agent> agents, Time now, bool passing) {
  if (queued_.empty()) return {};
  Pass pass = begin_pass(agents, now);
  while (!queued_.empty() && fits(*queued_.begin()) && try_start(*queued_.begin(), pass)) {
    remove(*queued_.begin());
  }
  if (passing) start_with_backfill(pass);
  return end_pass(std::move(pass));
}

JobQueue::Pass JobQueue::begin_pass(std::span<Agent> agents, Time now) {
  if (options_.blocks != nullptr) {
    options_.blocks->join();
  } else {
    agents_ = agents;
    open_ = open_agents(agents_, options_.fullest_first);
  }
  ++version_;
  return {.now = now};
}

std::vector<JobQueue::Start> JobQueue::end_pass(Pass pass) const {
  for (std::size_t i = 0; i < pass.booked.size(); ++i)
    unbook(pass.booked[i], pass.starts[i].shares);
  return std::move(pass.starts);
}

// Starts later jobs when the first job in the queue cannot start. From each group of alike jobs,
// only the first job is tried. Starting a job can change the decision for a group that was refused
// earlier, so after each start the next job of every refused group is tried too.
void JobQueue::start_with_backfill(Pass& pass) {
  using Turn = std::pair<Jobs::const_iterator, const Jobs*>;
  const auto is_later = [](const Turn& a, const Turn& b) {
    return QueuedBefore()(*b.first, *a.first);
  };
  std::vector<Turn> firsts;
  for (auto alike = groups_.begin(); alike != groups_.end();) {
    const Job& job = *alike->second.begin();
    // Skip all remaining groups with this need. They have at least as many tasks, and free capacity
    // only shrinks during a pass.
    if (cache_for(job.need).copies < job.tasks) {
      alike = groups_.lower_bound({job.need + 1, 0, std::nullopt});
      continue;
    }
    firsts.emplace_back(alike->second.begin(), &alike->second);
    ++alike;
  }
  std::priority_queue turns(is_later, std::move(firsts));
  std::vector<const Jobs*> refused;
  std::vector<Job> started;
  // The next candidate for the reservation. The jobs before it have started or can get no
  // reservation.
  auto unreserved = queued_.begin();
  while (!turns.empty()) {
    const Job job = *turns.top().first;
    refused.push_back(turns.top().second);
    turns.pop();
    if (!fits(job)) continue;
    // Computing a reservation is expensive, so it is done only when a later job fits and could
    // overtake.
    while (!pass.reservation && unreserved->id != job.id)
      pass.reservation = reserve(*unreserved++, pass.now);
    if (pass.reservation && !options_.backfill) break;
    if (!try_start(job, pass)) continue;
    if (!pass.reservation) ++unreserved;
    started.push_back(job);
    for (const Jobs* const jobs : refused) {
      if (const auto next = jobs->upper_bound(job); next != jobs->end()) turns.emplace(next, jobs);
    }
    refused.clear();
  }
  for (const Job& job : started) remove(job);
}

bool JobQueue::try_start(const Job& job, Pass& pass) {
  std::optional<Reservation>& reservation = pass.reservation;
  const Time end = job.estimate ? pass.now + *job.estimate : kTimeMax;
  const bool outlasts = reservation && end > reservation->at + options_.slack;
  if (outlasts && job.tasks >= cache_for(job.need).delaying) return false;
  std::vector<Share> shares = options_.blocks != nullptr  ? place_in_blocks(job)
                              : options_.rules != nullptr ? place_by_rules(job)
                                                          : place(job);
  if (shares.empty()) {
    cache_for(job.need).refused = job.tasks;
    return false;
  }
  if (outlasts && !leaves_room(shares, *reservation)) {
    cache_for(job.need).delaying = job.tasks;
    unbook(job.need, shares);
    return false;
  }
  run(job, shares, end);
  pass.starts.push_back({job.id, std::move(shares)});
  if (options_.rules != nullptr) pass.booked.push_back(job.need);
  return true;
}

bool JobQueue::fits(const Job& job) {
  const NeedCache& of_need = cache_for(job.need);
  return job.tasks <= of_need.copies && job.tasks < of_need.refused;
}

JobQueue::NeedCache& JobQueue::cache_for(std::uint32_t need) {
  NeedCache& cache = caches_[need];
  if (cache.version == version_) return cache;
  cache = {.version = version_};
  if (options_.blocks != nullptr) {
    options_.blocks->count(needs_[need], counts_[need]);
    cache.copies = counts_[need].copies;
  }
  for (const std::uint32_t agent : open_) {
    cache.copies += copies(needs_[need], agent, agents_[agent].free);
  }
  return cache;
}

std::uint64_t JobQueue::copies(const Need& need, std::uint32_t agent,
                               const NodeCapacity& in) const {
  const Agent& on = agents_[agent];
  if (in.cpus < need.cpus || !need.accepts(on.model)) return 0;
  return in.copies(need, options_.rules == nullptr ? UINT32_MAX : most_on(need, on));
}

std::uint32_t JobQueue::most_on(const Need& need, const Agent& on) const {
  if (most_.size() <= need.kind) most_.resize(need.kind + std::size_t{1});
  std::vector<std::uint32_t>& most = most_[need.kind];
  while (most.size() <= on.site)
    most.push_back(options_.rules->most(need.kind, static_cast<std::uint32_t>(most.size())));
  return most[on.site];
}

std::uint64_t JobQueue::future_copies(const Need& need, std::uint32_t agent,
                                      const NodeCapacity& in) const {
  return blockers_.empty() || blockers_[agent] == 0 ? copies(need, agent, in) : 0;
}

// Fills `blockers_` with the number of jobs that must end on each agent before the placement rules
// allow `need` there. An agent that can never run such a task needs no count, because copies()
// returns 0 for it anyway.
void JobQueue::find_blockers(const Need& need) {
  const PlacementLedger& rules = *options_.rules;
  const std::vector<bool> allowed =
      rules.allowed_sites(need.kind, std::vector(rules.classes(), true));
  blockers_.assign(agents_.size(), 0);
  const auto is_blocked = [&](const Agent& on) {
    return !allowed[on.site] && most_on(need, on) > 0;
  };
  if (std::ranges::none_of(agents_, is_blocked)) return;
  for (const auto& [key, shares] : running_) {
    for (const Share& share : shares) ++blockers_[share.agent];
  }
  for (std::uint32_t agent = 0; agent < agents_.size(); ++agent)
    blockers_[agent] = allowed[agents_[agent].site] ? 0 : std::max(blockers_[agent], 1U);
}

// Under a spread rule, placing a task on one agent can allow more tasks on another agent. So the
// loop over the agents repeats until it places no further task.
std::vector<JobQueue::Share> JobQueue::place_by_rules(const Job& job) const {
  const Need& need = needs_[job.need];
  PlacementLedger& rules = *options_.rules;
  std::vector<std::uint32_t> tasks(open_.size());
  std::uint32_t left = job.tasks;
  for (std::uint32_t before = 0; left > 0 && std::exchange(before, left) != left;) {
    for (std::size_t i = 0; i < open_.size() && left > 0; ++i) {
      const Agent& on = agents_[open_[i]];
      const std::uint64_t fitting = copies(need, open_[i], on.free);
      for (; left > 0 && tasks[i] < fitting && rules.allows(need.kind, on.site);
           ++tasks[i], --left) {
        rules.add(need.kind, on.site);
      }
    }
  }
  std::vector<Share> shares;
  for (std::size_t i = 0; i < open_.size(); ++i) {
    if (tasks[i] == 0) continue;
    Share& share = shares.emplace_back(Share{.agent = open_[i], .tasks = tasks[i]});
    share.room = NodeCapacity(agents_[share.agent].free).take(need, share.tasks, share.cards);
  }
  if (left > 0) unbook(job.need, std::exchange(shares, {}));
  return shares;
}

void JobQueue::unbook(std::uint32_t need, const std::vector<Share>& shares) const {
  if (options_.rules == nullptr) return;
  for (const Share& share : shares) {
    for (std::uint32_t i = 0; i < share.tasks; ++i) {
      options_.rules->remove(needs_[need].kind, agents_[share.agent].site);
    }
  }
}

std::optional<JobQueue::Reservation> JobQueue::reserve(const Job& job, Time now) {
  if (cache_for(job.need).copies_when_idle < job.tasks || ruled_out_.contains(job.id))
    return std::nullopt;
  if (options_.blocks != nullptr) return reserve_in_blocks(job, now);
  const Need& need = needs_[job.need];
  Reservation reservation{.job = job, .at = now};
  future_.resize(agents_.size());
  std::vector<std::uint64_t> copies_on(agents_.size());
  if (options_.rules != nullptr) find_blockers(need);
  for (std::uint32_t agent = 0; agent < agents_.size(); ++agent) {
    future_[agent] = agents_[agent].free;
    future_[agent].add(agents_[agent].spare);
    reservation.copies += copies_on[agent] = future_copies(need, agent, future_[agent]);
  }
  for (const auto& [key, shares] : running_) {
    const Time end = key.first;
    const bool has_room = reservation.copies >= job.tasks;
    if (end == kTimeMax || (has_room && end > reservation.at + options_.slack)) break;
    if (!has_room) reservation.at = std::max(reservation.at, end);
    for (const Share& share : shares) {
      NodeCapacity& capacity = future_[share.agent];
      capacity.add(share.room);
      if (!blockers_.empty() && blockers_[share.agent] > 0) --blockers_[share.agent];
      if (capacity.cpus < need.cpus) continue;
      const std::uint64_t copies = future_copies(need, share.agent, capacity);
      reservation.copies += copies - std::exchange(copies_on[share.agent], copies);
    }
  }
  // If the placement rules forbid the job although no job is running, waiting cannot help.
  if (options_.rules != nullptr && running_.empty()) {
    if (reservation.copies >= job.tasks) ruled_out_.insert(job.id);
    return std::nullopt;
  }
  if (reservation.copies >= job.tasks) return reservation;
  cache_for(job.need).copies_when_idle = reservation.copies;
  return std::nullopt;
}

// Computes the reservation incrementally. More free capacity never fits fewer tasks, so the search
// can start at the previous reserved time, move back while the job still fits, and then move
// forward until it fits.
std::optional<JobQueue::Reservation> JobQueue::reserve_in_blocks(const Job& job, Time now) {
  AgentBlocks& blocks = *options_.blocks;
  const auto has_room = [&] { return blocks.future_copies() >= job.tasks; };
  blocks.watch(needs_[job.need]);
  // With GPU cards, more capacity can fit fewer tasks, so the search starts from scratch. If a job
  // ends in steps, its released cards are counted twice, and a card that appears to have more than
  // 100 % free is never chosen.
  if (needs_[job.need].cards > 0) {
    blocks.clear_expected();
    horizon_ = kBeforeAll;
  }
  auto next = running_.lower_bound(horizon_);
  Reservation reservation{.job = job, .at = now};
  for (; has_room() && next != running_.begin() && std::prev(next)->first.first > now; --next) {
    const auto& [ending, shares] = *std::prev(next);
    if (blocks.future_copies_without(shares) < job.tasks) {
      reservation.at = ending.first;
      break;
    }
    blocks.unexpect(shares);
  }
  for (; next != running_.end(); ++next) {
    const Time end = next->first.first;
    if (end == kTimeMax || (has_room() && end > reservation.at + options_.slack)) break;
    if (!has_room()) reservation.at = std::max(reservation.at, end);
    blocks.expect(next->second);
  }
  horizon_ = has_room() ? Ending{reservation.at + options_.slack, UINT32_MAX} : Ending{kTimeMax, 0};
  if (has_room()) return reservation;
  cache_for(job.need).copies_when_idle = blocks.future_copies();
  return std::nullopt;
}

std::vector<JobQueue::Share> JobQueue::place_in_blocks(const Job& job) {
  using Block = AgentBlocks::Block;
  const Need& need = needs_[job.need];
  std::vector<Share> shares;
  std::uint32_t left = job.tasks;
  const auto fill = [&](const Block& on) {
    const std::uint32_t most = on.copies(need, left);
    // The job's last agent can get fewer tasks than the other agents in its block.
    for (std::uint32_t used = 0; most > 0 && left > 0 && used < on.count;) {
      const std::uint32_t first = on.first + used;
      const std::uint32_t each = std::min(most, left);
      const std::uint32_t agents = on.count == 1 ? 1 : std::min(on.count - used, left / each);
      used += agents;
      left -= agents * each;
      if (need.cards == 0 && !shares.empty() && continues(shares.back(), first, each)) {
        shares.back().agents += agents;
        continue;
      }
      Share& share = shares.emplace_back(Share{.agent = first, .tasks = each, .agents = agents});
      share.room = NodeCapacity(on.free).take(need, each, share.cards);
    }
    return left > 0;
  };
  if (options_.fullest_first) {
    std::vector<std::pair<Fullness, const Block*>> open;
    options_.blocks->visit_open(need, [&](const Block& on) {
      if (on.copies(need, 1) > 0) open.emplace_back(fullness(on.free, on.first), &on);
      return true;
    });
    std::ranges::sort(open, {}, &std::pair<Fullness, const Block*>::first);
    for (auto on = open.begin(); on != open.end() && left > 0; ++on) fill(*on->second);
  } else {
    options_.blocks->visit_open(need, fill);
  }
  CHECK(left == 0);
  for (const Share& share : shares) options_.blocks->cut(share);
  return shares;
}

std::vector<JobQueue::Share> JobQueue::place(const Job& job) const {
  const Need& need = needs_[job.need];
  std::vector<Share> shares;
  std::uint32_t left = job.tasks;
  for (auto agent = open_.begin(); left > 0; ++agent) {
    CHECK(agent != open_.end());
    const Agent& on = agents_[*agent];
    const std::uint32_t most = need.accepts(on.model) ? on.free.copies(need, left) : 0;
    if (most == 0) continue;
    Share& share = shares.emplace_back(Share{.agent = *agent, .tasks = most});
    share.room = NodeCapacity(on.free).take(need, most, share.cards);
    left -= most;
  }
  return shares;
}

// Returns true if the reserved job still fits at its reserved time while `shares` are in use. If
// so, the shares are subtracted from the capacity at that time.
bool JobQueue::leaves_room(const std::vector<Share>& shares, Reservation& reservation) {
  if (options_.blocks != nullptr)
    return options_.blocks->future_copies_without(shares) >= reservation.job.tasks;
  const Need& need = needs_[reservation.job.need];
  const auto blocks = [&](const Share& share) {
    return !blockers_.empty() && !options_.rules->allows(need.kind, agents_[share.agent].site);
  };
  std::uint64_t left = reservation.copies;
  for (const Share& share : shares) {
    NodeCapacity capacity = future_[share.agent];
    left -= future_copies(need, share.agent, capacity);
    capacity.subtract(share.room);
    if (!blocks(share)) left += future_copies(need, share.agent, capacity);
  }
  if (left < reservation.job.tasks) return false;
  for (const Share& share : shares) {
    future_[share.agent].subtract(share.room);
    if (blocks(share)) ++blockers_[share.agent];
  }
  reservation.copies = left;
  return true;
}

void JobQueue::run(const Job& job, const std::vector<Share>& shares, Time end) {
  for (const Share& share : shares) {
    if (options_.blocks != nullptr) {
      options_.blocks->take(share);
    } else {
      agents_[share.agent].free.subtract(share.room);
    }
  }
  if (Ending{end, job.id} < horizon_) options_.blocks->expect(shares);
  running_[{end, job.id}] = shares;
  ends_[job.id] = end;
  if (options_.fullest_first) open_ = open_agents(agents_, true);
  ++version_;
}

}  // namespace meseta
