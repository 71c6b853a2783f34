#include "backends/linux/init/waiting.hpp"

#include <sys/wait.h>

#include <algorithm>
#include <cerrno>

#include "backends/linux/init/ending.hpp"
#include "backends/linux/init/grace.hpp"

namespace meseta::init {

bool wait_for(pid_t child, const sigset_t& signals, AgentWatch agent, const Output& output,
              Relay& relay, int stop_signal, int& status) {
  bool killed = false;
  bool forced = false;
  bool ended = false;
  Grace grace;
  for (;;) {
    const timespec pause = grace.pause(std::min(agent.pause(), output.pause()));
    siginfo_t asked{};
    int signal = relay.wait(signals, asked, pause);
    if (signal < 0 && errno == EAGAIN && agent.expired()) signal = SIGQUIT;
    if (signal == SIGTERM) grace.begin(asked);
    if (grace.expired()) signal = SIGQUIT;
    if (signal == SIGTERM || signal == SIGQUIT) {
      killed = true;
      forced = forced || signal == SIGQUIT;
      const int how = signal == SIGTERM ? stop_signal : SIGKILL;
      if (!ended && (kill(-child, how) != 0 || how == SIGKILL))
        kill(child, how);  // It may have left its group.
    }
    int of_one = 0;
    pid_t one = 0;
    while ((one = waitpid(-1, &of_one, WNOHANG)) > 0) {
      if (one != child) continue;
      status = of_one;
      ended = true;
      if (killed && !forced) ask_others(child, stop_signal);
    }
    if (ended && (one < 0 || !killed || forced)) return killed;
    output.shorten();
  }
}

}  // namespace meseta::init
