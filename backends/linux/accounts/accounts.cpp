#include "backends/linux/accounts/accounts.hpp"

#include <openssl/sha.h>

#include <algorithm>
#include <array>
#include <boost/algorithm/hex.hpp>

#include "backends/linux/io/net/secret_hash.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/text_cursor.hpp"
#include "text/utc_time.hpp"

namespace meseta::accounts {

namespace {

constexpr std::size_t kIdDigits = 8;
constexpr std::size_t kRemovedDigits = 20;
constexpr std::size_t kNameBytesMax = 64;
constexpr std::size_t kSecretBytesMin = 32;
constexpr std::size_t kOriginBytesMax = 128;
// How long an expired token is kept. During this time, its holder gets the error that the token has
// expired, instead of the error that it is unknown.
constexpr std::int64_t kExpiredTokenSeconds = 7 * 86'400;

bool is_word(const std::string& name, std::string_view others) {
  const auto is_letter = [](unsigned char c) { return c < 0x80 && std::isalnum(c) != 0; };
  return !name.empty() && name.size() <= kNameBytesMax && is_letter(name.front()) &&
         std::ranges::all_of(name, [&](char c) {
           return is_letter(c) || others.find(c) != std::string_view::npos;
         });
}

std::unexpected<Error> invalid(std::string why) {
  return refuse_as(ErrorKind::Invalid, std::move(why));
}

Login new_login(const Accounts::Redemption& asked, const Invitation& invitation) {
  return {.hash = hash_of(asked.secret),
          .origin = asked.origin.substr(0, kOriginBytesMax),
          .token_id = id_of(invitation.hash),
          .since = asked.now};
}

}  // namespace

std::string namespace_principal(std::string_view space) {
  return std::string(kNamespacePrefix).append(space);
}

std::string machine_principal(std::string_view name) {
  return std::string(kMachinePrefix).append(name);
}

std::string hash_of(std::string_view secret) {
  std::array<unsigned char, SHA256_DIGEST_LENGTH> digest{};
  SHA256(reinterpret_cast<const unsigned char*>(secret.data()), secret.size(), digest.data());
  std::string text;
  boost::algorithm::hex_lower(digest, std::back_inserter(text));
  return text;
}

std::string id_of(const std::string& hash) { return hash.substr(0, kIdDigits); }

Result<void> check_machine_name(const std::string& name) {
  if (is_word(name, "-._")) return {};
  return refuse(quote_input(name) +
                ": expected a hostname of at most 64 characters: letters, digits, '.' and '-'");
}

const Account* Accounts::find(std::string_view principal) const {
  const auto found = all.find(principal);
  return found == all.end() ? nullptr : found->second.get();
}

const Login* Accounts::login_of(std::string_view principal, std::string_view secret) const {
  const std::string hash = hash_of(secret);
  const Account* const account = find(principal);
  if (account == nullptr) return nullptr;
  const auto found = std::ranges::find_if(
      account->logins, [&](const Login& login) { return same_secret(login.hash, hash); });
  return found == account->logins.end() ? nullptr : &*found;
}

std::string Accounts::login_key(const std::string& principal, const Login& login) {
  return principal + ":" + id_of(login.hash);
}

bool Accounts::has_login(const std::string& key) const {
  const Account* const account = find(key.substr(0, key.find(':')));
  return account != nullptr && std::ranges::any_of(account->logins, [&](const Login& login) {
           return login_key(account->principal, login) == key;
         });
}

std::vector<const Account*> Accounts::masters() const {
  std::vector<const Account*> found;
  for (const auto& [principal, account] : all) {
    if (account->rights.role == Role::Master) found.push_back(account.get());
  }
  return found;
}

bool Accounts::was_removed(std::string_view secret) const {
  return has_name(removed, hash_of(secret).substr(0, kRemovedDigits));
}

void Accounts::put(Account account) {
  const std::string principal = account.principal;
  all[principal] = std::make_shared<const Account>(std::move(account));
}

void Accounts::note_revoked(const Account& account, const Login& login) {
  if (is_machine(account.rights.role)) {
    if (removed.size() == kRemovedMax) removed.erase(removed.begin());
    return removed.push_back(login.hash.substr(0, kRemovedDigits));
  }
  if (revoked.size() == kRevokedMax) revoked.erase(revoked.begin());
  revoked.push_back(login_key(account.principal, login));
}

ErrorOr<void> Accounts::set(const std::string& name, const Rights& rights) {
  if (!is_word(name, "-._@") || is_machine(rights.role)) {
    return invalid(
        quote_input(name) +
        ": expected a name of at most 64 characters: letters, digits, '-', '.', '_' and '@'");
  }
  if (const auto valid = validate(rights); !valid) return invalid(valid.error().message);
  std::size_t others = 0;
  for (const auto& [principal, other] : all) {
    if (principal == name || is_machine(other->rights.role)) continue;
    ++others;
    const bool same_team =
        other->rights.namespaces == rights.namespaces && other->rights.roles == rights.roles;
    for (const std::string& user : rights.users) {
      if (same_team || !has_name(other->rights.users, user)) continue;
      return invalid(
          "--users: the account " + principal + " also has the user " + user +
          ", but different namespaces or roles, so the two accounts could read each other's files");
    }
  }
  if (others >= kAccountsMax)
    return invalid("a cluster has at most " + std::to_string(kAccountsMax) + " accounts");
  const Account* const known = find(name);
  if (known != nullptr && known->rights == rights) return {};
  // The role of an existing account cannot change. Otherwise a `metrics` account, whose secrets the
  // agents have seen, could gain more rights.
  if (known != nullptr && known->rights.role != rights.role) {
    return invalid("the account " + name + " already exists as " + describe_rights(known->rights) +
                   "; remove it first, or choose another name");
  }
  Account account = known == nullptr ? Account{.principal = name} : *known;
  account.rights = rights;
  put(std::move(account));
  return {};
}

ErrorOr<void> Accounts::change_limit(const std::string& name, const std::string& text) {
  const Account* const known = find(name);
  if (known == nullptr)
    return refuse_as(ErrorKind::NotFound, "there is no account " + quote_input(name));
  if (known->rights.role != Role::Team) {
    return invalid("the account " + name + " is " + describe_rights(known->rights) +
                   "; only a team can have a limit");
  }
  Account account = *known;
  auto limit = changed_limit(account.limit, text);
  if (!limit) return invalid("--resources: " + limit.error().message);
  account.limit = *std::move(limit);
  put(std::move(account));
  return {};
}

ErrorOr<void> Accounts::remove(const std::string& principal) {
  const Account* const account = find(principal);
  if (account == nullptr)
    return refuse_as(ErrorKind::NotFound, "unknown account " + quote_input(principal));
  for (const Login& login : account->logins) note_revoked(*account, login);
  std::erase_if(invitations, [&](const Invitation& one) { return one.account == principal; });
  all.erase(principal);
  return {};
}

ErrorOr<void> Accounts::revoke(const std::string& id) {
  bool found =
      std::erase_if(invitations, [&](const auto& one) { return id_of(one.hash) == id; }) > 0;
  Names keys;
  for (const auto& [principal, account] : all) {
    for (const Login& login : account->logins) {
      if (is_machine(account->rights.role) || (id_of(login.hash) != id && login.token_id != id))
        continue;
      keys.push_back(login_key(principal, login));
    }
  }
  for (const std::string& key : keys) found |= end_login(key).has_value();
  if (found) return {};
  return refuse_as(ErrorKind::NotFound, "no login or token has the id " + quote_input(id));
}

ErrorOr<void> Accounts::end_login(const std::string& key) {
  if (!has_login(key)) return refuse_as(ErrorKind::NotFound, "the login is unknown");
  Account account = *find(key.substr(0, key.find(':')));
  std::erase_if(account.logins, [&](const Login& login) {
    if (login_key(account.principal, login) != key) return false;
    note_revoked(account, login);
    return true;
  });
  put(std::move(account));
  return {};
}

ErrorOr<void> Accounts::invite(Invitation invitation, std::int64_t now) {
  if (!invitation.account.empty()) {
    const Account* const account = find(invitation.account);
    if (account == nullptr || is_machine(account->rights.role))
      return refuse_as(ErrorKind::NotFound, "unknown account " + quote_input(invitation.account));
    invitation.role = account->rights.role;
  } else if (!is_machine(invitation.role)) {
    return invalid("expected an account, or the role agent or master");
  }
  const bool full = invitations.size() >= kInvitationsMax;
  std::erase_if(invitations, [&](const Invitation& one) {
    return one.expires_at + kExpiredTokenSeconds < now ||
           (full && (one.expires_at < now || one.uses_left == 0));
  });
  if (invitations.size() >= kInvitationsMax) {
    return invalid(std::to_string(kInvitationsMax) +
                   " valid tokens already exist; revoke some with `meseta account revoke`");
  }
  invitations.push_back(std::move(invitation));
  return {};
}

ErrorOr<Invitation*> Accounts::find_invitation(const Redemption& asked, bool for_machine) {
  if (asked.secret.size() < kSecretBytesMin)
    return invalid("secret: expected at least 32 random characters");
  const std::string hash = hash_of(asked.token);
  const auto found = std::ranges::find_if(
      invitations, [&](const Invitation& one) { return same_secret(one.hash, hash); });
  const auto denied = [&](const std::string& why) {
    return refuse_as(ErrorKind::Denied,
                     "the token " + why + "; an admin can create a new one with `meseta " +
                         (for_machine ? "machine token`" : "account token NAME`"));
  };
  if (found == invitations.end()) return denied("is unknown, or was revoked");
  if (is_machine(found->role) != for_machine) return denied("is of the wrong kind");
  if (!for_machine && login_of(found->account, asked.secret) != nullptr) return &*found;
  if (found->expires_at <= asked.now)
    return denied("expired at " + utc_text(found->expires_at * 1'000'000'000));
  if (found->uses_left == 0) return denied("has already been used");
  return &*found;
}

ErrorOr<std::string> Accounts::log_in(const Redemption& asked) {
  const auto found = find_invitation(asked, false);
  TRY(found);
  Invitation& invitation = **found;
  Account account = *find(invitation.account);
  if (login_of(account.principal, asked.secret) != nullptr) return account.principal;
  const Login login = new_login(asked, invitation);
  if (account.logins.size() >= kLoginsMax) {
    // Replace the oldest login that came from the same token. Multi-use tokens are meant for
    // automated jobs, which do not log out.
    const auto oldest = std::ranges::find(account.logins, login.token_id, &Login::token_id);
    if (oldest == account.logins.end()) {
      return invalid("the account already has " + std::to_string(kLoginsMax) +
                     " logins; revoke some with `meseta account revoke`");
    }
    note_revoked(account, *oldest);
    account.logins.erase(oldest);
  }
  account.logins.push_back(login);
  --invitation.uses_left;
  put(std::move(account));
  return invitation.account;
}

ErrorOr<void> Accounts::check_new_machine(Role role, const std::string& name,
                                          const Machine& machine) const {
  if (const auto valid = check_machine_name(name); !valid) return invalid(valid.error().message);
  if (find(machine_principal(name)) != nullptr) {
    return invalid("the cluster already has a machine named " + name +
                   "; choose another --hostname, or, if that machine is gone for good, run `meseta "
                   "machine remove " +
                   name + "`");
  }
  for (const auto& [principal, other] : all) {
    if (other->machine.ip != machine.ip ||
        std::abs(other->machine.port - machine.port) >= Machine::kPorts) {
      continue;
    }
    return invalid("the machine " + other->machine_name() + " already uses the address " +
                   other->machine.master_address() + " and the next three ports; choose another " +
                   "--port, or run `meseta machine remove " + other->machine_name() + "`");
  }
  if (role == Role::Master && masters().size() >= kMastersMax)
    return invalid("a cluster has at most " + std::to_string(kMastersMax) + " masters");
  if (role == Role::Agent && !machine.has_agent)
    return invalid("--no-agent requires a master token");
  if (all.size() >= kMachinesMax + kAccountsMax)
    return invalid("the cluster has too many machines");
  return {};
}

ErrorOr<std::string> Accounts::join(const Redemption& asked, const std::string& name,
                                    const Machine& machine) {
  const std::string principal = machine_principal(name);
  if (login_of(principal, asked.secret) != nullptr) return principal;
  const auto found = find_invitation(asked, true);
  TRY(found);
  Invitation& invitation = **found;
  TRY(check_new_machine(invitation.role, name, machine));
  --invitation.uses_left;
  std::erase(removed, hash_of(asked.secret).substr(0, kRemovedDigits));
  put({principal, {.role = invitation.role}, {new_login(asked, invitation)}, machine});
  return principal;
}

ErrorOr<void> Accounts::move(const std::string& principal, const std::string& ip) {
  const Account* const known = find(principal);
  if (known == nullptr || !is_machine(known->rights.role))
    return invalid("only a machine has an address");
  Account moved = *known;
  moved.machine.ip = ip;
  Accounts others = *this;
  others.all.erase(principal);
  TRY(others.check_new_machine(moved.rights.role, moved.machine_name(), moved.machine));
  put(std::move(moved));
  return {};
}

ErrorOr<void> Accounts::swap_addresses(const std::string& first, const std::string& second) {
  if (find(first) == nullptr || find(second) == nullptr) return invalid("the machine is unknown");
  const std::string first_ip = find(first)->machine.ip;
  const std::string second_ip = find(second)->machine.ip;
  Accounts next = *this;
  TRY(next.move(second, "0.0.0.0"));
  TRY(next.move(first, second_ip));
  TRY(next.move(second, first_ip));
  *this = std::move(next);
  return {};
}

Result<void> Accounts::check_agent(const std::string& principal, const std::string& id) const {
  const Account* const own = find(principal);
  if (id.empty() || (own != nullptr && own->machine.agent_id == id)) return {};
  for (const auto& [name, other] : all) {
    if (other->machine.agent_id == id)
      return refuse("the id " + id + " belongs to the machine " + other->machine_name());
  }
  return {};
}

void Accounts::set_agent(const std::string& principal, const std::string& id) {
  const Account* const known = find(principal);
  if (known == nullptr || known->machine.agent_id == id) return;
  Account account = *known;
  account.machine.agent_id = id;
  put(std::move(account));
}

}  // namespace meseta::accounts
