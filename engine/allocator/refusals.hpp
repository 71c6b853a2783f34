// Refusals is the table of refused resources, in which equal ones are stored once.
//
// A framework that declines a thousand similar agents refuses equal resources each time. So a
// filter has a number of 4 bytes instead of resources of 72 bytes.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/base/lookup.hpp"
#include "engine/resources/resources.hpp"

namespace meseta {

class Refusals {
 public:
  using Number = std::uint32_t;

  // Returns the number of these resources, and counts one more user.
  Number acquire(const Resources& resources);
  // The same if `guess` is probably that number.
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

  // Whether the refused resources contain the offer. `question` is a number that the caller chooses
  // for the offer. The latest answer is cached by this number.
  [[nodiscard]] bool contains(Number number, const Resources& offer, std::uint64_t question) {
    Refusal& refusal = refusals_[number];
    if (refusal.question != question) {
      refusal.question = question;
      refusal.answer = refusal.resources == offer || refusal.resources.contains(offer);
    }
    return refusal.answer;
  }

 private:
  static constexpr Number kNone = UINT32_MAX;

  struct Refusal {
    Resources resources;
    std::uint64_t hash = 0;
    std::uint64_t question = 0;  // The latest one. 0 is never used.
    std::uint32_t users = 0;
    Number next = kNone;  // The next with the same hash, or the next spare.
    bool answer = false;
  };

  Number make(const Resources& resources, std::uint64_t hash);
  void forget(Number number);

  std::vector<Refusal> refusals_;
  Lookup<std::uint64_t, Number> by_hash_;  // The first of each hash.
  Number spare_ = kNone;
  Number last_ = kNone;  // The latest one. In a long DECLINE the next is usually the same.
};

}  // namespace meseta
