#include "backends/linux/launcher/task_report.hpp"

#include <sys/wait.h>

#include <cstring>
#include <string>

namespace meseta {

std::string end_failure(const ContainerEnd& end) {
  if (end.limitation) return end.limitation->message;
  return end.how == ContainerEnd::How::Unknown ? "exit status unknown" : "";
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
    report.message = Text("Command was killed");
  } else if (end.how == How::Signaled) {
    report.message = Text("Command terminated with signal " + std::string(strsignal(end.code)));
  } else {
    if (end.code == 0) report.state = TaskState::Finished;
    report.message = Text("Command exited with status " + std::to_string(end.code));
  }
  return report;
}

}  // namespace meseta
