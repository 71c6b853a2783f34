// AgentGate authenticates the requests to an agent in a cluster with accounts. It accepts tickets
// issued by the leader, and the secrets of accounts that have the role `metrics`.
//
// It also stores the notice that the leader sends to agents (accounts/notice.hpp), and renews the
// agent's certificate. An agent authenticates with its secret, so it can renew a certificate that
// has already expired.
//
// If the machine loses its IP address, the gate registers the new address with the leader, stores
// it, and stops the reactor. A machine that also runs a master does not do this, because all other
// machines depend on its address.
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
    std::string authority;  // The certificate of the cluster's certificate authority.
    Caller caller;
  };

  // The gate must stay alive for as long as the reactor runs. The objects that `options` refers to
  // must outlive the gate.
  explicit AgentGate(Options options);

  [[nodiscard]] std::optional<HttpResponse> admit(const Route& route, HttpRequest& head) override;
  [[nodiscard]] bool has_moved() const { return !new_ip_.empty(); }

 private:
  void apply_notice(const std::string& text);
  void renew();

  Options options_;
  TicketReader tickets_;
  std::string notice_text_;
  Notice notice_;
  // The time at which the machine was first seen without its IP address, or kTimeMax while the
  // machine has that address.
  Time address_lost_at_ = kTimeMax;
  std::string new_ip_;  // The machine's new IP address. Empty unless the address has changed.
  // The error of the latest renewal, or empty. It is kept so that a repeated error is logged once.
  std::string failure_;
};

}  // namespace meseta::accounts
