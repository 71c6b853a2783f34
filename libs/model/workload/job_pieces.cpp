#include "model/workload/job_pieces.hpp"

#include <algorithm>
#include <utility>

namespace meseta {

namespace {

JobPieces::Piece part_of_piece(const JobPieces::Piece& piece, std::uint32_t from,
                               std::uint32_t to) {
  return {.agent = from,
          .agents = to - from,
          .tasks_per_agent = piece.tasks_per_agent,
          .task = piece.task + (from - piece.agent) * piece.tasks_per_agent,
          .capacity = piece.capacity};
}

// Splits the first `tasks` tasks off `piece`, which must cover a single agent, and returns them.
JobPieces::Piece split_on_agent(JobPieces::Piece& piece, std::uint32_t tasks) {
  const auto part = [&](std::int64_t all) { return all / piece.tasks_per_agent * tasks; };
  JobPieces::Piece first{
      .agent = piece.agent,
      .tasks_per_agent = tasks,
      .task = piece.task,
      .capacity = {
          part(piece.capacity.cpus), part(piece.capacity.mem), part(piece.capacity.disk), {}}};
  piece.tasks_per_agent -= tasks;
  piece.task += tasks;
  piece.capacity.subtract(first.capacity);
  return first;
}

}  // namespace

JobPieces::JobPieces(std::span<const JobQueue::Share> shares) {
  std::uint32_t task = 0;
  for (const JobQueue::Share& share : shares) {
    Piece* const last = pieces_.empty() ? nullptr : &pieces_.back();
    if (last != nullptr && last->agent + last->agents == share.agent &&
        last->tasks_per_agent == share.tasks && last->capacity == share.room) {
      last->agents += share.agents;
    } else {
      pieces_.push_back({share.agent, share.agents, share.tasks, task, share.room});
    }
    task += share.agents * share.tasks;
  }
}

std::vector<JobPieces::Piece> JobPieces::take_on_agents(const std::set<std::uint32_t>& agents) {
  const auto is_hit = [&](const Piece& piece) {
    const auto found = agents.lower_bound(piece.agent);
    return found != agents.end() && *found < piece.agent + piece.agents;
  };
  std::vector<Piece> taken;
  if (std::none_of(pieces_.begin(), pieces_.end(), is_hit)) return taken;
  for (const Piece& piece : std::exchange(pieces_, {})) {
    const std::uint32_t end = piece.agent + piece.agents;
    std::uint32_t from = piece.agent;
    for (auto hit = agents.lower_bound(from); hit != agents.end() && *hit < end; ++hit) {
      if (from < *hit) pieces_.push_back(part_of_piece(piece, from, *hit));
      from = *hit + 1;
      taken.push_back(part_of_piece(piece, *hit, from));
    }
    if (from < end) pieces_.push_back(part_of_piece(piece, from, end));
  }
  return taken;
}

std::vector<JobPieces::Piece> JobPieces::take_first(std::uint32_t tasks) {
  if (tasks >= this->tasks()) return std::exchange(pieces_, {});
  std::vector<Piece> taken;
  for (const Piece& piece : std::exchange(pieces_, {})) {
    const std::uint32_t end = piece.agent + piece.agents;
    std::uint32_t from = piece.agent + std::min(piece.agents, tasks / piece.tasks_per_agent);
    if (piece.agent < from) taken.push_back(part_of_piece(piece, piece.agent, from));
    tasks -= (from - piece.agent) * piece.tasks_per_agent;
    if (from < end && tasks > 0) {
      Piece& rest = pieces_.emplace_back(part_of_piece(piece, from, from + 1));
      taken.push_back(split_on_agent(rest, std::exchange(tasks, 0)));
      ++from;
    }
    if (from < end) pieces_.push_back(part_of_piece(piece, from, end));
  }
  return taken;
}

std::vector<JobPieces::Piece> JobPieces::take_tasks(std::span<const Span> spans) {
  std::vector<Piece> taken;
  if (spans.empty()) return taken;
  const auto append = [](std::vector<Piece>& to, const std::vector<Piece>& more) {
    to.insert(to.end(), more.begin(), more.end());
  };
  auto span = spans.begin();
  for (const Piece& piece : std::exchange(pieces_, {})) {
    JobPieces rest(std::vector{piece});
    std::uint32_t next = piece.task;
    for (; span != spans.end() && span->task < piece.task + piece.tasks(); ++span) {
      if (span->task < next) continue;
      append(pieces_, rest.take_first(span->task - next));
      append(taken, rest.take_first(span->tasks));
      next = span->task + span->tasks;
    }
    append(pieces_, rest.pieces_);
  }
  return taken;
}

std::uint32_t JobPieces::tasks() const {
  std::uint32_t sum = 0;
  for (const Piece& piece : pieces_) sum += piece.tasks();
  return sum;
}

}  // namespace meseta
