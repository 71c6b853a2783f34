// A UseLedger holds all that the leader knows about the resource use of services. Only one thread
// at a time may use it.
//
//  1. It accepts an agent's figures only for tasks and volumes that the master has on that agent.
//  2. It drops the figures of an agent that has sent no report for kUseReportLifetime.
//  3. It drops a service's history a day after the last figure. If there are `histories_max`
//     histories, a new history replaces one of a service without instances, or is not started.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "backends/linux/services/use/use_history.hpp"
#include "backends/linux/services/use/use_snapshot.hpp"

namespace meseta {

namespace services {
struct ServiceStatus;
}

struct ReceivedUse {
  // The tasks and volumes that the master has on the agent, with their requests and sizes.
  UseReport expected;
  std::string bytes;  // The encoded UseReport that the agent has sent.
  Time at;
};

struct UseQuery {
  struct Framework {
    FrameworkId id;
    // The names to copy into the answer. Only `space`, `framework_id` and `framework` are set.
    ServiceUse names;
    std::string principal;
    // The services of a namespace. Empty for a state folder, whose services the master does not
    // know.
    std::vector<std::shared_ptr<const services::ServiceStatus>> services = {};
  };

  std::vector<Framework> frameworks;
  std::string service;  // The only service to report on. If empty, all services are reported.
  bool instances = true;
  bool history = false;
};

class UseLedger {
 public:
  static constexpr std::size_t kHistoriesMax = 11'000;

  explicit UseLedger(std::size_t histories_max = kHistoriesMax) : histories_max_(histories_max) {}

  // Records an agent's report, which replaces its previous report. A damaged report is ignored.
  void add_report(ReceivedUse received);
  // Builds a new snapshot from the latest reports, and adds it to the histories.
  void advance(Time now);

  [[nodiscard]] const std::shared_ptr<const UseSnapshot>& snapshot() const { return snapshot_; }
  [[nodiscard]] bool empty() const { return agents_.empty() && histories_.empty(); }
  // Returns the use of the services that `question` asks for. `wall` is the wall-clock time that
  // corresponds to `now`.
  [[nodiscard]] std::vector<ServiceUse> answer(const UseQuery& question, Time now, Time wall) const;

 private:
  using Key = std::pair<FrameworkId, std::string>;
  struct Reported {
    std::shared_ptr<const UseReport> report;
    Time at;
  };

  void make_room(std::size_t wanted, Time now);
  // Returns the framework's services by name, or only the service `only` if that is not empty. In
  // the values, only `volumes` is set.
  [[nodiscard]] std::map<std::string, ServiceUse> services_of(const UseQuery::Framework& framework,
                                                              const std::string& only) const;

  std::size_t histories_max_;
  std::map<AgentId, Reported> agents_;
  std::map<Key, UseHistory> histories_;
  std::shared_ptr<const UseSnapshot> snapshot_ = std::make_shared<UseSnapshot>();
  // The previous snapshot. It is kept so that the ledger frees it in the background, and not a
  // reader.
  std::shared_ptr<const UseSnapshot> previous_;
  std::optional<Time> advanced_;
};

}  // namespace meseta
