// fault_size.hpp reads and writes the size of a fault: `5%`, `15s` or `3`, depending on its kind.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "model/scenario/fault_kinds.hpp"

namespace meseta {

// No value if the text is not a size of this kind or is out of range.
std::optional<std::int64_t> parse_fault_size(const FaultKind& kind, std::string_view text);

// The text that parse_fault_size() reads as `size`. Empty for kinds without a size.
std::string print_fault_size(const FaultKind& kind, std::int64_t size);

}  // namespace meseta
