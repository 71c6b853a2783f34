// CallList is an intrusive linked list of queued calls. Any call can be removed in constant time.
//
// A queued call is in two lists: the list of its queue and the list of its framework. The links of
// both lists are stored in the call.
#pragma once

#include <cstdint>

#include "engine/base/slots.hpp"

namespace meseta {

struct CallLink {
  Slot previous = kNoSlot;
  Slot next = kNoSlot;
};

struct WaitingCall {
  std::uint64_t call = 0;     // The number by which the limiter's owner identifies the call.
  std::uint64_t arrival = 0;  // A sequence number that gives the order in which calls were queued.
  Slot queue = kNoSlot;
  Slot caller = kNoSlot;
  CallLink in_queue;
  CallLink of_caller;
};

using WaitingCalls = Slots<WaitingCall>;

struct CallList {
  Slot first = kNoSlot;
  Slot last = kNoSlot;
  std::uint32_t size = 0;

  void append(WaitingCalls& calls, Slot slot, CallLink WaitingCall::*link) {
    calls[slot].*link = {.previous = last};
    (last == kNoSlot ? first : (calls[last].*link).next) = slot;
    last = slot;
    ++size;
  }

  void remove(WaitingCalls& calls, Slot slot, CallLink WaitingCall::*link) {
    const CallLink here = calls[slot].*link;
    (here.previous == kNoSlot ? first : (calls[here.previous].*link).next) = here.next;
    (here.next == kNoSlot ? last : (calls[here.next].*link).previous) = here.previous;
    --size;
  }
};

}  // namespace meseta
