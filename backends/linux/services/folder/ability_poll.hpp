// AbilityPoll fetches the abilities of the agents, and the quotas, for the scheduler of a state
// folder. Once a second it reads /abilities from the master to which the scheduler is subscribed.
//
// Mesos masters, and Meseta masters before 0.4.0, do not have this page. The scheduler then has no
// information in advance, and learns from the outcome of its launches.
#pragma once

#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "backends/linux/io/net/caller.hpp"
#include "backends/linux/io/net/http_message.hpp"
#include "backends/linux/io/reactor/reactor.hpp"
#include "engine/base/error.hpp"
#include "services/abilities/abilities.hpp"

namespace meseta {

class AbilityPoll {
 public:
  // `changed` is called after each change. Its argument is true if only the quotas have changed.
  AbilityPoll(Reactor& reactor, Caller caller, std::function<void(bool)> changed)
      : reactor_(reactor), caller_(std::move(caller)), changed_(std::move(changed)) {}

  // Sets the master that has accepted the subscription, and polls that master at once. Any thread
  // may call this.
  void set_leader(const std::string& leader);
  // Sends the next request to the master, if one is due.
  void poll();

  // abilities() and quota_limits() return null if the master does not provide the information.
  [[nodiscard]] const services::ClusterAbilities* abilities() const {
    return abilities_ ? &*abilities_ : nullptr;
  }
  [[nodiscard]] const std::vector<services::QuotaLimit>* quota_limits() const {
    return abilities_ ? &quota_limits_ : nullptr;
  }

 private:
  void read(const ErrorOr<HttpResponse>& answer);

  Reactor& reactor_;
  Caller caller_;
  std::function<void(bool)> changed_;
  std::mutex mutex_;
  std::string leader_;  // Guarded by mutex_.
  std::string polled_;  // The address of the master that was polled last.
  bool is_polling_ = false;
  Time next_;
  std::string revision_;
  std::optional<services::ClusterAbilities> abilities_{{.is_awaited = true}};
  std::vector<services::QuotaLimit> quota_limits_;
};

}  // namespace meseta
