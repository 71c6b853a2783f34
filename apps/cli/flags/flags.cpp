#include "cli/flags/flags.hpp"

#include <algorithm>
#include <boost/program_options.hpp>

#include "cli/flags/exit_status.hpp"
#include "cli/flags/mesos_names.hpp"
#include "engine/base/closest.hpp"
#include "engine/base/number_text.hpp"
#include "engine/base/try.hpp"

namespace meseta::cli {

namespace po = boost::program_options;

namespace {

constexpr const char* kArgument = "argument";  // The hidden option for positional arguments.

po::options_description parser_options(const CommandLine& line) {
  po::options_description flags;
  for (const Flag& flag : line.flags) {
    const std::string name = flag.name + (flag.letter.empty() ? "" : "," + flag.letter);
    if (flag.value.empty()) {
      flags.add_options()(name.c_str(), "");
    } else if (flag.repeatable) {
      flags.add_options()(name.c_str(), po::value<std::vector<std::string>>()->composing());
    } else {
      flags.add_options()(name.c_str(), po::value<std::string>());
    }
  }
  flags.add_options()("help,h", "");
  flags.add_options()(kArgument, po::value<std::vector<std::string>>());
  return flags;
}

// If `name` is `no-X`, returns the flag X. Returns null if there is no such flag, or if X takes a
// value that is not boolean.
const Flag* negated_flag(const CommandLine& line, const std::string& name) {
  if (!name.starts_with("no-") && !name.starts_with("no_")) return nullptr;
  const Flag* const flag = line.find(name.substr(3));
  return flag != nullptr && (flag->value.empty() || flag->value == kBool) ? flag : nullptr;
}

// Rewrites the arguments into the form that Boost's parser expects: names use `-`, aliases are
// replaced by the main name, and each boolean flag has an explicit value. A flag that takes no
// value and is set to false is not returned, but added to `declined`.
std::vector<std::string> normalized(const CommandLine& line, std::span<const std::string> arguments,
                                    std::vector<const Flag*>& declined) {
  std::vector<std::string> rewritten;
  for (std::size_t i = 0; i < arguments.size(); ++i) {
    const std::string& argument = arguments[i];
    if (argument == "--") {
      rewritten.insert(rewritten.end(), arguments.begin() + static_cast<std::ptrdiff_t>(i),
                       arguments.end());
      break;
    }
    const std::size_t end = std::min(argument.find('='), argument.size());
    const std::string name = argument.starts_with("--") ? argument.substr(2, end - 2) : "";
    std::string value = argument.substr(end);
    const Flag* flag = line.find(name);
    if (flag == nullptr && value.empty()) {
      flag = negated_flag(line, name);
      value = "=false";
    } else if (flag != nullptr && flag->value == kBool && value.empty()) {
      const std::string next = i + 1 < arguments.size() ? arguments[i + 1] : "";
      if (next != "true" && next != "false") value = "=true";
    }
    if (flag == nullptr) {
      rewritten.push_back(argument);
    } else if (flag->value.empty() && value == "=false") {
      declined.push_back(flag);
    } else {
      rewritten.push_back("--" + flag->name +
                          (flag->value.empty() && value == "=true" ? "" : value));
    }
  }
  return rewritten;
}

// The last flag in one argument, such as `--seed`, `--seed=1`, `-n`, `-nshop` or `-it`.
struct WrittenFlag {
  const Flag* flag = nullptr;  // Null if the argument is not a flag of the subcommand.
  bool has_value = false;      // True if the argument itself contains the value.
};

// Returns the last flag in `argument`. Several short flags count only if each letter is known.
WrittenFlag flag_in(const CommandLine& line, const std::string& argument) {
  if (argument.starts_with("--")) {
    const std::size_t equals = argument.find('=');
    const std::string name = argument.substr(0, equals).substr(2);
    const Flag* const flag = line.find(name);
    return {.flag = flag != nullptr ? flag : negated_flag(line, name),
            .has_value = equals != std::string::npos};
  }
  if (!argument.starts_with('-')) return {};
  const Flag* last = nullptr;
  for (const char letter : argument.substr(1)) {
    if (last != nullptr && !last->value.empty()) return {.flag = last, .has_value = true};
    const auto found = std::find_if(line.flags.begin(), line.flags.end(), [&](const Flag& flag) {
      return flag.letter == std::string(1, letter);
    });
    if (found == line.flags.end()) return {};
    last = &*found;
  }
  return {.flag = last};
}

std::string missing_value(const std::string& name, const std::string& placeholder) {
  return name + ": missing value; expected " + name + " " + placeholder;
}

// Returns an error if a flag that needs a value is followed by another flag or by `--`. Boost's
// parser would take the next argument as the value, so `--role $UNSET --dry-run` would not be a dry
// run.
Result<void> check_values_are_given(CommandLine line, std::span<const std::string> arguments) {
  line.flags.push_back({.name = "help", .letter = "h"});
  for (std::size_t i = 0; i + 1 < arguments.size() && arguments[i] != "--"; ++i) {
    const auto [flag, has_value] = flag_in(line, arguments[i]);
    if (flag == nullptr || has_value || flag->value.empty() || flag->value == kBool) continue;
    if (arguments[i + 1] == "--" || flag_in(line, arguments[i + 1]).flag != nullptr)
      return refuse(missing_value("--" + flag->name, flag->value));
  }
  return {};
}

std::string see_help(const CommandLine& line) { return "see `meseta help " + line.command + "`"; }

// Returns the error message for an unknown flag. `option` may include a value, as in `--zk=host`.
std::string unknown_flag(const CommandLine& line, const std::string& option) {
  const std::string name = option.substr(0, option.find('='));
  std::string plain = name.substr(std::min(name.size(), std::size_t{2}));
  const std::string near = line.nearest(plain);
  std::replace(plain.begin(), plain.end(), '_', '-');
  const std::string why = line.configurable ? mesos_advice(plain) : "";
  if (!why.empty()) return name + ": " + why;
  return "unknown flag " + name + "; " +
         (near.empty() ? see_help(line) : "did you mean --" + near + "?");
}

std::string syntax_error(const CommandLine& line, const po::invalid_command_line_syntax& error) {
  const std::string name = error.get_option_name();
  if (error.kind() == po::invalid_syntax::missing_parameter) {
    const Flag* const flag = line.find(name.substr(name.find_first_not_of('-')));
    return missing_value(name, flag == nullptr ? "VALUE" : flag->value);
  }
  if (error.kind() == po::invalid_syntax::extra_parameter) return name + " takes no value";
  return std::string(error.what()) + "; " + see_help(line);
}

// Returns an error if a positional argument, --framework or --state-dir is empty. An empty value
// usually comes from an unset shell variable, and must not be taken to mean "all", "any" or the
// default folder.
Result<void> check_not_empty(const CommandLine& line, const Flags& flags,
                             std::span<const std::string> names) {
  const std::string hint = " is empty; is a shell variable unset?";
  if (std::count(names.begin(), names.end(), "") > 0) return refuse(line.argument + hint);
  for (const std::string name : {"framework", "state-dir"}) {
    if (flags.get(name) == "") return refuse("--" + name + hint);
  }
  return {};
}

std::string repeated_error(const std::string& name) { return name + " is given more than once"; }

// If the subcommand accepts an optional command after `--`, removes that command from `positionals`
// and returns it. Returns an empty list if there is no command.
Result<std::vector<std::string>> split_command(const CommandLine& line,
                                               std::span<const std::string> arguments,
                                               std::vector<std::string>& positionals) {
  const auto dashes = std::find(arguments.begin(), arguments.end(), "--");
  if (!line.may_take_command || dashes == arguments.end()) return {};
  // If no command follows, `--` only marks the end of the flags, for example before an argument
  // that begins with a dash.
  if (positionals.size() < 2) {
    if (arguments.back() == "--") complain("warning: no COMMAND follows `--`, so none is run");
    return {};
  }
  std::vector<std::string> command(dashes + 1, arguments.end());
  if (command.empty() || command.front().empty()) return refuse("missing COMMAND after `--`");
  if (positionals.size() < command.size()) return {};
  positionals.resize(positionals.size() - command.size());
  return command;
}

std::string unexpected_argument(const CommandLine& line, const std::string& extra,
                                std::size_t most) {
  // A URL may contain a password, so the message shows only its scheme.
  const std::size_t url = extra.find("://");
  return "unexpected argument '" +
         (url == std::string::npos ? extra : extra.substr(0, url) + "://...") + "'; expected " +
         (most == 0 ? "only flags" : (most == 1 ? "one " : "") + line.argument) +
         (line.may_take_command ? ", and `--` before a command" : "");
}

}  // namespace

std::string CommandLine::nearest(std::string name) const {
  std::replace(name.begin(), name.end(), '_', '-');
  std::vector<std::string> names;
  for (const Flag& flag : flags) {
    names.push_back(flag.name);
    if (!flag.alias.empty()) names.push_back(flag.alias);
  }
  return std::string(closest(name, names));
}

const Flag* CommandLine::find(std::string name) const {
  std::replace(name.begin(), name.end(), '_', '-');
  for (const std::string& known_as : {name, present_name(name)}) {
    const auto known = std::find_if(flags.begin(), flags.end(), [&](const Flag& flag) {
      return flag.name == known_as || (!flag.alias.empty() && flag.alias == known_as);
    });
    if (known != flags.end()) return &*known;
  }
  return nullptr;
}

bool Flags::has(const std::string& name) const {
  const auto found = given_.find(name);
  return found != given_.end() && !found->second.negated;
}

std::optional<std::string> Flags::get(const std::string& name) const {
  const auto found = given_.find(name);
  if (found == given_.end()) return std::nullopt;
  if (found->second.negated) return "false";
  if (found->second.values.empty()) return std::nullopt;
  return found->second.values.front();
}

std::vector<std::string> Flags::all(const std::string& name) const {
  const auto found = given_.find(name);
  return found == given_.end() ? std::vector<std::string>{} : found->second.values;
}

Result<void> Flags::add(const Flag& flag, const std::string& value, const std::string& place) {
  if (given_.contains(flag.name)) return {};
  if (flag.value.empty() && value != "true" && value != "false") {
    return invalid_value(place + ": --" + flag.name, value, "true or false");
  }
  Given given{.place = place};
  if (flag.value.empty()) {
    given.negated = value == "false";
  } else {
    given.values.push_back(value);
  }
  given_.emplace(flag.name, std::move(given));
  return {};
}

std::string Flags::source(const std::string& name) const {
  const auto found = given_.find(name);
  return found == given_.end() ? "" : found->second.place;
}

std::string Flags::placed(const std::string& error) const {
  if (!error.starts_with("--")) return error;
  const std::size_t end = error.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-");
  const std::string place = source(error.substr(2, end == std::string::npos ? end : end - 2));
  return place.empty() ? error : place + ": " + error;
}

Result<Flags> parse_flags(const CommandLine& line, std::span<const std::string> arguments) {
  TRY(check_values_are_given(line, arguments));
  const po::options_description options = parser_options(line);
  po::positional_options_description positional;
  positional.add(kArgument, -1);
  Flags flags;
  std::vector<const Flag*> declined;
  try {
    namespace style = po::command_line_style;
    const auto parsed =
        po::command_line_parser(normalized(line, arguments, declined))
            .options(options)
            .positional(positional)
            .style(style::allow_long | style::long_allow_adjacent | style::long_allow_next |
                   style::allow_short | style::allow_dash_for_short | style::short_allow_next |
                   (line.takes_command ? style::allow_sticky : 0))
            .run();
    po::variables_map checked;  // po::store() throws if a flag is given twice.
    po::store(parsed, checked);
    for (const auto& option : parsed.options) {
      auto& values = flags.given_[option.string_key].values;
      values.insert(values.end(), option.value.begin(), option.value.end());
    }
  } catch (const po::unknown_option& error) {
    return refuse(unknown_flag(line, error.get_option_name()));
  } catch (const po::invalid_command_line_syntax& error) {
    return refuse(syntax_error(line, error));
  } catch (const po::multiple_occurrences& error) {
    return refuse(repeated_error(error.get_option_name()));
  } catch (const po::error& error) {
    return refuse(std::string(error.what()) + "; " + see_help(line));
  }
  for (const Flag* const flag : declined) {
    if (flags.has(flag->name)) return refuse(repeated_error("--" + flag->name));
    flags.given_[flag->name].negated = true;
  }
  std::vector<std::string> positionals = flags.all(kArgument);
  flags.given_.erase(kArgument);
  if (flags.has("help")) return flags;
  auto command = split_command(line, arguments, positionals);
  TRY(command);
  flags.command_ = *std::move(command);
  const std::size_t most =
      line.argument.empty() ? 0 : 1 + std::count(line.argument.begin(), line.argument.end(), ' ');
  const bool many = line.argument.ends_with("FILE...");
  if (line.takes_command) {
    if (positionals.size() <= most) {
      return refuse("missing COMMAND; expected `meseta " + line.command + " " + line.argument +
                    " -- COMMAND`");
    }
    flags.command_.assign(positionals.begin() + static_cast<std::ptrdiff_t>(most),
                          positionals.end());
  } else if (positionals.size() > most && !many) {
    return refuse(unexpected_argument(line, positionals[most], most));
  }
  if (positionals.size() < most && !line.argument_optional) {
    return refuse("missing " + line.argument + "; expected `meseta " + line.command + " " +
                  line.argument + "`");
  }
  TRY(check_not_empty(line, flags,
                      {positionals.data(), line.takes_command ? most : positionals.size()}));
  if (most > 1 || (many && !positionals.empty()))
    flags.command_.assign(positionals.begin() + 1, positionals.end());
  if (!positionals.empty()) flags.argument_ = positionals.front();
  return flags;
}

Result<Duration> duration_in(const Flags& flags, const std::string& name,
                             const std::string& default_value, const DurationBounds& bounds) {
  const std::string text = flags.get(name).value_or(default_value);
  const auto ns = parse_duration(text);
  if (ns && parse_duration(bounds.min) <= ns && ns <= parse_duration(bounds.max))
    return Duration{*ns};
  return invalid_value(
      flags.placed("--" + name), text,
      "a duration from " + bounds.min + " to " + bounds.max + ", with a unit such as s or m");
}

}  // namespace meseta::cli
