// This file defines the flags for volumes of the type DOCKER_VOLUME.
#include "cli/linux/options/option_flags.hpp"

namespace meseta::cli {

namespace {

NamedVolumeOptions& named_volumes(Daemon::Options& o) { return o.containers.named_volumes; }
std::string& volume_plugins(Daemon::Options& o) { return named_volumes(o).plugin_folders; }
Duration& volume_plugin_timeout(Daemon::Options& o) { return named_volumes(o).plugin_timeout; }
bool& volume_chown(Daemon::Options& o) { return named_volumes(o).chown; }
std::string& volume_user_options(Daemon::Options& o) { return named_volumes(o).user_options; }

}  // namespace

OptionFlags named_volume_options() {
  return {
      text_flag({.name = "docker-volume-plugins-dir",
                 .value = "DIR:...",
                 .help = "Folders with the .sock, .spec and .json files of volume plugins."},
                volume_plugins),
      duration_flag("docker-volume-plugin-timeout",
                    "Time to wait for each response from a volume plugin.", volume_plugin_timeout,
                    {milliseconds(1), minutes(60)}),
      bool_flag(
          "docker-volume-chown",
          "Make the task's user the owner of the top-level folder in each writable plugin volume.",
          volume_chown),
      text_flag({.name = "docker-volume-user-options",
                 .value = "KEY,...",
                 .help = "The driver_options that tasks of non-root users can set."},
                volume_user_options),
  };
}

}  // namespace meseta::cli
