// OfferTable is the table of unanswered offers.
//
// Offers are numbered in sequence, and the number is the position in pages of 64 offers. A page is
// reused when its last offer is removed. A lookup is two array accesses. An old offer keeps only
// its own page in memory.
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
  std::uint32_t mark = 0;           // Used to find offers that a call lists twice.
  std::uint16_t role = 0;           // An index into FrameworkRecord::roles.
  std::uint32_t copies = 0;         // Of `shape`. 0 if it was not made on demand.
  Text shape;                       // Valid only if there are copies, like the next.
  Priority priority = kNoPriority;  // See Grant.
  bool held = false;                // Preemption has made the room.
  bool kept = false;                // It is what a task has released, and has its `priority`.
};

class OfferTable {
 public:
  using Number = std::uint32_t;  // The same type as Slot. kNoSlot is never used.

  explicit OfferTable(Epoch epoch = {}) : epoch_(epoch) {}

  Number make(OfferRecord record) {
    const Number number = add();
    (*this)[number] = std::move(record);
    return number;
  }
  // The same if the caller sets all fields of the record.
  Number add() {
    CHECK(next_ != kNoSlot);
    if (next_ % kPage == 0) add_page();
    pages_.back()->live |= std::uint64_t{1} << (next_ % kPage);
    ++size_;
    return next_++;
  }
  void release(Number number) {
    const std::size_t index = number / kPage - first_page_;
    Page& page = *pages_[index];
    const std::uint64_t bit = std::uint64_t{1} << (number % kPage);
    CHECK((page.live & bit) != 0);
    page.live &= ~bit;
    Resources& resources = page.records[number % kPage].resources;
    if (!resources.simple()) resources = {};
    --size_;
    // The page with the next number stays, even if it is empty.
    if (page.live == 0 && next_ / kPage != number / kPage) drop_page(index);
  }

  // Returns kNoSlot if the offer is of another epoch, was answered, or never made.
  [[nodiscard]] Number find(OfferId id) const {
    if (id.epoch != epoch_.value || id.number >= next_) return kNoSlot;
    const Number page = id.number / kPage;
    if (page < first_page_ || !pages_[page - first_page_]) return kNoSlot;
    const std::uint64_t live = pages_[page - first_page_]->live;
    return ((live >> (id.number % kPage)) & 1U) != 0 ? id.number : kNoSlot;
  }
  [[nodiscard]] OfferId id(Number number) const { return {epoch_.value, number}; }

  // The offer must be in the table. The reference is valid until its release.
  OfferRecord& operator[](Number number) {
    return pages_[(number / kPage) - first_page_]->records[number % kPage];
  }
  const OfferRecord& operator[](Number number) const {
    return pages_[(number / kPage) - first_page_]->records[number % kPage];
  }

  // The oldest offer in the table, or kNoSlot if there is none.
  [[nodiscard]] Number oldest() const;
  [[nodiscard]] std::size_t size() const { return size_; }

  // A value that is not the mark of any offer.
  std::uint32_t fresh_mark() { return ++marks_ == 0 ? ++marks_ : marks_; }

 private:
  static constexpr Number kPage = 64;
  struct Page {
    std::uint64_t live = 0;  // One bit for each record.
    std::array<OfferRecord, kPage> records;
  };

  void add_page();
  void drop_page(std::size_t index);

  Epoch epoch_;
  Number next_ = 0;
  std::uint32_t first_page_ = 0;  // The number of pages_[0].
  std::size_t leading_ = 0;       // The number of free pages at the front.
  std::vector<std::unique_ptr<Page>> pages_;
  std::vector<std::unique_ptr<Page>> spare_;
  std::size_t size_ = 0;
  std::uint32_t marks_ = 0;
};

}  // namespace meseta
