#include "backends/linux/containers/containerizers/checks.hpp"

#include <sys/mman.h>
#include <sys/wait.h>

#include <algorithm>
#include <chrono>
#include <csignal>
#include <memory>
#include <sstream>
#include <thread>
#include <utility>
#include <vector>

#include "backends/linux/containers/common/helper_variables.hpp"
#include "backends/linux/containers/common/init_protocol.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "backends/linux/io/os/spawn.hpp"

namespace meseta {

namespace {

// How long a check command may continue after its timeout, or after it was asked to end. A command
// that runs longer is stuck, for example because it received SIGSTOP, and is killed.
constexpr Duration kStuckTimeout = seconds(5);

void kill_with_children(int pid) {
  const std::string process = "/proc/" + std::to_string(pid) + "/task/" + std::to_string(pid);
  std::istringstream children(read_file(process + "/children").value_or(""));
  for (int child = 0; children >> child;) ::kill(child, SIGKILL);
  ::kill(pid, SIGKILL);
}

Descriptor file_in_memory() { return Descriptor(memfd_create("check", MFD_CLOEXEC)); }

std::string end_of_check_output(int file) {
  constexpr off_t kBytesMax = 2'048;
  const off_t size = std::max<off_t>(lseek(file, 0, SEEK_END), 0);
  std::string text(static_cast<std::size_t>(std::min(size, kBytesMax)), '\0');
  const ssize_t got = pread(file, text.data(), text.size(), size - std::ssize(text));
  return got == std::ssize(text) ? text : "";
}

}  // namespace

void Checks::begin(int init, const api::Check& check, Duration timeout,
                   const std::shared_ptr<std::string>& output, CheckAnswer answer) {
  if (check.kind != CheckKind::Command) {
    return check_port(reactor_, check, timeout, std::move(answer), output);
  }
  const auto kept = std::make_shared<const Descriptor>(output ? file_in_memory() : Descriptor());
  if (kept->get() >= 0) {
    answer = [kept, output, answer = std::move(answer)](std::optional<std::int32_t> value) {
      *output = end_of_check_output(kept->get());
      answer(value);
    };
  }
  const char* const ending = kept->get() >= 0 ? init_protocol::kOwnOutput : "";
  const std::string& file = check.command.program;
  std::vector<std::string> arguments{program_,
                                     file.empty() ? init_protocol::kExec : init_protocol::kExecFile,
                                     std::to_string(init), std::to_string(timeout.ns) + ending};
  if (!file.empty()) arguments.push_back(file);
  arguments.insert(arguments.end(), check.command.argv.begin(), check.command.argv.end());
  auto work = std::make_shared<std::packaged_task<Result<int>()>>(
      [arguments = std::move(arguments), variables = check.command.environment, kept] {
        Spawn spawn;
        for (const int to : {STDOUT_FILENO, STDERR_FILENO}) {
          if (kept->get() >= 0) posix_spawn_file_actions_adddup2(spawn.actions(), kept->get(), to);
        }
        return spawn.run(arguments, wrapped_variables(variables));
      });
  const std::uint64_t number = ++last_number_;
  commands_[number] = {
      .init = init, .timeout = timeout, .start = work->get_future(), .answer = std::move(answer)};
  reactor_.run_in_background(
      Reactor::BackgroundQueue::General, [work] { (*work)(); },
      [this, number] { on_started(number); });
}

void Checks::on_started(std::uint64_t number) {
  const auto found = commands_.find(number);
  if (found == commands_.end()) return;
  Command& command = found->second;
  const Result<int> pid = command.start.get();
  if (!pid) return finish(number, std::nullopt);
  command.pid = *pid;
  if (command.ended) request_stop(number);
  if (command.timeout > Duration{}) kill_after(command.timeout + kStuckTimeout, number);
  reactor_.when_exited(command.pid, [this, number, pid = command.pid] {
    if (!commands_.contains(number)) return;
    int status = 0;
    waitpid(pid, &status, 0);
    finish(number, WIFEXITED(status) ? std::optional(WEXITSTATUS(status)) : std::nullopt);
  });
}

void Checks::request_stop(std::uint64_t number) {
  ::kill(commands_.at(number).pid, SIGQUIT);
  kill_after(kStuckTimeout, number);
}

void Checks::kill_after(Duration span, std::uint64_t number) {
  reactor_.after(span, [this, number] {
    const auto command = commands_.find(number);
    if (command != commands_.end()) kill_with_children(command->second.pid);
  });
}

void Checks::finish(std::uint64_t number, std::optional<std::int32_t> value) {
  const auto command = commands_.extract(number);
  const Command& finished = command.mapped();
  if (finished.answer) finished.answer(value);
  // The container may have more check commands to wait for.
  if (finished.ended) end(finished.init, finished.ended);
}

std::map<std::uint64_t, Checks::Command>::iterator Checks::first_of(int init) {
  return std::find_if(commands_.begin(), commands_.end(),
                      [&](const auto& command) { return command.second.init == init; });
}

void Checks::end(int init, std::function<void()> ended) {
  const auto command = first_of(init);
  if (command == commands_.end()) return ended();
  if (command->second.pid != 0) request_stop(command->first);
  command->second.answer = nullptr;
  command->second.ended = std::move(ended);
}

void Checks::end_now(int init) {
  for (auto command = first_of(init); command != commands_.end(); command = first_of(init)) {
    Command& running = command->second;
    if (running.start.valid()) running.pid = running.start.get().value_or(0);
    if (running.pid != 0) {
      ::kill(running.pid, SIGQUIT);
      const auto end =
          std::chrono::steady_clock::now() + std::chrono::nanoseconds(kStuckTimeout.ns);
      while (waitpid(running.pid, nullptr, WNOHANG) == 0) {
        if (std::chrono::steady_clock::now() > end) kill_with_children(running.pid);
        std::this_thread::sleep_for(std::chrono::milliseconds(1));
      }
    }
    commands_.erase(command);
  }
}

}  // namespace meseta
