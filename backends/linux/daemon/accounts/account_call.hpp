// An AccountCall is one request below /accounts or /machines, on the leader.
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

// All references outlive the calls.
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
  Json body = {};  // Of a POST.

  [[nodiscard]] std::string text(std::string_view key) const { return text_in(body, key); }
  [[nodiscard]] std::string caller() const { return request.principal.value_or(""); }

  void fail(const Error& error) const;
  // `write` adds the keys of an object.
  void answer(const std::function<void(JsonWriter&)>& write = [](JsonWriter&) {}) const;
  // For a change that was made, with the account that has made it.
  void log(EventLog& log, const std::string& subject) const;
};

using Call = std::shared_ptr<const AccountCall>;

// Changes the accounts. Then it calls `next`, or answers with the error.
void change_then(AccountKeeper& keeper, const Call& call, AccountKeeper::Edit edit,
                 std::function<void()> next);

}  // namespace meseta::accounts
