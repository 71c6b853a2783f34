#include "cli/linux/registry/registry_place.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <boost/algorithm/string/trim.hpp>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <utility>

#include "backends/linux/daemon/election/leader_lock.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "backends/linux/io/store/folder_registry.hpp"
#include "backends/linux/io/store/registry_file.hpp"
#include "backends/linux/io/store/remote_registry.hpp"
#include "cli/flags/flag_text.hpp"
#include "cli/linux/options/store_flags.hpp"
#include "engine/base/try.hpp"
#include "text/readable.hpp"

namespace meseta::cli {

namespace {

constexpr const char* kKeyFile = "/secrets.key";

// Parses `text` as a store URL. If `text` names a folder, the result has no servers.
Result<StoreUrl> url_of_place(const std::string& text) {
  if (!looks_like_url(text)) return StoreUrl();
  const auto content = flag_text("", text);
  if (!content) return refuse(content.error().message.substr(std::strlen("--: ")));
  auto url = parse_store_url(boost::trim_copy(*content));
  if (url) return url;
  return refuse((text.starts_with("file://") ? text : "the URL") + ": " + url.error().message);
}

std::string running_masters(const std::vector<Coordinator::ElectionEntry>& election_entries) {
  std::string names;
  for (const Coordinator::ElectionEntry& election_entry : election_entries) {
    const std::size_t pid = election_entry.info.find("master@");
    if (pid == std::string::npos) continue;
    names += (names.empty() ? "" : ", ") +
             election_entry.info.substr(pid, election_entry.info.find('"', pid) - pid);
  }
  return names.empty() ? counted(election_entries.size(), "node") : names;
}

// When this process runs as root, transfers the registry files that root owns to the owner of the
// folder. The files have mode 0600, so a master that runs as that user could not open them
// otherwise.
Result<void> chown_to_owner(const std::string& folder, std::uint32_t number) {
  struct stat owner {};
  if (geteuid() != 0 || stat(folder.c_str(), &owner) != 0 || owner.st_uid == 0) return {};
  for (const std::string& path :
       {leader_lock_path(folder, number), latest_registry_file(folder, number).value_or(""),
        folder + "/registry.db", folder + "/registry.moved", folder + "/cluster",
        folder + "/acls.saved", folder + "/whitelist.saved", folder + kKeyFile}) {
    const Descriptor file(open(path.c_str(), O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC));
    struct stat about {};
    if (fstat(file.get(), &about) != 0 || about.st_uid != 0 || about.st_nlink != 1) continue;
    if (fchown(file.get(), owner.st_uid, owner.st_gid) != 0) {
      return refuse(path + ": cannot change its owner to the folder's owner: " + strerror(errno));
    }
  }
  return {};
}

}  // namespace

bool looks_like_url(const std::string& text) {
  return text.find("://") != std::string::npos || text.starts_with("zk:") ||
         text.starts_with("etcd:") ||
         (text.find('@') != std::string::npos && text.find(':') < text.find('@'));
}

Result<std::vector<RegistryPlace>> RegistryPlace::all_of(const std::vector<std::string>& texts,
                                                         const Flags& flags) {
  const auto patience = duration_in(flags, "request-timeout", "10s", {"1s", "10mins"});
  TRY(patience);
  std::vector<StoreUrl> urls;
  for (const std::string& text : texts) {
    auto url = url_of_place(text);
    TRY(url);
    urls.push_back(*std::move(url));
  }
  const auto is_etcd = [](const StoreUrl& url) { return url.kind == StoreUrl::Kind::Etcd; };
  const auto etcd = std::find_if(urls.begin(), urls.end(), is_etcd);
  const auto access = store_access(flags, etcd == urls.end() ? urls.front() : *etcd);
  TRY(access);
  std::vector<RegistryPlace> places(texts.size());
  for (std::size_t i = 0; i < places.size(); ++i) {
    if (urls[i].servers.empty()) {
      TRY(places[i].find_folder(texts[i]));
      continue;
    }
    auto client = Coordinator::create({.url = urls[i],
                                       .tls = is_etcd(urls[i]) ? access->tls : nullptr,
                                       .session_timeout = *patience});
    TRY(client);
    places[i].name_ = urls[i].display_text();
    places[i].client_ = *std::move(client);
    places[i].timeout_ = *patience;
  }
  return places;
}

Result<void> RegistryPlace::find_folder(const std::string& path) {
  std::error_code error;
  name_ = std::filesystem::weakly_canonical(std::filesystem::absolute(path, error), error);
  if (error) return refuse(path + ": " + error.message());
  if (access((name_ + "/.").c_str(), R_OK) != 0 && errno != ENOENT) {
    return failure(std::string(strerror(errno)) +
                   "; expected the --work-dir of a master, or a URL");
  }
  lock_number_ = latest_leader_lock(name_);
  return {};
}

Result<void> RegistryPlace::lock_folder() {
  std::error_code error;
  std::filesystem::create_directories(name_, error);
  if (error) return failure(error.message());
  auto lock = try_lock(leader_lock_path(name_, lock_number_));
  TRY(lock);
  lock_ = *std::move(lock);
  if (lock_) return chown_to_owner(name_, lock_number_);
  const std::string leader = read_file(name_ + "/leader").value_or("");
  return failure("masters are running there" +
                 (leader.empty() ? "" : " (" + leader.substr(0, leader.find('\n')) + ")") +
                 "; stop all of them first (tasks keep running)");
}

Result<void> RegistryPlace::check_no_masters() {
  if (is_folder()) return lock_folder();
  const auto election_entries = client_->election_entries();
  if (!election_entries) return failure(election_entries.error().message);
  if (election_entries->empty()) return {};
  return failure("masters are running there (" + running_masters(*election_entries) +
                 "); stop all of them first (tasks keep running). A master that was killed counts "
                 "as running until its session times out");
}

std::unique_ptr<RegistryStore> RegistryPlace::store() const {
  if (client_) {
    return std::make_unique<RemoteRegistry>(
        client_, RemoteRegistry::Options{.location = name_, .retry_timeout = timeout_});
  }
  return std::make_unique<FolderRegistry>(
      FolderRegistry::Options{.folder = name_,
                              .replaced = lock_number_,
                              .next_lock = leader_lock_path(name_, lock_number_ + 1),
                              .log = {.exclusive = true}});
}

std::unexpected<Refusal> RegistryPlace::failure(const std::string& why) const {
  return refuse(why.starts_with(name_) ? why : name_ + ": " + why);
}

Result<void> RegistryPlace::finish_write(const Result<void>& outcome) const {
  const Result<void> given = is_folder() ? chown_to_owner(name_, lock_number_) : Result<void>();
  return outcome ? given : failure(outcome.error().message);
}

Result<RegistryContent> RegistryPlace::read() const {
  auto content = store()->read();
  if (!content) return failure(content.error().message);
  return content;
}

Result<void> RegistryPlace::replace(const RegistryContent& content) const {
  // The temporary store closes the database at the end of this line, before finish_write() changes
  // the owner of its files.
  const auto replaced = store()->replace(content);
  return finish_write(replaced);
}

std::string RegistryPlace::key_file() const {
  return is_folder() && access((name_ + kKeyFile).c_str(), F_OK) == 0 ? name_ + kKeyFile : "";
}

Result<void> RegistryPlace::copy_key_from(const RegistryPlace& other) const {
  if (!key_file().empty()) {
    const auto own = read_file(key_file());
    if (own && own == read_file(other.key_file())) return {};
    return refuse(key_file() + " contains a different key");
  }
  std::error_code error;
  std::filesystem::copy_file(other.key_file(), name_ + kKeyFile, error);
  if (error) return refuse("the key cannot be copied: " + error.message());
  return finish_write({});
}

Result<void> RegistryPlace::mark_moved(const std::string& to, Epoch epoch) const {
  return finish_write(store()->mark_moved(to, epoch));
}

}  // namespace meseta::cli
