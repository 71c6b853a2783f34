// AgentGate is the gate of an agent. It takes tickets, and the secrets of the role `metrics`.
//
// It also keeps what the leader tells it (accounts/notice.hpp), and renews the agent's certificate.
// An agent proves itself by its secret, so that also works after the certificate has expired.
//
// If the machine loses its address, the gate claims the new one from the leader, stores it, and
// stops the reactor. A machine with a master does not do that, as all others depend on its address.
#pragma once

#include <functional>
#include <string>

#include "backends/linux/accounts/machine_folder.hpp"
#include "backends/linux/accounts/notice.hpp"
#include "backends/linux/accounts/ticket.hpp"
#include "backends/linux/daemon/accounts/gate.hpp"
#include "backends/linux/daemon/log/event_log.hpp"
#include "backends/linux/daemon/transport/remote_master.hpp"

namespace meseta::accounts {

class AgentGate final : public Gate {
 public:
  struct Options {
    Reactor& reactor;
    EventLog& log;
    RemoteMaster& master;
    MachineFolder folder;
    MachineRecord record;
    std::string authority;  // Its certificate.
    Caller caller;
  };

  // It must outlive the run of the reactor, and the references must outlive it.
  explicit AgentGate(Options options);

  [[nodiscard]] std::optional<HttpResponse> admit(const Route& route, HttpRequest& head) override;
  [[nodiscard]] bool has_moved() const { return !new_ip_.empty(); }

 private:
  void take_notice(const std::string& text);
  void renew();

  Options options_;
  TicketReader tickets_;
  std::string notice_text_;
  Notice notice_;
  Time address_lost_at_ = kTimeMax;  // kTimeMax while the machine has its address.
  std::string new_ip_;               // Empty unless the machine has moved.
  std::string failure_;              // Of the latest renewal, so that it is logged once.
};

}  // namespace meseta::accounts
