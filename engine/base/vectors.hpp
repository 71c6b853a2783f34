// These functions fill a std::vector with less work or memory than its own.
#pragma once

#include <cstddef>
#include <vector>

namespace meseta {

// Appends what `make()` returns. The record is built in its place, where push_back() would build,
// move and destroy another. `make` must not read the vector.
template <class Record, class Make>
Record& append_made(std::vector<Record>& records, Make make) {
  struct Maker {
    Make& make;
    operator Record() const { return make(); }
  };
  return records.emplace_back(Maker{make});
}

// Reserves memory for `size` records and an eighth more, if there is less. Doubling would waste as
// much memory as the records take.
template <class Record>
void make_room(std::vector<Record>& records, std::size_t size) {
  if (size > records.capacity()) records.reserve(size + size / 8);
}

// Removes all records and frees their memory. `records = {}` keeps it.
template <class Record>
void discard(std::vector<Record>& records) {
  std::vector<Record>().swap(records);
}

}  // namespace meseta
