// Security holds a daemon's authentication settings: which clients must authenticate, and how the
// daemon authenticates when it is a client itself.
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
  Credentials credentials;  // The principals and secrets of all clients.
  // The following flags say which kinds of clients must authenticate.
  bool frameworks = false;
  bool agents = false;
  bool readers = false;    // Applies to clients of read-only pages.
  bool writers = false;    // Applies to clients of calls that change something.
  bool executors = false;  // If false, executors on this machine need no token.
  // How the daemon authenticates to other servers. Its own server uses the same TLS settings.
  Caller caller;
  std::set<std::string> acl_admins;  // The principals that may replace the ACLs of a master.

  // Says which clients may launch and use containers through an agent's operator API.
  struct ContainerClients {
    std::set<std::string> admins;  // The principals that may launch and use containers.
    bool all = false;  // If true, every client that may make changes counts as a container admin.
    // If true, custom executors may launch and use containers inside their own containers.
    bool executors = false;
  };
  ContainerClients containers;

  // The authenticator that a module provides, or null if there is none.
  std::shared_ptr<const HttpAuthenticator> authenticator;
  // The host names and web origins that the command-line flags allow. The daemon adds its own to
  // them.
  KnownSites sites;
  // If the credentials come from a file, this holds the file's current content, and is used instead
  // of `credentials`.
  std::shared_ptr<Reloadable<Credentials>> credentials_file;
  // If true, any secret is accepted, so a client is whichever principal it claims to be. This is
  // only for simulated clusters, and no flag sets it.
  bool any_secret = false;
  // The folder that `meseta init` or `meseta join` created on this machine. If it is set, clients
  // authenticate with accounts instead of credentials.
  std::string machine_folder;
  // The accounts of the cluster. Set only on a master that has a `machine_folder`.
  std::shared_ptr<accounts::AccountPolicy> accounts;
  // The teams from the --teams flag, or null if there are none.
  std::shared_ptr<const accounts::Accounts> teams;

  [[nodiscard]] bool can_authenticate() const {
    return !credentials.empty() || authenticator || !machine_folder.empty();
  }
};

}  // namespace meseta
