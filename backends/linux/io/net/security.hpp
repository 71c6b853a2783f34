// Security is which clients a daemon authenticates, and how it authenticates as a client.
#pragma once

#include <memory>
#include <set>
#include <string>

#include "backends/linux/io/net/caller.hpp"
#include "backends/linux/io/net/credentials.hpp"
#include "backends/linux/io/net/known_sites.hpp"
#include "modules/http_authenticator.hpp"

namespace meseta {

namespace accounts {
class AccountPolicy;
struct Accounts;
}  // namespace accounts

struct Security {
  Credentials credentials;  // Principals and secrets of all clients.
  // Which clients must authenticate:
  bool frameworks = false;
  bool agents = false;
  bool readers = false;              // Clients of pages that change nothing.
  bool writers = false;              // Clients of calls that change something.
  bool executors = false;            // Without this, executors on this computer need no token.
  Caller caller;                     // The daemon's server uses the same TLS.
  std::set<std::string> acl_admins;  // The principals that may replace the ACLs of a master.

  // Which clients may launch and use containers through the operator API of an agent.
  struct ContainerClients {
    std::set<std::string> admins;  // These principals may.
    bool all = false;              // Every client that may change something counts as an admin.
    bool executors = false;        // Custom executors may, inside their own containers.
  };
  ContainerClients containers;

  std::shared_ptr<const HttpAuthenticator> authenticator;  // Of modules, or null.
  KnownSites sites;  // Those of the flags. A daemon adds its own.
  // Takes the place of `credentials` if they are in a file.
  std::shared_ptr<Reloadable<Credentials>> credentials_file;
  // A client is the principal that it names. For simulated clusters alone: no flag sets it.
  bool any_secret = false;
  // That of `meseta init` or `join`. With it, accounts take the place of all credentials.
  std::string machine_folder;
  std::shared_ptr<accounts::AccountPolicy> accounts;  // Of a master with that folder.
  std::shared_ptr<const accounts::Accounts> teams;    // Those of --teams, or null.

  [[nodiscard]] bool can_authenticate() const {
    return !credentials.empty() || authenticator || !machine_folder.empty();
  }
};

}  // namespace meseta
