// MasterGate is the gate of a master, with the routes of accounts and machines behind it.
//
// When a login is revoked or a machine removed, their streams and sessions end at once.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "backends/linux/accounts/ticket.hpp"
#include "backends/linux/daemon/accounts/account_call.hpp"
#include "backends/linux/daemon/accounts/gate.hpp"
#include "backends/linux/daemon/accounts/master_upkeep.hpp"
#include "backends/linux/daemon/endpoints/operators/operator_session.hpp"
#include "backends/linux/daemon/transport/agent_endpoint.hpp"

namespace meseta::accounts {

class MasterGate final : public Gate {
 public:
  // All references must outlive it.
  struct Options {
    Reactor& reactor;
    EventLog& log;
    Master& master;
    NodeId node;
    AgentEndpoint& agents;
    OperatorSession& changes;
    AccountPolicy& policy;
    MasterUpkeep::Options machine;
    Authority authority;
    std::string private_range;  // The value of --private-network-range.
    std::shared_ptr<const Tls> tls;
    std::function<std::string()> other_leader;  // Empty: none.
    std::function<void(bool written)> wrote;    // After each write to the registry.
  };

  // It must outlive the run of the reactor.
  explicit MasterGate(Options options);

  [[nodiscard]] std::optional<HttpResponse> admit(const Route& route, HttpRequest& head) override;
  // False if the path is none of its own.
  [[nodiscard]] bool handle(std::string_view path, const HttpRequest& request,
                            const std::shared_ptr<HttpExchange>& exchange);
  // The header with which the client of this request can ask an agent.
  [[nodiscard]] std::string ticket(const HttpRequest& request, const std::string& agent) const;

  [[nodiscard]] AccountKeeper& keeper() { return keeper_; }
  [[nodiscard]] const MasterUpkeep& upkeep() const { return upkeep_; }

 private:
  [[nodiscard]] Result<void> check_agent(const std::string& principal,
                                         const RegisterAgent& greeting);
  void follow_announced_address(const Account& account, const AgentInfo& info);
  void changed(const Accounts& before);
  [[nodiscard]] bool send_teams();
  void mark_gone(const std::string& agent, std::function<void()> done);

  Options options_;
  AccountKeeper keeper_;
  MasterUpkeep upkeep_;
  CallParts parts_;
  TicketReader tickets_;
  std::vector<TeamTerms> sent_teams_;
};

}  // namespace meseta::accounts
