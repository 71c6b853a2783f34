// A ForeignFormat is the kind of file in which another program describes services.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "text/yaml.hpp"

namespace meseta {

enum class ForeignFormat : std::uint8_t { None, Compose, Marathon, Kubernetes };

// None for each valid scenario.
[[nodiscard]] ForeignFormat format_of(const YamlNode& root);
// For a text that has no tree, such as one of several documents.
[[nodiscard]] ForeignFormat format_of_text(std::string_view text);

// The error says what to do with such a file.
[[nodiscard]] Result<void> check_own_format(ForeignFormat format, const std::string& file);

}  // namespace meseta
