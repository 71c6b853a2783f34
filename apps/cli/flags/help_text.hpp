// Help text: the description of a subcommand and its flags, as a terminal shows it.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "cli/flags/flags.hpp"
#include "text/wrapping.hpp"

namespace meseta::cli {

// A name with its description, such as a flag or a subcommand.
struct HelpEntry {
  std::string name;
  std::string text;
};

// The names, indented by two, and the texts beside them.
[[nodiscard]] std::string two_columns(const std::vector<HelpEntry>& entries, TextLayout texts);

// `meseta logs TASK [FLAGS]`
[[nodiscard]] std::string usage_of(const CommandLine& line);

// The flags of the table, and `--help`.
[[nodiscard]] std::vector<Flag> flags_with_help(const CommandLine& line);

struct HelpGroup {
  std::string heading;
  std::vector<HelpEntry> entries;
};

// The flags below their headings, in the order in which the headings first occur.
[[nodiscard]] std::vector<HelpGroup> flag_groups(const CommandLine& line);

// Explains the kinds of values, such as DURATION, that the line takes.
[[nodiscard]] std::vector<HelpEntry> value_kinds(const CommandLine& line);

// A paragraph on where else flags can be set. Empty: only on the command line.
[[nodiscard]] std::string other_sources(const CommandLine& line);

// Usage and description.
[[nodiscard]] std::string help_head(const CommandLine& line, std::size_t width);

// The flags below their headings, and the kinds of their values.
[[nodiscard]] std::string flags_help(const CommandLine& line, std::size_t width);

// Both, and the other sources of flags.
[[nodiscard]] std::string help_text(const CommandLine& line, std::size_t width = 80);

}  // namespace meseta::cli
