#include "planning/calibrate/measured_master.hpp"

#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <charconv>
#include <csignal>
#include <cstring>
#include <filesystem>
#include <string_view>
#include <vector>

#include "backends/linux/io/os/processes.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "engine/base/try.hpp"

namespace meseta::planning {

Result<std::unique_ptr<MeasuredMaster>> MeasuredMaster::start() {
  auto folder = TemporaryFolder::make();
  TRY(folder);
  std::unique_ptr<MeasuredMaster> master(new MeasuredMaster(*std::move(folder)));
  TRY(master->spawn());
  TRY(master->read_port());
  if (master->cpu_time() == Duration{}) {
    return refuse(
        "/proc/PID/task/PID/schedstat has no processor time; expected a kernel with "
        "CONFIG_SCHED_INFO");
  }
  return master;
}

MeasuredMaster::~MeasuredMaster() {
  if (pid_ <= 0) return;
  ::kill(pid_, SIGKILL);  // The master's state is not needed, so no clean shutdown is necessary.
  while (waitpid(pid_, nullptr, 0) < 0 && errno == EINTR) {
  }
}

// The master gets an empty environment, because environment variables could set its flags. Its ping
// timeout is very long, because the cost of pings would be attributed to other messages.
Result<void> MeasuredMaster::spawn() {
  std::error_code error;
  const std::string program = std::filesystem::read_symlink("/proc/self/exe", error).string();
  std::vector<std::string> words{program,
                                 "master",
                                 "--ip=127.0.0.1",
                                 "--port=0",
                                 "--work-dir=" + folder_->path() + "/master",
                                 "--agent-ping-timeout=1d"};
  std::vector<char*> arguments;
  arguments.reserve(words.size() + 1);
  for (std::string& word : words) arguments.push_back(word.data());
  arguments.push_back(nullptr);
  std::array<char*, 1> variables{};

  const Descriptor log(
      ::open((folder_->path() + "/log").c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0600));
  std::array<int, 2> ends{};
  if (log.get() < 0 || pipe2(ends.data(), O_CLOEXEC) != 0) {
    return refuse(std::string("cannot open the output of the master: ") + std::strerror(errno));
  }
  output_ = Descriptor(ends[0]);
  const Descriptor written(ends[1]);
  const pid_t parent = getpid();
  pid_ = fork();
  if (pid_ < 0) return refuse(std::string("cannot start the master: ") + std::strerror(errno));
  if (pid_ > 0) return {};
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  setsid();  // With a new session, Ctrl-C reaches only the parent, which then cleans up.
  dup2(written.get(), STDOUT_FILENO);
  dup2(log.get(), STDERR_FILENO);
  if (getppid() == parent) execve("/proc/self/exe", arguments.data(), variables.data());
  _exit(1);
}

Result<void> MeasuredMaster::read_port() {
  constexpr std::string_view kAddress = "127.0.0.1:";
  std::string line;
  for (char next = 0; next != '\n' && ::read(output_.get(), &next, 1) == 1;) line += next;
  if (const std::size_t at = line.find(kAddress); at != std::string::npos) {
    std::from_chars(line.data() + at + kAddress.size(), line.data() + line.size(), port_);
  }
  if (port_ != 0) return {};
  const std::string log = read_file(folder_->path() + "/log").value_or("");
  return refuse("the master did not start: " + log.substr(0, log.find_last_not_of('\n') + 1));
}

std::string MeasuredMaster::thread_file(const char* name) const {
  const std::string pid = std::to_string(pid_);
  return read_file("/proc/" + pid + "/task/" + pid + "/" + name).value_or("");
}

Duration MeasuredMaster::cpu_time() const {
  const std::string text = thread_file("schedstat");
  Duration time;
  std::from_chars(text.data(), text.data() + text.size(), time.ns);
  return time;
}

bool MeasuredMaster::is_sleeping() const {
  const auto stat = parse_process_stat(thread_file("stat"));
  return stat && stat->state == 'S';
}

}  // namespace meseta::planning
