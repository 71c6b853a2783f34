#include "backends/linux/containers/launcher/task_report.hpp"

#include <sys/wait.h>

#include <algorithm>
#include <cstring>
#include <string>

#include "api/check.hpp"

namespace meseta {

namespace {

// Returns the first line of `text`, shortened to at most 100 bytes without splitting a UTF-8
// character. `...` is appended if anything was cut off.
std::string short_first_line(const std::string& text) {
  constexpr std::size_t kBytesMax = 100;
  std::size_t end = std::min(text.find('\n'), kBytesMax);
  if (end >= text.size()) return text;
  while (end > 0 && (static_cast<unsigned char>(text[end]) & 0xC0U) == 0x80U) --end;
  return text.substr(0, end) + "...";
}

std::string command_failure(const std::vector<std::string>& words,
                            std::optional<std::int32_t> value) {
  std::string line;
  for (const std::string& word : words) line += (line.empty() ? "" : " ") + word;
  return "`" + short_first_line(line) + "` " +
         (value ? "exited with status " + std::to_string(*value)
                : "timed out or was killed by a signal");
}

}  // namespace

std::string end_failure(const ContainerEnd& end) {
  if (end.limitation) return end.limitation->message;
  return end.how == ContainerEnd::How::Unknown ? "exit status unknown" : "";
}

std::string health_failure(const TaskInfo& task, std::optional<std::int32_t> value) {
  const std::string failed = "the health check failed: ";
  const auto check = api::check_of(task, CheckPurpose::Health);
  if (!check) return failed + "its definition is invalid";
  const std::string port = "port " + std::to_string(check->port);
  if (check->kind == CheckKind::Tcp) return failed + "cannot connect to " + port;
  const std::string status = "status " + std::to_string(value.value_or(0));
  if (check->kind == CheckKind::Http) {
    return failed + "GET " + short_first_line(check->path.empty() ? "/" : check->path) + " on " +
           port + " got " + (value ? status : "no answer");
  }
  if (check->command.is_secret) return failed + command_failure({"(sensitive command)"}, value);
  const std::vector<std::string>& words = check->command.argv;
  return failed + command_failure(check->command.shell ? std::vector{words.back()} : words, value);
}

std::string image_check_failure(const std::vector<std::string>& command,
                                std::optional<std::int32_t> value) {
  const bool has_shell = command.size() == 3 && command[1] == "-c";
  return "the health check failed: the image's HEALTHCHECK " +
         command_failure(has_shell ? std::vector{command.back()} : command, value);
}

TaskEnded task_report(FrameworkId framework, const Text& task, const ContainerEnd& end) {
  using How = ContainerEnd::How;
  TaskEnded report{.framework = framework, .task = task, .state = TaskState::Failed};
  report.status = end.how == How::Exited ? W_EXITCODE(end.code, 0) : end.code;
  if (end.how == How::NotFound) {
    report.state = TaskState::Gone;
  } else if (end.limitation) {
    report.reason = end.limitation->reason;
    if (report.reason == StatusReason::ContainerPreempted) report.state = TaskState::Gone;
    report.message = Text(end.limitation->message);
  } else if (end.how == How::Unknown) {
    report.reason = StatusReason::ExecutorTerminated;
    report.message = Text(end_failure(end));
  } else if (end.how == How::Unlaunchable) {
    report.reason = StatusReason::ContainerLaunchFailed;
    report.message = Text(end.message);
  } else if (end.killed) {
    report.state = TaskState::Killed;
    report.message = Text("Command was killed" + (end.message.empty() ? "" : "; " + end.message));
  } else if (end.how == How::Signaled) {
    report.message = Text("Command terminated with signal " + std::string(strsignal(end.code)));
  } else {
    if (end.code == 0) report.state = TaskState::Finished;
    report.message = Text("Command exited with status " + std::to_string(end.code));
  }
  return report;
}

}  // namespace meseta
