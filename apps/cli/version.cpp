#include "cli/commands.hpp"
#include "cli/flags/exit_status.hpp"
#include "engine/event/history.hpp"

#ifndef MESETA_VERSION
#define MESETA_VERSION "unknown"
#endif

namespace meseta::cli {

// Returns the Git commit from which the program was built. tools/cmake/MesetaBuildInfo.cmake
// generates the definition.
const char* source_commit();

namespace {

// Prints the version. Other programs parse the first line, so the commit is on a separate line.
int version(const Flags&) {
  return print_out("meseta " MESETA_VERSION ", history format " + std::to_string(kEncoding) +
                       "\ncommit " + source_commit() + "\n",
                   Met);
}

}  // namespace

Command version_command() {
  static const CommandLine kLine{
      .command = "version",
      .summary = "Print the program's version, history format and commit.",
      .about =
          "The commit is `unknown` if the source was neither a clone nor made by `git archive`. It "
          "is followed by `modified` if tracked files in the clone were changed."};
  return {Purpose::Help, &kLine, version};
}

}  // namespace meseta::cli
