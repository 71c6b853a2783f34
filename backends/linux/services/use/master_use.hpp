// MasterUse is how a master hears reports of use, without work for the engine's thread.
//
//     engine's thread    report + what the master has on that agent      snapshot(), `done`
//                              \                                          /
//     background                UseLedger: one round or one answer at a time
//
// A round takes all reports that have come. The pause after it grows with its cost. Nothing here is
// an event, and nothing is stored: another leader begins without histories.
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
  static constexpr std::size_t kQuestionsMax = 64;  // That wait.

  // All arguments must outlive it, and the reactor must not run when it is gone.
  MasterUse(Reactor& reactor, SideMessages& side, const Master& master);
  MasterUse(const MasterUse&) = delete;
  MasterUse& operator=(const MasterUse&) = delete;

  [[nodiscard]] const std::shared_ptr<const UseSnapshot>& snapshot() const { return snapshot_; }
  // Calls `done` later with the answer as JSON. False: too many questions wait.
  [[nodiscard]] bool ask(UseQuestion question, std::function<void(std::string)> done);

 private:
  struct Job {
    std::function<void()> work;
    std::function<void()> done;
  };

  void hear(NodeId node, std::string_view bytes);
  void consider_round();
  void begin_round();
  void add_job(Job job);
  void begin_job();

  Reactor& reactor_;
  const Master& master_;
  std::shared_ptr<UseLedger> ledger_ = std::make_shared<UseLedger>();
  std::shared_ptr<const UseSnapshot> snapshot_ = ledger_->snapshot();
  std::map<AgentId, HeardUse> heard_;  // Since the last round.
  std::deque<Job> jobs_;               // The first one runs.
  bool rounds_ = false;                // They go on until the ledger is empty.
  Time round_begun_;
};

}  // namespace meseta
