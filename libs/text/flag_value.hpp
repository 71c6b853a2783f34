// These functions parse the values of command-line flags, and build error messages that begin with
// the flag and quote the value.
#pragma once

#include <cstdint>
#include <string>

#include "engine/base/result.hpp"

namespace meseta {

// Returns the start of an error message about a flag's value, such as `--port: '70000'`. A long
// value is truncated.
[[nodiscard]] std::string quoted_value(const std::string& flag, const std::string& value);

// Returns an error such as `--port: '70000': expected 0 to 65535`.
[[nodiscard]] std::unexpected<Refusal> invalid_value(const std::string& flag,
                                                     const std::string& value,
                                                     const std::string& expected);

// Parses the whole text as an integer from `min` to `max`. Error messages begin with `flag`.
[[nodiscard]] Result<std::uint64_t> parse_number(const std::string& flag, const std::string& text,
                                                 std::uint64_t min = 0,
                                                 std::uint64_t max = UINT64_MAX);

}  // namespace meseta
