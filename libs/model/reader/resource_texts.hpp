// resource_texts.hpp checks resources and attributes in scenarios with the parsers of the engine.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "engine/base/result.hpp"

namespace meseta {

// Errors begin with `column N: `. N counts bytes of the text, from 1.
[[nodiscard]] Result<void> check_resources(std::string_view text);
[[nodiscard]] Result<void> check_alternatives(std::string_view text);  // `cpus:0.01|mem:32`
[[nodiscard]] Result<void> check_attributes(std::string_view text);

// Splits such an error into column and message. The column is 1 if the error has none.
std::pair<std::uint32_t, std::string> split_column(const std::string& message);

// `512`, `512MB`, `1.5g` or `2GiB`, rounded up. All units are powers of 1024.
[[nodiscard]] std::optional<std::int64_t> parse_megabytes(std::string_view text);

// The amount of `gpus`, in thousandths. The text must be valid.
std::int64_t gpus_milli(std::string_view resources);

}  // namespace meseta
