// InverseOfferTable is the table of unanswered inverse offers.
//
// The numbers in their ids begin at 2^31, so that an inverse offer never has the same id as an
// offer.
#pragma once

#include <cstdint>
#include <optional>

#include "engine/base/check.hpp"
#include "engine/base/id.hpp"
#include "engine/base/lookup.hpp"
#include "engine/base/slots.hpp"
#include "engine/base/time.hpp"
#include "engine/master/tables/list.hpp"

namespace meseta {

struct InverseOfferRecord {
  OfferId id;
  Slot agent = kNoSlot;
  Slot framework = kNoSlot;
  Link of_agent;
  Link of_framework;
  // The deadline of the drain that this inverse offer announces, or nullopt if it announces
  // maintenance.
  std::optional<Time> drain_deadline = {};
  bool drain_forced = false;
};

class InverseOfferTable {
 public:
  explicit InverseOfferTable(Epoch epoch = {}) : epoch_(epoch) {}

  Slot make(Slot agent, Slot framework) {
    CHECK(next_ != UINT32_MAX);
    const OfferId id{epoch_.value, next_++};
    const Slot slot = slots_.make({.id = id, .agent = agent, .framework = framework});
    by_id_.insert(id, slot);
    return slot;
  }
  void release(Slot slot) {
    by_id_.erase(slots_[slot].id);
    slots_.release(slot);
  }

  // Returns the inverse offer's slot, or kNoSlot if it was answered, taken back or never made.
  [[nodiscard]] Slot find(OfferId id) const {
    const Slot* const found = by_id_.find(id);
    return found == nullptr ? kNoSlot : *found;
  }

  InverseOfferRecord& operator[](Slot slot) { return slots_[slot]; }
  const InverseOfferRecord& operator[](Slot slot) const { return slots_[slot]; }
  [[nodiscard]] std::size_t size() const { return by_id_.size(); }

 private:
  Epoch epoch_;
  std::uint32_t next_ = std::uint32_t{1} << 31U;
  Slots<InverseOfferRecord> slots_;
  Lookup<OfferId, Slot> by_id_;
};

}  // namespace meseta
