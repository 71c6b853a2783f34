// fault_size.hpp parses and prints the size of a fault, such as `5%`, `15s` or `3`. The format
// depends on the kind of fault.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "model/scenario/fault_kinds.hpp"

namespace meseta {

// Parses `text` as the size of a fault of this kind. Returns nullopt if the text has the wrong
// format or the size is out of range.
std::optional<std::int64_t> parse_fault_size(const FaultKind& kind, std::string_view text);

// Formats `size` so that parse_fault_size() can read it back. Returns an empty string for kinds
// that have no size.
std::string print_fault_size(const FaultKind& kind, std::int64_t size);

}  // namespace meseta
