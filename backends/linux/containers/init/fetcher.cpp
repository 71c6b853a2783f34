#include "backends/linux/containers/init/fetcher.hpp"

#include <linux/capability.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <vector>

#include "backends/linux/containers/common/helper_variables.hpp"
#include "backends/linux/containers/init/error_pipe.hpp"
#include "backends/linux/io/os/pointers.hpp"

namespace meseta::init {

namespace {

bool is_proxy_variable(std::string_view variable) {
  return is_download_variable(variable) && !variable.starts_with("SSL_");
}

}  // namespace

// The report is a file in memory, because the disk may be full.
Fetcher::Fetcher() : report_(memfd_create("fetch", MFD_CLOEXEC)) {}

void Fetcher::exec(const ContainerPlan& plan, const Ids& user) const {
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  sigset_t none;
  sigemptyset(&none);
  sigprocmask(SIG_SETMASK, &none, nullptr);
  // Drop CAP_MKNOD, because a fetched archive could contain the device file of a disk.
  if (plan.no_new_privileges && geteuid() == 0 && prctl(PR_CAPBSET_READ, CAP_MKNOD) == 1 &&
      prctl(PR_CAPBSET_DROP, CAP_MKNOD) != 0) {
    ErrorPipe(report_.get()).fail(std::string("cannot drop CAP_MKNOD: ") + strerror(errno));
  }
  std::vector<std::string> words = plan.fetch_command;
  const auto add = [&](const char* flag, auto number) {
    words.insert(words.end(), {flag, std::to_string(number)});
  };
  if (const int inherited = dup(report_.get()); inherited >= 0) add("--report", inherited);
  if (!user.is_current) {
    add("--uid", user.uid);
    add("--gid", user.gid);
    for (const gid_t group : user.groups) add("--group", group);
  }
  std::vector<std::string> variables = plan.pull_variables;
  std::erase_if(variables, [](const auto& each) { return !is_download_variable(each); });
  if (std::none_of(variables.begin(), variables.end(), is_proxy_variable)) {
    for (char** next = environ; *next != nullptr; ++next) {
      if (is_proxy_variable(*next)) variables.emplace_back(*next);
    }
  }
  execve(words.front().c_str(), pointers(words).data(), pointers(variables).data());
  ErrorPipe(report_.get()).fail(words.front() + ": " + strerror(errno));
}

std::string Fetcher::failure(int status) const {
  // The size is limited so that the text fits into the task's status.
  std::array<char, 2'000> text{};
  const ssize_t size = pread(report_.get(), text.data(), text.size(), 0);
  if (size > 0) return {text.data(), static_cast<std::size_t>(size)};
  if (WIFSIGNALED(status))
    return "meseta-fetch was killed by signal " + std::to_string(WTERMSIG(status));
  return "meseta-fetch exited with status " + std::to_string(WEXITSTATUS(status));
}

}  // namespace meseta::init
