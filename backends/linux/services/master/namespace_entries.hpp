// NamespaceEntries are what the registry has of one namespace (entry_format.hpp).
//
// They remember what is stored, so that a write has only what has changed: a launch rewrites
// neither the files of its service nor most other instances.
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
  std::string volume_name;  // Ids of volumes begin with it. A folder's name outlasts its handover.
  std::string framework_id;
  std::vector<std::string> roles;  // Of the latest subscription that was accepted.
  bool adopted = false;            // Its state may not tell which variables are secrets.
  bool lost = false;               // It was made for a framework whose state is lost.
  bool has_listing_clients = false;
  // See NamespaceOwners. It is empty unless a service has `networks`, so that earlier releases can
  // read the heads of other namespaces.
  std::string last_teams = {};

  // Whether the task is stored encrypted.
  [[nodiscard]] bool seals(const services::TaskSpec& task) const;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    services::visit_all(v, self.principal, self.user, self.volume_name, self.framework_id,
                        self.roles, self.adopted, self.lost, self.has_listing_clients);
    services::visit_for_compose(v, self.last_teams);
  }
};

// The different tasks of all its versions.
[[nodiscard]] std::vector<const services::TaskSpec*> tasks_in(const services::Service& service);

class NamespaceEntries {
 public:
  NamespaceEntries(const std::string& name, SecretsKey& key)
      : root_(std::string(kNamespaceEntries) + name), key_(key) {}

  // `entries` are those of this namespace. After an error only remove() may follow, and `head` is
  // set if its own entry can be read.
  [[nodiscard]] Result<services::State> load(const RegistryEntries& entries, NamespaceHead& head);
  [[nodiscard]] bool restored() const { return others_.contains(root_ + kRestoredEntry); }

  // It passes over services whose revision is the same, unless `all` is set.
  void store(const NamespaceHead& head, const services::State& state, bool all,
             std::vector<EntryChange>& changes);
  void remove(std::vector<EntryChange>& changes) const;

 private:
  class Reader;
  class Writer;

  struct StoredTask {
    services::TaskSpec task;
    bool sealed = false;  // With the present key.
  };
  struct StoredService {
    std::uint64_t revision = 0;
    std::map<std::string, EntryBody> parts;  // By the entry's name. Without the tasks.
    std::map<std::uint64_t, StoredTask> tasks;
    // The logins that `parts` has. Empty if they are not sealed with the present key.
    std::vector<services::RegistryLogin> logins;
  };

  void remove(const std::string& service, std::vector<EntryChange>& changes) const;

  std::string root_;
  SecretsKey& key_;
  EntryBody head_;
  std::map<std::string, StoredService> services_;
  std::set<std::string>
      others_;  // Entries that the next write of a state that is not held removes.
};

}  // namespace meseta
