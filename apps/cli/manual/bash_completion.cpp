#include "cli/manual/bash_completion.hpp"

#include "cli/flags/help_text.hpp"
#include "cli/manual/candidates.hpp"

namespace meseta::cli {

namespace {

// The fixed part of the script, which does not depend on the bash-completion package. It treats `=`
// specially, because bash splits `--flag=value` into three words.
constexpr const char* kBashFunction = R"(
_meseta() {
  local word=${COMP_WORDS[COMP_CWORD]} before=${COMP_WORDS[COMP_CWORD - 1]} flags='' offer=''
  local -A values=()
  if [[ $word == = ]]; then
    word=''
  elif [[ $before == = ]]; then
    before=${COMP_WORDS[COMP_CWORD - 2]}
  fi
  if ((COMP_CWORD == 1)); then
    _meseta_table ''
  elif ((COMP_CWORD == 2)) || ! _meseta_table "${COMP_WORDS[1]} ${COMP_WORDS[2]}"; then
    _meseta_table "${COMP_WORDS[1]}"
  fi
  if [[ $before == -* && -n ${values[$before]+set} ]]; then
    offer=${values[$before]}
  elif [[ $word == -* ]]; then
    offer=$flags
  fi
  COMPREPLY=()
  case $offer in
    FILES) compopt -o default ;;
    FOLDERS) compopt -o dirnames ;;
    *) mapfile -t COMPREPLY < <(compgen -W "$offer" -- "$word") ;;
  esac
}

complete -F _meseta meseta
)";

std::string bash_candidates(const Candidates& candidates) {
  if (candidates.kind == Candidates::Kind::Files) return "FILES";
  if (candidates.kind == Candidates::Kind::Folders) return "FOLDERS";
  return "'" + candidates.words + "'";
}

std::string bash_case(const CommandLine& line, std::span<const Command> commands) {
  std::string flags;
  std::string values;
  for (const Flag& flag : flags_with_help(line)) {
    for (const std::string& spelling : spellings_of(flag)) {
      flags += " " + spelling;
      if (!needs_value(flag)) continue;
      values += " [" + spelling + "]=" + bash_candidates(value_candidates(flag.value));
    }
  }
  return "    '" + line.command +
         "')\n      offer=" + bash_candidates(argument_candidates(line, commands)) +
         "\n      flags='" + flags + "'\n      values=(" + values + ")\n      ;;\n";
}

}  // namespace

std::string bash_completion(std::span<const Command> commands) {
  std::string script =
      "# Completion of meseta for bash, from `meseta completion bash`.\n\n"
      "# Sets what to offer as the argument of a subcommand, its flags, and their values.\n"
      "_meseta_table() {\n  case $1 in\n    '') flags='--help --version' offer=" +
      bash_candidates(command_candidates(commands)) + " ;;\n";
  for (const Command& command : commands) script += bash_case(*command.line, commands);
  return script + "    *) return 1 ;;\n  esac\n}\n" + kBashFunction;
}

}  // namespace meseta::cli
