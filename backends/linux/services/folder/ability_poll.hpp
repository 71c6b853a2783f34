// AbilityPoll is how the scheduler of a state folder learns what the agents can do, and which
// quotas there are. It asks the master of its subscription every second.
//
// Mesos and masters before 0.4.0 have no such page. The scheduler then knows nothing, and learns
// from its launches.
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
  // `changed` is told whether only the quotas have changed.
  AbilityPoll(Reactor& reactor, Caller caller, std::function<void(bool)> changed)
      : reactor_(reactor), caller_(std::move(caller)), changed_(std::move(changed)) {}

  // Sets the master that has accepted a subscription, and asks it. Any thread may call it.
  void follow(const std::string& leader);
  // Asks the master if that is due.
  void poll();

  // Both return null if the master does not tell.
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
  std::string asked_;   // The master that was asked last.
  bool is_asking_ = false;
  Time next_;
  std::string revision_;
  std::optional<services::ClusterAbilities> abilities_{{.is_awaited = true}};
  std::vector<services::QuotaLimit> quota_limits_;
};

}  // namespace meseta
