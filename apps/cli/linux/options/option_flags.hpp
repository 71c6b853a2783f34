// An OptionFlag is a command-line flag that sets one field of Daemon::Options.
//
// A table of OptionFlags has everything about each flag: its name, help text, unit, range, and the
// field that it sets. The help takes the default values from the options themselves. In a flag's
// value, `file://PATH` stands for the content of that file.
#pragma once

#include <functional>
#include <initializer_list>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "backends/linux/daemon/process/daemon.hpp"
#include "cli/flags/flags.hpp"

namespace meseta::cli {

struct OptionFlag {
  Flag flag;
  // Parses `value` and sets the option. Error messages begin with the flag's name.
  std::function<Result<void>(const std::string& value, Daemon::Options& to)> read;
  // Formats the option's current value in the flag's syntax. Returns an empty string if the option
  // is not set or cannot be shown.
  std::function<std::string(Daemon::Options options)> show;
  // True if the value can contain a secret. The /flags page then shows the result of `show` instead
  // of the value that the user gave.
  bool has_secret = false;
};
using OptionFlags = std::vector<OptionFlag>;

// A function that returns a reference to one field of the daemon's options.
template <class T>
using Field = T& (*)(Daemon::Options& options);

struct Span {
  Duration min;
  Duration max;
};
struct Range {
  std::uint64_t min = 0;
  std::uint64_t max = UINT32_MAX;
};

// Returns a flag whose value is a duration within `span`, such as `10secs`, `5mins` or `500ms`.
OptionFlag duration_flag(std::string name, std::string help, Field<Duration> field, Span span);
// Returns a duration flag for an optional field. `default_text` is the text that the help shows as
// the default when the field is unset.
OptionFlag duration_flag(std::string name, std::string help, Field<std::optional<Duration>> field,
                         Span span, std::string default_text);
OptionFlag count_flag(std::string name, std::string help, Field<std::uint32_t> field, Range range);
// Returns a flag whose value is a size in bytes, such as `4096` or `32MB`.
OptionFlag bytes_flag(std::string name, std::string help, Field<std::int64_t> field, Range range);
OptionFlag bool_flag(std::string name, std::string help, Field<bool> field);
// Returns a flag whose value is one line of text, such as a name.
OptionFlag text_flag(Flag flag, Field<std::string> field);
// Returns a flag with a custom parser. `parse` must produce complete error messages, including the
// flag's name.
OptionFlag parsed_flag(Flag flag,
                       std::function<Result<void>(const std::string&, Daemon::Options&)> parse,
                       std::function<std::string(Daemon::Options)> show);

// The `show` function for options whose value cannot be shown.
[[nodiscard]] inline std::string show_nothing(const Daemon::Options& /*options*/) { return {}; }

// Assigns a successful parse result to `to`. If parsing failed, returns the error in the form
// `place: error`.
template <class T>
[[nodiscard]] Result<void> store(const std::string& place, Result<T> parsed, T& to) {
  if (!parsed) return refuse(place + ": " + parsed.error().message);
  to = *std::move(parsed);
  return {};
}

// Returns `table` with all of its flags placed under `heading` in the help.
[[nodiscard]] OptionFlags in_group(const std::string& heading, OptionFlags table);
[[nodiscard]] OptionFlags joined(std::initializer_list<OptionFlags> tables);

// Returns `line` with the flags of `table` added. The default values in the help are taken from
// `defaults`.
[[nodiscard]] CommandLine with_options(CommandLine line, const OptionFlags& table,
                                       const Daemon::Options& defaults);
// Sets each option of `table` whose flag was given. It also records the values of all these options
// in `to.flags`, for the /flags page.
[[nodiscard]] Result<void> read_options(const Flags& flags, const OptionFlags& table,
                                        Daemon::Options& to);

// Records in `to.flags` the remaining flags of `line`, if they were given or are boolean. For a
// JSON flag only the file name is recorded, because the JSON can contain secrets.
void show_other_flags(const CommandLine& line, const Flags& flags, Daemon::Options& to);

// Parses a list of role weights, such as `eng=2,ops=1`. Error messages begin with `name`.
[[nodiscard]] Result<std::vector<RoleWeight>> parse_weights(const std::string& name,
                                                            const std::string& text);

// These functions return the flags of every daemon, of masters, and of agents.
[[nodiscard]] OptionFlags daemon_options();
[[nodiscard]] OptionFlags master_options();
[[nodiscard]] OptionFlags agent_options();
// Returns the flags for ZooKeeper and etcd, which only `meseta master` has.
[[nodiscard]] OptionFlags store_options();
// Refuses or warns about flags that do not apply to the kind of store that `options` selects.
[[nodiscard]] Result<void> check_store_choice(const Flags& flags, const Daemon::Options& options);
// The following functions each return one group of flags. daemon_options(), master_options() and
// agent_options() are assembled from these groups.
[[nodiscard]] OptionFlags network_options();
[[nodiscard]] OptionFlags offer_options();
[[nodiscard]] OptionFlags container_options();
[[nodiscard]] OptionFlags named_volume_options();
[[nodiscard]] OptionFlags container_network_options();
[[nodiscard]] OptionFlags port_mapping_options();
[[nodiscard]] OptionFlags sandbox_options();
[[nodiscard]] OptionFlags secret_options();
[[nodiscard]] OptionFlags v0_options();
[[nodiscard]] OptionFlags master_v0_options();
[[nodiscard]] OptionFlag java_library_option();
// Returns the path of the libmesos.so that was built or installed with this program, or an empty
// string if there is none.
[[nodiscard]] std::string shipped_java_library();
// These two functions return the flags that select modules, for every daemon and for agents.
[[nodiscard]] OptionFlags daemon_module_options();
[[nodiscard]] OptionFlags agent_module_options();
// Refuses or warns about fields of --default-container-info that the configured containerizers
// would not apply.
[[nodiscard]] Result<void> check_default_container(const Daemon::Options& options);
// Creates the modules that --isolation and --containerizers name, and adds them to `options`.
[[nodiscard]] Result<void> add_container_modules(Daemon::Options& options);

// Parses a size such as `32MB`, or a plain number of bytes. Returns nullopt if the text is invalid
// or the size exceeds `max`.
[[nodiscard]] std::optional<std::uint64_t> parse_bytes(const std::string& text, std::uint64_t max);

}  // namespace meseta::cli
