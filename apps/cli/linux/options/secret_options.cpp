// This file defines the flags that say where an agent gets the secrets of tasks and where it keeps
// them.
#include <filesystem>
#include <utility>

#include "backends/linux/containers/secrets/container_secrets.hpp"
#include "backends/linux/containers/secrets/folder_resolver.hpp"
#include "cli/linux/options/option_flags.hpp"
#include "engine/base/try.hpp"
#include "modules/loader/guards.hpp"
#include "modules/loader/modules.hpp"

namespace meseta::cli {

namespace {

Result<void> set_resolver(std::shared_ptr<const SecretResolver> resolver, Daemon::Options& to) {
  if (!std::exchange(to.sandboxes.secret_resolver, std::move(resolver))) return {};
  return refuse("--secrets-dir and --secret-resolver cannot be combined");
}

Result<void> read_secrets_folder(const std::string& folder, Daemon::Options& to) {
  auto resolver = folder_resolver(folder);
  TRY(resolver);
  to.sandboxes.secrets_folder = folder;
  return set_resolver(*std::move(resolver), to);
}

Result<void> read_secret_resolver(const std::string& name, Daemon::Options& to) {
  if (name.empty()) return {};
  auto resolver = process_modules().create<SecretResolver>(name);
  if (!resolver) return refuse("--secret-resolver: " + resolver.error().message);
  return set_resolver(guarded(*std::move(resolver)), to);
}

Result<void> read_secrets_tmpfs(const std::string& folder, Daemon::Options& to) {
  TRY(check_secrets_tmpfs(folder));
  std::error_code error;
  to.sandboxes.secrets_tmpfs = std::filesystem::canonical(folder, error).string();
  return {};
}

}  // namespace

OptionFlags secret_options() {
  return {
      parsed_flag({.name = "secrets-dir",
                   .value = "DIR",
                   .help = "Folder with the secrets that tasks refer to, each in a file named "
                           "ROLE/NAME. Only the folder's owner and group may have access.",
                   .standard = "none"},
                  read_secrets_folder, show_nothing),
      parsed_flag(
          {.name = "secret-resolver",
           .value = "NAME",
           .help =
               "Module that looks up the secrets that tasks refer to, instead of --secrets-dir.",
           .standard = "none"},
          read_secret_resolver, show_nothing),
      parsed_flag({.name = "secrets-tmpfs",
                   .value = "DIR",
                   .help = "Memory-backed folder for the secret files of running containers."},
                  read_secrets_tmpfs,
                  [](const Daemon::Options& o) { return o.sandboxes.secrets_tmpfs; })};
}

}  // namespace meseta::cli
