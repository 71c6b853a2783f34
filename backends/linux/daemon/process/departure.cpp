#include "backends/linux/daemon/process/departure.hpp"

#include <fcntl.h>
#include <sys/eventfd.h>

#include <algorithm>
#include <atomic>
#include <cerrno>
#include <csignal>
#include <string_view>

#include "engine/event/registration_messages.hpp"

namespace meseta {

namespace {

// The interval between checks whether all tasks have ended. The pause also gives the agents' last
// message time to be sent.
constexpr Duration kDeparturePause = milliseconds(100);

std::atomic<int> departure_event = -1;

void stop_when_empty(Reactor& reactor, const LocalAgents& agents) {
  reactor.after(kDeparturePause, [&reactor, &agents] {
    const bool empty = std::ranges::all_of(agents.agents(), [](const auto& agent) {
      return agent->tasks() + agent->custom_executors().size() == 0;
    });
    empty ? reactor.stop() : stop_when_empty(reactor, agents);
  });
}

}  // namespace

void leave_on_sigusr1(const DaemonServices& services, const LocalAgents& agents) {
  departure_event = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
  const int reader = fcntl(departure_event, F_DUPFD_CLOEXEC, 0);
  if (reader < 0) return;
  services.reactor.read_once(reader, [services, &agents](std::string_view count) {
    if (count.empty()) return;
    Reactor& reactor = services.reactor;
    services.log.write(LogLevel::Info, "leaving", {});
    for (const NodeId node : agents.nodes()) {
      reactor.loop().post(node, UnregisterAgent{}, reactor.clock().now());
    }
    reactor.schedule_turn();
    stop_when_empty(reactor, agents);
  });
  struct sigaction action {};
  action.sa_handler = [](int) {
    const int before = errno;
    eventfd_write(departure_event, 1);
    errno = before;
  };
  action.sa_flags = SA_RESTART;
  sigaction(SIGUSR1, &action, nullptr);
}

}  // namespace meseta
