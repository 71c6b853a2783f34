// NamespaceEntries reads and writes the registry entries of one namespace (entry_format.hpp).
//
// It remembers what is stored, so that a write contains only what has changed. For example, a
// launch rewrites neither the files of its service nor most other instances.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "backends/linux/services/master/entry_format.hpp"
#include "backends/linux/services/master/secrets_key.hpp"
#include "services/state.hpp"

namespace meseta {

struct NamespaceHead {
  std::string principal;
  std::string user;
  // The prefix of the ids of the namespace's volumes. After a handover it can be the framework name
  // of the former state folder, instead of the namespace's name.
  std::string volume_name;
  std::string framework_id;
  // The roles of the latest subscription that the master has accepted.
  std::vector<std::string> roles;
  // True if the namespace was handed over from a state folder. Its state may then not mark which
  // variables are secrets.
  bool adopted = false;
  // True if the namespace was recreated for a running framework whose state is lost.
  bool lost = false;
  bool has_listing_clients = false;
  // The last non-empty result of NamespaceOwners::teams_of() for this namespace. It is empty unless
  // a service has `networks` or belongs to a Compose project, so that earlier releases can still
  // read the heads of other namespaces.
  std::string last_teams = {};

  // Returns true if the task must be stored encrypted.
  [[nodiscard]] bool must_encrypt(const services::TaskSpec& task) const;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    services::visit_all(v, self.principal, self.user, self.volume_name, self.framework_id,
                        self.roles, self.adopted, self.lost, self.has_listing_clients);
    services::visit_for_compose(v, self.last_teams);
  }
};

// Returns the distinct task specifications among all versions of the service.
[[nodiscard]] std::vector<const services::TaskSpec*> tasks_in(const services::Service& service);

class NamespaceEntries {
 public:
  NamespaceEntries(const std::string& name, SecretsKey& key)
      : root_(std::string(kNamespaceEntries) + name), key_(key) {}

  // Decodes the state and `head` from `entries`, which must be this namespace's entries. After an
  // error, only remove() may be called, and `head` is set if the head's own entry was readable.
  [[nodiscard]] Result<services::State> load(const RegistryEntries& entries, NamespaceHead& head);
  [[nodiscard]] bool restored() const { return others_.contains(root_ + kRestoredEntry); }

  // Appends to `changes` the entries that differ from what is stored. Services whose revision has
  // not changed are skipped, unless `all` is true.
  void store(const NamespaceHead& head, const services::State& state, bool all,
             std::vector<EntryChange>& changes);
  void remove(std::vector<EntryChange>& changes) const;

 private:
  class Reader;
  class Writer;

  struct StoredTask {
    services::TaskSpec task;
    bool sealed = false;  // True if the stored task is encrypted with the current key.
  };
  struct StoredService {
    std::uint64_t revision = 0;
    // The stored entries of the service, keyed by entry name. The entries of tasks are not
    // included.
    std::map<std::string, EntryBody> parts;
    std::map<std::uint64_t, StoredTask> tasks;
    // The decrypted logins whose entry is in `parts`. Empty if that entry is not encrypted with the
    // current key.
    std::vector<services::RegistryLogin> logins;
  };

  void remove(const std::string& service, std::vector<EntryChange>& changes) const;

  std::string root_;
  SecretsKey& key_;
  EntryBody head_;
  std::map<std::string, StoredService> services_;
  // The names of leftover entries, such as the mark of a restore. The next store() removes them,
  // unless the namespace is on hold.
  std::set<std::string> others_;
};

}  // namespace meseta
