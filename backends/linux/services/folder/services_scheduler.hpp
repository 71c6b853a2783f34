// ServicesScheduler is the process of `meseta up`: the policy of services on a real cluster.
//
//     requests, events, timers --> a turn of the policy --> store --> calls, listings, report
//
// Of the schedulers on one state folder, one leads. It is subscribed while there are services or
// their data, and removes its framework after the last one.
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
    bool standby = false;  // It goes on when there are no services.
    Duration lease;
    std::string own_request;  // If it is refused, the scheduler ends.
  };

  ServicesScheduler(StateFolder folder, Options options);

  // Until SIGINT or SIGTERM, until the last service is removed, or until it cannot go on.
  [[nodiscard]] Result<void> run();

 private:
  // What exists while this scheduler leads.
  struct Tenure {
    std::unique_ptr<ListingWriter> listings;
    std::unique_ptr<services::ServicesPolicy> policy;
    services::FrameworkSubscription subscription;
    std::vector<ChangeAnswer> answers;
  };

  [[nodiscard]] Result<Election::Tenure> lead();
  void resign();
  void adopt(services::State state);
  void poll();
  void answer_requests();
  void follow_services();
  void idle();
  void follow_refusal();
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
  std::map<std::string, std::string> logged_;  // The latest line about each service.
  std::map<std::string, std::vector<services::ConditionStatus>> conditions_;  // As last reported.
  std::vector<std::string> logged_problems_;
  std::uint64_t polls_ = 0;
  Result<void> result_;
};

}  // namespace meseta
