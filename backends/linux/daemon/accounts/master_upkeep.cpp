#include "backends/linux/daemon/accounts/master_upkeep.hpp"

#include <fcntl.h>
#include <sys/stat.h>

#include <algorithm>
#include <filesystem>
#include <utility>

#include "backends/linux/accounts/etcd_member.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/disk_capacity.hpp"
#include "backends/linux/io/os/programs.hpp"
#include "backends/linux/io/store/backup_file.hpp"
#include "backends/linux/io/store/remote_registry.hpp"
#include "engine/base/try.hpp"
#include "text/utc_time.hpp"

namespace meseta::accounts {

namespace {

constexpr Duration kFirstUpkeep = seconds(5);
constexpr std::int64_t kUpkeepSeconds = 60;
// An etcd database below this size is not defragmented unless it is full, because the gain is not
// worth pausing the member.
constexpr std::int64_t kDefragmentBytesMin = 64 << 20;
constexpr std::string_view kBackupSuffix = ".backup";
constexpr Duration kEtcdCheckInterval = seconds(10);
constexpr std::int64_t kEtcdReserveBytes = 16 << 20;

// Reserves disk space for etcd's database, because etcd exits at the first write that fails on a
// full disk. etcd preallocates its log, but its database is a sparse file. This function allocates
// the holes of that file and some space beyond its end, without changing its size or contents.
void reserve_space_for_etcd(const MachineFolder& folder) {
  const Descriptor database(
      open(folder.file("master/etcd/member/snap/db").c_str(), O_WRONLY | O_CLOEXEC));
  struct stat about {};
  if (fstat(database.get(), &about) != 0) return;
  fallocate(database.get(), FALLOC_FL_KEEP_SIZE, 0, about.st_size + kEtcdReserveBytes);
}

}  // namespace

// One round of maintenance and its results. run() is called on a background thread.
struct MasterUpkeep::Round {
  const Options options;
  const std::int64_t now = unix_now();
  bool renewed = false;
  std::int64_t backup_at = 0;
  bool defragmented = false;
  Names failures = {};

  void run() {
    const auto note = [&](const std::string& what, const Result<void>& done) {
      if (!done) failures.push_back(what + ": " + done.error().message);
    };
    note("certificates", options.folder.renew_master(options.record, now).transform([&](bool any) {
      renewed = any;
    }));
    if (options.record.has_etcd()) note("etcd", defragment_store());
    note("backup", back_up());
  }

  Result<void> defragment_store() {
    const auto etcd = EtcdMember::of(options.folder, options.record);
    TRY(etcd);
    const auto status = etcd->status();
    TRY(status);
    const bool wasteful = status->bytes > std::max(2 * status->used_bytes, kDefragmentBytesMin);
    if (!status->is_full && (!wasteful || !may_defragment(*etcd))) return {};
    // To defragment, etcd writes a second copy of its database, and it can exit if that write
    // fails.
    if (std::cmp_less(DiskCapacity::of(options.folder.file("master")).bytes_free,
                      status->used_bytes + 2 * kEtcdReserveBytes))
      return refuse("the disk is too full to defragment etcd's database");
    TRY(etcd->defragment(*status));
    reserve_space_for_etcd(options.folder);
    defragmented = true;
    return {};
  }

  // Returns true if this member may defragment its database in the current minute. A member pauses
  // while it defragments, so the members take turns, with one idle minute between two turns.
  [[nodiscard]] bool may_defragment(const EtcdMember& etcd) const {
    const auto members = etcd.members();
    if (!members || members->empty()) return false;
    const auto slot = static_cast<std::size_t>(now / kUpkeepSeconds) % (2 * members->size());
    return slot % 2 == 0 && (*members)[slot / 2].name == options.record.name;
  }

  [[nodiscard]] Result<void> save_registry(const std::string& file) const {
    // Back up SQLite in a child process. If this process opened and closed the database file
    // itself, it would lose the locks that SQLite holds on the file.
    if (options.store.url.servers.empty()) {
      TRY(run_program({{"/proc/self/exe", "registry", "backup", options.work, file}}));
      return {};
    }
    const auto store = Coordinator::create(options.store);
    TRY(store);
    const auto content =
        RemoteRegistry(*store, {.location = options.store.url.display_text()}).read();
    TRY(content);
    if (content->entries.empty()) return refuse("the registry is empty");
    return write_backup(file, *content);
  }

  Result<void> back_up() {
    const std::string folder = options.folder.file("master/backups/");
    std::error_code error;
    std::filesystem::create_directory(folder, error);
    std::vector<std::int64_t> times;
    for (const auto& file : std::filesystem::directory_iterator(folder, error)) {
      const auto taken_at = parse_utc(file.path().stem());
      if (taken_at && file.path().extension() == kBackupSuffix)
        times.push_back(*taken_at / 1'000'000'000);
    }
    std::erase_if(times, [&](std::int64_t taken_at) { return taken_at > now; });
    std::ranges::sort(times);
    backup_at = times.empty() ? 0 : times.back();
    if (now < backup_at + kBackupSeconds) return {};
    const auto path = [&](std::int64_t taken_at) {
      return folder + utc_text(taken_at * 1'000'000'000) + std::string(kBackupSuffix);
    };
    TRY(save_registry(path(now)));
    backup_at = now;
    for (std::size_t i = 0; i + kBackupsMax <= times.size(); ++i)
      std::filesystem::remove(path(times[i]), error);
    return {};
  }
};

MasterUpkeep::MasterUpkeep(Reactor& reactor, EventLog& log, Options options)
    : reactor_(reactor), log_(log), options_(std::move(options)) {
  reactor_.after(kFirstUpkeep, [this] { run_round(); });
  if (options_.record.has_etcd()) check_etcd();
}

void MasterUpkeep::check_etcd() {
  const auto version = std::make_shared<std::string>();
  reactor_.run_in_background(
      Reactor::BackgroundQueue::General,
      [version, folder = options_.folder, record = options_.record] {
        reserve_space_for_etcd(folder);
        if (const auto etcd = EtcdMember::of(folder, record))
          *version = etcd->cluster_version().value_or("");
      },
      [this, version] {
        if (!version->empty()) etcd_version_ = *version;
        reactor_.after(etcd_version_.empty() ? seconds(1) : kEtcdCheckInterval,
                       [this] { check_etcd(); });
      });
}

void MasterUpkeep::run_round() {
  const auto round = std::make_shared<Round>(Round{options_});
  reactor_.run_in_background(
      Reactor::BackgroundQueue::DiskUsage, [round] { round->run(); },
      [this, round] {
        if (round->renewed) log_.write(LogLevel::Info, "certificate_renewed", {});
        if (round->defragmented) log_.write(LogLevel::Info, "store_defragmented", {});
        for (const std::string& why : round->failures) {
          if (!has_name(failures_, why))
            log_.write(LogLevel::Error, "upkeep_failed", {{"why", why}});
        }
        failures_ = round->failures;
        backup_at_ = round->backup_at;
        reactor_.after(seconds(kUpkeepSeconds), [this] { run_round(); });
      });
}

void MasterUpkeep::write(MetricWriter& out) const {
  out.add({"machine/backup_secs", "backup_timestamp_seconds",
           "Unix time of the latest backup of the registry on this machine, or 0."},
          {}, static_cast<std::uint64_t>(backup_at_));
}

}  // namespace meseta::accounts
