#include "backends/linux/io/os/owner.hpp"

#include <grp.h>
#include <pwd.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstring>

namespace meseta {

namespace {

// The entry of a user in the user database.
struct Account {
  explicit Account(const std::string& name) {
    error = getpwnam_r(name.c_str(), &entry, texts.data(), texts.size(), &known);
  }
  explicit Account(unsigned uid) {
    error = getpwuid_r(uid, &entry, texts.data(), texts.size(), &known);
  }
  Account(const Account&) = delete;
  Account& operator=(const Account&) = delete;

  // Returns true if the user database could not be read. Any error that is not listed here means
  // that the user is unknown.
  [[nodiscard]] bool failed() const {
    return known == nullptr && (error == EMFILE || error == ENFILE || error == ENOMEM ||
                                error == EIO || error == EINTR || error == ERANGE);
  }

  std::array<char, 65'536> texts{};
  passwd entry{};
  passwd* known = nullptr;  // Points to `entry` if the user was found. Otherwise null.
  int error = 0;
};

}  // namespace

Result<std::optional<Owner>> owner_of(const std::string& user) {
  if (user.empty()) return std::nullopt;
  const Account account(user);
  if (account.failed()) {
    return refuse("cannot look up user '" + user + "': " + strerror(account.error));
  }
  const passwd* const known = account.known;
  if (known == nullptr && user == own_user())
    return std::nullopt;  // The user of this process has no name, and `user` is its number.
  if (known == nullptr) return refuse("unknown user on this agent: '" + user + "'");
  if (known->pw_uid == geteuid()) return std::nullopt;
  if (geteuid() != 0)
    return refuse("cannot run tasks as user '" + user + "': the agent does not run as root");
  int count = 64;
  std::vector<gid_t> groups(static_cast<std::size_t>(count));
  if (getgrouplist(user.c_str(), known->pw_gid, groups.data(), &count) < 0) {
    groups.resize(static_cast<std::size_t>(count));
    getgrouplist(user.c_str(), known->pw_gid, groups.data(), &count);
  }
  groups.resize(static_cast<std::size_t>(count));
  return Owner{known->pw_uid, known->pw_gid, {groups.begin(), groups.end()}};
}

bool is_unknown_user(const std::string& user) {
  const Account account(user);
  return account.known == nullptr && !account.failed() && user != own_user();
}

std::string user_name(unsigned uid) {
  const Account account(uid);
  return account.known == nullptr ? std::to_string(uid) : account.known->pw_name;
}

std::string own_user() { return user_name(geteuid()); }

std::string to_string(const std::optional<Owner>& owner) {
  if (!owner) return "-";
  std::string text = std::to_string(owner->uid) + ":" + std::to_string(owner->gid);
  char mark = ':';
  for (const unsigned group : owner->groups) {
    text += mark + std::to_string(group);
    mark = ',';
  }
  return text;
}

}  // namespace meseta
