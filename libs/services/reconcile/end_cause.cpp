#include "services/reconcile/end_cause.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <optional>
#include <string_view>

#include "services/report/agent_remarks.hpp"

namespace meseta::services {

namespace {

using CauseKind = EndCause::Kind;

constexpr std::size_t kReasonSizeMax = 500;

bool has_words(std::string_view text, std::string_view words) {
  return text.find(words) != std::string_view::npos;
}

// Derives the cause from the message of a Meseta agent that sends no explicit cause. The wording is
// stable, because these agents have already been released.
std::optional<CauseKind> kind_in_legacy_text(const Instance& ended, const StatusUpdate& status,
                                             std::string_view text) {
  if (has_words(status.message.view(), "cannot run Docker containers")) return CauseKind::NoDocker;
  // An agent that does not support sidecars and steps fails a group with this message. See
  // api/group_labels.hpp.
  if (ended.end && has_words(text, "some files could not be fetched")) return CauseKind::NoGroups;
  if (status.reason != StatusReason::ContainerLaunchFailed) return std::nullopt;
  if (ended.image_user && status.message.view().ends_with("the agent does not run as root"))
    return CauseKind::NoRoot;
  // Test for this message before the next test, because it continues with a user's URI, which can
  // contain any word.
  if (has_words(text, "cannot fetch ")) return CauseKind::NoFiles;
  if (text.starts_with("image ")) return CauseKind::NoImage;
  return std::nullopt;
}

// Derives the cause from a message that Mesos or a container engine has written.
CauseKind kind_in_foreign_text(const StatusUpdate& status, std::string_view text) {
  constexpr std::array kWordsOfPulls{"pull", "manifest", "registry", "/v2/", "@sha256:"};
  if (has_words(status.message.view(), "None of the enabled containerizers"))
    return CauseKind::NoDocker;
  const auto is_in_text = [&](const char* word) { return has_words(text, word); };
  if (status.reason != StatusReason::ContainerLaunchFailed) return CauseKind::Other;
  if (has_words(text, "Failed to fetch")) return CauseKind::NoFiles;
  if (has_words(status.message.view(), "/bin/sh")) return CauseKind::NoShell;
  return std::ranges::any_of(kWordsOfPulls, is_in_text) ? CauseKind::NoImage : CauseKind::Other;
}

// Container engines report the exit status 137 (128 + 9) for a container that was killed by
// SIGKILL.
bool is_exit_by_sigkill(std::string_view text) { return text.ends_with("exited with status 137"); }

// Reads the memory limit, and the name of the sidecar or step, from `cause.text`. Agents state the
// limit in the same words as Mesos. A message about a sidecar or a step begins with the name of its
// task.
void read_memory_limit(const Instance& ended, EndCause& cause) {
  constexpr std::string_view kLimit = "Requested: ";
  const std::string& text = cause.text;
  if (const std::size_t at = text.find(kLimit); at != std::string::npos)
    std::from_chars(text.data() + at + kLimit.size(), text.data() + text.size(), cause.megabytes);
  if (const std::string prefix = ended.task.str() + "."; text.starts_with(prefix))
    cause.companion = text.substr(prefix.size(), text.find(':') - prefix.size());
}

}  // namespace

EndCause cause_of_end(const Instance& ended, const StatusUpdate& status) {
  EndCause cause{.at_launch = status.reason == StatusReason::ContainerLaunchFailed,
                 .text = reason_in(status)};
  if (status.reason == StatusReason::ContainerLimitationMemory) {
    cause.kind = CauseKind::OutOfMemory;
    read_memory_limit(ended, cause);
  } else if (const auto reported = remarks_in(status).cause; reported && cause.at_launch) {
    cause.kind = *reported == LaunchFailure::Image ? CauseKind::NoImage : CauseKind::NoFiles;
    if (*reported == LaunchFailure::Login) cause.kind = CauseKind::NoLogin;
  } else {
    cause.kind = kind_in_legacy_text(ended, status, cause.text)
                     .value_or(kind_in_foreign_text(status, cause.text));
  }
  if (ended.docker && cause.kind == CauseKind::Other && is_exit_by_sigkill(cause.text))
    cause.text += " (SIGKILL; Docker does not report every kill at the memory limit as one)";
  return cause;
}

bool failed_its_check(const StatusUpdate& status) {
  return status.state == TaskState::Killed && status.reason != StatusReason::AgentDraining &&
         status.details && !status.details->healthy.value_or(true);
}

bool is_failure(const StatusUpdate& status) {
  return status.state == TaskState::Failed || status.state == TaskState::Error ||
         status.state == TaskState::Finished || failed_its_check(status);
}

std::string reason_in(const StatusUpdate& status) {
  if (failed_its_check(status)) {
    // This text is the fallback, because not all agents report how the check failed.
    constexpr std::string_view kFailed = "the health check failed";
    const std::string_view text = status.message.view();
    const std::size_t at = text.find(kFailed);
    return std::string(at == std::string_view::npos ? kFailed : text.substr(at, kReasonSizeMax));
  }
  if (status.message.empty()) return std::string(meseta::to_string(status.state));
  return std::string(status.message.view().substr(0, kReasonSizeMax));
}

}  // namespace meseta::services
