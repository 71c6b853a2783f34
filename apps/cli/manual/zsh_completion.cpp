#include "cli/manual/zsh_completion.hpp"

#include <string_view>

#include "cli/manual/candidates.hpp"
#include "cli/manual/command_list.hpp"

namespace meseta::cli {

namespace {

// The fixed part of the script. Its last line makes the script work both when zsh loads it from a
// folder in fpath and when the user runs it with `source`.
constexpr const char* kZshFunction = R"(
_meseta() {
  local -a specs
  if ((CURRENT == 2)); then
    _meseta_table ''
    _describe subcommand specs
    return
  fi
  local -i length=2
  if ((CURRENT == 3)) || ! _meseta_table "$words[2] $words[3]"; then
    _meseta_table "$words[2]" || return
    length=1
  fi
  shift $length words
  ((CURRENT -= length))
  _arguments -S : $specs
}

if [[ $funcstack[1] == _meseta ]]; then _meseta "$@"; else compdef _meseta meseta; fi
)";

// Escapes the characters that would end a description in zsh's `_arguments`.
std::string zsh_escaped(const std::string& text) {
  std::string escaped;
  for (const char c : text) {
    if (std::string_view("[]:\\").find(c) != std::string_view::npos) escaped += '\\';
    escaped += c;
  }
  return escaped;
}

std::string zsh_element(const std::string& text) {
  std::string element = "      '";
  for (const char c : text) element += c == '\'' ? "'\\''" : std::string(1, c);
  return element + "'\n";
}

// Returns the part of an `_arguments` specification that completes a value, such as `:FILE:_files`.
std::string zsh_value(const std::string& name, const Candidates& candidates) {
  const std::string message = ":" + zsh_escaped(name) + ":";
  if (candidates.kind == Candidates::Kind::Files) return message + "_files";
  if (candidates.kind == Candidates::Kind::Folders) return message + "_files -/";
  if (!candidates.words.empty()) return message + "(" + candidates.words + ")";
  // Use _guard, because with a plain message zsh would not complete a flag at the position of an
  // argument.
  return message + R"(_guard "^-*" ")" + zsh_escaped(name) + "\"";
}

std::string zsh_case(const CommandLine& line, std::span<const Command> commands) {
  std::string specs;
  for (const Flag& flag : flags_with_help(line)) {
    for (const std::string& spelling : spellings_of(flag)) {
      std::string spec = (flag.repeatable ? "*" : "") + spelling;
      if (needs_value(flag) && spelling.starts_with("--")) spec += "=";
      spec += "[" + zsh_escaped(flag.help) + "]";
      if (needs_value(flag)) spec += zsh_value(flag.value, value_candidates(flag.value));
      specs += zsh_element(spec);
    }
  }
  const Candidates argument = argument_candidates(line, commands);
  if (!line.argument.empty() || !argument.words.empty()) {
    specs += zsh_element(zsh_value(line.argument.empty() ? "subcommand" : line.argument, argument));
  }
  return "    '" + line.command + "') specs=(\n" + specs + "    ) ;;\n";
}

}  // namespace

std::string zsh_completion(std::span<const Command> commands) {
  std::string script =
      "#compdef meseta\n# Completion of meseta for zsh, from `meseta completion zsh`.\n\n"
      "_meseta_table() {\n  case $1 in\n    '') specs=(\n";
  for (const HelpGroup& group : by_purpose(commands)) {
    for (const HelpEntry& entry : group.entries)
      script += zsh_element(entry.name + ":" + entry.text);
  }
  script += "    ) ;;\n";
  for (const Command& command : commands) script += zsh_case(*command.line, commands);
  return script + "    *) return 1 ;;\n  esac\n}\n" + kZshFunction;
}

}  // namespace meseta::cli
