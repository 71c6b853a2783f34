// EventFilter is a set of kinds of events, kinds of sent messages, and kinds of other actions
// (Want) of a component.
//
// Most events matter to only a few checkers. So each checker lists the kinds that it watches, and
// sees only the events that match one of them.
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

  // These functions create filters. heard() matches events of the given types, sent() matches
  // events that send a message of the given types, and wanted() matches events that request another
  // action with the given verb.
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

  // These functions return the index of an event kind or an action in the set. Every index is less
  // than kSize.
  [[nodiscard]] static std::size_t place(Kind kind) { return kind; }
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
