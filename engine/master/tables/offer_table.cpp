#include "engine/master/tables/offer_table.hpp"

#include <bit>
#include <utility>

#include "engine/base/check.hpp"

namespace meseta {

OfferTable::Number OfferTable::oldest() const {
  if (size_ == 0) return kNoSlot;
  for (std::size_t i = leading_freed_; i < pages_.size(); ++i) {
    if (!pages_[i] || pages_[i]->live == 0) continue;
    const auto first = (first_page_ + i) * kPageSize;
    return static_cast<Number>(first + std::countr_zero(pages_[i]->live));
  }
  CHECK(false);
  return kNoSlot;
}

void OfferTable::add_page() {
  if (spare_pages_.empty()) spare_pages_.push_back(std::make_unique<Page>());
  pages_.push_back(std::move(spare_pages_.back()));
  spare_pages_.pop_back();
}

void OfferTable::drop_page(std::size_t index) {
  spare_pages_.push_back(std::move(pages_[index]));
  if (index != leading_freed_) return;
  while (leading_freed_ < pages_.size() && !pages_[leading_freed_]) ++leading_freed_;
  // Erase the freed entries only when there are many, and they are at least half of pages_. This
  // amortizes the cost of moving the other entries.
  if (leading_freed_ < 64 || leading_freed_ * 2 < pages_.size()) return;
  pages_.erase(pages_.begin(), pages_.begin() + static_cast<std::ptrdiff_t>(leading_freed_));
  first_page_ += static_cast<std::uint32_t>(leading_freed_);
  leading_freed_ = 0;
}

}  // namespace meseta
