#include "cli/linux/mesos/mesos_settings.hpp"

#include <unistd.h>

#include <algorithm>
#include <boost/algorithm/string.hpp>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <utility>

#include "cli/flags/flag_text.hpp"
#include "engine/base/try.hpp"
#include "text/shell_word.hpp"

namespace meseta::cli {

namespace {

namespace fs = std::filesystem;

// The maximum size of a script's output, in bytes.
constexpr std::size_t kScriptOutputMax = 1U << 20U;

// A bash script that sources the file $1 and then prints the environment. It first strips the
// byte-order mark and the carriage returns that some editors add.
constexpr const char* kPrintVariables = R"(set -o allexport -o errexit
. <(sed '1s/^\xEF\xBB\xBF//; s/\r$//' "$1") >&2
exec /usr/bin/env -0)";

MesosSetting without_value(const std::string& word, std::string place) {
  const bool denied = word.starts_with("no-") || word.starts_with("no_");
  return {word.substr(denied ? 3 : 0), denied ? "false" : "true", std::move(place)};
}

// Returns the setting files in `folder`, or an empty list if the folder does not exist.
Result<std::vector<std::string>> files_in(const fs::path& folder) {
  std::error_code error;
  if (!fs::is_directory(folder, error)) return {};
  auto files = setting_files(folder);
  return files ? files : refuse(folder.string() + ": " + files.error().message);
}

Result<std::string> setting_text_in(const fs::path& file) {
  return flag_text(file.filename().string(), "file://" + file.string())
      .transform([](std::string text) {
        boost::trim(text);
        return text;
      });
}

// Joins the files in an `attributes` or `resources` folder into one setting. For example, the file
// `attributes/rack` with the content `a` becomes the entry `rack:a`.
Result<void> read_entries(const fs::path& folder, MesosSettings& to) {
  const auto files = files_in(folder);
  TRY(files);
  std::string entries;
  for (const fs::path file : *files) {
    const auto text = setting_text_in(file);
    TRY(text);
    if (text->empty()) continue;
    entries.append(entries.empty() ? "" : ";").append(file.filename()).append(":").append(*text);
  }
  if (!entries.empty()) to.push_back({folder.filename(), entries, folder});
  return {};
}

Result<void> read_flag_folder(const fs::path& folder, MesosSettings& to) {
  const auto files = files_in(folder);
  TRY(files);
  for (const fs::path file : *files) {
    const std::string name = file.filename();
    if (name.starts_with('?')) {
      to.push_back(without_value(name.substr(1), file));
      continue;
    }
    const auto text = setting_text_in(file);
    TRY(text);
    to.push_back({name, *text, file});
  }
  TRY(read_entries(folder / "attributes", to));
  return read_entries(folder / "resources", to);
}

Result<void> run_defaults(const std::string& file) {
  if (access(file.c_str(), R_OK) != 0) return refuse(file + ": cannot be read");
  const auto printed = output_of_script(kPrintVariables, file);
  if (!printed) return refuse(file + ": " + printed.error().message);
  std::vector<std::string> variables;
  boost::split(variables, *printed, [](char c) { return c == '\0'; });
  for (const std::string& variable : variables) {
    const std::size_t sign = variable.find('=');
    if (sign == std::string::npos) continue;
    const std::string name = variable.substr(0, sign);
    setenv(name.c_str(), variable.substr(sign + 1).c_str(), 1);
  }
  return {};
}

}  // namespace

Result<std::string> output_of_script(const std::string& script, const std::string& argument) {
  const std::string command =
      "exec bash -c " + shell_word(script) + " bash " + shell_word(argument) + " </dev/null";
  std::FILE* const pipe = popen(command.c_str(), "re");
  if (pipe == nullptr) return refuse("cannot run bash");
  std::string printed(kScriptOutputMax + 1, '\0');
  printed.resize(std::fread(printed.data(), 1, printed.size(), pipe));
  const int status = pclose(pipe);
  if (printed.size() > kScriptOutputMax) return refuse("it printed more than 1 MiB");
  if (status != 0) return refuse("it failed in bash");
  return printed;
}

Result<void> read_mesos_arguments(std::span<const std::string> arguments, MesosSettings& to) {
  for (const std::string& argument : arguments) {
    if (!argument.starts_with("--") || argument.size() == 2) {
      // The argument may be a URL with a password, so do not show the part before `@`.
      const std::size_t login = argument.rfind('@');
      const std::string shown =
          login == std::string::npos ? argument : "..." + argument.substr(login);
      return refuse("unexpected argument '" + shown + "'; expected --NAME=VALUE, as for Mesos");
    }
    const std::size_t sign = argument.find('=');
    if (sign == std::string::npos) {
      to.push_back(without_value(argument.substr(2), {}));
    } else {
      to.push_back({argument.substr(2, sign - 2), argument.substr(sign + 1), {}});
    }
  }
  return {};
}

Result<void> read_mesos_files(MesosDaemon daemon, const std::string& etc, MesosSettings& to) {
  using Names = std::vector<std::pair<std::string, std::string>>;
  const bool master = daemon == MesosDaemon::Master;
  const auto own = master ? std::vector{"mesos-master"} : std::vector{"mesos-agent", "mesos-slave"};
  std::error_code error;
  std::vector<const char*> scripts{"mesos"};
  scripts.insert(scripts.end(), own.rbegin(), own.rend());
  bool found = false;
  for (const char* const name : scripts) {
    const fs::path file = fs::path(etc) / "default" / name;
    if (!fs::exists(file, error)) continue;
    found = true;
    TRY(run_defaults(file));
  }
  for (const char* const name : own) {
    found = found || fs::is_directory(fs::path(etc) / name, error);
    TRY(read_flag_folder(fs::path(etc) / name, to));
  }
  if (!found) {
    return refuse(etc + ": expected the folder " + own.back() + ", or the file default/" +
                  own.back());
  }
  const Names short_names = master ? Names{{"ZK", "zk"},
                                           {"IP", "ip"},
                                           {"PORT", "port"},
                                           {"CLUSTER", "cluster"},
                                           {"LOGS", "log_dir"}}
                                   : Names{{"MASTER", "master"},
                                           {"IP", "ip"},
                                           {"LOGS", "log_dir"},
                                           {"ISOLATION", "isolation"}};
  for (const auto& [variable, flag] : short_names) {
    const char* const value = std::getenv(variable.c_str());
    if (value != nullptr && *value != '\0') to.push_back({flag, value, variable});
  }
  return {};
}

Result<void> take_mesos_variables(MesosDaemon daemon, MesosSettings& to) {
  const std::string old_tls =
      std::getenv("SSL_ENABLED") == nullptr ? "" : std::getenv("SSL_ENABLED");
  if ((old_tls == "1" || old_tls == "true") && std::getenv("LIBPROCESS_SSL_ENABLED") == nullptr) {
    return refuse(
        "SSL_ENABLED: it would be ignored; add the prefix LIBPROCESS_ to each SSL_ variable");
  }
  std::vector<std::string> all;
  for (char** entry = environ; *entry != nullptr; ++entry) all.emplace_back(*entry);
  std::sort(all.begin(), all.end());
  for (const std::string prefix : {"MESOS_", "LIBPROCESS_"}) {
    for (const std::string& entry : all) {
      const std::size_t sign = entry.find('=');
      if (!entry.starts_with(prefix) || sign == std::string::npos) continue;
      const std::string variable = entry.substr(0, sign);
      const std::string name = boost::to_lower_copy(variable.substr(prefix.size()));
      const bool of_address = name == "ip" || name == "port" || name.starts_with("advertise_");
      if (find_mesos_flag(daemon, name) == nullptr || (prefix != "MESOS_" && !of_address)) continue;
      const std::string value = unquoted(boost::trim_copy(entry.substr(sign + 1)));
      if (!value.empty()) to.push_back({name, value, variable});
      unsetenv(variable.c_str());
    }
  }
  return {};
}

}  // namespace meseta::cli
