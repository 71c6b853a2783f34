// LostAgentHook is the observer that notifies a Hook when the master marks an agent unreachable or
// gone.
//
// The hook is notified before the change is stored durably. If the master exits in between, the
// next leader notifies the hook again.
#pragma once

#include <span>

#include "engine/loop/dispatcher.hpp"
#include "engine/master/master.hpp"
#include "modules/hook.hpp"

namespace meseta {

class LostAgentHook final : public Observer {
 public:
  // All arguments must outlive this object. `hook` may be null. Every event is also passed on to
  // `next`.
  LostAgentHook(Hook* hook, const Master& master, Observer& next)
      : hook_(hook), master_(master), next_(next) {}

  void handled(const Handled& what, std::span<const Want> wants) override;

 private:
  void notify(AgentId agent) const;

  Hook* hook_;
  const Master& master_;
  Observer& next_;
};

}  // namespace meseta
