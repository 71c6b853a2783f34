// OfferTable is the table of unanswered offers.
//
// Offers are numbered consecutively, and are stored by number in pages of 64 offers. So a lookup
// takes two array accesses. A page is reused once its last offer has been removed, so an old offer
// keeps only its own page in memory.
//
//     pages    [ free ][ free ][ 64 ][ free ][ 64 ][ 64, growing ]
//                               ^ oldest                     ^ next
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <utility>
#include <vector>

#include "engine/base/check.hpp"
#include "engine/base/id.hpp"
#include "engine/base/text.hpp"
#include "engine/base/time.hpp"
#include "engine/master/tables/list.hpp"
#include "engine/resources/priority.hpp"
#include "engine/resources/resources.hpp"

namespace meseta {

struct OfferRecord {
  Resources resources;
  Time made;
  Slot agent = kNoSlot;
  Slot framework = kNoSlot;
  Link of_agent;
  Link of_framework;
  // A temporary mark that detects an offer that one call lists twice. See OfferTable::fresh_mark().
  std::uint32_t mark = 0;
  std::uint16_t role = 0;  // An index into FrameworkRecord::roles.
  // How many copies of `shape` the offer contains, or 0 if the offer was not made for a demand.
  std::uint32_t copies = 0;
  Text shape;  // The name of the demand's shape. It is valid only if `copies` is not 0.
  // The priority of the shape. It is valid only if `copies` is not 0 or `for_replacement` is true.
  Priority priority = kNoPriority;
  // True if preemption freed these resources for the demand. It is valid only if `copies` is not 0.
  bool from_preemption = false;
  // True if the offer holds the resources of an ended service task for its replacement. `priority`
  // is then that task's priority.
  bool for_replacement = false;
};

class OfferTable {
 public:
  // An offer's number. It has the same type as Slot, and is never kNoSlot for a real offer.
  using Number = std::uint32_t;

  explicit OfferTable(Epoch epoch = {}) : epoch_(epoch) {}

  Number make(OfferRecord record) {
    const Number number = add();
    (*this)[number] = std::move(record);
    return number;
  }
  // Adds an offer and returns its number, without initializing its record. The caller must set all
  // fields of the record.
  Number add() {
    CHECK(next_ != kNoSlot);
    if (next_ % kPageSize == 0) add_page();
    pages_.back()->live |= std::uint64_t{1} << (next_ % kPageSize);
    ++size_;
    return next_++;
  }
  void release(Number number) {
    const std::size_t index = number / kPageSize - first_page_;
    Page& page = *pages_[index];
    const std::uint64_t bit = std::uint64_t{1} << (number % kPageSize);
    CHECK((page.live & bit) != 0);
    page.live &= ~bit;
    Resources& resources = page.records[number % kPageSize].resources;
    if (!resources.simple()) resources = {};
    --size_;
    // Keep the page that the next offer will go into, even if it is empty.
    if (page.live == 0 && next_ / kPageSize != number / kPageSize) drop_page(index);
  }

  // Returns the offer's number, or kNoSlot if the offer is from another epoch, has been removed, or
  // was never made.
  [[nodiscard]] Number find(OfferId id) const {
    if (id.epoch != epoch_.value || id.number >= next_) return kNoSlot;
    const Number page = id.number / kPageSize;
    if (page < first_page_ || !pages_[page - first_page_]) return kNoSlot;
    const std::uint64_t live = pages_[page - first_page_]->live;
    return ((live >> (id.number % kPageSize)) & 1U) != 0 ? id.number : kNoSlot;
  }
  [[nodiscard]] OfferId id(Number number) const { return {epoch_.value, number}; }

  // Returns the record of an offer, which must be in the table. The reference is valid until the
  // offer is released.
  OfferRecord& operator[](Number number) {
    return pages_[(number / kPageSize) - first_page_]->records[number % kPageSize];
  }
  const OfferRecord& operator[](Number number) const {
    return pages_[(number / kPageSize) - first_page_]->records[number % kPageSize];
  }

  // Returns the number of the oldest offer in the table, or kNoSlot if the table is empty.
  [[nodiscard]] Number oldest() const;
  [[nodiscard]] std::size_t size() const { return size_; }

  // Returns a new value for OfferRecord::mark that no offer currently has.
  std::uint32_t fresh_mark() { return ++last_mark_ == 0 ? ++last_mark_ : last_mark_; }

 private:
  static constexpr Number kPageSize = 64;
  struct Page {
    std::uint64_t live = 0;  // One bit per record, which is set while the record holds an offer.
    std::array<OfferRecord, kPageSize> records;
  };

  void add_page();
  void drop_page(std::size_t index);

  Epoch epoch_;
  Number next_ = 0;
  std::uint32_t first_page_ = 0;  // The page number of pages_[0].
  // The number of entries at the front of pages_ whose pages have been freed.
  std::size_t leading_freed_ = 0;
  std::vector<std::unique_ptr<Page>> pages_;
  std::vector<std::unique_ptr<Page>> spare_pages_;
  std::size_t size_ = 0;
  std::uint32_t last_mark_ = 0;
};

}  // namespace meseta
