// ServicesScheduler is the scheduler process that `meseta up` starts for a state folder. It runs
// the services policy against a real cluster.
//
//     requests, events, timers --> a turn of the policy --> store --> calls, listings, report
//
// If several schedulers share a state folder, one of them leads. The leader stays subscribed while
// any services or their data exist, and removes its framework when none are left.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "backends/linux/daemon/election/election.hpp"
#include "backends/linux/daemon/log/event_log.hpp"
#include "backends/linux/daemon/transport/security_watch.hpp"
#include "backends/linux/io/coordination/master_finder.hpp"
#include "backends/linux/services/common/listing_writer.hpp"
#include "backends/linux/services/common/remote_framework.hpp"
#include "backends/linux/services/folder/ability_poll.hpp"
#include "backends/linux/services/folder/scheduler_candidate.hpp"
#include "backends/linux/services/folder/state_folder.hpp"
#include "services/framework_subscription.hpp"
#include "services/policy.hpp"

namespace meseta {

class ServicesScheduler {
 public:
  struct Options {
    std::string name;
    std::string user;
    std::string principal;
    std::shared_ptr<MasterFinder> masters;
    bool standby = false;  // If true, the scheduler keeps running when there are no services.
    Duration lease;
    // The id of the request with which this scheduler was started. If that request is refused, the
    // scheduler exits.
    std::string own_request;
  };

  ServicesScheduler(StateFolder folder, Options options);

  // Runs the scheduler until it receives SIGINT or SIGTERM, the last service is removed, or a fatal
  // error occurs.
  [[nodiscard]] Result<void> run();

 private:
  // The state that exists only while this scheduler is the leader.
  struct Tenure {
    std::unique_ptr<ListingWriter> listings;
    std::unique_ptr<services::ServicesPolicy> policy;
    services::FrameworkSubscription subscription;
    std::vector<ChangeAnswer> answers;
  };

  [[nodiscard]] Result<Election::Tenure> lead();
  void resign();
  void start_policy(services::State state);
  void poll();
  void answer_requests();
  void update_subscription();
  void handle_idle();
  void handle_refusal();
  void forget_framework();
  void after_turn();
  [[nodiscard]] FrameworkRegistration registration() const;
  [[nodiscard]] Result<void> store();
  [[nodiscard]] Result<void> report();
  void end(Result<void> result);

  StateFolder folder_;
  Options options_;
  Reactor reactor_;
  EventLog log_{LogLevel::Info};
  SecurityWatch security_watch_{reactor_,
                                log_,
                                {.caller = options_.masters->options().caller},
                                options_.masters->options().store.tls};
  AbilityPoll abilities_;
  RemoteFramework framework_;
  Descriptor membership_;
  std::unique_ptr<Election> election_;
  std::unique_ptr<SchedulerCandidate> candidate_;
  std::unique_ptr<Tenure> tenure_;
  std::map<std::string, std::string> logged_;  // The line that was last logged for each service.
  // The conditions of each service, as they were last reported.
  std::map<std::string, std::vector<services::ConditionStatus>> conditions_;
  std::vector<std::string> logged_problems_;
  std::uint64_t polls_ = 0;
  Result<void> result_;
};

}  // namespace meseta
