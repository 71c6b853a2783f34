#include "backends/linux/containers/common/init_folder.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <fstream>
#include <sstream>

#include "backends/linux/containers/common/init_protocol.hpp"
#include "backends/linux/io/os/file_lock.hpp"
#include "backends/linux/io/os/read_file.hpp"

namespace meseta {

namespace protocol = init_protocol;

std::optional<InitStatus> parse_init_status(const std::string& text) {
  InitStatus status;
  std::istringstream words(text);
  std::string word;
  words >> word;
  if (word == protocol::kKilled) {
    status.killed = true;
    words >> word;
  }
  if (word == protocol::kUnlaunchable) {
    status.how = InitStatus::How::Unlaunchable;
    std::getline(words >> std::ws, status.message);
    return status;
  }
  if (word == protocol::kSignaled) {
    status.how = InitStatus::How::Signaled;
  } else if (word != protocol::kExited) {
    return std::nullopt;
  }
  return words >> status.code ? std::optional(status) : std::nullopt;
}

Result<void> InitFolder::reserve_status() const {
  constexpr off_t kStatusBytes = 4'096;  // The maximum size of the `status` file.
  const std::string path = path_ + protocol::kStatusFile + protocol::kDraftSuffix;
  const int file = open(path.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);
  const int reason = file < 0 ? errno : posix_fallocate(file, 0, kStatusBytes);
  if (file >= 0) close(file);
  if (reason == 0) return {};
  return refuse(path + ": " + strerror(reason));
}

Result<void> InitFolder::write_plan(const ContainerPlan& plan) const {
  // The plan is written under a temporary name and then renamed, so a reader never sees a partial
  // plan.
  const std::string path = path_ + protocol::kPlanFile;
  const std::string draft = path + protocol::kDraftSuffix;
  std::ofstream file(draft);
  file << to_text(plan) << std::flush;
  const bool written = file && rename(draft.c_str(), path.c_str()) == 0;
  return written ? Result<void>() : refuse(path + ": " + strerror(errno));
}

ContainerPlan InitFolder::plan() const {
  return parse_container_plan(read_file(path_ + protocol::kPlanFile).value_or(""))
      .value_or(ContainerPlan());
}

Result<int> InitFolder::lock() const { return lock_file(path_ + protocol::kLockFile); }

bool InitFolder::has_live_init() const { return is_locked(path_ + protocol::kLockFile); }

std::optional<int> InitFolder::pid() const {
  const auto text = read_file(path_ + protocol::kPidFile);
  const int pid = text ? std::atoi(text->c_str()) : 0;
  // Never return 0 or a negative number, because a signal to such a pid reaches many processes.
  return pid > 0 ? std::optional(pid) : std::nullopt;
}

bool InitFolder::has_program_started() const {
  for (const char* const link : {protocol::kAfterLink, protocol::kStartingLink}) {
    struct stat about {};
    if (lstat((path_ + link).c_str(), &about) == 0) return false;
  }
  return plan().docker.socket.empty() || read_file(path_ + protocol::kDockerFile).has_value();
}

std::string InitFolder::address() const {
  const std::string text = read_file(path_ + protocol::kDockerFile).value_or("");
  return text.substr(std::min(text.find(' '), text.size() - 1) + 1);
}

std::string InitFolder::network() const {
  const std::string own = plan().network.folder;
  if (!own.empty()) return own + protocol::kNamespaceFile;
  if (address().empty()) return {};
  const std::string docker = read_file(path_ + protocol::kDockerFile).value_or("");
  return "/proc/" + docker.substr(0, docker.find(' ')) + "/ns/net";
}

std::optional<InitStatus> InitFolder::status() const {
  const auto text = read_file(path_ + protocol::kStatusFile);
  return text ? parse_init_status(*text) : std::nullopt;
}

}  // namespace meseta
