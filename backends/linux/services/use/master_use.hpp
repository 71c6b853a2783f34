// MasterUse receives the agents' reports of resource use on a master. It processes them in the
// background, so that they cost the engine's thread almost nothing.
//
//     engine's thread    report + what the master has on that agent      snapshot(), `done`
//                              \                                          /
//     background                UseLedger: one round or one answer at a time
//
// Each round processes all reports that have arrived. The pause after a round grows with the
// round's cost. Reports are not engine events and are not stored, so a new leader starts without
// histories.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>

#include "backends/linux/daemon/transport/side_messages.hpp"
#include "backends/linux/services/use/use_ledger.hpp"

namespace meseta {

class Master;

class MasterUse {
 public:
  // The maximum number of questions that wait for an answer.
  static constexpr std::size_t kQueriesMax = 64;

  // All arguments must outlive this object. The reactor must not run after this object is
  // destroyed.
  MasterUse(Reactor& reactor, SideMessages& side, const Master& master);
  MasterUse(const MasterUse&) = delete;
  MasterUse& operator=(const MasterUse&) = delete;

  [[nodiscard]] const std::shared_ptr<const UseSnapshot>& snapshot() const { return snapshot_; }
  // Computes the answer in the background, and calls `done` with its JSON. Returns false, and does
  // not call `done`, if too many questions are waiting.
  [[nodiscard]] bool query(UseQuery question, std::function<void(std::string)> done);

 private:
  struct Job {
    std::function<void()> work;
    std::function<void()> done;
  };

  void on_report(NodeId node, std::string_view bytes);
  void schedule_round();
  void begin_round();
  void add_job(Job job);
  void begin_job();

  Reactor& reactor_;
  const Master& master_;
  std::shared_ptr<UseLedger> ledger_ = std::make_shared<UseLedger>();
  std::shared_ptr<const UseSnapshot> snapshot_ = ledger_->snapshot();
  // The latest report of each agent that has reported since the last round.
  std::map<AgentId, ReceivedUse> received_;
  std::deque<Job> jobs_;  // The queue of background jobs. The first job is running.
  // True while rounds are being scheduled. They continue until the ledger is empty.
  bool rounds_active_ = false;
  Time round_started_at_;
};

}  // namespace meseta
