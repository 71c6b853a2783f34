#include "harness/judge/task_record.hpp"

namespace meseta::harness {

namespace {

constexpr std::size_t kTaskNotesMax = 4;

bool is_alive_state(TaskState state) {
  return !is_terminal(state) && state != TaskState::Unreachable && state != TaskState::Unknown;
}

bool is_lost_state(TaskState state) {
  return !is_alive_state(state) && state != TaskState::Finished && state != TaskState::Failed &&
         state != TaskState::Killed && state != TaskState::Error;
}

}  // namespace

void Receipt::deliver(Uuid id, AgentId from, std::string_view state_name, Time subscribed,
                      Time now) {
  if (id != uuid) *this = {.uuid = id, .agent = from, .state = state_name};
  ++deliveries;
  // A repeated delivery within one subscription needs no new acknowledgement, because it may have
  // been sent while the acknowledgement was in transit.
  if (due_since < subscribed) due_since = now;
}

bool Receipt::acknowledge(Uuid id, AgentId to, Time now) {
  misaddressed = id != uuid || to != agent;
  if (!misaddressed) acknowledged = now;
  return !misaddressed;
}

// Compares what the framework was told with the task's real state. It does not matter which
// terminal state was reported, because a kill can race with the task's own exit.
TaskRecord::View TaskRecord::view() const {
  if (launched == Time{}) return View::Accurate;
  if (!reported) return View::Unreported;
  if (is_alive()) return is_lost_state(*reported) ? View::BelievedLost : View::Accurate;
  return is_alive_state(*reported) ? View::Outdated : View::Accurate;
}

bool TaskRecord::is_awaited() const {
  return launched != Time{} && (!reported || is_alive_state(*reported));
}

void TaskRecord::set_reported(TaskState state, Time now) {
  note({now, TaskNote::What::Notified, state});
  reported_at = now;
  // If the framework already knows that the task has ended, a stale update does not change that.
  if (reported && is_terminal(*reported) && !is_alive() && is_alive_state(state)) return;
  reported = state;
}

void TaskRecord::note(TaskNote next) {
  if (!notes.empty() && notes.back().what == next.what && notes.back().state == next.state) {
    ++notes.back().times;
    return;
  }
  if (notes.size() == kTaskNotesMax) notes.erase(notes.begin());
  notes.push_back(next);
}

}  // namespace meseta::harness
