// A Loss is what a command would end: data, or all instances of an application. Each command that
// can do so describes its loss, and answer_to() decides for all of them what happens next.
//
//  1. A command that loses nothing goes on, unless its only purpose is to end data.
//  2. With --yes, no command asks or refuses.
//  3. Otherwise a command asks at a terminal.
//  4. In a script, a command goes on, because its command line asks for the loss. It is refused
//     only if its help says that it needs a confirmation.
//  5. No command ends data of a service, or a volume that its command line does not name, without
//     listing them.
//
// This file does no I/O. loss_guard.hpp prints, asks and refuses.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "cli/flags/command_effects.hpp"

namespace meseta::cli {

struct Loss {
  // What the command does, in the imperative: `Remove the machine node-1`.
  std::string action;
  // What becomes of the listed things. It completes "this ...", as in `deletes for good`.
  std::string fate;
  // One line for each piece of data that the command line does not name itself.
  std::vector<std::string> data;
  // One line for each other thing that ends. A script that goes on is not told about these.
  std::vector<std::string> evident;
  // Why the lists may be incomplete. Empty if they are complete.
  std::string doubt;
  // How to keep the data. It is shown only while the user can still stop. May be empty.
  std::string alternative;
  // How to get the data back after the command. Empty if there is no way.
  std::string way_back;
  // A flag that the command's help demands for this loss, and that is missing. Usually empty.
  std::string missing_flag;
};

struct Consent {
  bool says_yes = false;  // True if the command has --yes.
  bool at_terminal = false;
};

struct GuardAnswer {
  enum class Kind : std::uint8_t { GoOn, Ask, Refuse };

  Kind kind = Kind::GoOn;
  std::string notice;  // The lines to show first, without a last newline. May be empty.
  std::string text;    // The question or the refusal.
};

[[nodiscard]] GuardAnswer answer_to(const Loss& loss, Effect effect, Consent consent);

}  // namespace meseta::cli
