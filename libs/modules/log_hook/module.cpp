// The module meseta_log_hook: a hook that writes one line of JSON for each launch and each agent
// that starts or is lost. docs/reference/modules.md describes it.
#include "modules/module.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstring>
#include <ctime>
#include <utility>

#include "engine/base/try.hpp"
#include "engine/resources/json_value.hpp"
#include "engine/resources/text_cursor.hpp"
#include "engine/resources/text_form.hpp"

namespace meseta::log_hook {

namespace {

std::string utc_now() {
  const std::time_t now = std::time(nullptr);
  std::tm parts{};
  gmtime_r(&now, &parts);
  std::array<char, 32> text{};
  return {text.data(), std::strftime(text.data(), text.size(), "%FT%TZ", &parts)};
}

std::string members(const NamedValues& values) {
  std::string json;
  for (const auto& [name, value] : values) {
    json += (json.empty() ? "" : ",") + json_quoted(name) + ":" + json_quoted(value);
  }
  return json;
}

std::string members(const HookTask& task) {
  return members({{"task", task.id},
                  {"framework", task.framework_id},
                  {"framework_name", task.framework_name},
                  {"principal", task.principal},
                  {"role", task.role},
                  {"user", task.user},
                  {"agent", task.agent_id}}) +
         ",\"labels\":{" + members(task.labels) + "}";
}

// Appends the text to the file, or to stderr if `path` is empty. The file is opened anew for each
// line, so it can be rotated at any time.
Result<void> append(const std::string& path, const std::string& text) {
  const int file = path.empty()
                       ? fcntl(STDERR_FILENO, F_DUPFD_CLOEXEC, 0)
                       : open(path.c_str(), O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC, 0640);
  // A short write does not set errno, so ENOSPC is preset for that case.
  errno = file < 0 ? errno : ENOSPC;
  const bool written =
      file >= 0 && std::cmp_equal(write(file, text.data(), text.size()), text.size());
  const int error = errno;
  if (file >= 0) close(file);
  return written ? Result<void>() : refuse("cannot write " + path + ": " + std::strerror(error));
}

class LogHook final : public Hook {
 public:
  explicit LogHook(std::string path) : path_(std::move(path)) {}

  Result<void> task_resources(const HookTask& task, Resources& resources) override {
    return log("task_requested",
               members(task) + "," + members({{"resources", to_string(resources)}}));
  }
  // The environment variables are not logged, because they can contain secrets.
  Result<void> task_environment(const HookTask& task, NamedValues& /*variables*/) override {
    return log("task_starting", members(task));
  }
  Result<void> agent_resources(const HookAgent& agent, Resources& resources) override {
    return log("agent_starting",
               members({{"hostname", agent.hostname}, {"resources", to_string(resources)}}));
  }
  Result<void> agent_lost(const HookAgent& agent) override {
    return log("agent_lost", members({{"agent", agent.id}, {"hostname", agent.hostname}}));
  }

 private:
  [[nodiscard]] Result<void> log(const char* event, const std::string& details) const {
    const std::string head = members({{"time", utc_now()}, {"event", event}});
    return append(path_, "{" + head + "," + details + "}\n");
  }

  std::string path_;  // The log file. If empty, the log goes to stderr.
};

Result<std::unique_ptr<Hook>> create(const ModuleParameters& parameters) {
  std::string path;
  for (const auto& [name, value] : parameters) {
    if (name != "file") return refuse("unknown parameter " + quote_input(name) + "; expected file");
    path = value;
  }
  TRY(append(path, ""));
  return std::make_unique<LogHook>(path);
}

}  // namespace

MESETA_MODULE(meseta_log_hook, Hook, create, .author = "Meseta",
              .description = "Logs launches and lost agents as lines of JSON.");

}  // namespace meseta::log_hook
