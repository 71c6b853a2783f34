// Fuzzes the reader of RecordIO. Its records must not depend on how the stream is cut.
#include <string>
#include <vector>

#include "api/record_io.hpp"
#include "engine/base/check.hpp"
#include "tests/fuzz/fuzzer.hpp"

namespace meseta {

namespace {

constexpr std::size_t kRecordMax = 100;  // Bytes.

// An error is the last item.
std::vector<std::string> records_of(std::string_view stream, std::size_t step) {
  std::vector<std::string> records;
  std::string unread;
  for (std::size_t at = 0; at < stream.size(); at += step) {
    unread += stream.substr(at, step);
    auto record = api::take_record(unread, kRecordMax);
    for (; record && *record; record = api::take_record(unread, kRecordMax)) {
      CHECK((*record)->size() <= kRecordMax);
      records.push_back(**record);
    }
    if (!record) {
      records.push_back(record.error().message);
      break;
    }
    CHECK(unread.size() < 2 * kRecordMax);
  }
  return records;
}

}  // namespace

void fuzz(std::string_view input) {
  CHECK(records_of(input, input.size()) == records_of(input, 1 + input.size() % 7));
}

}  // namespace meseta
