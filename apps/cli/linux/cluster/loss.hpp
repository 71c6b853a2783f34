// A Loss describes what a command would destroy: data, or all instances of an application. Each
// command that can destroy something builds a Loss, and answer_to() decides by these rules whether
// the command continues, asks, or is refused:
//
//  1. A command that destroys nothing continues, unless its only purpose is to delete data.
//  2. With --yes, no command asks or is refused.
//  3. Without --yes, a command asks for confirmation if it runs at a terminal.
//  4. In a script, a command continues, because its command line requests the loss. It is
//     refused only if its help says that it needs a confirmation.
//  5. A command always lists the data of services, and the volumes that its command line does
//     not name, before it destroys them.
//
// This file does no I/O. loss_guard.hpp prints, asks and refuses.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "cli/flags/command_effects.hpp"

namespace meseta::cli {

struct Loss {
  // What the command does, as an imperative such as `Remove the machine node-1`. It is used in the
  // confirmation question.
  std::string action;
  // What happens to the listed items, such as `deletes for good`. The list is printed under the
  // heading "this FATE:".
  std::string consequence;
  // One line for each piece of data that is lost and that the command line does not name
  // explicitly.
  std::vector<std::string> data;
  // One line for each other item that is lost, such as running tasks. These lines are printed only
  // when the command asks or is refused.
  std::vector<std::string> other_items;
  // The reason why `data` and `other_items` may be incomplete, or empty if they are complete.
  std::string incomplete_reason;
  // Advice on how to keep the data, or empty if there is none. It is shown only while the user can
  // still cancel the command.
  std::string alternative;
  // Advice on how to recover the data after the command, or empty if the data cannot be recovered.
  std::string recovery_advice;
  // A flag that the command requires for this loss but that the user has not given. It is usually
  // empty. If it is set, the command needs a confirmation even in a script.
  std::string missing_flag;
};

struct Consent {
  bool has_yes_flag = false;  // True if the user gave --yes.
  bool at_terminal = false;
};

struct GuardAnswer {
  enum class Kind : std::uint8_t { Proceed, Ask, Refuse };

  Kind kind = Kind::Proceed;
  // The lines to print before `text`, without a final newline. It may be empty.
  std::string notice;
  std::string text;  // The confirmation question for Ask, or the error message for Refuse.
};

[[nodiscard]] GuardAnswer answer_to(const Loss& loss, Effect effect, Consent consent);

}  // namespace meseta::cli
