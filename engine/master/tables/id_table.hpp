// IdTable is a table of records that can be looked up by id, and iterated in order of id.
#pragma once

#include <algorithm>
#include <span>
#include <utility>
#include <vector>

#include "engine/base/check.hpp"
#include "engine/base/id_lookup.hpp"
#include "engine/base/slots.hpp"

namespace meseta {

// `Record` must have a member `id` of type `Id`.
template <class Id, class Record>
class IdTable {
 public:
  // Adds a record and returns its slot. The record's id must be valid and not yet in the table.
  Slot make(Record record) {
    const Id id = record.id;
    const Slot slot = slots_.make(std::move(record));
    const bool fresh = by_id_.insert(id, slot);
    CHECK(fresh);
    order_.insert(place(id), slot);
    return slot;
  }

  void release(Slot slot) {
    const Id id = slots_[slot].id;
    const auto at = place(id);
    CHECK(at != order_.end() && *at == slot);
    order_.erase(at);
    by_id_.erase(id);
    slots_.release(slot);
  }

  // Returns the slot of the record with this id. Returns kNoSlot if there is no such record, or if
  // the record's id belongs to another cluster.
  [[nodiscard]] Slot find(Id id) const {
    const Slot* const found = by_id_.find(id);
    if (found == nullptr) return kNoSlot;
    return id.cluster.valid() && !slots_[*found].id.same_cluster(id) ? kNoSlot : *found;
  }
  // Returns true if the id is taken, so that make() would fail. Unlike find(), this also matches an
  // otherwise equal id from another cluster.
  [[nodiscard]] bool holds(Id id) const { return by_id_.contains(id); }

  Record& operator[](Slot slot) { return slots_[slot]; }
  const Record& operator[](Slot slot) const { return slots_[slot]; }

  // Returns the slots of all records, in ascending order of id.
  [[nodiscard]] std::span<const Slot> ordered() const { return order_; }
  [[nodiscard]] std::size_t size() const { return order_.size(); }

 private:
  std::vector<Slot>::iterator place(Id id) {
    if (order_.empty() || slots_[order_.back()].id < id) return order_.end();
    return std::lower_bound(order_.begin(), order_.end(), id,
                            [this](Slot slot, Id wanted) { return slots_[slot].id < wanted; });
  }

  Slots<Record> slots_;
  IdLookup<Id, Slot> by_id_;
  std::vector<Slot> order_;
};

}  // namespace meseta
