// A UseLedger is all that a leader knows of the use of services. One thread at a time may use it.
//
//  1. It believes an agent only about the tasks and volumes that the master has on that agent.
//  2. The figures of an agent vanish after kUseReportLifetime without a report.
//  3. A history ends a day after its last figure. With `histories_max` of them, a new one takes the
//     place of one without instances, or else is not begun.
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

struct HeardUse {
  UseReport expected;  // What the master has on the agent, with requests and sizes.
  std::string bytes;   // The agent's report.
  Time at;
};

struct UseQuestion {
  struct Framework {
    FrameworkId id;
    ServiceUse names;  // Only `space`, `framework_id` and `framework`.
    std::string principal;
    // Of a namespace. The master does not know those of a state folder.
    std::vector<std::shared_ptr<const services::ServiceStatus>> services = {};
  };

  std::vector<Framework> frameworks;
  std::string service;  // Empty: all.
  bool instances = true;
  bool history = false;
};

class UseLedger {
 public:
  static constexpr std::size_t kHistoriesMax = 11'000;

  explicit UseLedger(std::size_t histories_max = kHistoriesMax) : histories_max_(histories_max) {}

  // It ignores a damaged report.
  void hear(HeardUse heard);
  // Makes the next snapshot, and adds it to the histories.
  void advance(Time now);

  [[nodiscard]] const std::shared_ptr<const UseSnapshot>& snapshot() const { return snapshot_; }
  [[nodiscard]] bool empty() const { return agents_.empty() && histories_.empty(); }
  // `wall` is `now` by the wall clock.
  [[nodiscard]] std::vector<ServiceUse> answer(const UseQuestion& question, Time now,
                                               Time wall) const;

 private:
  using Key = std::pair<FrameworkId, std::string>;
  struct Reported {
    std::shared_ptr<const UseReport> report;
    Time at;
  };

  void make_room(std::size_t wanted, Time now);
  // Those with the names of the question. Their values have only `volumes`.
  [[nodiscard]] std::map<std::string, ServiceUse> services_of(
      const UseQuestion::Framework& framework, const std::string& only) const;

  std::size_t histories_max_;
  std::map<AgentId, Reported> agents_;
  std::map<Key, UseHistory> histories_;
  std::shared_ptr<const UseSnapshot> snapshot_ = std::make_shared<UseSnapshot>();
  std::shared_ptr<const UseSnapshot> before_;  // So that no reader has to free it.
  std::optional<Time> advanced_;
};

}  // namespace meseta
