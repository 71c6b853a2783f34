// Option flags: flags that set one option of a daemon each.
//
// A table has everything about them: name, meaning, unit, range, and where the option is. Help
// takes the defaults from the options themselves. The value `file://PATH` stands for the content of
// that file.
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
  // Sets the option. Errors begin with the flag's name.
  std::function<Result<void>(const std::string& value, Daemon::Options& to)> read;
  // The option as a value of the flag. Empty: it cannot be shown, or is not set.
  std::function<std::string(Daemon::Options options)> show;
  bool has_secret = false;  // The page /flags has what `show` says, not what was given.
};
using OptionFlags = std::vector<OptionFlag>;

// Where an option is.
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

// `10secs`, `5mins`, `500ms`
OptionFlag duration_flag(std::string name, std::string help, Field<Duration> field, Span span);
// The same for an option that may be absent. `standard` is what help says about that.
OptionFlag duration_flag(std::string name, std::string help, Field<std::optional<Duration>> field,
                         Span span, std::string standard);
OptionFlag count_flag(std::string name, std::string help, Field<std::uint32_t> field, Range range);
// `4096`, `32MB`
OptionFlag bytes_flag(std::string name, std::string help, Field<std::int64_t> field, Range range);
OptionFlag bool_flag(std::string name, std::string help, Field<bool> field);
// One line of text, such as a name.
OptionFlag text_flag(Flag flag, Field<std::string> field);
// A value of any other form. `parse` makes its own errors.
OptionFlag parsed_flag(Flag flag,
                       std::function<Result<void>(const std::string&, Daemon::Options&)> parse,
                       std::function<std::string(Daemon::Options)> show);

// For options that cannot be shown.
[[nodiscard]] inline std::string show_nothing(const Daemon::Options& /*options*/) { return {}; }

// Stores what a parser of the engine returned. Its error is told as `place: error`.
template <class T>
[[nodiscard]] Result<void> store(const std::string& place, Result<T> parsed, T& to) {
  if (!parsed) return refuse(place + ": " + parsed.error().message);
  to = *std::move(parsed);
  return {};
}

// The table with its flags under this heading in help.
[[nodiscard]] OptionFlags in_group(const std::string& heading, OptionFlags table);
[[nodiscard]] OptionFlags joined(std::initializer_list<OptionFlags> tables);

// The line with those flags added. `standard` has the command's defaults.
[[nodiscard]] CommandLine with_options(CommandLine line, const OptionFlags& table,
                                       const Daemon::Options& standard);
// Sets the options whose flags were given, and stores the values of all in `to.flags`.
[[nodiscard]] Result<void> read_options(const Flags& flags, const OptionFlags& table,
                                        Daemon::Options& to);

// Stores the values of the other flags of the line in `to.flags`, if they were given or are true or
// false. Those in JSON can be secrets, so only their files are named.
void show_other_flags(const CommandLine& line, const Flags& flags, Daemon::Options& to);

// `eng=2,ops=1`. Errors begin with `name`.
[[nodiscard]] Result<std::vector<RoleWeight>> parse_weights(const std::string& name,
                                                            const std::string& text);

// The options of every daemon, of masters, and of agents.
[[nodiscard]] OptionFlags daemon_options();
[[nodiscard]] OptionFlags master_options();
[[nodiscard]] OptionFlags agent_options();
// Of `meseta master` alone.
[[nodiscard]] OptionFlags store_options();
// Refuses or warns of flags that are for another kind of store than that of `options`.
[[nodiscard]] Result<void> check_store_choice(const Flags& flags, const Daemon::Options& options);
// Parts of the above: the address of a daemon, the offers of a master, and an agent's containers
// and sandboxes.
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
// The libmesos.so that was built or installed with this program. Empty: there is none.
[[nodiscard]] std::string shipped_java_library();
// Also parts of the above: the flags that select modules.
[[nodiscard]] OptionFlags daemon_module_options();
[[nodiscard]] OptionFlags agent_module_options();
// Refuses or warns of the fields of --default-container-info that `containerizers` do not apply.
[[nodiscard]] Result<void> check_default_container(const Daemon::Options& options);
// Creates the modules that `isolation` and `containerizers` name.
[[nodiscard]] Result<void> add_container_modules(Daemon::Options& options);

// `32MB`, or a number of bytes. None: another text, or more than `max`.
[[nodiscard]] std::optional<std::uint64_t> parse_bytes(const std::string& text, std::uint64_t max);

}  // namespace meseta::cli
