// OperationTable is the table of operations whose outcome is not acknowledged yet.
//
//     (new) --> Pending --OperationUpdate--> Finished, Failed --acknowledged--> (deleted)
//
// An operation without an id needs no acknowledgement from a framework, and is deleted when its
// first update arrives.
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
  // The operation's newest status. Its uuid identifies the operation on the agent.
  OperationStatus status;
  // The resources before (`from`) and after (`to`) the operation. They are kept so that a Pending
  // operation can be sent again if it was lost.
  Resources from;
  Resources to;
  Slot agent = kNoSlot;
  // The framework that must be told the outcome, or kNoSlot if there is none.
  Slot framework = kNoSlot;
  // The key in State::calls of the operator's call that waits for the outcome, or 0 if there is
  // none.
  std::uint64_t caller = 0;
  Link of_agent;
  // The operation as it was requested, or null if an earlier master accepted it.
  Ref<Operation> operation = nullptr;
};

class OperationTable {
 public:
  explicit OperationTable(Epoch epoch = {}) : epoch_(epoch) {}

  [[nodiscard]] Uuid fresh_uuid() { return {epoch_.value, ++last_}; }

  // Adds an operation and returns its slot. Its uuid must be valid and not yet in the table.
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

  // Returns the slot of the operation with this uuid, or kNoSlot if there is none.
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
