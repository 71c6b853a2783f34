// These functions validate the resources and attributes in a scenario, using the engine's parsers.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "engine/base/result.hpp"

namespace meseta {

// Each of the check functions validates one kind of text. Their errors begin with `column N: `,
// where N is a byte position in `text` that starts at 1.
[[nodiscard]] Result<void> check_resources(std::string_view text);
// Validates amounts that are separated by `|`, as in `cpus:0.01|mem:32`.
[[nodiscard]] Result<void> check_alternatives(std::string_view text);
[[nodiscard]] Result<void> check_attributes(std::string_view text);

// Splits an error of the form `column N: message` into the column and the message. Returns column 1
// if the error has no such prefix.
std::pair<std::uint32_t, std::string> split_column(const std::string& message);

// Parses a size such as `512`, `512MB`, `1.5g` or `2GiB`, and returns it in megabytes, rounded up.
// All units are powers of 1024, and the default unit is MB. Returns nullopt for an invalid text.
[[nodiscard]] std::optional<std::int64_t> parse_megabytes(std::string_view text);

// Returns the amount of `gpus` in `resources`, in thousandths. `resources` must be valid.
std::int64_t gpus_milli(std::string_view resources);

}  // namespace meseta
