// A flag's value is text from a user. Errors about it begin with the flag and quote the value.
#pragma once

#include <cstdint>
#include <string>

#include "engine/base/result.hpp"

namespace meseta {

// `--port: '70000'`, with which errors about a value begin. Long values are cut.
[[nodiscard]] std::string quoted_value(const std::string& flag, const std::string& value);

// The error `--port: '70000': expected 0 to 65535`.
[[nodiscard]] tl::unexpected<Refusal> invalid_value(const std::string& flag,
                                                    const std::string& value,
                                                    const std::string& expected);

// The whole text as a number in this range. Errors begin with `flag`.
[[nodiscard]] Result<std::uint64_t> parse_number(const std::string& flag, const std::string& text,
                                                 std::uint64_t min = 0,
                                                 std::uint64_t max = UINT64_MAX);

}  // namespace meseta
