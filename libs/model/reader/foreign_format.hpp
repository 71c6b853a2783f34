// A ForeignFormat identifies the file format of another program that describes services, such as
// Compose.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "text/yaml.hpp"

namespace meseta {

enum class ForeignFormat : std::uint8_t { None, Compose, Marathon, Kubernetes };

// Guesses the format of a parsed file from its keys. Returns None for every valid scenario.
[[nodiscard]] ForeignFormat format_of(const YamlNode& root);
// Guesses the format of a text that cannot be parsed into one YAML tree, such as a file with
// several YAML documents.
[[nodiscard]] ForeignFormat format_of_text(std::string_view text);

// Fails unless `format` is None. The error tells the user what to do with a file of that format.
[[nodiscard]] Result<void> check_own_format(ForeignFormat format, const std::string& file);

}  // namespace meseta
