#include "cli/linux/convert/convert.hpp"

#include <unistd.h>

#include <filesystem>

#include "cli/flags/exit_status.hpp"
#include "engine/base/try.hpp"
#include "model/convert/conversion.hpp"
#include "model/reader/services_file.hpp"
#include "text/output_file.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

namespace {

std::string folder_around(const std::string& path) {
  std::error_code ignored;
  return std::filesystem::absolute(path, ignored).lexically_normal().parent_path();
}

Result<void> check_convert_flags(const Flags& flags) {
  if (const auto space = flags.get("namespace")) TRY(check_namespace(*space));
  const auto out = flags.get("out");
  if (!out) return {};
  std::error_code ignored;
  if (std::filesystem::equivalent(*out, flags.argument(), ignored)) {
    return refuse("--out: '" + *out + "' is the file to read; expected another name");
  }
  if (std::filesystem::is_regular_file(*out, ignored) && !flags.has("force")) {
    return refuse("--out: '" + *out + "' exists; expected another name, or --force to replace it");
  }
  return check_file("--out", *out);
}

// Returns what to print.
Result<std::string> convert_as_told(const Flags& flags) {
  TRY(check_convert_flags(flags));
  DiskFiles files;
  const std::string& path = flags.argument();
  const auto text = files.read(path == "-" ? "/dev/stdin" : path);
  TRY(text);
  const auto out = flags.get("out");
  convert::ForeignFile file{.name = path,
                            .text = *text,
                            .files = files,
                            .folder = folder_around(path),
                            .result_folder = folder_around(out.value_or("-")),
                            .space = flags.get("namespace").value_or("")};
  for (char** entry = environ; *entry != nullptr; ++entry) {
    const std::string_view line = *entry;
    file.variables.emplace(line.substr(0, line.find('=')), line.substr(line.find('=') + 1));
  }
  const auto made = convert::convert_file(file);
  TRY(made);
  for (const std::string& note : made->notes) complain(note);
  if (!out) return made->text;
  TRY(write_file(*out, made->text));
  return "Wrote " + *out + ".\n";
}

int run_convert(const Flags& flags) {
  const auto text = convert_as_told(flags);
  return text ? print_out(*text, Met) : bad_input(without_controls(text.error().message));
}

}  // namespace

Command convert_command() {
  static const CommandLine kLine{
      .command = "convert",
      .argument = "FILE",
      .summary = "Turn a Compose file or Marathon apps into a services file.",
      .about =
          "All that is left out or works otherwise is listed on stderr. `-` is the standard input. "
          "Variables of a Compose file are taken from the environment and from .env.",
      .flags = {{.name = "out",
                 .value = "FILE",
                 .help = "Services file to write.",
                 .standard = "the standard output"},
                {.name = "force", .help = "Replace that file if it exists."},
                {.name = "namespace",
                 .value = "NAME",
                 .help = "Namespace of the services.",
                 .standard = "the name of the project or group"}}};
  return {Purpose::Services, &kLine, run_convert};
}

}  // namespace meseta::cli
