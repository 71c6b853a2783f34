// Accounts are the people, programs and machines that may use a cluster, with the hashes of their
// secrets. It has no I/O, and copies share the accounts that they have not changed.
//
//     admin: invite --> a token --> holder: log_in or join, with a new secret of its own
//
//   1. A secret is kept only as its hash.
//   2. To repeat log_in() or join() with the same secret changes nothing, and uses up no token.
//   3. No two teams have the same user of the machines.
//   4. No two machines have the same name, address or id of an agent.
//   5. A machine counts as removed only if its removal is on record. It is not enough that it is
//      unknown, as it would be after the restore of an older backup.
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

// The principals of the authority and of namespaces have a slash. No account can have one.
inline constexpr std::string_view kAuthorityPrincipal = "cluster/authority";
inline constexpr std::string_view kNamespacePrefix = "namespace/";
inline constexpr std::string_view kMachinePrefix = "machine/";

[[nodiscard]] std::string namespace_principal(std::string_view space);
[[nodiscard]] std::string machine_principal(std::string_view name);
// Secrets are random, so a slow hash would add nothing.
[[nodiscard]] std::string hash_of(std::string_view secret);
[[nodiscard]] std::string id_of(const std::string& hash);
[[nodiscard]] Result<void> check_machine_name(const std::string& name);

struct Login {
  std::string hash;
  std::string from;   // As the holder has described itself.
  std::string token;  // The id of the token that was exchanged for this login.
  std::int64_t since = 0;

  friend bool operator==(const Login&, const Login&) = default;
};

// It listens on four ports, from `port` on: master, agent, etcd for clients, etcd for members.
struct Machine {
  static constexpr std::uint16_t kPorts = 4;

  std::string ip;
  std::uint16_t port = 0;
  bool has_agent = true;
  std::string agent_id;

  [[nodiscard]] std::string master_address() const { return at(0); }
  [[nodiscard]] std::string agent_address() const { return at(1); }
  [[nodiscard]] std::string peer_url() const { return "https://" + at(3); }
  [[nodiscard]] std::string at(int offset) const {
    return ip + ":" + std::to_string(port + offset);
  }

  friend bool operator==(const Machine&, const Machine&) = default;
};

struct Account {
  std::string principal;
  Rights rights;
  std::vector<Login> logins;
  Machine machine;       // Only with such a role.
  TeamLimit limit = {};  // Only a team can have one. A change of its rights keeps it.

  [[nodiscard]] std::string machine_name() const { return principal.substr(kMachinePrefix.size()); }
  friend bool operator==(const Account&, const Account&) = default;
};

// What the cluster knows of a token.
struct Invitation {
  std::string hash;
  Role role = Role::Agent;  // Of the machine or the account.
  std::string account;      // Empty for machines.
  std::int64_t ends = 0;
  std::uint32_t uses = 1;  // That are left.

  friend bool operator==(const Invitation&, const Invitation&) = default;
};

// Times are Unix seconds.
struct Accounts {
  static constexpr std::size_t kAccountsMax = 1'000;  // Without machines.
  static constexpr std::size_t kMachinesMax = 50'000;
  static constexpr std::size_t kMastersMax = 7;
  static constexpr std::size_t kLoginsMax = 256;  // Of one account.
  static constexpr std::size_t kInvitationsMax = 1'000;
  static constexpr std::size_t kRevokedMax = 256;
  static constexpr std::size_t kRemovedMax = 1'000;

  struct Redemption {
    std::string token;   // The secret in it.
    std::string secret;  // Of the new login.
    std::string from;
    std::int64_t now = 0;
  };

  // Microseconds of the latest change. So of two copies the later one wins, also after a restore.
  std::int64_t revision = 0;
  std::map<std::string, std::shared_ptr<const Account>, std::less<>> all;  // By principal.
  std::vector<Invitation> invitations;
  Names revoked;  // The latest logins of people, as login_key() has them.
  Names removed;  // Has the first digits of the hash of each recently removed machine's secret.

  [[nodiscard]] const Account* find(std::string_view principal) const;
  // Null if the credential is not valid.
  [[nodiscard]] const Login* login_of(std::string_view principal, std::string_view secret) const;
  [[nodiscard]] static std::string login_key(const std::string& principal, const Login& login);
  [[nodiscard]] bool has_login(const std::string& key) const;
  [[nodiscard]] std::vector<const Account*> masters() const;
  // Returns true if this is the secret of a machine that was removed.
  [[nodiscard]] bool was_removed(std::string_view secret) const;

  // Adds an account, or replaces its rights.
  [[nodiscard]] ErrorOr<void> set(const std::string& name, const Rights& rights);
  // Changes the limit of a team by a text of changed_limit().
  [[nodiscard]] ErrorOr<void> change_limit(const std::string& name, const std::string& text);
  // With its logins and tokens.
  [[nodiscard]] ErrorOr<void> remove(const std::string& principal);
  // Gives the machine of an agent another address.
  [[nodiscard]] ErrorOr<void> move(const std::string& principal, const std::string& ip);
  // Exchanges the addresses of two machines. So machines can follow when DHCP has swapped them.
  [[nodiscard]] ErrorOr<void> swap_addresses(const std::string& first, const std::string& second);
  // Of a login or a token.
  [[nodiscard]] ErrorOr<void> revoke(const std::string& id);
  [[nodiscard]] ErrorOr<void> end_login(const std::string& key);
  [[nodiscard]] ErrorOr<void> invite(Invitation invitation, std::int64_t now);
  // Returns the principal.
  [[nodiscard]] ErrorOr<std::string> log_in(const Redemption& asked);
  [[nodiscard]] ErrorOr<std::string> join(const Redemption& asked, const std::string& name,
                                          const Machine& machine);
  // Refused: the agent's id belongs to another machine.
  [[nodiscard]] Result<void> check_agent(const std::string& principal, const std::string& id) const;
  void set_agent(const std::string& principal, const std::string& id);

 private:
  [[nodiscard]] ErrorOr<Invitation*> usable(const Redemption& asked, bool for_machine);
  [[nodiscard]] ErrorOr<void> check_place(Role role, const std::string& name,
                                          const Machine& machine) const;
  void put(Account account);
  void note_revoked(const Account& account, const Login& login);
};

}  // namespace meseta::accounts
