// CommandLine is the table of a subcommand's flags, which is used both for parsing and for help.
// Flags holds the parsed values.
//
// `--flag value` and `--flag=value` are equivalent, and so are `-` and `_` in a name. A flag can be
// given only once, unless it is repeatable. Abbreviated names are refused. For a flag that is
// boolean or takes no value, `--flag` means `--flag=true` and `--no-flag` means `--flag=false`.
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

// The names of standard value types for Flag::value. A subcommand's help ends with an explanation
// of each type that it uses.
inline constexpr std::string_view kBool = "BOOL";
inline constexpr std::string_view kBytes = "BYTES";
inline constexpr std::string_view kDuration = "DURATION";
inline constexpr std::string_view kEntries = "ENTRIES";
inline constexpr std::string_view kJson = "JSON";
// A positional argument with this name is a file, or the name of a scenario that ships with Meseta.
inline constexpr std::string_view kScenarioArgument = "SCENARIO";

struct Flag {
  std::string name;  // The flag's name without the leading dashes, with `-` between words.
  // The placeholder for the flag's value in the help, such as FILE or kDuration. Empty if the flag
  // takes no value.
  std::string value;
  // The description in the help: an imperative or a noun phrase that ends with a period.
  std::string help;
  bool repeatable = false;
  std::string alias;  // A second name for the flag, or empty if it has none.
  // The short name that is used with a single dash, or empty if the flag has none.
  std::string letter;
  // The valid values as shown in the help, such as `1 to 1000`. Empty if there are no bounds.
  std::string range;
  std::string standard;  // The default value as shown in the help, or a description of the default.
  // The heading under which the help lists the flag. If empty, the heading is `Flags`.
  std::string group;
};

struct CommandLine {
  std::string command;
  // The names of the positional arguments as shown in the help, or empty if there are none.
  std::string argument;
  bool argument_optional = false;
  // One sentence that describes the subcommand. `meseta help` also shows it in its list.
  std::string summary;
  // The longer description that follows the summary in the help. It may be empty.
  std::string about;
  std::vector<Flag> flags;
  // True if environment variables and a configuration file can set all flags. See flag_sources.hpp.
  bool configurable = false;
  // True if a program and its arguments must follow the positional arguments.
  bool takes_command = false;
  // True if a program and its arguments may follow the positional arguments, but only after `--`.
  bool may_take_command = false;

  // Returns the flag name or alias that is most similar to `name`, or an empty string if none is
  // similar.
  [[nodiscard]] std::string nearest(std::string name) const;
  // Returns the flag that has this name, alias or old Mesos name, or null if there is none. `name`
  // may be written with `-` or `_`.
  [[nodiscard]] const Flag* find(std::string name) const;
};

class Flags {
 public:
  [[nodiscard]] bool has(const std::string& name) const;
  // Returns the flag's value, or nothing if the flag was not given.
  [[nodiscard]] std::optional<std::string> get(const std::string& name) const;
  [[nodiscard]] std::vector<std::string> all(const std::string& name) const;
  // argument() returns the first positional argument, or an empty string if there is none.
  // command() returns the positional arguments that follow it.
  [[nodiscard]] const std::string& argument() const { return argument_; }
  [[nodiscard]] const std::vector<std::string>& command() const { return command_; }
  void set_argument(const std::string& argument) { argument_ = argument; }

  // Sets the flag to `value`, unless the flag is already set. `place` says where the value comes
  // from, for error messages. For a flag that takes no value, `value` must be `true` or `false`.
  [[nodiscard]] Result<void> add(const Flag& flag, const std::string& value,
                                 const std::string& place);
  // Returns where the flag was set, such as `MESETA_MASTER` or FILE:LINE:COLUMN. Returns an empty
  // string if the flag was set on the command line, or not at all.
  [[nodiscard]] std::string source(const std::string& name) const;
  // Takes an error message that begins with `--FLAG`, and prefixes it with the variable or file
  // position where that flag was set. Returns the message unchanged for a flag on the command line.
  [[nodiscard]] std::string placed(const std::string& error) const;

 private:
  friend Result<Flags> parse_flags(const CommandLine&, std::span<const std::string>);

  struct Given {
    std::vector<std::string> values;
    std::string place;  // Where the flag was set. Empty means the command line.
    bool negated = false;
  };

  std::map<std::string, Given> given_;
  std::string argument_;
  std::vector<std::string> command_;
};

// Parses `arguments`, which are the words after the subcommand's name. Every subcommand accepts
// `--help`.
[[nodiscard]] Result<Flags> parse_flags(const CommandLine& line,
                                        std::span<const std::string> arguments);

// The minimum and maximum of a duration, written as a user would write them, such as `1s`.
struct DurationBounds {
  std::string min;
  std::string max;
};
// Returns the duration in the flag `name`, or in `default_value` if the flag was not given. Returns
// an error if the duration is invalid or outside `bounds`.
[[nodiscard]] Result<Duration> duration_in(const Flags& flags, const std::string& name,
                                           const std::string& default_value,
                                           const DurationBounds& bounds);

}  // namespace meseta::cli
