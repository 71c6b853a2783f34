// `meseta manual` writes the man pages, or with --markdown the command reference.
#include "cli/commands.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/manual/command_reference.hpp"
#include "cli/manual/man_pages.hpp"
#include "text/output_file.hpp"

namespace meseta::cli {

namespace {

int write_manual(const Flags& flags) {
  const std::string& folder = flags.argument();
  if (const auto created = make_folder(folder); !created) return bad_input(created.error().message);
  if (flags.has("markdown")) {
    const auto written = write_file(folder + "/commands.md", command_reference(commands()));
    return written ? Met : bad_input(written.error().message);
  }
  for (const ManPage& page : man_pages(commands(), MESETA_VERSION)) {
    const auto written = write_file(folder + "/" + page.file, page.text);
    if (!written) return bad_input(written.error().message);
  }
  return Met;
}

}  // namespace

Command manual_command() {
  static const CommandLine kLine{
      .command = "manual",
      .argument = "DIR",
      .summary = "Write the man pages into a folder.",
      .about = "An installation already includes them: try `man meseta`.",
      .flags = {
          {.name = "markdown", .help = "Write a single Markdown page, commands.md, instead."}}};
  return {Purpose::Help, &kLine, write_manual};
}

}  // namespace meseta::cli
