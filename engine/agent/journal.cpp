#include "engine/agent/journal.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "engine/base/probe.hpp"

namespace meseta {

void Journal::note(Record record, Outbox& out) {
  if (!failed_) out.persist(++last_ticket_, std::move(record));
}

void Journal::save(Task task, Record record, Outbox& out) {
  ++last_ticket_;
  if (!failed_) out.persist(last_ticket_, record);
  waiting_.push_back({last_ticket_, task, std::move(record)});
}

std::vector<Journal::Entry> Journal::stored(std::uint64_t ticket) {
  std::vector<Entry> done;
  if (failed_) return done;
  const auto end = std::find_if(waiting_.begin(), waiting_.end(),
                                [&](const Entry& entry) { return entry.ticket > ticket; });
  std::move(waiting_.begin(), end, std::back_inserter(done));
  waiting_.erase(waiting_.begin(), end);
  return done;
}

bool Journal::failed(std::uint64_t ticket) {
  const bool waited = !waiting_.empty() && waiting_.back().ticket >= ticket;
  if (!waited || failed_ || ticket <= failed_up_to_) return false;
  PROBE("agent: the disk fails");
  failed_up_to_ = last_ticket_;
  failed_ = true;
  return true;
}

void Journal::resume(Outbox& out) {
  if (!std::exchange(failed_, false)) return;
  for (Entry& entry : waiting_) {
    entry.ticket = ++last_ticket_;
    out.persist(entry.ticket, entry.record);
  }
}

void Journal::drop(Task task) {
  std::erase_if(waiting_, [&](const Entry& entry) { return entry.task == task; });
}

}  // namespace meseta
