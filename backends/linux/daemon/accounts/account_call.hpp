// An AccountCall is one HTTP request to a route under /accounts or /machines. The leader serves it.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "backends/linux/accounts/machine_folder.hpp"
#include "backends/linux/daemon/accounts/account_keeper.hpp"
#include "backends/linux/io/net/http_exchange.hpp"

namespace meseta {
class IdentityGuard;
class Master;
}  // namespace meseta

namespace meseta::accounts {

class MasterUpkeep;

// The parts of the master that the handlers of account calls use. The referenced objects must
// outlive all calls.
struct CallParts {
  Reactor& reactor;
  EventLog& log;
  AccountKeeper& keeper;
  const MachineFolder& folder;
  const MachineRecord& record;
  const Authority& authority;
  IdentityGuard& identities;
  const MasterUpkeep& upkeep;
  const std::string& private_range;
  const Master& master;
};

struct AccountCall {
  HttpRequest request;
  std::shared_ptr<HttpExchange> exchange;
  simdjson::dom::parser parser = simdjson::dom::parser();
  Json body = {};  // The parsed body of the request. It is set only for a POST.

  [[nodiscard]] std::string text(std::string_view key) const { return text_in(body, key); }
  [[nodiscard]] std::string caller() const { return request.principal.value_or(""); }

  void fail(const Error& error) const;
  // Answers the request with a JSON object. `write` adds the keys of the object.
  void answer(const std::function<void(JsonWriter&)>& write = [](JsonWriter&) {}) const;
  // Logs that this call has changed `subject`, together with the principal of the caller.
  void log(EventLog& log, const std::string& subject) const;
};

using Call = std::shared_ptr<const AccountCall>;

// Applies `edit` to the accounts. Calls `next` if the change succeeds, and otherwise answers `call`
// with the error.
void change_then(AccountKeeper& keeper, const Call& call, AccountKeeper::Edit edit,
                 std::function<void()> next);

}  // namespace meseta::accounts
