// Refusals stores the resources that filters refuse. Equal resources are stored only once, and are
// identified by a number.
//
// A framework that declines a thousand similar agents refuses equal resources each time. With this
// table, each filter needs only a 4-byte number instead of 72 bytes of resources.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/base/lookup.hpp"
#include "engine/resources/resources.hpp"

namespace meseta {

class Refusals {
 public:
  using Number = std::uint32_t;

  // Returns the number that identifies these resources, and increments their reference count.
  // Stores the resources if they are new.
  Number acquire(const Resources& resources);
  // A faster form of acquire() for callers that can guess the number. A wrong `guess` is harmless.
  Number acquire(const Resources& resources, Number guess) {
    if (guess >= refusals_.size() || refusals_[guess].users == 0 ||
        refusals_[guess].resources != resources) {
      return acquire(resources);
    }
    ++refusals_[guess].users;
    return guess;
  }
  void release(Number number) {
    if (--refusals_[number].users == 0) forget(number);
  }
  [[nodiscard]] const Resources& operator[](Number number) const {
    return refusals_[number].resources;
  }

  // Returns true if the refused resources with this number contain `offer`. `question` is a nonzero
  // cache key for the offer, chosen by the caller. If it equals the key in the previous call for
  // `number`, the previous answer is returned.
  [[nodiscard]] bool contains(Number number, const Resources& offer, std::uint64_t question) {
    Refusal& refusal = refusals_[number];
    if (refusal.query != question) {
      refusal.query = question;
      refusal.answer = refusal.resources == offer || refusal.resources.contains(offer);
    }
    return refusal.answer;
  }

 private:
  static constexpr Number kNone = UINT32_MAX;

  struct Refusal {
    Resources resources;
    std::uint64_t hash = 0;
    // The cache key for `answer`, from the latest call of contains(). 0 means that nothing is
    // cached.
    std::uint64_t query = 0;
    std::uint32_t users = 0;
    // The next entry with the same hash. For an unused entry, the next unused entry.
    Number next = kNone;
    bool answer = false;
  };

  Number make(const Resources& resources, std::uint64_t hash);
  void forget(Number number);

  std::vector<Refusal> refusals_;
  // Maps a hash to the first entry in the chain of entries with that hash.
  Lookup<std::uint64_t, Number> by_hash_;
  Number spare_ = kNone;
  // The most recently acquired entry. In a DECLINE call with many offers, the next resources are
  // usually equal to it.
  Number last_ = kNone;
};

}  // namespace meseta
