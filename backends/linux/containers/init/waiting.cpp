#include "backends/linux/containers/init/waiting.hpp"

#include <sys/wait.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <string>
#include <string_view>
#include <vector>

#include "backends/linux/containers/init/ending.hpp"
#include "backends/linux/containers/init/grace.hpp"
#include "backends/linux/containers/init/image.hpp"
#include "backends/linux/containers/init/program.hpp"

namespace meseta::init {

namespace {

// Returns true if `process` is a shell that would not forward `signal`: either `sh -c`, or a script
// without a trap for that signal.
bool is_plain_shell(pid_t process, int signal) {
  const std::string line = read_proc_file(process, "cmdline");
  const std::vector<std::string_view> words = parts_of(line, '\0');
  if (words.empty()) return false;
  const std::string_view name = words[0].substr(words[0].rfind('/') + 1);
  if (name != "sh" && name != "ash" && name != "dash" && name != "bash") return false;
  if (words.size() > 1 && words[1] == "-c") return true;
  constexpr std::string_view kCaught = "\nSigCgt:";
  const std::string status = read_proc_file(process, "status");
  const std::size_t place = status.find(kCaught);
  if (place == std::string::npos) return true;
  return (std::strtoull(&status[place + kCaught.size()], nullptr, 16) >> (signal - 1) & 1U) == 0;
}

}  // namespace

bool wait_for(pid_t child, const sigset_t& signals, AgentWatch agent, const Output& output,
              Relay& relay, const ContainerPlan& plan, int& status) {
  const int stop_signal = stop_signal_of(plan);
  bool alone = false;
  bool killed = false;
  bool forced = false;
  bool ended = false;
  Grace grace;
  for (;;) {
    const timespec pause = grace.time_left(std::min(agent.poll_seconds(), output.poll_seconds()));
    siginfo_t asked{};
    int signal = relay.wait(signals, asked, pause);
    if (signal < 0 && errno == EAGAIN && agent.expired()) signal = SIGQUIT;
    if (signal == SIGTERM) grace.begin(asked);
    // Do not forward a repeated request to stop. A restarted agent sends the request again, and
    // many programs treat a second signal as an order to exit immediately.
    if (signal == SIGTERM && killed && asked.si_code == SI_QUEUE) signal = 0;
    if (grace.expired()) signal = SIGQUIT;
    if (signal == SIGTERM || signal == SIGQUIT) {
      killed = true;
      forced = forced || signal == SIGQUIT;
      const int how = signal == SIGTERM ? stop_signal : SIGKILL;
      if (!ended) alone = !forced && !plan.layers.empty() && !is_plain_shell(child, how);
      if (!ended && (alone || kill(-child, how) != 0 || how == SIGKILL))
        kill(child, how);  // The child may have left its process group.
    }
    int of_one = 0;
    pid_t one = 0;
    while ((one = waitpid(-1, &of_one, WNOHANG)) > 0) {
      if (one != child) continue;
      status = of_one;
      ended = true;
      if (alone) kill(-child, stop_signal);
      if (killed && !forced) signal_other_children(child, stop_signal);
    }
    if (ended && (one < 0 || !killed || forced)) return killed;
    output.shorten();
  }
}

}  // namespace meseta::init
