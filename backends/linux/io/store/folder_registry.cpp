#include "backends/linux/io/store/folder_registry.hpp"

#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <system_error>

#include "backends/linux/io/os/durable_file.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "backends/linux/io/store/backup_file.hpp"
#include "backends/linux/io/store/entry_files.hpp"
#include "backends/linux/io/store/registry_file.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

// A backup of the registry from the time at which it was moved to another store.
constexpr const char* kMovedContent = "/registry.moved";
constexpr const char* kUnfinishedMark = "/registry.unfinished";

// The counter that holds the epoch of the latest leader that stores entries in the database.
// Masters of earlier releases raise only the counter `epoch`.
constexpr const char* kEntriesEpoch = "entries_epoch";
constexpr const char* kCompactedBytes = "compacted_bytes";

std::string kept_counter(const std::string& entry) { return "keeps_" + entry; }

bool counts_in_database(RecordLog::Counters& counters, const std::string& entry) {
  return counters[kEntriesEpoch] == counters["epoch"] && counters[kept_counter(entry)] != 0;
}

ClusterIdentity counted_identity(RecordLog::Counters& counters) {
  return {{static_cast<std::uint32_t>(counters["cluster"])},
          {static_cast<std::uint32_t>(counters["epoch"])}};
}

RecordLog::Counters identity_counters(const ClusterIdentity& identity) {
  return {{"cluster", identity.id.value},
          {"epoch", identity.epoch.value},
          {kEntriesEpoch, identity.epoch.value}};
}

std::vector<EntryChange> entry_files_of(const RegistryEntries& entries) {
  std::vector<EntryChange> files;
  for (const char* const name : EntryFiles::kNames) {
    files.push_back({name});
    if (entries.contains(name)) files.back().value = entries.at(name);
  }
  return files;
}

// Returns the URL of the ZooKeeper or etcd store that a master with this work folder has used (see
// store_guard.hpp), or an empty string if there is none.
std::string joined_store(const std::string& folder) {
  const std::string line = read_file(folder + "/store").value_or("");
  return line.substr(0, line.find('\n'));
}

// Returns an error if a restore or copy into `folder` was interrupted. The database may then be
// empty, and a master would lead without the saved ACLs.
Result<void> check_replacement_finished(const std::string& folder) {
  if (access((folder + kUnfinishedMark).c_str(), F_OK) != 0) return {};
  return refuse(folder + kUnfinishedMark +
                ": `meseta registry restore` or `copy` has not finished; run the command again "
                "with --replace");
}

// Returns an error if the folder has a newer copy of the database but not its lock file. Masters
// find the latest copy by the lock files, which an archive of the folder may have omitted. A
// successor creates its lock before its copy, so this function looks for the copy first and for the
// lock second.
Result<void> check_no_lock_is_lost(const FolderRegistry::Options& options) {
  const std::uint32_t last = last_registry_number(options.folder);
  if (last <= options.replaced || read_file(options.next_lock) ||
      !registry_moved_to(options.folder).empty()) {
    return {};
  }
  return refuse(latest_registry_file(options.folder, last).value_or(options.folder) +
                ": masters do not use this database because they cannot open " + options.next_lock +
                "; create that file, or remove the database and its -wal file if the database is "
                "out of date");
}

template <class Value>
Result<Value> with_path_in_error(const std::string& path, Result<Value> result) {
  if (!result) return refuse(path + ": " + result.error().message);
  return result;
}

// Reads the whole registry from `log`, which is the database at `path` or a copy of that database.
Result<RegistryContent> folder_content(const RecordLog& log, const std::string& path) {
  auto counters = with_path_in_error(path, log.counters());
  TRY(counters);
  auto records = with_path_in_error(path, log.read());
  TRY(records);
  auto entries = with_path_in_error(path, log.entries());
  TRY(entries);
  for (const char* const name : EntryFiles::kNames) {
    if (counts_in_database(*counters, name)) continue;
    const auto file = EntryFiles::read(path.substr(0, path.rfind('/')), name);
    TRY(file);
    entries->erase(name);
    if (const std::optional<std::string>& text = *file) entries->emplace(name, *text);
  }
  return RegistryContent{counted_identity(*counters), log.encoding(), *std::move(records),
                         *std::move(entries)};
}

// Reads the registry from a temporary copy of the database at `path`. The original is not opened,
// because SQLite creates files beside a database that it reads, and because a leader may have
// locked it.
Result<RegistryContent> content_of_copy(const std::string& path) {
  std::error_code error;
  std::string scratch = std::filesystem::temp_directory_path(error) / "meseta-registry-XXXXXX";
  if (error) return refuse("TMPDIR: " + error.message());
  if (mkdtemp(scratch.data()) == nullptr) return refuse(scratch + ": " + strerror(errno));
  const std::string copy = scratch + "/registry.db";
  auto content = copy_database(path, copy).and_then([&]() -> Result<RegistryContent> {
    const auto log = RecordLog::open(copy, {.exclusive = true, .convert = false});
    if (!log) return refuse(path + log.error().message.substr(copy.size()));
    return folder_content(**log, path);
  });
  std::filesystem::remove_all(scratch, error);
  return content;
}

}  // namespace

Result<void> FolderRegistry::open(RecordLogOptions options) {
  const auto file = registry_file(options_.folder, options_.replaced);
  TRY(file);
  auto opened = RecordLog::open(*file, options);
  TRY(opened);
  log_ = *std::move(opened);
  path_ = *file;
  encoding_ = log_->encoding();
  return {};
}

// Returns an error if the registry has moved to another store. Using this folder would then give
// the cluster a second leader, with old settings or none.
Result<void> FolderRegistry::check_still_here() const {
  const std::string& folder = options_.folder;
  if (const std::string to = registry_moved_to(folder); !to.empty()) {
    return refuse(folder + ": " + moved_registry_text(to));
  }
  const std::string url = joined_store(folder);
  if (url.empty()) return {};
  return refuse(folder + ": " + moved_registry_text(url) +
                ". If that store is lost, see `meseta registry restore`, or remove " + folder +
                "/store");
}

// Returns an error if another master has begun to take over. If this check succeeds, all earlier
// writes will be in any successor's copy of the database.
Result<void> FolderRegistry::check_no_successor() const {
  if (access(options_.next_lock.c_str(), F_OK) != 0) return {};
  return refuse("another master has taken over");
}

Result<void> FolderRegistry::begin_epoch(const Claimant& claimant) {
  auto counters = with_path_in_error(path_, log_->counters());
  TRY(counters);
  const auto bytes = with_path_in_error(path_, log_->record_bytes());
  TRY(bytes);
  const ClusterIdentity stored = counted_identity(*counters);
  const auto identity = next_identity(stored, *bytes == 0, claimant, path_);
  TRY(identity);
  RecordLog::Edit edit{.counters = identity_counters(*identity)};
  for (const char* const name : EntryFiles::kNames) {
    if (!counts_in_database(*counters, name)) edit.counters[kept_counter(name)] = 0;
  }
  epoch_ = identity->epoch;
  record_bytes_ = *bytes;
  compacted_bytes_ = (*counters)[kCompactedBytes];
  return with_path_in_error(path_, log_->apply(edit, stored.epoch));
}

Result<RegistryContent> FolderRegistry::claim(const Claimant& claimant) {
  TRY(check_replacement_finished(options_.folder));
  TRY(check_still_here());
  TRY(check_no_lock_is_lost(options_));
  TRY(open(options_.log));
  TRY(begin_epoch(claimant));
  TRY(EntryFiles::cancel_all(options_.folder));
  auto content = folder_content(*log_, path_);
  TRY(content);
  TRY(write({}, entry_files_of(content->entries)));
  for (const auto& [name, value] : content->entries) count_entry(name, name.size() + value.size());
  return content;
}

// Applies `edit` to the database and `files` to the entry files. The files are prepared first, so
// that a full disk makes the whole change fail.
Result<void> FolderRegistry::write(const RecordLog::Edit& edit,
                                   std::span<const EntryChange> files) {
  EntryFiles change(options_.folder);
  TRY(change.prepare(files));
  TRY(with_path_in_error(path_, log_->apply(edit, epoch_)));
  TRY(check_no_successor());
  return change.publish();
}

Result<void> FolderRegistry::append(std::span<const std::string> records, Epoch epoch) {
  const std::lock_guard lock(mutex_);
  if (!log_) return refuse("this process has not claimed the registry");
  TRY(log_->append(records, epoch));
  TRY(check_no_successor());
  for (const std::string& record : records) record_bytes_ += std::ssize(record);
  if (record_bytes_ >= 2 * compacted_bytes_ + options_.growth_bytes_min) {
    // If compaction fails, as on a full disk, all records stay until the next compaction.
    static_cast<void>(compact());
    compacted_bytes_ = record_bytes_;
  }
  return {};
}

Result<void> FolderRegistry::compact() {
  auto content = folder_content(*log_, path_);
  TRY(content);
  content->records = compacted_registry(content->records, options_.limits);
  TRY(log_->apply({.content = &*content}, epoch_));
  const auto bytes = log_->record_bytes();
  TRY(bytes);
  record_bytes_ = *bytes;
  return log_->apply({.counters = {{kCompactedBytes, *bytes}}}, epoch_);
}

Result<void> FolderRegistry::put(std::span<const EntryChange> changes) {
  const std::lock_guard lock(mutex_);
  if (!log_) return refuse("this process has not claimed the registry");
  RecordLog::Edit edit{.entries = changes};
  for (const EntryChange& change : changes) {
    if (EntryFiles::has_file(change.name)) edit.counters[kept_counter(change.name)] = 1;
  }
  TRY(write(edit, changes));
  for (const auto& [name, value] : changes)
    count_entry(name, value ? name.size() + value->size() : 0);
  return {};
}

void FolderRegistry::count_entry(const std::string& name, std::size_t bytes) {
  entry_bytes_ = entry_bytes_ + bytes - std::exchange(entry_sizes_[name], bytes);
  if (bytes == 0) entry_sizes_.erase(name);
}

std::uint64_t FolderRegistry::bytes() const {
  return static_cast<std::uint64_t>(record_bytes_) + entry_bytes_;
}

Result<RegistryContent> FolderRegistry::read() {
  TRY(check_replacement_finished(options_.folder));
  TRY(check_no_lock_is_lost(options_));
  const auto file = latest_registry_file(options_.folder, options_.replaced);
  const std::string joined = joined_store(options_.folder);
  if (!file) return RegistryContent{.moved_to = joined};
  const std::string moved_to = registry_moved_to(options_.folder);
  auto content =
      moved_to.empty() ? content_of_copy(*file) : read_backup(options_.folder + kMovedContent);
  TRY(content);
  content->moved_to = joined.empty() ? moved_to : joined;
  const ClusterIdentity known = read_identity(options_.folder);
  if (!content->identity.id.valid()) content->identity.id = known.id;
  content->identity.epoch = std::max(content->identity.epoch, known.epoch);
  return content;
}

Result<void> FolderRegistry::replace(const RegistryContent& content) {
  const std::string& folder = options_.folder;
  TRY(check_no_lock_is_lost(options_));
  const std::string unfinished = folder + kUnfinishedMark;
  TRY(write_durably(unfinished, ""));
  TRY(remove_moved_marks(folder));
  TRY(open({.strict = false, .exclusive = options_.log.exclusive, .convert = false}));
  const Epoch latest = std::max(content.identity.epoch, read_identity(folder).epoch);
  const auto epoch = with_path_in_error(path_, log_->raise_epoch({latest.value + 1}));
  TRY(epoch);
  epoch_ = *epoch;
  const ClusterIdentity identity{content.identity.id, epoch_};
  RecordLog::Edit edit{.content = &content, .counters = identity_counters(identity)};
  edit.counters[kCompactedBytes] = 0;
  for (const char* const name : EntryFiles::kNames) edit.counters[kept_counter(name)] = 1;
  TRY(EntryFiles::cancel_all(folder));
  TRY(write(edit, entry_files_of(content.entries)));
  log_.reset();
  for (const char* const outdated : {"/store", kMovedContent})
    ::unlink((folder + outdated).c_str());
  if (::unlink(unfinished.c_str()) != 0) return refuse(unfinished + ": " + strerror(errno));
  // Writing the identity also syncs the folder, which makes the removals durable.
  return write_identity(folder, identity);
}

Result<void> FolderRegistry::mark_moved(const std::string& to, Epoch epoch) {
  const auto content = read();
  TRY(content);
  if (content->identity.epoch != epoch) return refuse("another process has claimed the registry");
  TRY(write_backup(options_.folder + kMovedContent, *content));
  TRY(write_identity(options_.folder, content->identity));
  TRY(mark_registry_moved(options_.folder, to));
  return check_no_successor();
}

}  // namespace meseta
