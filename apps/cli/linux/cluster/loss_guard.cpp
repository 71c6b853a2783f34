#include "cli/linux/cluster/loss_guard.hpp"

#include <unistd.h>

#include <iostream>

#include "cli/flags/exit_status.hpp"
#include "engine/base/check.hpp"
#include "engine/resources/text_cursor.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

namespace {

Effect guarded_effect(std::string_view command) {
  const Effect effect = effect_of(command).value_or(Effect::Harmless);
  CHECK(effect >= Effect::Ends);
  return effect;
}

// Returns true if a user can see and answer a question: this process is in the foreground of the
// terminal on stdin, and stderr is a terminal.
bool can_ask() { return tcgetpgrp(STDIN_FILENO) == getpgrp() && isatty(STDERR_FILENO) != 0; }

bool ask_confirmation(const std::string& question) {
  std::cerr << without_controls(question) << " [y/N] ";
  std::string answer;
  std::getline(std::cin, answer);
  return equals_ignoring_case(answer, "y") || equals_ignoring_case(answer, "yes");
}

}  // namespace

Flag yes_flag(std::string_view command) {
  return {
      .name = "yes",
      .help = guarded_effect(command) == Effect::Destroys
                  ? "Do not ask for confirmation. Required when standard input is not a terminal."
                  : "Do not ask for confirmation at a terminal.",
      .letter = "y"};
}

Result<void> guard_loss(std::string_view command, const Flags& flags, const Loss& loss) {
  const GuardAnswer answer = answer_to(
      loss, guarded_effect(command), {.has_yes_flag = flags.has("yes"), .at_terminal = can_ask()});
  if (!answer.notice.empty()) complain(answer.notice);
  if (answer.kind == GuardAnswer::Kind::Refuse) return refuse(answer.text);
  if (answer.kind == GuardAnswer::Kind::Ask && !ask_confirmation(answer.text))
    return refuse("nothing was changed");
  return {};
}

}  // namespace meseta::cli
