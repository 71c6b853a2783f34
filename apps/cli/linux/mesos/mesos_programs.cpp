#include "cli/linux/mesos/mesos_programs.hpp"

#include <unistd.h>

#include <algorithm>
#include <boost/algorithm/string/replace.hpp>
#include <cstdlib>
#include <utility>

#include "backends/linux/io/coordination/store_url.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/flags/flag_sources.hpp"
#include "cli/flags/flag_text.hpp"
#include "cli/flags/module_flags.hpp"
#include "cli/linux/mesos/mesos_store.hpp"
#include "cli/linux/mesos/mesos_translation.hpp"
#include "cli/manual/examples.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/json_value.hpp"

namespace meseta::cli {

namespace {

constexpr const char* kMesosUsage = R"(Usage: mesos-master [--NAME=VALUE]...
       mesos-agent [--NAME=VALUE]...
       mesos-init-wrapper master|slave [--etc=DIR] [--NAME=VALUE]...

Run a Meseta master or agent with the flags and MESOS_ variables of
Apache Mesos 0.20 to 1.11. Each flag is applied, ignored with a warning, or
refused. The flags of `meseta master` and `meseta agent` can be given, too.

mesos-init-wrapper also reads the files of the Mesos packages: default/mesos*,
mesos-master/ and mesos-slave/.

Flags:
  --etc=DIR
      Folder that contains these files. Default: /etc.
  --print-config
      Print a --config file for `meseta master` or `meseta agent`, and exit.
  --help, --version
      Print this help, or the version.
)";

int print_mesos_help() { return print_out(kMesosUsage + examples_help("mesos-master"), Met); }

// Returns true for a command line such as `meseta help mesos-master`, with or without --all.
bool asks_for_mesos_help(std::span<const std::string> words) {
  return words.size() > 2 && words[1] == "help" &&
         std::any_of(words.begin() + 2, words.end(), [](const std::string& word) {
           return word == "mesos-master" || word == "mesos-agent" || word == "mesos-slave" ||
                  word == "mesos-init-wrapper";
         });
}

// Removes the setting called `name` from `settings` and returns its value, or returns nullopt if
// there is no such setting.
std::optional<std::string> take_setting(MesosSettings& settings, const std::string& name) {
  const auto found = std::find_if(settings.begin(), settings.end(), [&](const MesosSetting& one) {
    return boost::replace_all_copy(one.name, "_", "-") == name;
  });
  if (found == settings.end()) return std::nullopt;
  std::string value = found->value;
  settings.erase(found);
  return value;
}

// Enables --v0-api by default, because Mesos always serves the v0 protocol. Mesos by default
// accepts any address that a peer claims. Meseta does not, so this warns if the environment
// explicitly asks for that behavior.
Result<void> add_v0_default(const CommandLine& line, Flags& flags) {
  const std::string variable = "LIBPROCESS_REQUIRE_PEER_ADDRESS_IP_MATCH";
  const char* const match = std::getenv(variable.c_str());
  if (match != nullptr && bool_text(match) == "false") {
    complain("warning: " + variable +
             ": ignored: the addresses must match, except in --v0-networks");
  }
  return flags.add(*line.find("v0-api"), "true", "");
}

// Applies the network defaults of Mesos, which listens on all addresses even without
// authentication. If authentication is missing, this prints a warning and sets --insecure.
Result<void> add_mesos_defaults(MesosDaemon daemon, const CommandLine& line, Flags& flags) {
  TRY(flags.add(*line.find("ip"), "0.0.0.0", ""));
  if (flags.get("ip")->starts_with("127.") || flags.has("ssl-require-client-cert")) return {};
  const auto needed = daemon == MesosDaemon::Master
                          ? std::vector{"authenticate-frameworks", "authenticate-agents",
                                        "authenticate-http-readwrite"}
                          : std::vector{"authenticate-http-readonly"};
  std::string missing;
  for (const char* const name : needed) {
    if (!flags.has(name)) missing.append(missing.empty() ? "--" : ", --").append(name);
  }
  if (missing.empty() || flags.has("insecure") || flags.get("insecure")) return {};
  complain("warning: other machines can connect without authentication, as with Mesos; add " +
           missing + ", or --insecure to accept that");
  return flags.add(*line.find("insecure"), "true", "");
}

// Returns `value` without the user name and password if it is a store URL and stdout is a terminal,
// where other people could see it. Redirected output keeps the password, because a configuration
// file needs it.
std::string without_password(const std::string& name, const std::string& value) {
  const auto url = parse_store_url(value);
  if (!url || url->password.empty() || isatty(STDOUT_FILENO) == 0) return value;
  complain("warning: the user and password in --" + name +
           " are hidden; redirect the output to include them");
  return url->display_text();
}

std::string config_text(const CommandLine& line, const Flags& flags) {
  std::string text;
  for (const Flag& flag : line.flags) {
    const auto value = flag.value.empty() && flags.has(flag.name) ? "true" : flags.get(flag.name);
    if (!value || flag.name == "config") continue;
    const bool is_bool = *value == "true" || *value == "false";
    text += boost::replace_all_copy(flag.name, "-", "_") + ": " +
            (is_bool ? *value : json_quoted(without_password(flag.name, *value))) + "\n";
  }
  return text;
}

Result<Flags> flags_of_mesos(MesosDaemon daemon, const Command& command, const Command& other,
                             MesosSettings settings) {
  const CommandLine& line = *command.line;
  TRY(take_mesos_variables(daemon, settings));
  const auto translation = translate_mesos(daemon, line, settings);
  TRY(translation);
  for (const std::string& warning : translation->warnings) complain("warning: " + warning);
  Flags flags;
  Result<void> added;
  for (const auto& [name, value, place] : translation->flags) {
    if (added) added = flags.add(*line.find(name), value, place);
  }
  if (added) added = add_sources(line, flags);
  if (added) added = choose_mesos_store(line, translation->zk_of_only_master, flags);
  if (added) added = add_mesos_defaults(daemon, line, flags);
  if (added) added = add_v0_default(line, flags);
  TRY(added);
  for (const std::string& warning : unknown_variables(line, {other.line})) {
    complain("warning: " + warning);
  }
  return flags;
}

int run_mesos_daemon(MesosDaemon daemon, bool with_files, std::span<const std::string> arguments,
                     const Command& command, const Command& other) {
  MesosSettings settings;
  if (const auto read = read_mesos_arguments(arguments, settings); !read) {
    return bad_input(read.error().message);
  }
  if (take_setting(settings, "help") == "true") return print_mesos_help();
  if (take_setting(settings, "version") == "true")
    return print_out("meseta " MESETA_VERSION "\n", Met);
  const bool prints = take_setting(settings, "print-config") == "true";
  if (with_files) {
    const std::string etc = take_setting(settings, "etc").value_or("/etc");
    if (const auto read = read_mesos_files(daemon, etc, settings); !read) {
      return bad_input(read.error().message);
    }
  }
  const auto flags = flags_of_mesos(daemon, command, other, std::move(settings));
  if (!flags) return bad_input(flags.error().message);
  if (prints) return print_out(config_text(*command.line, *flags), Met);
  if (const auto loaded = load_modules(*flags); !loaded) {
    return bad_input(flags->placed(loaded.error().message));
  }
  return command.run(*flags);
}

}  // namespace

std::optional<int> run_mesos_program(std::span<const std::string> words, const Command& master,
                                     const Command& agent) {
  for (std::size_t at = 0; at < std::min<std::size_t>(words.size(), 2); ++at) {
    std::string name = words[at].substr(words[at].rfind('/') + 1);
    std::span<const std::string> arguments = words.subspan(at + 1);
    const bool wrapper = name == "mesos-init-wrapper";
    if (wrapper && !arguments.empty()) {
      if (arguments.front() == "--help") return print_mesos_help();
      name = "mesos-" + arguments.front();
      arguments = arguments.subspan(1);
    }
    if (name == "mesos-master") {
      return run_mesos_daemon(MesosDaemon::Master, wrapper, arguments, master, agent);
    }
    if (name == "mesos-agent" || name == "mesos-slave") {
      return run_mesos_daemon(MesosDaemon::Agent, wrapper, arguments, agent, master);
    }
    if (wrapper) return bad_input("mesos-init-wrapper: expected master or slave");
  }
  if (asks_for_mesos_help(words)) return print_mesos_help();
  return std::nullopt;
}

}  // namespace meseta::cli
