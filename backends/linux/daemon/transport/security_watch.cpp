#include "backends/linux/daemon/transport/security_watch.hpp"

#include <sys/stat.h>

#include <algorithm>
#include <atomic>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <ctime>
#include <functional>
#include <string>
#include <tuple>
#include <utility>

#include "backends/linux/daemon/metrics/metric_writer.hpp"

namespace meseta {

// A fingerprint of a set of files. It changes when one of the files is written, replaced or given
// other permissions.
struct FilesStamp {
  std::vector<std::int64_t> numbers;
  std::string error;

  bool operator==(const FilesStamp&) const = default;
};

namespace {

constexpr Duration kSecurityCheckInterval = seconds(1);
constexpr std::int64_t kReminderSeconds = 86'400;
constexpr std::int64_t kExpiryNoticeSecondsMax = 14 * kReminderSeconds;

std::atomic<std::uint32_t> sighups_received = 0;

FilesStamp stamp_of_files(const std::vector<std::string>& files) {
  FilesStamp stamp;
  for (const std::string& file : files) {
    struct stat status {};
    if (stat(file.c_str(), &status) != 0) return {.error = file + ": " + strerror(errno)};
    if (!S_ISREG(status.st_mode)) return {.error = file + ": not a regular file"};
    stamp.numbers.insert(stamp.numbers.end(),
                         {static_cast<std::int64_t>(status.st_ino), status.st_size,
                          status.st_ctim.tv_sec, status.st_ctim.tv_nsec});
  }
  return stamp;
}

}  // namespace

void reload_on_sighup() {
  struct sigaction action {};
  action.sa_handler = [](int) { ++sighups_received; };
  action.sa_flags = SA_RESTART;
  sigaction(SIGHUP, &action, nullptr);
}

// A group of files that are reloaded together, such as a certificate and its key.
struct SecurityWatch::Source {
  std::string name;
  std::vector<std::string> files;
  std::function<Result<void>()> reload;
  FilesStamp seen;   // The files' stamp at the latest check.
  FilesStamp tried;  // The files' stamp at the latest attempt to read them.
  bool first = true;
  std::string error;
  std::uint64_t reloads = 0;

  void check(bool asked) {
    const FilesStamp before = std::exchange(seen, stamp_of_files(files));
    if (!asked && seen != before) return;
    if (!asked && seen == tried && error.empty()) {
      // Reload once at the first check, because the files may have changed between their initial
      // read and the first stamp.
      if (std::exchange(first, false)) std::ignore = reload();
      return;
    }
    tried = seen;
    first = false;
    const Result<void> read = seen.error.empty() ? reload() : refuse(seen.error);
    error = read ? "" : read.error().message;
    if (read) ++reloads;
  }
};

struct SecurityWatch::Certificate {
  std::string name;
  std::shared_ptr<const Tls> tls;
  // Identifies the latest warning that was logged, so that the same warning is repeated only once a
  // day.
  std::string warning;
  std::int64_t warned_at = 0;

  void warn(EventLog& log) {
    const Tls::Validity validity = *tls->validity();
    const std::int64_t now = std::time(nullptr);
    // Warn when a quarter of the lifetime is left, but at most 14 days ahead. Tools renew a
    // short-lived certificate when a third is left, so a timely renewal causes no warning.
    const std::int64_t notice =
        std::min(kExpiryNoticeSecondsMax, (validity.ends_at - validity.begins_at) / 4);
    const std::string fault = validity.problem();
    if (fault.empty() && validity.ends_at - now >= notice) return;
    const std::string end = certificate_time(validity.ends_at);
    if (warning == fault + end && now < warned_at + kReminderSeconds) return;
    warning = fault + end;
    warned_at = now;
    const std::string& file = tls->options().certificate;
    if (fault.empty()) {
      return log.write(LogLevel::Warning, "certificate_expires", {{"file", file}, {"at", end}});
    }
    log.write(LogLevel::Error, "certificate_invalid", {{"file", file}, {"why", fault}});
  }
};

SecurityWatch::SecurityWatch(Reactor& reactor, EventLog& log, const Security& security,
                             const std::shared_ptr<const Tls>& store_tls)
    : reactor_(reactor), log_(log) {
  const auto watch = [this](const std::string& name, const auto& value) {
    if (!value) return;
    const FilesStamp stamp = stamp_of_files(value->files());
    // Watch only regular files. A pipe, for example, can be read only once.
    if (!stamp.error.empty()) {
      return log_.write(LogLevel::Info, "not_reloadable", {{"files", name}, {"why", stamp.error}});
    }
    sources_.push_back({.name = name,
                        .files = value->files(),
                        .reload = [value] { return value->reload(); },
                        .seen = stamp,
                        .tried = stamp});
  };
  for (const Certificate& one : {Certificate{.name = "tls", .tls = security.caller.tls},
                                 Certificate{.name = "store_tls", .tls = store_tls}}) {
    watch(one.name, one.tls);
    if (one.tls && one.tls->validity()) certificates_.emplace_back(one).warn(log_);
  }
  watch("credentials", security.credentials_file);
  watch("credential", security.caller.credential_file);
  reactor_.after(kSecurityCheckInterval, [this] { tick(); });
}

SecurityWatch::~SecurityWatch() = default;

void SecurityWatch::tick() {
  reactor_.after(kSecurityCheckInterval, [this] { tick(); });
  for (Certificate& certificate : certificates_) certificate.warn(log_);
  if (checking_) return;
  const std::uint32_t received = sighups_received;
  const bool asked = std::exchange(sighups_served_, received) != received;
  if (asked) log_.write(LogLevel::Info, "reload_requested", {});
  if (sources_.empty()) return;
  checking_ = true;
  const auto sources = std::make_shared<std::vector<Source>>(sources_);
  reactor_.run_in_background(
      Reactor::BackgroundQueue::General,
      [sources, asked] {
        for (Source& source : *sources) source.check(asked);
      },
      [this, sources, asked] { update(std::move(*sources), asked); });
}

void SecurityWatch::update(std::vector<Source> sources, bool asked) {
  for (std::size_t i = 0; i < sources.size(); ++i) {
    const Source& source = sources[i];
    if (source.reloads != sources_[i].reloads) {
      log_.write(LogLevel::Info, "reloaded", {{"files", source.name}});
    } else if (!source.error.empty() && (asked || source.error != sources_[i].error)) {
      log_.write(LogLevel::Error, "reload_failed", {{"files", source.name}, {"why", source.error}});
    }
  }
  sources_ = std::move(sources);
  checking_ = false;
}

void SecurityWatch::write(MetricWriter& out) const {
  out.add({"system/time_secs", "clock_timestamp_seconds",
           "Unix time according to the machine's clock."},
          {}, static_cast<std::uint64_t>(std::time(nullptr)));
  for (const Source& source : sources_) {
    out.add({"security/{files}/reloads", "reloads_total",
             "Number of times that the files were reloaded."},
            {source.name}, source.reloads);
    out.add({"security/{files}/reload_failed", "reload_failed",
             "1 while the files are unusable and their previous content remains in use."},
            {source.name}, std::uint64_t{source.error.empty() ? 0U : 1U});
  }
  for (const Certificate& certificate : certificates_) {
    const Tls::Validity validity = *certificate.tls->validity();
    out.add({"security/{files}/certificate_start_secs", "certificate_start_timestamp_seconds",
             "Unix time from which the current certificate is valid."},
            {certificate.name}, static_cast<std::uint64_t>(validity.begins_at));
    out.add({"security/{files}/certificate_end_secs", "certificate_end_timestamp_seconds",
             "Unix time at which the current certificate expires."},
            {certificate.name}, static_cast<std::uint64_t>(validity.ends_at));
  }
}

}  // namespace meseta
