// LostAgentHook is the observer that tells a Hook when the master marks an agent unreachable or
// gone.
//
// It does so before that is durable. If the master ends in between, the next one tells it again.
#pragma once

#include <span>

#include "engine/loop/dispatcher.hpp"
#include "engine/master/master.hpp"
#include "modules/hook.hpp"

namespace meseta {

class LostAgentHook final : public Observer {
 public:
  // All must outlive it. `hook` may be null. `next` sees every event, too.
  LostAgentHook(Hook* hook, const Master& master, Observer& next)
      : hook_(hook), master_(master), next_(next) {}

  void handled(const Handled& what, std::span<const Want> wants) override;

 private:
  void tell(AgentId agent) const;

  Hook* hook_;
  const Master& master_;
  Observer& next_;
};

}  // namespace meseta
