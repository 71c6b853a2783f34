// These helper functions manage a std::vector with less work or less memory than its own member
// functions.
#pragma once

#include <cstddef>
#include <vector>

namespace meseta {

// Appends the record that `make()` returns. The record is constructed directly in the vector,
// whereas push_back() would construct a temporary, move it and destroy it. `make` must not read the
// vector.
template <class Record, class Make>
Record& append_made(std::vector<Record>& records, Make make) {
  struct Maker {
    Make& make;
    operator Record() const { return make(); }
  };
  return records.emplace_back(Maker{make});
}

// If the vector's capacity is less than `size`, grows it to `size` plus an eighth. The usual
// doubling could waste as much memory as the records themselves take.
template <class Record>
void make_room(std::vector<Record>& records, std::size_t size) {
  if (size > records.capacity()) records.reserve(size + size / 8);
}

// Removes all records and frees the vector's memory. `records = {}` would keep the memory.
template <class Record>
void discard(std::vector<Record>& records) {
  std::vector<Record>().swap(records);
}

}  // namespace meseta
