// Flags: the table of a subcommand's flags, from which both parsing and help come.
//
// `--flag value` and `--flag=value` are the same, and so are `-` and `_` in a name. A flag can be
// given once, unless it is repeatable. Abbreviations are refused. For a flag that is true or false,
// or takes no value, `--flag` means `--flag=true` and `--no-flag` means `--flag=false`.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.hpp"
#include "engine/base/time.hpp"
#include "text/flag_value.hpp"

namespace meseta::cli {

// Kinds of values that help explains at its end.
inline constexpr std::string_view kBool = "BOOL";
inline constexpr std::string_view kBytes = "BYTES";
inline constexpr std::string_view kDuration = "DURATION";
inline constexpr std::string_view kEntries = "ENTRIES";
inline constexpr std::string_view kJson = "JSON";
// A positional argument of this kind can be the name of a shipped scenario.
inline constexpr std::string_view kScenarioArgument = "SCENARIO";

struct Flag {
  std::string name;   // With `-`, without the leading dashes.
  std::string value;  // The name of its value in help, or one of the kinds above. Empty: no value.
  std::string help;   // An imperative or a noun phrase, as a sentence.
  bool repeatable = false;
  std::string alias;     // A second name. Empty: none.
  std::string letter;    // A short name, used with a single dash. Empty: none.
  std::string range;     // The valid values, such as `1 to 1000`. Empty: not limited to a range.
  std::string standard;  // The value that is used if the flag is not given, or words for it.
  std::string group;     // The heading in help under which the flag is listed. Empty: `Flags`.
};

struct CommandLine {
  std::string command;
  std::string argument;  // The names of the positional arguments in help. Empty: there are none.
  bool argument_optional = false;
  std::string summary;  // One sentence, also shown in `meseta help`.
  std::string about;    // What else a user has to know. May be empty.
  std::vector<Flag> flags;
  bool configurable = false;      // The environment and a file can set flags; see flag_sources.hpp.
  bool takes_command = false;     // A program and its arguments follow the positional argument.
  bool may_take_command = false;  // They can follow, and then only after `--`.

  // The known name that is most like this one. Empty: none is similar.
  [[nodiscard]] std::string nearest(std::string name) const;
  // By name, alias or old name of Mesos, with `-` or `_`. Null: unknown.
  [[nodiscard]] const Flag* find(std::string name) const;
};

class Flags {
 public:
  [[nodiscard]] bool has(const std::string& name) const;
  // The value, if the flag was given.
  [[nodiscard]] std::optional<std::string> get(const std::string& name) const;
  [[nodiscard]] std::vector<std::string> all(const std::string& name) const;
  // The first positional argument, empty if it was not given, and those after it.
  [[nodiscard]] const std::string& argument() const { return argument_; }
  [[nodiscard]] const std::vector<std::string>& command() const { return command_; }
  void set_argument(const std::string& argument) { argument_ = argument; }

  // Sets a flag to a value found at `place`, unless the flag is set already. The value of a flag
  // that takes none is `true` or `false`.
  [[nodiscard]] Result<void> add(const Flag& flag, const std::string& value,
                                 const std::string& place);
  // Where the flag was set: `MESETA_MASTER` or FILE:LINE:COLUMN. Empty: on the command line.
  [[nodiscard]] std::string source(const std::string& name) const;
  // The error, which begins with the name of a flag, after the place where that flag was set.
  [[nodiscard]] std::string placed(const std::string& error) const;

 private:
  friend Result<Flags> parse_flags(const CommandLine&, std::span<const std::string>);

  struct Given {
    std::vector<std::string> values;
    std::string place;  // Empty: the command line.
    bool declined = false;
  };

  std::map<std::string, Given> given_;
  std::string argument_;
  std::vector<std::string> command_;
};

// `arguments` are those after the subcommand. Each subcommand has the flag `--help`.
[[nodiscard]] Result<Flags> parse_flags(const CommandLine& line,
                                        std::span<const std::string> arguments);

// The least and the largest duration, as users write them.
struct DurationBounds {
  std::string min;
  std::string max;
};
// The value of the flag, or else `standard`.
[[nodiscard]] Result<Duration> duration_in(const Flags& flags, const std::string& name,
                                           const std::string& standard,
                                           const DurationBounds& bounds);

}  // namespace meseta::cli
