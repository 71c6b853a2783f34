// These functions format the description of a subcommand and its flags for a terminal.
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

// Formats the entries as two columns: the names, indented by two spaces, and their descriptions.
[[nodiscard]] std::string two_columns(const std::vector<HelpEntry>& entries, TextLayout texts);

// Returns the usage line of the subcommand, such as `meseta logs TASK [FLAGS]`.
[[nodiscard]] std::string usage_of(const CommandLine& line);

// Returns the subcommand's flags, followed by `--help`.
[[nodiscard]] std::vector<Flag> flags_with_help(const CommandLine& line);

struct HelpGroup {
  std::string heading;
  std::vector<HelpEntry> entries;
};

// Returns the flags grouped by heading. The groups are in the order in which their headings first
// occur.
[[nodiscard]] std::vector<HelpGroup> flag_groups(const CommandLine& line);

// Returns an explanation of each value type, such as DURATION, that the subcommand uses.
[[nodiscard]] std::vector<HelpEntry> value_kinds(const CommandLine& line);

// Returns a paragraph that explains how to set flags in the environment and in a file. Returns an
// empty string if the subcommand takes flags only from the command line.
[[nodiscard]] std::string other_sources(const CommandLine& line);

// Returns the first part of the help: the usage line, the summary and the longer description.
[[nodiscard]] std::string help_head(const CommandLine& line, std::size_t width);

// Returns the part of the help that lists the flags under their headings and explains their value
// types.
[[nodiscard]] std::string flags_help(const CommandLine& line, std::size_t width);

// Returns the complete help: help_head(), flags_help() and other_sources().
[[nodiscard]] std::string help_text(const CommandLine& line, std::size_t width = 80);

}  // namespace meseta::cli
