#include "cli/linux/accounts/logins.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cstring>
#include <filesystem>

#include "backends/linux/io/net/address.hpp"
#include "backends/linux/io/os/durable_file.hpp"
#include "backends/linux/io/os/machine.hpp"
#include "backends/linux/io/os/owner.hpp"
#include "backends/linux/io/os/secret.hpp"
#include "cli/flags/login_source.hpp"
#include "cli/linux/accounts/first_contact.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/compact_json.hpp"
#include "text/output_file.hpp"

namespace meseta::cli {

namespace {

constexpr Duration kLoginTimeout = seconds(30);
// The largest allowed difference between this machine's clock and the master's clock. Certificates
// are backdated by one hour, so with a much larger difference a new certificate could appear to be
// not yet valid.
constexpr std::int64_t kLoginClockSecondsMax = 3'000;

// Exchanges the token for a login and writes the login's files into the folder `draft`. Returns the
// name of the login.
Result<std::string> redeem_into(const accounts::MachineFolder& draft, const NewLogin& asked) {
  const auto contact = contact_cluster(asked.token);
  TRY(contact);
  TRY(contact->check_clock(kLoginClockSecondsMax));
  TRY(draft.write("ca.pem", contact->authority, true));
  const auto caller = draft.caller("");
  TRY(caller);
  const std::string secret = new_secret();
  MasterQuery master = MasterQuery::at(asked.token.masters, *caller, kLoginTimeout);
  const auto self =
      master.call("/accounts/login", json_object({{"token", asked.token.secret},
                                                  {"secret", secret},
                                                  {"from", own_user() + "@" + machine_hostname()}},
                                                 json_quoted));
  TRY(self);
  const std::string account = text_in(*self, "name");
  if (account.empty() || account.find('/') != std::string::npos)
    return refuse("the master did not return an account name");
  TRY(draft.write("credential.json", credential_text(account, secret)));
  TRY(draft.write("secret", secret));
  TRY(draft.write("masters", join_texts(asked.token.masters, ",") + "\n"));
  if (asked.keeps_address) TRY(draft.write("address", contact->master + "\n"));
  const std::vector<std::string> spaces = texts_in(*self, "namespaces");
  const std::string space = asked.space.empty() && !spaces.empty() ? spaces.front() : asked.space;
  if (!space.empty()) TRY(draft.write("namespace", space + "\n"));
  const std::string& first = asked.token.masters.front();
  return account + "@" + (first.ends_with(":5050") ? first.substr(0, first.rfind(':')) : first);
}

}  // namespace

std::vector<std::string> stored_logins() {
  std::vector<std::string> found;
  std::error_code error;
  const auto all = std::filesystem::canonical(settings_folder() + "/logins", error);
  for (const auto& entry : std::filesystem::directory_iterator(all, error)) {
    if (!entry.path().filename().string().starts_with('.')) found.push_back(entry.path());
  }
  std::ranges::sort(found);
  return found;
}

std::vector<std::string> logins_with_authority(const std::string& certificate) {
  std::vector<std::string> found = stored_logins();
  std::erase_if(found, [&](const std::string& login) {
    const auto own = accounts::MachineFolder(login).read("ca.pem");
    return !own || *own != certificate;
  });
  return found;
}

std::string login_name(const std::string& login) { return login.substr(login.rfind('/') + 1); }

Result<MasterQuery> masters_of_login(const std::string& login) {
  Flags flags;
  use_login(login, flags);
  return MasterQuery::of(flags);
}

std::string credential_text(const std::string& principal, const std::string& secret) {
  return json_object({{"principal", principal}, {"secret", secret}}, json_quoted) + "\n";
}

Result<std::string> log_in(const NewLogin& asked) {
  if (settings_folder().empty()) return refuse("HOME is not set, so a login cannot be stored");
  const std::string all = settings_folder() + "/logins";
  TRY(make_folder(all));
  const accounts::MachineFolder draft(all + "/." + new_secret());
  if (mkdir(draft.path().c_str(), 0700) != 0) return refuse(all + ": " + strerror(errno));
  const auto name = redeem_into(draft, asked);
  std::error_code error;
  std::filesystem::remove_all(name ? all + "/" + *name : draft.path(), error);
  TRY(name);
  const std::string login = all + "/" + *name;
  TRY(rename_durably(draft.path(), login));
  TRY(switch_login(login));
  return login;
}

Result<void> add_master(const std::string& login, const std::string& address) {
  auto masters = parse_addresses(login_text(login, "masters")).value_or(std::vector<std::string>());
  std::erase(masters, address);
  masters.insert(masters.begin(), address);
  masters.resize(std::min(masters.size(), kAddressesMax));
  return accounts::MachineFolder(login).write("masters", join_texts(masters, ",") + "\n");
}

Result<void> switch_login(const std::string& login) {
  const std::string link = settings_folder() + "/login";
  const std::string fresh = link + "." + new_secret();
  if (symlink(("logins/" + login_name(login)).c_str(), fresh.c_str()) != 0)
    return refuse(link + ": " + strerror(errno));
  return rename_durably(fresh, link);
}

void forget_login(const std::string& login) {
  std::error_code error;
  if (current_login() == login) std::filesystem::remove(settings_folder() + "/login", error);
  std::filesystem::remove_all(login, error);
}

}  // namespace meseta::cli
