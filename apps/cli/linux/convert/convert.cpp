#include "cli/linux/convert/convert.hpp"

#include <filesystem>

#include "cli/flags/exit_status.hpp"
#include "cli/linux/convert/foreign_file.hpp"
#include "engine/base/try.hpp"
#include "model/reader/services_file.hpp"
#include "text/output_file.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

namespace {

Result<void> check_convert_flags(const Flags& flags) {
  if (const auto space = flags.get("namespace")) TRY(check_namespace(*space));
  const auto out = flags.get("out");
  if (!out) return {};
  std::error_code ignored;
  if (std::filesystem::equivalent(*out, flags.argument(), ignored)) {
    return refuse("--out: '" + *out + "' is the input file; expected another name");
  }
  if (std::filesystem::is_regular_file(*out, ignored) && !flags.has("force")) {
    return refuse("--out: '" + *out + "' exists; expected another name, or --force to replace it");
  }
  return check_file("--out", *out);
}

// Converts the file that the command line names, and returns the text for stdout: the services
// file, or a confirmation if it was written to --out.
Result<std::string> convert_from_flags(const Flags& flags) {
  TRY(check_convert_flags(flags));
  const std::string& path = flags.argument();
  const auto text = read_named_file(path == "-" ? "/dev/stdin" : path);
  TRY(text);
  const auto out = flags.get("out");
  convert::ForeignFile file = foreign_file(path, *text, out.value_or("-"));
  file.namespace_name = flags.get("namespace").value_or("");
  file.private_network = !flags.has("no-private-network");
  const auto conversion = convert::convert_file(file);
  TRY(conversion);
  for (const std::string& one : conversion->problems) complain("will not work: " + one);
  for (const std::string& note : conversion->notes) complain(note);
  if (!out) return conversion->text;
  TRY(write_file(*out, conversion->text));
  return "Wrote " + *out + ".\n";
}

int run_convert(const Flags& flags) {
  const auto text = convert_from_flags(flags);
  return text ? print_out(*text, Met) : bad_input(without_controls(text.error().message));
}

}  // namespace

Command convert_command() {
  static const CommandLine kLine{
      .command = "convert",
      .argument = "FILE",
      .summary = "Turn a Compose file or Marathon apps into a services file.",
      .about =
          "Notes on settings that are left out or behave differently go to stderr. `-` means "
          "standard input. Variables in a Compose file are taken from the environment and from "
          ".env. Override files, COMPOSE_FILE, `include` and `extends` need Docker Compose.",
      .flags = {{.name = "out",
                 .value = "FILE",
                 .help = "Services file to write.",
                 .standard = "standard output"},
                {.name = "force", .help = "Replace the output file if it exists."},
                {.name = "no-private-network",
                 .help = "Use agent ports and `uses` instead of service names, for agents that do "
                         "not run as root."},
                {.name = "namespace",
                 .value = "NAME",
                 .help = "Namespace of the services.",
                 .standard = "the name of the project or group"}}};
  return {Purpose::Services, &kLine, run_convert};
}

}  // namespace meseta::cli
