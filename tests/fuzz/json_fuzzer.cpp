// Fuzzes the calls of the API in JSON.
#include "tests/fuzz/calls.hpp"
#include "tests/fuzz/fuzzer.hpp"

namespace meseta {

void fuzz(std::string_view input) { read_calls(input, api::Encoding::Json); }

}  // namespace meseta
