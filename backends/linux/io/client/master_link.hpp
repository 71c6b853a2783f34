// A MasterLink is one subscription of a framework, to a master in this process or in another.
// It ends with its destructor.
#pragma once

#include <functional>
#include <string>

#include "api/preemption_notice.hpp"

namespace meseta {

class MasterLink {
 public:
  // Both may destroy the link.
  struct Listener {
    std::function<void(const std::string& record)> received;
    std::function<void(const std::string& why)> ended;  // Once. Nothing follows it.
  };

  MasterLink() = default;
  MasterLink(const MasterLink&) = delete;
  MasterLink& operator=(const MasterLink&) = delete;
  virtual ~MasterLink() = default;

  virtual void send(std::string call) = 0;
  // The master has all calls.
  [[nodiscard]] virtual bool idle() const = 0;
  // Only after the first event.
  [[nodiscard]] virtual const api::PreemptionNotice& preemption() const = 0;
};

}  // namespace meseta
