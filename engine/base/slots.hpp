// Slots is a table of records that never move in memory. A slot is the index of a record in the
// table.
//
// Slots are reused, starting with the most recently released slot. So a slot identifies a record
// only until the record is released, and must not be passed outside the component that owns the
// table. A reference to a record is also valid until the record is released.
#pragma once

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "engine/base/check.hpp"
#include "engine/base/pages.hpp"

namespace meseta {

using Slot = std::uint32_t;
inline constexpr Slot kNoSlot = UINT32_MAX;

template <class RecordType>
class Slots {
 public:
  using Record = RecordType;

  Slot make(Record&& record) {
    if (free_.empty()) {
      CHECK(records_.size() < kNoSlot);
      return records_.add(std::move(record));
    }
    const Slot slot = free_.back();
    free_.pop_back();
    records_[slot] = std::move(record);
    return slot;
  }

  void release(Slot slot) {
    records_[slot] = Record{};
    free_.push_back(slot);
  }

  Record& operator[](Slot slot) { return records_[slot]; }
  const Record& operator[](Slot slot) const { return records_[slot]; }

  [[nodiscard]] std::size_t size() const { return records_.size() - free_.size(); }

 private:
  Pages<Record> records_;
  std::vector<Slot> free_;
};

}  // namespace meseta
