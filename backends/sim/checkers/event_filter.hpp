// EventFilter is a set of kinds of events, sent messages and other wants.
//
// Most events matter to few checkers. Each checker names the kinds it watches, and is shown
// only events with one of them.
#pragma once

#include <bitset>
#include <cstddef>

#include "engine/event/kind.hpp"
#include "engine/event/outbox.hpp"

namespace meseta {

class EventFilter {
 public:
  static constexpr std::size_t kSize =
      2 * std::size_t{kKinds} + static_cast<std::size_t>(Want::Verb::Volumes) + 1;

  // heard: events of these kinds; sent: messages of these kinds; wanted: other wants of this verb.
  template <EventType... T>
  [[nodiscard]] static EventFilter heard() {
    EventFilter all;
    (all.set_.set(place(kind_of<T>)), ...);
    return all;
  }
  template <EventType... T>
  [[nodiscard]] static EventFilter sent() {
    EventFilter all;
    (all.set_.set(kKinds + kind_of<T>), ...);
    return all;
  }
  [[nodiscard]] static EventFilter wanted(Want::Verb verb) {
    EventFilter one;
    one.set_.set(place(verb));
    return one;
  }

  friend EventFilter operator|(EventFilter a, const EventFilter& b) {
    a.set_ |= b.set_;
    return a;
  }

  // Each happening has a place, below kSize.
  [[nodiscard]] static std::size_t place(Kind heard) { return heard; }
  [[nodiscard]] static std::size_t place(const Want& want) {
    return want.verb == Want::Verb::Send ? kKinds + want.body.kind() : place(want.verb);
  }
  [[nodiscard]] bool has(std::size_t place) const { return set_[place]; }

 private:
  [[nodiscard]] static std::size_t place(Want::Verb verb) {
    return 2 * std::size_t{kKinds} + static_cast<std::size_t>(verb);
  }

  std::bitset<kSize> set_;
};

using Happenings [[deprecated("use EventFilter")]] = EventFilter;

}  // namespace meseta
