// A fuzzer is a program of libFuzzer that gives random input to readers. Each defines fuzz().
//
// A refusal is no finding. A failed CHECK, a report of a sanitizer, a leak and a hang are.
#pragma once

#include <cstddef>
#include <string_view>

namespace meseta {

void fuzz(std::string_view input);

}  // namespace meseta

// NOLINTNEXTLINE(readability-identifier-naming): libFuzzer calls it by this name.
extern "C" [[gnu::used]] inline int LLVMFuzzerTestOneInput(const char* data, std::size_t size) {
  meseta::fuzz({data, size});
  return 0;
}
