#include "backends/linux/containers/containerizers/docker/keeper/task_user.hpp"

#include <fcntl.h>
#include <poll.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstring>
#include <filesystem>
#include <system_error>

#include "backends/linux/containers/common/init_protocol.hpp"
#include "backends/linux/containers/init/program.hpp"
#include "engine/base/try.hpp"

namespace meseta::docker {

// Runs `work` as the task's user in a child process. Changing the user of this process would clear
// the parent-death signal by which it learns that the agent has ended.
Result<std::string> TaskUser::run(const std::function<Result<std::string>()>& work) const {
  Descriptor output(memfd_create("result", MFD_CLOEXEC));
  const pid_t child = output.get() < 0 ? -1 : fork();
  if (child < 0) return refuse(strerror(errno));
  if (child == 0) {
    for (const int file : {init_protocol::kReportPipe, init_protocol::kLock}) close(file);
    const init::ErrorPipe errors(output.get());
    init::drop_privileges({}, ids_, errors);
    const auto text = work();
    if (!text) errors.fail(text.error().message);
    _exit(write(output.get(), text->data(), text->size()) == std::ssize(*text) ? 0 : 1);
  }
  const Descriptor process(static_cast<int>(syscall(SYS_pidfd_open, child, 0)));
  const auto ended = wait_limit_.await(process.get(), POLLIN);
  if (!ended) kill(child, SIGKILL);
  TRY(ended);
  int status = 0;
  waitpid(child, &status, 0);
  lseek(output.get(), 0, SEEK_SET);
  std::string text = init::read_and_close(output.release());
  if (status == 0) return text;
  return refuse(WIFEXITED(status) && WEXITSTATUS(status) != 1 ? text : "interrupted");
}

Result<std::string> TaskUser::read(const std::string& path, std::size_t bytes_max) const {
  return run([&]() -> Result<std::string> {
    struct stat about {};
    if (stat(path.c_str(), &about) != 0) return refuse(strerror(errno));
    if (!S_ISREG(about.st_mode)) return refuse("expected a regular file");
    const Descriptor file(open(path.c_str(), O_RDONLY | O_NONBLOCK | O_NOCTTY | O_CLOEXEC));
    if (file.get() < 0) return refuse(strerror(errno));
    std::string text(bytes_max + 1, '\0');
    for (std::size_t size = 0; size < text.size();) {
      const ssize_t more = ::read(file.get(), text.data() + size, text.size() - size);
      if (more < 0) return refuse(strerror(errno));
      if (more == 0) return text.substr(0, size);
      size += static_cast<std::size_t>(more);
    }
    return refuse("expected at most " + std::to_string(bytes_max) + " bytes");
  });
}

Result<void> TaskUser::make_folder(const std::string& path) const {
  TRY(run([&]() -> Result<std::string> {
    umask(022);
    std::error_code error;
    if (!std::filesystem::exists(path, error)) std::filesystem::create_directories(path, error);
    if (error) return refuse("volumes: " + path + ": " + error.message());
    return "";
  }));
  return {};
}

}  // namespace meseta::docker
