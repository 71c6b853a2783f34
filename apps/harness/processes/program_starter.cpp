#include "harness/processes/program_starter.hpp"

#include <fcntl.h>
#include <poll.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <cstring>

#include "backends/linux/io/os/folder_tree.hpp"
#include "backends/linux/io/os/pointers.hpp"
#include "harness/processes/descendants.hpp"

namespace meseta::harness {

namespace {

constexpr int kSupervisorPauseMs = 20;
// The exit status for a program that cannot be started, as in the shell.
constexpr int kNotStarted = 127;

// The header of a command on the socket. It is followed by the program, the arguments and the
// variables, each terminated by a zero byte.
struct CommandHead {
  std::size_t arguments = 0;
  std::size_t bytes = 0;
};

// A one-byte message that passes a file descriptor over a Unix socket.
struct DescriptorMessage {
  char byte = 0;
  iovec part{.iov_base = &byte, .iov_len = 1};
  alignas(cmsghdr) std::array<char, CMSG_SPACE(sizeof(int))> control{};
  msghdr header{.msg_iov = &part,
                .msg_iovlen = 1,
                .msg_control = control.data(),
                .msg_controllen = control.size()};
};

bool send_descriptor(int socket, int file) {
  DescriptorMessage message;
  cmsghdr* const rights = CMSG_FIRSTHDR(&message.header);
  rights->cmsg_len = CMSG_LEN(sizeof file);
  rights->cmsg_level = SOL_SOCKET;
  rights->cmsg_type = SCM_RIGHTS;
  std::memcpy(CMSG_DATA(rights), &file, sizeof file);
  return sendmsg(socket, &message.header, MSG_NOSIGNAL) == 1;
}

// Returns the next file descriptor from the socket, or an invalid descriptor if the socket was
// closed.
Descriptor receive_descriptor(int socket) {
  DescriptorMessage message;
  int file = -1;
  if (recvmsg(socket, &message.header, MSG_CMSG_CLOEXEC) != 1) return Descriptor();
  if (const cmsghdr* const rights = CMSG_FIRSTHDR(&message.header))
    std::memcpy(&file, CMSG_DATA(rights), sizeof file);
  return Descriptor(file);
}

bool receive_whole(int socket, void* to, std::size_t size) {
  return recv(socket, to, size, MSG_WAITALL) == static_cast<ssize_t>(size);
}

std::optional<ProgramStarter::Command> receive_command(int socket) {
  CommandHead head;
  if (!receive_whole(socket, &head, sizeof head)) return std::nullopt;
  std::string texts(head.bytes, '\0');
  if (!receive_whole(socket, texts.data(), texts.size())) return std::nullopt;
  ProgramStarter::Command command{.program = texts.substr(0, texts.find('\0'))};
  for (std::size_t at = command.program.size() + 1; at < texts.size();) {
    auto& list = command.arguments.size() < head.arguments ? command.arguments : command.variables;
    at += list.emplace_back(&texts[at]).size() + 1;
  }
  return command;
}

[[noreturn]] void become_program(ProgramStarter::Command& command, const std::string& folder) {
  setpgid(0, 0);  // Start a new process group, because executors kill their own group.
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  for (int number = 1; number < NSIG; ++number) std::signal(number, SIG_DFL);
  sigset_t none;
  sigemptyset(&none);
  sigprocmask(SIG_SETMASK, &none, nullptr);
  // With this variable, `meseta` commands in the program would connect to a real cluster.
  unsetenv("MESETA_MASTER");
  // Otherwise a Python program loses its buffered output when it is killed.
  setenv("PYTHONUNBUFFERED", "1", 0);
  for (const char* const name : {"MESOS_SANDBOX", "MESOS_DIRECTORY", "PWD"})
    setenv(name, folder.c_str(), 1);
  for (std::string& variable : command.variables) putenv(variable.data());
  if (mkdir(folder.c_str(), S_IRWXU) == 0 && chdir(folder.c_str()) == 0)
    execvp(command.program.c_str(), pointers(command.arguments).data());
  std::fprintf(stderr, "meseta: cannot start %s: %s\n", command.program.c_str(),
               std::strerror(errno));
  _exit(kNotStarted);
}

[[noreturn]] void supervise_program(int socket, const std::string& folder) {
  prctl(PR_SET_CHILD_SUBREAPER, 1);
  std::signal(SIGCHLD, SIG_DFL);
  auto command = receive_command(socket);
  const int program = command ? fork() : -1;
  if (program == 0) become_program(*command, folder);
  int status = W_EXITCODE(kNotStarted, 0);
  for (pollfd closed{.fd = socket, .events = POLLIN}; program > 0;) {
    const int ended = waitpid(-1, &status, WNOHANG);
    if (ended == program || (ended <= 0 && poll(&closed, 1, kSupervisorPauseMs) != 0)) break;
  }
  end_descendants({});
  remove_tree(folder);
  send(socket, &status, sizeof status, MSG_NOSIGNAL);
  _exit(0);
}

[[noreturn]] void become_starter(int socket, const std::string& folder, int output) {
  prctl(PR_SET_NAME, "meseta-starter");
  // The starter must survive Ctrl-C and `pkill meseta` in order to clean up, so it ignores these
  // signals. It exits when its socket is closed.
  setsid();
  for (const int number : {SIGCHLD, SIGHUP, SIGINT, SIGTERM}) std::signal(number, SIG_IGN);
  constexpr int kSocket = STDERR_FILENO + 1;
  dup2(output, STDOUT_FILENO);
  dup2(output, STDERR_FILENO);
  dup2(socket, kSocket);
  fcntl(kSocket, F_SETFD, FD_CLOEXEC);
  closefrom(kSocket + 1);
  close(STDIN_FILENO);
  open("/dev/null", O_RDONLY);
  for (std::uint64_t number = 1;; ++number) {
    const Descriptor connection = receive_descriptor(kSocket);
    if (connection.get() < 0) break;
    if (fork() == 0)
      supervise_program(connection.get(), folder + "/executor-" + std::to_string(number));
  }
  wait(nullptr);  // Because SIGCHLD is ignored, wait() returns only when all children have exited.
  _exit(0);
}

auto refuse_program() {
  const int error = errno;
  return refuse(std::string("cannot start a process for executors: ") + std::strerror(error));
}

std::pair<Descriptor, Descriptor> connected_sockets() {
  std::array<int, 2> ends{-1, -1};
  socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data());
  return {Descriptor(ends[0]), Descriptor(ends[1])};
}

}  // namespace

std::optional<int> StartedProgram::take_exit() const {
  // If no status arrives, the supervisor was killed, and the program got SIGKILL with it.
  int status = SIGKILL;
  const bool runs =
      recv(socket_.get(), &status, sizeof status, MSG_DONTWAIT) < 0 && errno == EAGAIN;
  return runs ? std::nullopt : std::optional(status);
}

Result<std::unique_ptr<ProgramStarter>> ProgramStarter::make(const std::string& folder,
                                                             int output) {
  auto [own, peer] = connected_sockets();
  const int pid = own.get() < 0 ? -1 : fork();
  if (pid < 0) return refuse_program();
  if (pid == 0) {
    close(own.get());
    become_starter(peer.get(), folder, output);
  }
  return std::unique_ptr<ProgramStarter>(new ProgramStarter(std::move(own), pid));
}

ProgramStarter::~ProgramStarter() {
  if (socket_.get() < 0) return;
  release();
  waitpid(pid_, nullptr, 0);
}

void ProgramStarter::release() { socket_ = Descriptor(); }

Result<StartedProgram> ProgramStarter::start(const Command& command) const {
  std::string texts;
  const auto add = [&](const std::string& text) {
    texts.append(text, 0, text.find('\0')).push_back('\0');
  };
  add(command.program);
  for (const std::string& argument : command.arguments) add(argument);
  for (const std::string& variable : command.variables) add(variable);
  const CommandHead head{command.arguments.size(), texts.size()};
  texts.insert(0, reinterpret_cast<const char*>(&head), sizeof head);
  auto [own, peer] = connected_sockets();
  if (own.get() < 0 || !send_descriptor(socket_.get(), peer.get())) return refuse_program();
  peer = Descriptor();
  if (send(own.get(), texts.data(), texts.size(), MSG_NOSIGNAL) < std::ssize(texts))
    return refuse_program();
  return StartedProgram(std::move(own));
}

}  // namespace meseta::harness
