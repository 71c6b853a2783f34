#include "bench/daemon/far_agents.hpp"

#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "backends/linux/daemon/log/event_log.hpp"
#include "backends/linux/daemon/process/agent_transport.hpp"
#include "backends/linux/daemon/transport/remote_master.hpp"
#include "backends/linux/services/use/use_reporter.hpp"
#include "bench/daemon/idle_launcher.hpp"
#include "engine/agent/agent.hpp"
#include "engine/master/master.hpp"
#include "engine/resources/text_form.hpp"
#include "services/network/network_messages.hpp"

namespace meseta::bench {

namespace {

constexpr services::Ip kFirstAgentIp = 0x7f000001;

class NoStore final : public Store {
 public:
  explicit NoStore(Reactor& reactor) : reactor_(reactor) {}

  void persist(NodeId from, std::uint64_t ticket, Ref<Record>) override {
    reactor_.loop().post(from, Stored{ticket}, reactor_.clock().now());
  }
  void step_down(NodeId) override {}

 private:
  Reactor& reactor_;
};

// An agent with a connection to the master of its own.
struct FarPair {
  FarPair(Reactor& reactor, SessionRouter& router, EventLog& log, HostLauncher& launcher,
          const FarAgents& all, std::uint32_t index)
      : master(reactor, router, log, all.masters, all.caller),
        agent({.info = make_ref(AgentInfo{.hostname = Text("agent-" + std::to_string(index)),
                                          .resources = *parse_resources(all.resources),
                                          .ip = Text(services::ip_text(kFirstAgentIp + index)),
                                          .port = Text("5051")}),
               .reports_transitions = true}),
        side(reactor) {
    const NodeId node = reactor.loop().add(agent);
    const Time now = reactor.clock().now();
    reactor.loop().post(node, Boot{Boot::Role::Agent, index, 0, {}}, now);
    reactor.loop().post(node, LeaderIs{master.node(), Epoch{1}}, now);
    master.carry_side_messages(side);
    master.on_network([](std::string_view) {}, [] { return to_bytes(services::NetworkReport()); });
    if (!all.report_use) return;
    // Real agents do not start at the same time, so their reports do not come together.
    reactor.after(milliseconds(index * 7 % 10'000), [this, &reactor, &launcher, node] {
      use.emplace(UseReporter::Options{reactor, side, launcher, agent, node, ""});
    });
  }

  RemoteMaster master;
  Agent agent;
  SideMessages side;
  std::optional<UseReporter> use;
};

}  // namespace

void run_agents(std::uint16_t master, std::uint32_t number, const std::function<void()>& registered,
                const char* resources) {
  run_agents({.masters = {"127.0.0.1:" + std::to_string(master)},
              .number = number,
              .resources = resources},
             registered);
}

void run_agents(const FarAgents& agents, const std::function<void()>& registered) {
  Reactor reactor;
  SessionRouter router(reactor.loop(), reactor.clock());
  NoStore store(reactor);
  IdleLauncher launcher(reactor);
  EventLog log(LogLevel::Off);
  AgentTransport transport(router, reactor.loop().dispatcher().bodies(), launcher);
  reactor.loop().attach(transport, store, launcher);
  std::vector<std::unique_ptr<FarPair>> pairs;
  for (std::uint32_t i = 0; i < agents.number; ++i) {
    pairs.push_back(
        std::make_unique<FarPair>(reactor, router, log, launcher, agents, agents.first + i));
  }
  while (!std::all_of(pairs.begin(), pairs.end(),
                      [](const auto& pair) { return pair->agent.registered(); })) {
    reactor.run_for(milliseconds(100));
  }
  registered();
  reactor.run();
}

}  // namespace meseta::bench
