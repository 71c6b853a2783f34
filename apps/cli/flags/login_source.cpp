#include "cli/flags/login_source.hpp"

#include <cstdlib>
#include <filesystem>

#include "cli/flags/empty_variables.hpp"
#include "text/file.hpp"

namespace meseta::cli {

namespace {

// The key under which use_login() stores the login's folder in Flags. No real flag has this name.
constexpr const char* kLoginFolder = "folder of the login";

}  // namespace

std::string settings_folder() {
  const char* const given = std::getenv("XDG_CONFIG_HOME");
  if (given != nullptr && *given == '/') return std::string(given) + "/meseta";
  const char* const home = std::getenv("HOME");
  return home != nullptr && *home == '/' ? std::string(home) + "/.config/meseta" : "";
}

std::string current_login() {
  const std::string settings = settings_folder();
  std::error_code error;
  return settings.empty() ? "" : std::filesystem::canonical(settings + "/login", error).string();
}

std::string login_text(const std::string& login, const std::string& name) {
  const std::string text = DiskFiles().read(login + "/" + name).value_or("");
  return text.substr(0, text.find_first_of("\r\n"));
}

void use_login(const std::string& login, Flags& flags) {
  const std::string place = "the login " + login.substr(login.rfind('/') + 1);
  const auto set = [&](const std::string& name, const std::string& value) {
    static_cast<void>(flags.add({.name = name, .value = "TEXT"}, value, place));
  };
  set(kLoginFolder, login);
  set("master", login_text(login, "masters"));
  set("credential", "file://" + login + "/credential.json");
  set("ssl-enabled", "true");
  set("ssl-ca-file", login + "/ca.pem");
}

void add_login(Flags& flags) {
  for (const char* const other : {"config", "credential", "ssl-enabled", "ssl-ca-file"}) {
    if (flags.get(other)) return;
  }
  const std::string login = current_login();
  if (login.empty() || !check_empty_master(flags)) return;
  const auto named = flags.get("master");
  const std::string own = "," + login_text(login, "masters") + ",";
  if (!named || own.find("," + *named + ",") != std::string::npos) use_login(login, flags);
}

std::string login_in(const Flags& flags) { return flags.get(kLoginFolder).value_or(""); }

}  // namespace meseta::cli
