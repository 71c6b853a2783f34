#include "harness/tasks/plain_command.hpp"

#include <algorithm>
#include <array>

#include "engine/resources/quantity.hpp"

namespace meseta::harness {

namespace {

void skip_blanks(std::string_view& text) {
  text.remove_prefix(std::min(text.find_first_not_of(" \t"), text.size()));
}

std::string_view take_shell_word(std::string_view& text) {
  skip_blanks(text);
  const std::string_view word = text.substr(0, text.find_first_of(" \t"));
  text.remove_prefix(word.size());
  skip_blanks(text);
  return word;
}

// Removes the first command from `line` and returns it, leaving the separator in `line`. Returns
// nothing if the command uses shell syntax that we do not interpret.
std::optional<std::string_view> take_shell_command(std::string_view& line) {
  char quote = 0;
  std::size_t end = 0;
  for (; end < line.size(); ++end) {
    const char next = line[end];
    const std::string_view rest = line.substr(end);
    if (quote != '\'' && (next == '`' || next == '\\' || rest.starts_with("$(")))
      return std::nullopt;
    if (quote != 0) {
      if (next == quote) quote = 0;
    } else if (next == '\'' || next == '"') {
      quote = next;
    } else if (next == ';' || next == '\n' || rest.starts_with("&&")) {
      break;
    } else if (std::string_view("&|()<#").find(next) != std::string_view::npos) {
      return std::nullopt;
    }
  }
  if (quote != 0) return std::nullopt;
  const std::string_view command = line.substr(0, end);
  line.remove_prefix(end);
  return command;
}

std::optional<Duration> sleep_span(std::string_view word) {
  constexpr std::array kUnits{seconds(1), minutes(1), hours(1), days(1)};
  if (word.empty()) return std::nullopt;
  Duration unit = seconds(1);
  if (const std::size_t suffix = std::string_view("smhd").find(word.back());
      suffix < kUnits.size()) {
    unit = kUnits[suffix];
    word.remove_suffix(1);
  }
  const Duration thousandth = unit / 1'000;
  const auto count = parse_quantity(word);
  if (!count || count->milli > PlainCommand::kRunTimeMax / thousandth) return std::nullopt;
  return thousandth * count->milli;
}

// Adds the running time and the exit code of one command to `to`. Returns false if they cannot be
// predicted.
bool add_shell_command(std::string_view program, std::string_view arguments, PlainCommand& to) {
  for (const std::string_view folder : {"/bin/", "/usr/bin/"}) {
    if (program.starts_with(folder)) program.remove_prefix(folder.size());
  }
  if (program == "true" || program == "false" || program == "echo") {
    to.exit_code = program == "false" ? 1 : 0;
    return true;
  }
  const std::string_view argument = take_shell_word(arguments);
  if (!arguments.empty()) return false;
  if (program == "exit") {
    if (argument.empty()) return true;
    const auto code = parse_quantity(argument);
    if (!code || !code->is_whole()) return false;
    to.exit_code = static_cast<int>(code->milli / 1'000 % 256);
    return true;
  }
  const auto span = program == "sleep" ? sleep_span(argument) : std::nullopt;
  if (!span) return false;
  to = {.run_time = to.run_time + *span, .exit_code = 0};
  return to.run_time <= PlainCommand::kRunTimeMax;
}

}  // namespace

std::optional<PlainCommand> read_plain_command(std::string_view line) {
  // With an empty command, the image's default program runs, and we cannot predict that.
  if (line.empty()) return std::nullopt;
  PlainCommand plain;
  bool skipped = false;
  while (!line.empty()) {
    auto command = take_shell_command(line);
    if (!command) return std::nullopt;
    const bool conditional = line.starts_with("&&");
    if (!line.empty()) line.remove_prefix(conditional ? 2 : 1);
    std::string_view program = take_shell_word(*command);
    if (program.empty()) continue;
    const bool last = program == "exec" || program == "exit";
    if (program == "exec") program = take_shell_word(*command);
    if (!skipped) {
      if (!add_shell_command(program, *command, plain)) return std::nullopt;
      if (last) break;
    }
    skipped = conditional && plain.exit_code != 0;
  }
  return plain;
}

}  // namespace meseta::harness
