#include "model/workload/job_queue.hpp"

#include <algorithm>
#include <iterator>
#include <tuple>

#include "engine/base/check.hpp"
#include "model/workload/agent_blocks.hpp"
#include "model/workload/rule_book.hpp"

namespace meseta {

namespace {

bool queued_before(const JobQueue::Job& a, const JobQueue::Job& b) {
  return std::tie(b.priority, a.rank, a.id) < std::tie(a.priority, b.rank, b.id);
}

bool continues(const JobQueue::Share& before, std::uint32_t agent, std::uint32_t tasks) {
  return before.agent + before.agents == agent && before.tasks == tasks;
}

// Agents are filled in this order if the fullest come first.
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
      known_(needs_.size()),
      counts_(options.blocks != nullptr ? needs_.size() : 0) {}

void JobQueue::add(const Job& job) {
  waiting_.insert(std::upper_bound(waiting_.begin(), waiting_.end(), job, queued_before), job);
}

void JobQueue::remove(const Job& job) {
  const auto found = std::lower_bound(waiting_.begin(), waiting_.end(), job, queued_before);
  CHECK(found != waiting_.end() && found->id == job.id);
  waiting_.erase(found);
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
  std::vector<Job> all = std::exchange(waiting_, {job});
  std::vector<Start> starts = start(agents, now, false);
  waiting_ = std::move(all);
  if (starts.empty()) return std::nullopt;
  remove(job);
  return std::move(starts.front());
}

std::vector<JobQueue::Start> JobQueue::start(std::span<Agent> agents, Time now, bool passing) {
  std::vector<Start> starts;
  if (waiting_.empty()) return starts;
  if (options_.blocks != nullptr) {
    options_.blocks->join();
  } else {
    agents_ = agents;
    open_ = open_agents(agents_, options_.fullest_first);
  }
  ++version_;
  std::optional<Reservation> reservation;
  std::size_t kept = 0;   // The jobs that go on waiting move to the front.
  std::size_t tried = 0;  // So many of them are out of reach.
  std::size_t next = 0;
  std::vector<std::uint32_t> booked;  // The needs of `starts`.
  for (; next < waiting_.size() && (passing || kept == 0); ++next) {
    const Job job = waiting_[next];
    waiting_[kept++] = job;
    if (known(job.need).copies < job.tasks) continue;
    // A reservation costs time, so it is made only when a job could pass.
    while (!reservation && tried + 1 < kept) reservation = reserve(waiting_[tried++], now);
    if (reservation && !options_.backfill) continue;
    const Time end = job.estimate ? now + *job.estimate : kTimeMax;
    const bool outlasts = reservation && end > reservation->at + options_.slack;
    if (outlasts && job.tasks >= known(job.need).delaying) continue;
    std::vector<Share> shares = options_.blocks != nullptr  ? place_in_blocks(job)
                                : options_.rules != nullptr ? place_by_rules(job)
                                                            : place(job);
    if (shares.empty()) {
      known(job.need).copies = job.tasks - 1;
      continue;
    }
    if (outlasts && !leaves_room(shares, *reservation)) {
      known(job.need).delaying = job.tasks;
      unbook(job.need, shares);
      continue;
    }
    run(job, shares, end);
    starts.push_back({job.id, std::move(shares)});
    if (options_.rules != nullptr) booked.push_back(job.need);
    --kept;
  }
  for (std::size_t i = 0; i < booked.size(); ++i) unbook(booked[i], starts[i].shares);
  waiting_.erase(waiting_.begin() + static_cast<std::ptrdiff_t>(kept),
                 waiting_.begin() + static_cast<std::ptrdiff_t>(next));
  return starts;
}

JobQueue::Known& JobQueue::known(std::uint32_t need) {
  Known& its = known_[need];
  if (its.version == version_) return its;
  its = {.version = version_};
  if (options_.blocks != nullptr) {
    options_.blocks->count(needs_[need], counts_[need]);
    its.copies = counts_[need].copies;
  }
  for (const std::uint32_t agent : open_) {
    its.copies += copies(needs_[need], agent, agents_[agent].free);
  }
  return its;
}

std::uint64_t JobQueue::copies(const Need& need, std::uint32_t agent,
                               const NodeCapacity& in) const {
  if (!need.accepts(agents_[agent].model)) return 0;
  const RuleBook* const rules = options_.rules;
  const Agent& on = agents_[agent];
  return in.copies(need, rules == nullptr ? UINT32_MAX : rules->most(need.kind, on.site));
}

std::uint64_t JobQueue::future_copies(const Need& need, std::uint32_t agent,
                                      const NodeCapacity& in) const {
  return blockers_.empty() || blockers_[agent] == 0 ? copies(need, agent, in) : 0;
}

void JobQueue::find_blockers(const Need& need) {
  blockers_.assign(agents_.size(), 0);
  for (const auto& [key, shares] : running_) {
    for (const Share& share : shares) ++blockers_[share.agent];
  }
  for (std::uint32_t agent = 0; agent < agents_.size(); ++agent) {
    const bool allowed = options_.rules->allows(need.kind, agents_[agent].site);
    blockers_[agent] = allowed ? 0 : std::max(blockers_[agent], 1U);
  }
}

// A spread can open an agent again, so it goes round until nothing changes.
std::vector<JobQueue::Share> JobQueue::place_by_rules(const Job& job) const {
  const Need& need = needs_[job.need];
  RuleBook& rules = *options_.rules;
  std::vector<std::uint32_t> tasks(open_.size());
  std::uint32_t left = job.tasks;
  for (std::uint32_t before = 0; left > 0 && std::exchange(before, left) != left;) {
    for (std::size_t i = 0; i < open_.size() && left > 0; ++i) {
      const Agent& on = agents_[open_[i]];
      const std::uint64_t room = copies(need, open_[i], on.free);
      for (; left > 0 && tasks[i] < room && rules.allows(need.kind, on.site); ++tasks[i], --left) {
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
  if (known(job.need).reach < job.tasks || ruled_out_.contains(job.id)) return std::nullopt;
  if (options_.blocks != nullptr) return reserve_in_blocks(job, now);
  const Need& need = needs_[job.need];
  Reservation made{.job = job, .at = now};
  future_.resize(agents_.size());
  if (options_.rules != nullptr) find_blockers(need);
  for (std::uint32_t agent = 0; agent < agents_.size(); ++agent) {
    future_[agent] = agents_[agent].free;
    future_[agent].add(agents_[agent].spare);
    made.copies += future_copies(need, agent, future_[agent]);
  }
  for (const auto& [key, shares] : running_) {
    const Time end = key.first;
    const bool fits = made.copies >= job.tasks;
    if (end == kTimeMax || (fits && end > made.at + options_.slack)) break;
    if (!fits) made.at = std::max(made.at, end);
    for (const Share& share : shares) {
      NodeCapacity& room = future_[share.agent];
      made.copies -= future_copies(need, share.agent, room);
      room.add(share.room);
      if (!blockers_.empty() && blockers_[share.agent] > 0) --blockers_[share.agent];
      made.copies += future_copies(need, share.agent, room);
    }
  }
  // If rules forbid the job although none runs, waiting does not help it.
  if (options_.rules != nullptr && running_.empty()) {
    if (made.copies >= job.tasks) ruled_out_.insert(job.id);
    return std::nullopt;
  }
  if (made.copies >= job.tasks) return made;
  known(job.need).reach = made.copies;
  return std::nullopt;
}

// More room holds no fewer tasks, so it can go back from the last reservation, and then forward.
std::optional<JobQueue::Reservation> JobQueue::reserve_in_blocks(const Job& job, Time now) {
  AgentBlocks& blocks = *options_.blocks;
  const auto fits = [&] { return blocks.later() >= job.tasks; };
  blocks.watch(needs_[job.need]);
  // That is not so for cards. If a job ends in steps, its released cards count twice, and a card
  // with more than a whole is never chosen.
  if (needs_[job.need].cards > 0) {
    blocks.expect_nothing();
    horizon_ = kBeforeAll;
  }
  auto next = running_.lower_bound(horizon_);
  Reservation made{.job = job, .at = now};
  for (; fits() && next != running_.begin() && std::prev(next)->first.first > now; --next) {
    const auto& [ending, shares] = *std::prev(next);
    if (blocks.later_without(shares) < job.tasks) {
      made.at = ending.first;
      break;
    }
    blocks.unexpect(shares);
  }
  for (; next != running_.end(); ++next) {
    const Time end = next->first.first;
    if (end == kTimeMax || (fits() && end > made.at + options_.slack)) break;
    if (!fits()) made.at = std::max(made.at, end);
    blocks.expect(next->second);
  }
  horizon_ = fits() ? Ending{made.at + options_.slack, UINT32_MAX} : Ending{kTimeMax, 0};
  if (fits()) return made;
  known(job.need).reach = blocks.later();
  return std::nullopt;
}

std::vector<JobQueue::Share> JobQueue::place_in_blocks(const Job& job) {
  using Block = AgentBlocks::Block;
  const Need& need = needs_[job.need];
  std::vector<Share> shares;
  std::uint32_t left = job.tasks;
  const auto fill = [&](const Block& on) {
    const std::uint32_t most = on.copies(need, left);
    // The last agent of the job can get fewer tasks than its neighbours.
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

// If it does, the shares are no longer free at the time of the reservation.
bool JobQueue::leaves_room(const std::vector<Share>& shares, Reservation& reservation) {
  if (options_.blocks != nullptr)
    return options_.blocks->later_without(shares) >= reservation.job.tasks;
  const Need& need = needs_[reservation.job.need];
  const auto blocks = [&](const Share& share) {
    return !blockers_.empty() && !options_.rules->allows(need.kind, agents_[share.agent].site);
  };
  std::uint64_t left = reservation.copies;
  for (const Share& share : shares) {
    NodeCapacity room = future_[share.agent];
    left -= future_copies(need, share.agent, room);
    room.subtract(share.room);
    if (!blocks(share)) left += future_copies(need, share.agent, room);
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
