// OperationTable is the table of operations whose outcome is not acknowledged yet.
//
//     (new) --> Pending --OperationUpdate--> Finished, Failed --acknowledged--> (deleted)
//
// An operation without an id is deleted with its first update.
#pragma once

#include <cstdint>
#include <map>
#include <utility>

#include "engine/base/id.hpp"
#include "engine/base/slots.hpp"
#include "engine/event/operation.hpp"
#include "engine/master/tables/list.hpp"

namespace meseta {

struct OperationRecord {
  OperationStatus status;  // The newest status. Its uuid identifies the operation on the agent.
  Resources from;          // Kept while it is Pending, to send the operation again if it was lost.
  Resources to;
  Slot agent = kNoSlot;
  Slot framework = kNoSlot;  // The framework to tell the outcome. kNoSlot if there is none.
  std::uint64_t caller = 0;  // The key in State::calls of an operator's call. 0 if there is none.
  Link of_agent;
  Ref<Operation> operation = nullptr;  // Null if an earlier master has accepted it.
};

class OperationTable {
 public:
  explicit OperationTable(Epoch epoch = {}) : epoch_(epoch) {}

  [[nodiscard]] Uuid fresh_uuid() { return {epoch_.value, ++last_}; }

  // Its uuid must be valid and new.
  Slot make(OperationRecord record) {
    const Uuid uuid = record.status.uuid;
    const Slot slot = slots_.make(std::move(record));
    by_uuid_.emplace(uuid, slot);
    return slot;
  }
  void release(Slot slot) {
    by_uuid_.erase(slots_[slot].status.uuid);
    slots_.release(slot);
  }

  // Returns kNoSlot if there is none.
  [[nodiscard]] Slot find(const Uuid& uuid) const {
    const auto found = by_uuid_.find(uuid);
    return found == by_uuid_.end() ? kNoSlot : found->second;
  }

  OperationRecord& operator[](Slot slot) { return slots_[slot]; }
  const OperationRecord& operator[](Slot slot) const { return slots_[slot]; }
  [[nodiscard]] std::size_t size() const { return by_uuid_.size(); }

 private:
  Epoch epoch_;
  std::uint64_t last_ = 0;
  Slots<OperationRecord> slots_;
  std::map<Uuid, Slot> by_uuid_;
};

}  // namespace meseta
