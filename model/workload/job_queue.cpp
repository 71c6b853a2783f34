#include "model/workload/job_queue.hpp"

#include <algorithm>
#include <tuple>

#include "engine/base/check.hpp"
#include "model/workload/agent_blocks.hpp"
#include "model/workload/rule_book.hpp"

namespace meseta {

namespace {

bool queued_before(const JobQueue::Job& a, const JobQueue::Job& b) {
  return std::tie(b.priority, a.rank, a.id) < std::tie(a.priority, b.rank, b.id);
}

bool continues(const JobQueue::Share& before, const JobQueue::Share& next) {
  return before.agent + before.agents == next.agent && before.tasks == next.tasks;
}

std::vector<std::uint32_t> open_agents(std::span<const JobQueue::Agent> agents,
                                       bool fullest_first) {
  std::vector<std::uint32_t> open;
  for (std::uint32_t i = 0; i < agents.size(); ++i) {
    const NodeCapacity& free = agents[i].free;
    if (free.cpus > 0 || free.mem > 0 || free.disk > 0 || !free.cards.empty()) open.push_back(i);
  }
  if (!fullest_first) return open;
  const auto key = [&](std::uint32_t i) {
    return std::tuple(agents[i].free.cards.total().milli, agents[i].free.cpus, i);
  };
  std::sort(open.begin(), open.end(), [&](auto a, auto b) { return key(a) < key(b); });
  return open;
}

}  // namespace

JobQueue::JobQueue(Options options, std::vector<Need> needs)
    : options_(options), needs_(std::move(needs)), known_(needs_.size()) {}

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
  entry.key().first = end = now;
  running_.insert(std::move(entry));
}

void JobQueue::ended(std::uint32_t job) {
  const auto entry = running_.extract({ends_.at(job), job});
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
  if (options_.blocks != nullptr) options_.blocks->join();
  agents_ = options_.blocks != nullptr ? options_.blocks->all() : agents;
  open_ = open_agents(agents_, options_.fullest_first);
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
    std::vector<Share> shares = options_.rules != nullptr ? place_by_rules(job) : place(job);
    if (shares.empty()) {
      known(job.need).copies = job.tasks - 1;
      continue;
    }
    if (options_.blocks != nullptr) cut_blocks(shares);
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
  return std::uint64_t{on.count} *
         in.copies(need, rules == nullptr ? UINT32_MAX : rules->most(need.kind, on.site));
}

std::pair<std::uint32_t, std::uint32_t> JobQueue::under(const Share& share) const {
  if (options_.blocks == nullptr) return {share.agent, share.agent + 1};
  return options_.blocks->under(share);
}

void JobQueue::cut_blocks(const std::vector<Share>& shares) {
  future_.resize(agents_.size());
  for (const Share& share : shares) {
    for (const std::uint32_t agent : {share.agent, share.agent + share.agents}) {
      const std::optional<std::uint32_t> added = options_.blocks->cut(agent);
      if (added) future_.insert(future_.begin() + *added, NodeCapacity(future_[*added - 1]));
    }
  }
  if (future_.size() == agents_.size()) return;
  agents_ = options_.blocks->all();
  open_ = open_agents(agents_, options_.fullest_first);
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
      for (auto [agent, after] = under(share); agent < after; ++agent) {
        NodeCapacity& room = future_[agent];
        made.copies -= future_copies(need, agent, room);
        room.add(share.room);
        if (!blockers_.empty() && blockers_[agent] > 0) --blockers_[agent];
        made.copies += future_copies(need, agent, room);
      }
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

std::vector<JobQueue::Share> JobQueue::place(const Job& job) const {
  const Need& need = needs_[job.need];
  std::vector<Share> shares;
  std::uint32_t left = job.tasks;
  for (auto agent = open_.begin(); left > 0; ++agent) {
    CHECK(agent != open_.end());
    const Agent& on = agents_[*agent];
    const std::uint32_t most = need.accepts(on.model) ? on.free.copies(need, left) : 0;
    const bool joins = options_.blocks != nullptr && need.cards == 0;
    const std::uint32_t first = options_.blocks != nullptr ? on.first : *agent;
    // The last agent of the job can get fewer tasks than its neighbours.
    for (std::uint32_t used = 0; most > 0 && left > 0 && used < on.count;) {
      Share share{.agent = first + used, .tasks = std::min(most, left)};
      share.agents = std::min(on.count - used, left / share.tasks);
      used += share.agents;
      left -= share.agents * share.tasks;
      if (joins && !shares.empty() && continues(shares.back(), share)) {
        shares.back().agents += share.agents;
        continue;
      }
      share.room = NodeCapacity(on.free).take(need, share.tasks, share.cards);
      shares.push_back(std::move(share));
    }
  }
  return shares;
}

// If it does, the shares are no longer free at the time of the reservation.
bool JobQueue::leaves_room(const std::vector<Share>& shares, Reservation& reservation) {
  const Need& need = needs_[reservation.job.need];
  const auto blocks = [&](const Share& share) {
    return !blockers_.empty() && !options_.rules->allows(need.kind, agents_[share.agent].site);
  };
  std::uint64_t left = reservation.copies;
  for (const Share& share : shares) {
    for (auto [agent, after] = under(share); agent < after; ++agent) {
      NodeCapacity room = future_[agent];
      left -= future_copies(need, agent, room);
      room.subtract(share.room);
      if (!blocks(share)) left += future_copies(need, agent, room);
    }
  }
  if (left < reservation.job.tasks) return false;
  for (const Share& share : shares) {
    for (auto [agent, after] = under(share); agent < after; ++agent) {
      future_[agent].subtract(share.room);
    }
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
  running_[{end, job.id}] = shares;
  ends_[job.id] = end;
  if (options_.fullest_first) open_ = open_agents(agents_, true);
  ++version_;
}

}  // namespace meseta
