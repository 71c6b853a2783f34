// Journal writes an agent's records to its store, and tracks the records for which the agent waits
// until they are durable.
//
// After the store has failed, nothing is written until resume() is called. resume() writes all
// records that are still pending again, in their original order.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/event/outbox.hpp"
#include "engine/event/records.hpp"

namespace meseta {

class Journal {
 public:
  // Identifies what a record is about: either a task's slot or one of the three constants below.
  using Task = std::uint32_t;
  static constexpr Task kIdentity = UINT32_MAX;
  static constexpr Task kResources = UINT32_MAX - 1;
  static constexpr Task kExecutor = UINT32_MAX - 2;

  struct Entry {
    std::uint64_t ticket;
    Task task;
    Record record;
  };

  // Writes a record without waiting for it to become durable. The record may be lost if the store
  // fails or the process ends.
  void note(Record record, Outbox& out);
  // Writes a record about `task`. stored() returns the record once it is durable.
  void save(Task task, Record record, Outbox& out);

  // Removes and returns the pending records that are durable, given that the store has confirmed
  // all writes up to `ticket`.
  [[nodiscard]] std::vector<Entry> stored(std::uint64_t ticket);
  // Handles a failed write. Returns true if the record with this ticket, or a later record, is
  // still pending. If several writes fail together, it returns true only for the first.
  [[nodiscard]] bool failed(std::uint64_t ticket);
  void resume(Outbox& out);

  // Stops waiting for the pending records about `task`, so that stored() never returns them.
  void drop(Task task);

 private:
  std::uint64_t last_ticket_ = 0;   // The most recently assigned ticket.
  std::uint64_t failed_up_to_ = 0;  // The value of last_ticket_ when the store last failed.
  bool failed_ = false;
  std::vector<Entry> waiting_;  // The records that are not durable yet, sorted by ticket.
};

}  // namespace meseta
