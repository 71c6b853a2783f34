#include "cli/linux/daemons/log_folder.hpp"

#include "backends/linux/daemon/log/log_file.hpp"
#include "text/output_file.hpp"

namespace meseta::cli {

Flag log_dir_flag() {
  return {.name = "log-dir",
          .value = "DIR",
          .help =
              "Folder for a copy of the log, in meseta-master.log, meseta-agent.log or "
              "meseta-local.log. The log also goes to stderr.",
          .standard = "none",
          .group = "General"};
}

Result<void> open_log_in(const Flags& flags, const CommandLine& line) {
  const auto folder = flags.get("log-dir");
  if (!folder) return {};
  if (folder->empty()) return invalid_value("--log-dir", *folder, "a folder");
  const auto opened = make_folder(*folder).and_then(
      [&] { return open_log_file(*folder + "/meseta-" + line.command + ".log"); });
  if (!opened) return refuse("--log-dir: " + opened.error().message);
  return {};
}

}  // namespace meseta::cli
