// MasterSettings are the flags of a master that operators can replace at run time.
//
//     GET, PUT /acls  /rate-limits  /whitelist
//
// Rate limits are a record of the registry, and the other two are entries of it
// (saved_setting.hpp).
//
// A client that can replace the ACLs can do everything. So no ACL grants that, but only a list of
// principals in the master's options, which no call can change.
#pragma once

#include <memory>
#include <set>
#include <string>

#include "backends/linux/daemon/endpoints/operators/operator_session.hpp"
#include "backends/linux/daemon/endpoints/operators/saved_setting.hpp"
#include "backends/linux/daemon/endpoints/operators/settings_json.hpp"
#include "backends/linux/io/net/http_exchange.hpp"

namespace meseta {

class MasterSettings {
 public:
  struct Options {
    std::string folder;  // Of the registry. Empty: it is in no folder.
    std::set<std::string> acl_admins;
    // Runs a write to the registry, in any thread.
    std::function<Result<void>(const std::function<Result<void>()>&)> run_write =
        [](const auto& write) { return write(); };
    RegistryEntries* memory = nullptr;  // Takes the place of the registry, if that is simulated.
    bool has_accounts = false;
  };

  // All references must outlive it. It must outlive the run of the reactor.
  MasterSettings(Reactor& reactor, Master& master, NodeId node, OperatorSession& session,
                 Options options);

  // Reads what earlier leaders have saved. Call it before the master is told of its election, and
  // send_whitelist() after that.
  [[nodiscard]] Result<void> recover(const std::shared_ptr<RegistryStore>& registry,
                                     const RegistryEntries& entries);
  void send_whitelist();
  [[nodiscard]] std::uint64_t registry_bytes() const;  // 0 unless the master leads.
  // The file of the flag --whitelist has changed.
  void configure_whitelist(const std::vector<Text>& hostnames);

  // `path` is one of the three above. The master must be the leader.
  [[nodiscard]] HttpResponse get(std::string_view path, const Subject& client) const;
  void put(std::string_view path, const std::string& json, const Subject& client,
           const OperatorSession::Answer& answer);

 private:
  [[nodiscard]] bool is_admin(const Subject& client) const;
  [[nodiscard]] SavedSetting saved_acls() const;
  [[nodiscard]] SavedSetting saved_whitelist() const;
  [[nodiscard]] Result<void> set_acls(const std::string& json);
  [[nodiscard]] Result<std::optional<std::string>> load(const SavedSetting& setting,
                                                        const RegistryEntries& entries);
  void store(EntryChange change, std::function<void(const Result<void>&)> done = nullptr);
  void save(const SavedSetting& setting, const std::string& value,
            const OperatorSession::Answer& answer);

  Reactor& reactor_;
  Master& master_;
  NodeId node_;
  OperatorSession& session_;
  Options options_;
  std::weak_ptr<RegistryStore> registry_;  // A standby must not keep it open.
  Acls configured_acls_;
  Whitelist configured_whitelist_;
  Whitelist whitelist_;
};

}  // namespace meseta
