// AccountKeeper is where a master keeps the accounts: in the registry while it leads, and always as
// a copy in its own folder.
//
//   1. A change takes effect when the registry has it. Changes are made one at a time.
//   2. A standby follows the leader each second, so that it knows the clients of its own pages.
//   3. If the copy is newer than the registry, that was restored or lost, and the copy counts. So a
//      restore revives no revoked secret, and forgets no machine.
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
    std::shared_ptr<const Tls> tls;  // For the leader.
    AccountPolicy& policy;
    std::function<std::string()> other_leader;  // Empty: none.
    std::function<void(bool written)> wrote;
    std::function<void(const Accounts& before)> changed;
  };
  using Put = std::function<Result<void>(std::span<const EntryChange>)>;  // For any thread.
  using Edit = std::function<ErrorOr<void>(Accounts&)>;
  using Done = std::function<void(const ErrorOr<void>&)>;

  // It must outlive the run of the reactor.
  explicit AccountKeeper(Options options);

  [[nodiscard]] const Accounts& accounts() const { return *accounts_; }

  [[nodiscard]] Result<void> lead(const RegistryEntries& entries, Put put);
  void step_down() { put_ = nullptr; }
  // Calls `done` once, now or later.
  void change(Edit edit, Done done);

 private:
  void change_next();
  void publish(Accounts accounts);
  void save_copy();
  void follow();

  Options options_;
  std::shared_ptr<const Accounts> accounts_;  // In force.
  Accounts stored_;                           // As the registry has them.
  Put put_;                                   // Null: this master does not lead.
  std::deque<std::pair<Edit, Done>> waiting_;
  bool writing_ = false;
  std::int64_t saved_revision_ = 0;
  bool saving_ = false;
};

}  // namespace meseta::accounts
