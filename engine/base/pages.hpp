// Pages is a growing array whose records never move.
//
// The records are stored in pages of 1024. So growing to millions of records copies nothing, never
// needs twice the memory, and keeps references valid. Only the used part of a page is written to,
// so an array with few records takes little physical memory.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <utility>
#include <vector>

namespace meseta {

template <class Record>
class Pages {
 public:
  Pages() = default;
  Pages(Pages&& other) noexcept
      : pages_(std::move(other.pages_)), size_(std::exchange(other.size_, 0)) {}
  Pages& operator=(Pages other) noexcept {
    std::swap(pages_, other.pages_);
    std::swap(size_, other.size_);
    return *this;
  }
  ~Pages() {
    for (std::uint32_t i = 0; i < size_; ++i) std::destroy_at(&(*this)[i]);
    for (Record* const page : pages_) std::allocator<Record>().deallocate(page, kPage);
  }

  // Appends a record that is constructed from `from`. Returns the record's index, which is the
  // previous size.
  template <class... From>
  std::uint32_t add(From&&... from) {
    if (size_ == pages_.size() * kPage) {
      pages_.push_back(std::allocator<Record>().allocate(kPage));
    }
    std::construct_at(&(*this)[size_], std::forward<From>(from)...);
    return size_++;
  }

  Record& operator[](std::uint32_t number) { return pages_[number / kPage][number % kPage]; }
  const Record& operator[](std::uint32_t number) const {
    return pages_[number / kPage][number % kPage];
  }

  [[nodiscard]] std::uint32_t size() const { return size_; }

 private:
  static constexpr std::uint32_t kPage = 1024;

  std::vector<Record*> pages_;
  std::uint32_t size_ = 0;
};

}  // namespace meseta
