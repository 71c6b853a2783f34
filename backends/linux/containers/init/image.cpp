#include "backends/linux/containers/init/image.hpp"

#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/utsname.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <utility>

#include "backends/linux/containers/common/init_protocol.hpp"
#include "backends/linux/containers/common/pull_protocol.hpp"
#include "backends/linux/containers/common/secret_files.hpp"
#include "backends/linux/containers/init/cgroup_view.hpp"
#include "backends/linux/containers/init/duty.hpp"
#include "backends/linux/containers/init/file_user.hpp"
#include "backends/linux/containers/init/mount_calls.hpp"
#include "backends/linux/containers/init/program.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/open_within.hpp"
#include "backends/linux/io/os/signal_name.hpp"

namespace meseta::init {

namespace {

constexpr const char* kPath = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

// Replaces this process with the pull command. The command gets only the plan's `pull_variables`,
// because the task's variables must not reach a program that runs as root.
[[noreturn]] void run_pull(ContainerPlan plan, int output) {
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  sigset_t none;
  sigemptyset(&none);
  sigprocmask(SIG_SETMASK, &none, nullptr);
  dup2(output, STDOUT_FILENO);
  if (!plan.secrets.empty()) {
    plan.pull_variables.push_back(pull_protocol::kTaskLoginsVariable + ("=" + plan.secrets) + "/" +
                                  kSecretLogin);
  }
  execve(plan.pull_command.front().c_str(), pointers(plan.pull_command).data(),
         pointers(plan.pull_variables).data());
  ErrorPipe(STDOUT_FILENO).fail(plan.pull_command.front() + ": " + strerror(errno));
}

void merge_image(ContainerPlan image, ContainerPlan& plan) {
  plan.layers = std::move(image.layers);
  // The task's working folder and stop signal take precedence over the image's.
  if (!plan.image.folder.empty()) image.image.folder = plan.image.folder;
  if (!plan.image.stop_signal.empty()) image.image.stop_signal = plan.image.stop_signal;
  plan.image = std::move(image.image);
}

// Returns the home folder of `user` from /etc/passwd, or "/" if there is none. The file may come
// from a volume, so it is read with the permissions of `owner`.
std::string home_of(uid_t user, const Ids& owner) {
  constexpr off_t kBytesMax = 1 << 20;
  const FileUser rights(owner.uid, owner.gid);
  struct stat about {};
  if (stat("/etc/passwd", &about) != 0 || !S_ISREG(about.st_mode)) return "/";
  const Descriptor file =
      open_within(AT_FDCWD, "/etc/passwd", O_RDONLY | O_NONBLOCK | O_NOCTTY, RESOLVE_NO_MAGICLINKS);
  std::string text(static_cast<std::size_t>(std::min(about.st_size, kBytesMax)), '\n');
  if (read(file.get(), text.data(), text.size()) < 0) return "/";
  for (const std::string_view line : parts_of(text, '\n')) {
    const std::vector<std::string_view> fields = parts_of(line, ':');
    if (fields.size() > 5 && fields[2] == std::to_string(user)) return std::string(fields[5]);
  }
  return "/";
}

bool is_only_in_root(const std::string& word) {
  struct stat about {};
  return stat(("/" + word).c_str(), &about) == 0 && S_ISREG(about.st_mode) &&
         access(word.c_str(), F_OK) != 0;
}

}  // namespace

void pull_image(const std::string& folder, ContainerPlan& plan, const Progress& progress,
                const ErrorPipe& errors) {
  std::array<int, 2> pipe{};
  errors.check(pipe2(pipe.data(), O_CLOEXEC) == 0, "pipe");
  const pid_t program = fork();
  if (program == 0) run_pull(plan, pipe[1]);
  errors.check(program > 0, "fork");
  close(pipe[1]);
  const std::string text = read_and_close(pipe[0]);
  int status = 0;
  errors.check(waitpid(program, &status, 0) == program, "pull");
  if (WIFEXITED(status) && WEXITSTATUS(status) == pull_protocol::kDeniedStatus)
    progress.note_denied();
  if (status != 0) errors.fail(text.empty() ? "the image could not be pulled" : text);
  auto image = parse_container_plan(text);
  if (!image || image->layers.empty()) errors.fail("the image has no layers");
  if (plan.image.stop_signal.empty() && stop_signal_of(*image) == 0) {
    errors.fail("the image's StopSignal: '" + image->image.stop_signal +
                "': expected a signal such as SIGQUIT or 3");
  }
  const std::string path = folder + init_protocol::kImageFile;
  errors.check(write_file(path, text), path);
  merge_image(*std::move(image), plan);
}

void read_image(const std::string& folder, ContainerPlan& plan) {
  if (plan.pull_command.empty()) return;
  const int file = open((folder + init_protocol::kImageFile).c_str(), O_RDONLY | O_CLOEXEC);
  auto image = file < 0 ? std::nullopt : parse_container_plan(read_and_close(file));
  if (image) merge_image(*std::move(image), plan);
}

Ids user_of(const ContainerPlan& plan, const Ids& owner) {
  return owner.uid == 0 && !plan.image.owner.empty() ? parse_ids(plan.image.owner) : owner;
}

void add_image_variables(const ContainerPlan& plan) {
  for (const std::string& variable : plan.image.variables) {
    const std::size_t end = variable.find('=');
    if (end == std::string::npos) continue;
    setenv(variable.substr(0, end).c_str(), variable.c_str() + end + 1, 0);
  }
  if (!plan.pull_command.empty()) setenv("PATH", kPath, 0);
}

void enter_image(const ContainerPlan& plan, const Ids& owner, const Ids& user,
                 const ErrorPipe& errors) {
  if (plan.layers.empty()) return;
  enter_cgroup_namespace(errors);
  const char* const home = getenv("HOME");
  if (home == nullptr || *home == '\0') setenv("HOME", home_of(user.uid, owner).c_str(), 1);
  utsname names{};
  if (uname(&names) == 0) setenv("HOSTNAME", names.nodename, 0);
}

int stop_signal_of(const ContainerPlan& plan) {
  const std::string& name = plan.image.stop_signal;
  return name.empty() ? SIGTERM : signal_named(name).value_or(0);
}

void enter_folder_of(const ContainerPlan& plan, const std::vector<std::string>& words,
                     const ErrorPipe& errors) {
  if (plan.image.folder.empty() && std::any_of(words.begin(), words.end(), is_only_in_root)) {
    errors.check(chdir("/") == 0, "/");
  }
}

std::vector<std::string> image_program(const ContainerPlan& plan, char** arguments,
                                       const ErrorPipe& errors) {
  const ContainerPlan::Image& image = plan.image;
  std::vector<std::string> words = image.entrypoint;
  const bool own = arguments[1] != nullptr;
  // Without an entrypoint, the first word of the image's command is the program.
  if (words.empty() && own && !image.command.empty() && !plan.replaces_command)
    words.push_back(image.command.front());
  if (!own) words.insert(words.end(), image.command.begin(), image.command.end());
  if (words.empty() && !(own && plan.replaces_command))
    errors.fail("neither the task nor its image specifies a program to run");
  for (char** next = arguments + 1; *next != nullptr; ++next) words.emplace_back(*next);
  return words;
}

}  // namespace meseta::init
