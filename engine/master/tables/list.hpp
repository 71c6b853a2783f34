// List is an intrusive doubly linked list of the records in a table. The links are members of the
// records.
//
// A list needs eight bytes in each record and allocates no memory. Appending a record, and removing
// any record, take constant time. Records stay in the order in which they were appended. Each Link
// can be in only one list.
#pragma once

#include "engine/base/check.hpp"
#include "engine/base/slots.hpp"

namespace meseta {

struct Link {
  Slot next = kNoSlot;
  Slot previous = kNoSlot;
};

struct List {
  Slot first = kNoSlot;
  Slot last = kNoSlot;

  [[nodiscard]] bool empty() const { return first == kNoSlot; }
};

// Appends the record in `slot` to the list. `Through` points to the record's Link member that this
// list uses.
template <auto Through, class Table>
void append(Table& table, List& list, Slot slot) {
  Link& link = table[slot].*Through;
  link = {kNoSlot, list.last};
  if (list.last == kNoSlot) {
    list.first = slot;
  } else {
    (table[list.last].*Through).next = slot;
  }
  list.last = slot;
}

template <auto Through, class Table>
void unlink(Table& table, List& list, Slot slot) {
  const Link link = table[slot].*Through;
  if (link.previous == kNoSlot) {
    CHECK(list.first == slot);
    list.first = link.next;
  } else {
    (table[link.previous].*Through).next = link.next;
  }
  if (link.next == kNoSlot) {
    CHECK(list.last == slot);
    list.last = link.previous;
  } else {
    (table[link.next].*Through).previous = link.previous;
  }
}

// Calls `visit(slot)` for each record in the list, in order. `visit` may remove the record for
// which it is called.
template <auto Through, class Table, class Visit>
void for_each(Table& table, const List& list, Visit&& visit) {
  for (Slot slot = list.first; slot != kNoSlot;) {
    const Slot next = (table[slot].*Through).next;
    visit(slot);
    slot = next;
  }
}

}  // namespace meseta
