// Accounts holds the people, programs and machines that may use a cluster, with the hashes of their
// secrets. It does no I/O. A copy of an Accounts object shares the unchanged accounts with the
// original.
//
// An admin creates a token with invite(). Whoever holds the token generates a new secret, and
// registers that secret with log_in() for a person or program, or with join() for a machine.
//
//   1. Only the hash of a secret is stored.
//   2. Repeating log_in() or join() with the same secret changes nothing, and does not count as
//      another use of the token.
//   3. Two teams can have the same Unix user only if they have the same namespaces and roles.
//   4. No two machines have the same name, address or agent id.
//   5. A machine counts as removed only if its removal was recorded. Being unknown is not enough,
//      because a machine is also unknown after an older backup has been restored.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "backends/linux/accounts/rights.hpp"
#include "backends/linux/accounts/team_limit.hpp"
#include "engine/base/error.hpp"

namespace meseta::accounts {

// The principals of the certificate authority, of namespaces and of machines contain a slash. An
// account name cannot contain a slash, so the names never collide.
inline constexpr std::string_view kAuthorityPrincipal = "cluster/authority";
inline constexpr std::string_view kNamespacePrefix = "namespace/";
inline constexpr std::string_view kMachinePrefix = "machine/";

[[nodiscard]] std::string namespace_principal(std::string_view space);
[[nodiscard]] std::string machine_principal(std::string_view name);
// Returns the SHA-256 of `secret` in hexadecimal. Secrets are random, so a slow password hash would
// add no security.
[[nodiscard]] std::string hash_of(std::string_view secret);
[[nodiscard]] std::string id_of(const std::string& hash);
[[nodiscard]] Result<void> check_machine_name(const std::string& name);

struct Login {
  std::string hash;
  // Where the login was made from, as the client itself has described it. It is not verified.
  std::string origin;
  std::string token_id;  // The id of the token that was exchanged for this login.
  std::int64_t since = 0;

  friend bool operator==(const Login&, const Login&) = default;
};

// The address and the agent of one machine in the cluster. A machine listens on four consecutive
// ports, starting at `port`: the master, the agent, etcd's client port and etcd's peer port.
struct Machine {
  static constexpr std::uint16_t kPorts = 4;

  std::string ip;
  std::uint16_t port = 0;
  bool has_agent = true;
  std::string agent_id;

  [[nodiscard]] std::string master_address() const { return address_at(0); }
  [[nodiscard]] std::string agent_address() const { return address_at(1); }
  [[nodiscard]] std::string peer_url() const { return "https://" + address_at(3); }
  [[nodiscard]] std::string address_at(int offset) const {
    return ip + ":" + std::to_string(port + offset);
  }

  friend bool operator==(const Machine&, const Machine&) = default;
};

struct Account {
  std::string principal;
  Rights rights;
  std::vector<Login> logins;
  // Set only if this is the account of a machine, which has the role Agent or Master.
  Machine machine;
  // The resource limit of a team. Empty for other accounts. Changing the team's rights keeps the
  // limit.
  TeamLimit limit = {};

  [[nodiscard]] std::string machine_name() const { return principal.substr(kMachinePrefix.size()); }
  friend bool operator==(const Account&, const Account&) = default;
};

// The cluster's record of a token that it has issued.
struct Invitation {
  std::string hash;
  // The role of the machine that joins, or of the account that is logged in to.
  Role role = Role::Agent;
  // The account that the token logs in to. Empty if the token is for joining a machine.
  std::string account;
  std::int64_t expires_at = 0;
  std::uint32_t uses_left = 1;  // How many more times the token can be used.

  friend bool operator==(const Invitation&, const Invitation&) = default;
};

// All accounts, machines and tokens of a cluster. Times are in Unix seconds, except `revision`.
struct Accounts {
  // The maximum number of accounts, not counting machines.
  static constexpr std::size_t kAccountsMax = 1'000;
  static constexpr std::size_t kMachinesMax = 50'000;
  static constexpr std::size_t kMastersMax = 7;
  static constexpr std::size_t kLoginsMax = 256;  // The maximum number of logins per account.
  static constexpr std::size_t kInvitationsMax = 1'000;
  static constexpr std::size_t kRevokedMax = 256;
  static constexpr std::size_t kRemovedMax = 1'000;

  struct Redemption {
    std::string token;   // The secret part of the token.
    std::string secret;  // The secret that the client has generated for its new login.
    std::string origin;
    std::int64_t now = 0;
  };

  // The time of the latest change, in microseconds. Because it is a time and not a counter, the
  // newer of two copies has the higher revision even after a backup was restored.
  std::int64_t revision = 0;
  // All accounts and machines, keyed by principal.
  std::map<std::string, std::shared_ptr<const Account>, std::less<>> all;
  std::vector<Invitation> invitations;
  // The most recently revoked logins, in the format of login_key(). Machines are listed in
  // `removed` instead.
  Names revoked;
  // The recently removed machines, each identified by the first digits of the hash of its secret.
  Names removed;

  [[nodiscard]] const Account* find(std::string_view principal) const;
  // Returns the login that matches the principal and the secret, or null if there is none.
  [[nodiscard]] const Login* login_of(std::string_view principal, std::string_view secret) const;
  [[nodiscard]] static std::string login_key(const std::string& principal, const Login& login);
  [[nodiscard]] bool has_login(const std::string& key) const;
  [[nodiscard]] std::vector<const Account*> masters() const;
  // Returns true if this is the secret of a machine that was removed.
  [[nodiscard]] bool was_removed(std::string_view secret) const;

  // Adds the account `name`, or replaces its rights if the account exists.
  [[nodiscard]] ErrorOr<void> set(const std::string& name, const Rights& rights);
  // Changes the resource limit of the team `name`. See changed_limit() for the format of `text`.
  [[nodiscard]] ErrorOr<void> change_limit(const std::string& name, const std::string& text);
  // Removes an account or a machine, together with its logins and tokens.
  [[nodiscard]] ErrorOr<void> remove(const std::string& principal);
  // Changes the IP address of the machine `principal`.
  [[nodiscard]] ErrorOr<void> move(const std::string& principal, const std::string& ip);
  // Exchanges the IP addresses of two machines. This is needed when DHCP has given each machine the
  // other one's address.
  [[nodiscard]] ErrorOr<void> swap_addresses(const std::string& first, const std::string& second);
  // Revokes the login or the token that has this id. Revoking a token also ends the logins that
  // were created with it, but removes no machine.
  [[nodiscard]] ErrorOr<void> revoke(const std::string& id);
  [[nodiscard]] ErrorOr<void> end_login(const std::string& key);
  [[nodiscard]] ErrorOr<void> invite(Invitation invitation, std::int64_t now);
  // Exchanges a token for a new login, and returns the principal of the account.
  [[nodiscard]] ErrorOr<std::string> log_in(const Redemption& asked);
  [[nodiscard]] ErrorOr<std::string> join(const Redemption& asked, const std::string& name,
                                          const Machine& machine);
  // Fails if the agent id `id` belongs to a machine other than `principal`.
  [[nodiscard]] Result<void> check_agent(const std::string& principal, const std::string& id) const;
  void set_agent(const std::string& principal, const std::string& id);

 private:
  [[nodiscard]] ErrorOr<Invitation*> find_invitation(const Redemption& asked, bool for_machine);
  [[nodiscard]] ErrorOr<void> check_new_machine(Role role, const std::string& name,
                                                const Machine& machine) const;
  void put(Account account);
  void note_revoked(const Account& account, const Login& login);
};

}  // namespace meseta::accounts
