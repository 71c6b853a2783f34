// AccountKeeper stores the accounts for a master. The leader writes them to the registry, and every
// master also keeps a copy in its own folder.
//
//   1. A change takes effect once the registry has stored it. Changes are made one at a time.
//   2. A standby fetches the accounts from the leader each second, so that it can authenticate the
//      clients of its own endpoints.
//   3. If the copy is newer than the registry, then the registry was restored or lost, and the copy
//      takes precedence. So a restore neither makes a revoked secret valid nor forgets a machine.
#pragma once

#include <deque>
#include <functional>
#include <memory>
#include <span>
#include <string>

#include "backends/linux/accounts/account_policy.hpp"
#include "backends/linux/accounts/machine_folder.hpp"
#include "backends/linux/daemon/log/event_log.hpp"
#include "backends/linux/io/reactor/reactor.hpp"
#include "backends/linux/io/store/registry_store.hpp"

namespace meseta::accounts {

class AccountKeeper {
 public:
  static constexpr std::size_t kWaitingMax = 256;

  struct Options {
    Reactor& reactor;
    EventLog& log;
    MachineFolder folder;
    Authority authority;
    // The TLS settings with which a standby connects to the leader.
    std::shared_ptr<const Tls> tls;
    AccountPolicy& policy;
    // Returns the address of the leader if that is another master, and an empty string otherwise.
    std::function<std::string()> other_leader;
    std::function<void(bool written)> wrote;
    std::function<void(const Accounts& before)> changed;
  };
  // A function that writes changes to the registry. It must be safe to call from any thread.
  using Put = std::function<Result<void>(std::span<const EntryChange>)>;
  using Edit = std::function<ErrorOr<void>(Accounts&)>;
  using Done = std::function<void(const ErrorOr<void>&)>;

  // The keeper must stay alive for as long as the reactor runs.
  explicit AccountKeeper(Options options);

  [[nodiscard]] const Accounts& accounts() const { return *accounts_; }

  [[nodiscard]] Result<void> become_leader(const RegistryEntries& entries, Put put);
  void step_down() { put_ = nullptr; }
  // Applies `edit` to the accounts and stores the result in the registry. Calls `done` exactly once
  // with the outcome, either before returning or later.
  void change(Edit edit, Done done);

 private:
  void change_next();
  void publish(Accounts accounts);
  void save_copy();
  void poll_leader();

  Options options_;
  std::shared_ptr<const Accounts> accounts_;  // The accounts that are currently in effect.
  Accounts stored_;                           // The accounts as they are stored in the registry.
  Put put_;  // Writes to the registry. Null while this master is not the leader.
  std::deque<std::pair<Edit, Done>> waiting_;
  bool writing_ = false;
  std::int64_t saved_revision_ = 0;
  bool saving_ = false;
};

}  // namespace meseta::accounts
