// A MasterLink is one subscription of a framework to a master, which may run in this process or in
// another process. Destroying the link ends the subscription.
#pragma once

#include <functional>
#include <string>

#include "api/preemption_notice.hpp"

namespace meseta {

class MasterLink {
 public:
  // The callbacks through which a link reports to its owner. Either callback may destroy the link.
  struct Listener {
    std::function<void(const std::string& record)> received;
    // Called once, when the subscription ends. No callback follows it.
    std::function<void(const std::string& why)> ended;
  };

  MasterLink() = default;
  MasterLink(const MasterLink&) = delete;
  MasterLink& operator=(const MasterLink&) = delete;
  virtual ~MasterLink() = default;

  virtual void send(std::string call) = 0;
  // Returns true if the master has received all calls that were passed to send().
  [[nodiscard]] virtual bool idle() const = 0;
  // Returns the preemption settings that the master announced for this subscription. Valid only
  // after the first event has been received.
  [[nodiscard]] virtual const api::PreemptionNotice& preemption() const = 0;
};

}  // namespace meseta
