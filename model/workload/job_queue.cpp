#include "model/workload/job_queue.hpp"

#include <algorithm>
#include <tuple>

#include "engine/base/check.hpp"

namespace meseta {

namespace {

bool queued_before(const JobQueue::Job& a, const JobQueue::Job& b) {
  return std::tie(b.priority, a.rank, a.id) < std::tie(a.priority, b.rank, b.id);
}

std::vector<std::uint32_t> open_agents(std::span<const JobQueue::Agent> agents,
                                       bool fullest_first) {
  std::vector<std::uint32_t> open;
  for (std::uint32_t i = 0; i < agents.size(); ++i) {
    const Room& free = agents[i].free;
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
  running_.erase({ends_.at(job), job});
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
  agents_ = agents;
  open_ = open_agents(agents, options_.fullest_first);
  ++version_;
  std::optional<Reservation> reservation;
  std::size_t kept = 0;   // The jobs that go on waiting move to the front.
  std::size_t tried = 0;  // So many of them are out of reach.
  std::size_t next = 0;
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
    std::vector<Share> shares = place(job);
    if (outlasts && !leaves_room(shares, *reservation)) {
      known(job.need).delaying = job.tasks;
      continue;
    }
    run(job, shares, end);
    starts.push_back({job.id, std::move(shares)});
    --kept;
  }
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

std::uint64_t JobQueue::copies(const Need& need, std::uint32_t agent, const Room& in) const {
  return need.accepts(agents_[agent].model) ? in.copies(need, UINT32_MAX) : 0;
}

std::optional<JobQueue::Reservation> JobQueue::reserve(const Job& job, Time now) {
  if (known(job.need).reach < job.tasks) return std::nullopt;
  const Need& need = needs_[job.need];
  Reservation made{.job = job, .at = now};
  future_.resize(agents_.size());
  for (std::uint32_t agent = 0; agent < agents_.size(); ++agent) {
    future_[agent] = agents_[agent].free;
    future_[agent].add(agents_[agent].spare);
    made.copies += copies(need, agent, future_[agent]);
  }
  for (const auto& [key, shares] : running_) {
    const Time end = key.first;
    const bool fits = made.copies >= job.tasks;
    if (end == kTimeMax || (fits && end > made.at + options_.slack)) break;
    if (!fits) made.at = std::max(made.at, end);
    for (const Share& share : shares) {
      Room& room = future_[share.agent];
      made.copies -= copies(need, share.agent, room);
      room.add(share.room);
      made.copies += copies(need, share.agent, room);
    }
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
    const std::uint32_t tasks = need.accepts(on.model) ? on.free.copies(need, left) : 0;
    if (tasks == 0) continue;
    Share share{.agent = *agent, .tasks = tasks};
    share.room = Room(on.free).take(need, tasks, share.cards);
    shares.push_back(std::move(share));
    left -= tasks;
  }
  return shares;
}

// If it does, the shares are no longer free at the time of the reservation.
bool JobQueue::leaves_room(const std::vector<Share>& shares, Reservation& reservation) {
  const Need& need = needs_[reservation.job.need];
  std::uint64_t left = reservation.copies;
  for (const Share& share : shares) {
    Room room = future_[share.agent];
    left -= copies(need, share.agent, room);
    room.subtract(share.room);
    left += copies(need, share.agent, room);
  }
  if (left < reservation.job.tasks) return false;
  for (const Share& share : shares) future_[share.agent].subtract(share.room);
  reservation.copies = left;
  return true;
}

void JobQueue::run(const Job& job, const std::vector<Share>& shares, Time end) {
  for (const Share& share : shares) agents_[share.agent].free.subtract(share.room);
  running_[{end, job.id}] = shares;
  ends_[job.id] = end;
  if (options_.fullest_first) open_ = open_agents(agents_, true);
  ++version_;
}

}  // namespace meseta
