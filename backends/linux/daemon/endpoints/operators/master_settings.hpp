// MasterSettings serves the settings of a master that come from flags, but that operators can
// replace at run time.
//
//     GET, PUT /acls  /rate-limits  /whitelist
//
// The rate limits are stored as a record in the registry. The ACLs and the whitelist are stored as
// named registry entries (see saved_setting.hpp).
//
// A client that can replace the ACLs can do everything. So this permission does not come from an
// ACL. It comes only from a list of principals in the master's options (--acl-admins), which no
// call can change.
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
    // The folder that holds the registry. Empty if the registry is not stored in a local folder.
    std::string folder;
    std::set<std::string> acl_admins;
    // Wraps each write to the registry: it must run the write and return the result. It may be
    // called from any thread.
    std::function<Result<void>(const std::function<Result<void>()>&)> run_write =
        [](const auto& write) { return write(); };
    // In a simulated cluster, the in-memory entries that replace the registry. Null otherwise.
    RegistryEntries* memory = nullptr;
    bool has_accounts = false;
  };

  // All reference arguments must outlive this object, and this object must exist as long as the
  // reactor runs.
  MasterSettings(Reactor& reactor, Master& master, NodeId node, OperatorSession& session,
                 Options options);

  // Loads the settings that earlier leaders have saved. Call it before the engine's Master learns
  // that it was elected, and call send_whitelist() after the Master has learned it.
  [[nodiscard]] Result<void> recover(const std::shared_ptr<RegistryStore>& registry,
                                     const RegistryEntries& entries);
  void send_whitelist();
  // Returns the size of the registry, or 0 if this master is not the leader.
  [[nodiscard]] std::uint64_t registry_bytes() const;
  // Applies the new `hostnames` after the file named by --whitelist has changed. They replace any
  // whitelist that an operator has set.
  void configure_whitelist(const std::vector<Text>& hostnames);

  // get() and put() answer GET and PUT requests. `path` must be /acls, /rate-limits or /whitelist,
  // and the master must be the leader.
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
  // The registry. The pointer is weak because a master must not keep the registry open after it has
  // become a standby.
  std::weak_ptr<RegistryStore> registry_;
  Acls configured_acls_;
  Whitelist configured_whitelist_;
  Whitelist whitelist_;
};

}  // namespace meseta
