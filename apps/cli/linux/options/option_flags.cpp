#include "cli/linux/options/option_flags.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "cli/flags/flag_text.hpp"
#include "cli/flags/json_flag.hpp"
#include "engine/base/try.hpp"
#include "model/scenario/forms.hpp"
#include "text/numbers.hpp"

namespace meseta::cli {

namespace {

std::string name_in_mesos(std::string name) {
  std::replace(name.begin(), name.end(), '-', '_');
  return name;
}

// Formats a duration in the short form used in help and error messages, such as `7d` or `15s`.
std::string short_duration(Duration span) {
  const bool in_days = span.ns != 0 && span % days(1) == Duration{};
  return in_days ? std::to_string(span / days(1)) + "d" : print_duration(span.ns);
}

// Formats a duration as Mesos does, such as `10mins`.
std::string mesos_text(Duration span) {
  constexpr std::array<NamedUnit, 8> kUnits{{{days(7).ns, "weeks"},
                                             {days(1).ns, "days"},
                                             {hours(1).ns, "hrs"},
                                             {minutes(1).ns, "mins"},
                                             {seconds(1).ns, "secs"},
                                             {1'000'000, "ms"},
                                             {1'000, "us"},
                                             {1, "ns"}}};
  return span.ns == 0 ? "0secs" : exact_text(magnitude(span.ns), kUnits);
}

std::string range_text(Span span) {
  return short_duration(span.min) + " to " + short_duration(span.max);
}

std::string show_optional(const std::optional<Duration>& span) {
  return span ? mesos_text(*span) : "";
}

// Returns a duration flag. T is Duration or std::optional<Duration>.
template <class T>
OptionFlag any_duration_flag(Flag flag, Field<T> field, Span span) {
  flag.value = kDuration;
  flag.range = range_text(span);
  const auto read = [name = "--" + flag.name, range = flag.range, field, span](
                        const std::string& text, Daemon::Options& to) -> Result<void> {
    const auto ns = parse_duration(text);
    if (!ns || Duration{*ns} < span.min || Duration{*ns} > span.max) {
      return invalid_value(name, text, "a duration from " + range);
    }
    field(to) = Duration{*ns};
    return {};
  };
  return parsed_flag(std::move(flag), read,
                     [field](Daemon::Options options) { return show_optional(field(options)); });
}

}  // namespace

OptionFlag parsed_flag(Flag flag,
                       std::function<Result<void>(const std::string&, Daemon::Options&)> parse,
                       std::function<std::string(Daemon::Options)> show) {
  const auto read = [name = flag.name, parse = std::move(parse)](
                        const std::string& given, Daemon::Options& to) -> Result<void> {
    const auto text = flag_text(name, given);
    return text ? parse(*text, to) : std::unexpected(text.error());
  };
  return {std::move(flag), read, std::move(show)};
}

OptionFlag duration_flag(std::string name, std::string help, Field<Duration> field, Span span) {
  return any_duration_flag({.name = std::move(name), .help = std::move(help)}, field, span);
}

OptionFlag duration_flag(std::string name, std::string help, Field<std::optional<Duration>> field,
                         Span span, std::string default_text) {
  return any_duration_flag(
      {.name = std::move(name), .help = std::move(help), .standard = std::move(default_text)},
      field, span);
}

OptionFlag count_flag(std::string name, std::string help, Field<std::uint32_t> field, Range range) {
  const auto read = [flag = "--" + name, field, range](const std::string& text,
                                                       Daemon::Options& to) -> Result<void> {
    const auto value = parse_number(flag, text, range.min, range.max);
    TRY(value);
    field(to) = static_cast<std::uint32_t>(*value);
    return {};
  };
  return parsed_flag({.name = std::move(name),
                      .value = "N",
                      .help = std::move(help),
                      .range = std::to_string(range.min) + " to " + std::to_string(range.max)},
                     read,
                     [field](Daemon::Options options) { return std::to_string(field(options)); });
}

std::optional<std::uint64_t> parse_bytes(const std::string& text, std::uint64_t max) {
  const std::size_t end = std::min(text.find_first_not_of("0123456789"), text.size());
  const auto number = parse_number("", text.substr(0, end));
  const std::string name = end == text.size() ? "B" : text.substr(end);
  for (const auto& [size, unit] : kByteUnits) {
    if (number && name == unit && *number <= max / size) return *number * size;
  }
  return std::nullopt;
}

OptionFlag bytes_flag(std::string name, std::string help, Field<std::int64_t> field, Range range) {
  const std::string bounds =
      exact_text(range.min, kByteUnits) + " to " + exact_text(range.max, kByteUnits);
  const auto read = [flag = "--" + name, field, range, bounds](
                        const std::string& text, Daemon::Options& to) -> Result<void> {
    const auto value = parse_bytes(text, range.max);
    if (!value || *value < range.min) {
      return invalid_value(flag, text, "a size from " + bounds + ", such as 32MB");
    }
    field(to) = static_cast<std::int64_t>(*value);
    return {};
  };
  return parsed_flag({.name = std::move(name),
                      .value = std::string(kBytes),
                      .help = std::move(help),
                      .range = bounds},
                     read, [field](Daemon::Options options) {
                       return exact_text(magnitude(field(options)), kByteUnits);
                     });
}

OptionFlag bool_flag(std::string name, std::string help, Field<bool> field) {
  const auto read = [flag = "--" + name, field](const std::string& text,
                                                Daemon::Options& to) -> Result<void> {
    if (text != "true" && text != "false") return invalid_value(flag, text, "true or false");
    field(to) = text == "true";
    return {};
  };
  return parsed_flag(
      {.name = std::move(name), .value = std::string(kBool), .help = std::move(help)}, read,
      [field](Daemon::Options options) { return field(options) ? "true" : "false"; });
}

OptionFlag text_flag(Flag flag, Field<std::string> field) {
  constexpr std::size_t kTextMax = 4'096;
  const auto read = [name = "--" + flag.name, field](const std::string& text,
                                                     Daemon::Options& to) -> Result<void> {
    if (text.empty() || !is_line(text, kTextMax)) {
      return invalid_value(name, text, "one line of 1 to 4096 bytes");
    }
    field(to) = text;
    return {};
  };
  return parsed_flag(std::move(flag), read,
                     [field](Daemon::Options options) { return field(options); });
}

OptionFlags in_group(const std::string& heading, OptionFlags table) {
  for (OptionFlag& option : table) option.flag.group = heading;
  return table;
}

OptionFlags joined(std::initializer_list<OptionFlags> tables) {
  OptionFlags all;
  for (const OptionFlags& table : tables) all.insert(all.end(), table.begin(), table.end());
  return all;
}

CommandLine with_options(CommandLine line, const OptionFlags& table,
                         const Daemon::Options& defaults) {
  for (const OptionFlag& option : table) {
    Flag flag = option.flag;
    const std::string value = option.show(defaults);
    const auto ns = flag.value == kDuration ? parse_duration(value) : std::nullopt;
    if (!value.empty()) flag.standard = ns ? short_duration(Duration{*ns}) : value;
    line.flags.push_back(std::move(flag));
  }
  return line;
}

Result<void> read_options(const Flags& flags, const OptionFlags& table, Daemon::Options& to) {
  for (const OptionFlag& option : table) {
    const std::string& name = option.flag.name;
    const auto given = flags.get(name);
    if (given) {
      TRY(option.read(*given, to));
    }
    std::string shown = given && !option.has_secret ? *given : option.show(to);
    // Hide JSON that may contain secrets. The key "secret" appears in secret volumes and
    // credentials, and "config" holds the registry login for an image.
    for (const char* const key : {"\"secret\"", "\"config\""}) {
      if (option.flag.value == kJson && shown.find(key) != std::string::npos) shown.clear();
    }
    to.flags[name_in_mesos(name)] = std::move(shown);
  }
  return {};
}

void show_other_flags(const CommandLine& line, const Flags& flags, Daemon::Options& to) {
  for (const Flag& flag : line.flags) {
    const std::string key = name_in_mesos(flag.name);
    if (to.flags.contains(key)) continue;
    if (flag.value.empty()) {
      to.flags[key] = flags.has(flag.name) ? "true" : "false";
      continue;
    }
    std::string value = flags.get(flag.name).value_or(flag.value == kBool ? flag.standard : "");
    if (flag.value == kJson) value = file_of_json_flag(value);
    if (!value.empty()) to.flags[key] = std::move(value);
  }
  const auto frameworks = to.flags.find("authenticate_frameworks");
  if (frameworks != to.flags.end()) to.flags["authenticate_http_frameworks"] = frameworks->second;
}

}  // namespace meseta::cli
