// A RefillingAgent is an Agent that also serves refills (api/refill.hpp). They change nothing that
// the engine knows.
//
// It also tells the scheduler of a service how its early checks fail (api/early_check.hpp).
//
// A task has one refill at a time, and the latest one waits behind it. A refill that fails is
// logged and not answered, so the framework repeats it. The latest ticket is in the folder of the
// task.
//
// A program can lose a signal while it still acts on the one before, as HAProxy does. So the next
// refill waits for a second, and for some more while the program is at work.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "api/refill.hpp"
#include "backends/linux/containers/launcher/host_launcher.hpp"
#include "backends/linux/daemon/process/daemon_services.hpp"
#include "engine/agent/agent.hpp"

namespace meseta {

class RefillingAgent final : public Agent {
 public:
  // Adds itself to the loop. The reactor must not run when this or `launcher` is gone.
  RefillingAgent(Options options, const DaemonServices& services, const HostLauncher& launcher)
      : Agent(std::move(options)),
        services_(services),
        launcher_(launcher),
        node_(services.reactor.loop().add(*this)) {}

  [[nodiscard]] NodeId node() const { return node_; }
  void handle(const Event& event, Time now, Outbox& out) override;

 private:
  struct Request {
    SessionId session;
    api::Refill refill;
  };

  // The health checks of a task that have failed since its start.
  struct EarlyChecks {
    Time first;
    Time told;
    std::string failure;  // As the scheduler was told. Empty: it was not told yet.
  };

  void tell_early_check(const TaskChecked& check, Time now, Outbox& out);
  void serve(const TaskId& task, Request request);
  void finish(const TaskId& task, const Request& request, const Result<std::vector<int>>& result);
  void pause(const TaskId& task, const std::vector<int>& receivers, Duration left);
  void serve_next(const TaskId& task);

  DaemonServices services_;
  const HostLauncher& launcher_;
  NodeId node_;
  std::map<TaskId, std::optional<Request>> busy_;  // With the request that waits.
  std::string failure_;                            // Its repetitions are not logged.
  SessionId master_session_;
  std::map<TaskId, std::optional<EarlyChecks>> early_checks_;  // Nothing: a check has passed.
};

}  // namespace meseta
