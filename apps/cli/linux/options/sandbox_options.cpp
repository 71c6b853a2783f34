// This file defines the flags for sandboxes and the fetcher cache. They have the same names as in
// Mesos.
#include <algorithm>
#include <climits>
#include <utility>

#include "backends/linux/containers/launcher/sandbox_gc.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/linux/options/option_flags.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/quantity.hpp"
#include "model/scenario/forms.hpp"

namespace meseta::cli {

namespace {

constexpr std::int64_t kWholeDiskMilli = 1'000;
// 16 TiB, the maximum size of a file on most disks.
constexpr std::uint64_t kSizeMax = std::uint64_t{1} << 44U;

std::int64_t& stdout_size(Daemon::Options& o) { return o.sandboxes.stdout_bytes_max; }
std::int64_t& stderr_size(Daemon::Options& o) { return o.sandboxes.stderr_bytes_max; }
std::int64_t& cache_size(Daemon::Options& o) { return o.sandboxes.fetch_cache_bytes_max; }
std::string& cache_folder(Daemon::Options& o) { return o.sandboxes.fetch_cache; }
std::string& hadoop_home(Daemon::Options& o) { return o.sandboxes.hadoop_home; }
std::uint32_t& executors_listed(Daemon::Options& o) { return o.completed_executors_max; }
Duration& sandbox_delay(Daemon::Options& o) { return o.sandbox_gc.delay; }
Duration& sandbox_pause(Daemon::Options& o) { return o.sandbox_gc.interval; }

Result<void> read_frameworks_home(const std::string& text, Daemon::Options& to) {
  const bool is_one_line = std::ranges::none_of(text, [](unsigned char c) { return c < ' '; });
  if (!text.starts_with('/') || text.size() >= PATH_MAX || !is_one_line) {
    return invalid_value("--frameworks-home", text,
                         "an absolute path of at most 4095 bytes, without control characters");
  }
  to.sandboxes.frameworks_home = text;
  return {};
}

Result<void> read_headroom(const std::string& text, Daemon::Options& to) {
  const auto milli = parse_thousandths(text);
  if (!milli || *milli > kWholeDiskMilli) {
    return invalid_value("--gc-disk-headroom", text, "a number from 0 to 1, such as 0.1");
  }
  to.sandbox_gc.headroom_milli = *milli;
  to.docker.free_milli = SandboxGc::kept_free_milli(*milli);
  return {};
}

std::string show_headroom(const Daemon::Options& options) {
  return to_string(Quantity{options.sandbox_gc.headroom_milli});
}

// Returns the --gc-delay flag. Values below the minimum of one minute only cause a warning, because
// Mesos and earlier releases accept them.
OptionFlag delay_flag() {
  OptionFlag flag = duration_flag("gc-delay",
                                  "Maximum time to keep the sandbox of an ended task. The time "
                                  "decreases as the disk fills up, down to one minute.",
                                  sandbox_delay, {Duration{}, days(365)});
  flag.read = [read = std::move(flag.read)](const std::string& text,
                                            Daemon::Options& to) -> Result<void> {
    TRY(read(text, to));
    if (sandbox_delay(to) < SandboxGc::kDelayMin) {
      complain("warning: --gc-delay: '" + text + "': sandboxes are kept for at least one minute");
    }
    return {};
  };
  return flag;
}

}  // namespace

OptionFlags sandbox_options() {
  return in_group(
      "Sandboxes",
      {
          bytes_flag(
              "max-stdout-size",
              "Maximum size of a task's stdout. When it is reached, the older half is removed.",
              stdout_size, {4'096, kSizeMax}),
          bytes_flag(
              "max-stderr-size",
              "Maximum size of a task's stderr. When it is reached, the older half is removed.",
              stderr_size, {4'096, kSizeMax}),
          count_flag("max-completed-executors-per-framework",
                     "Number of ended executors per framework that the /state endpoint lists. It "
                     "lists at most 1000 in total.",
                     executors_listed, {0, 1'000'000}),
          bytes_flag("fetcher-cache-size",
                     "Maximum size of the fetcher cache, per user. 0 disables the cache.",
                     cache_size, {0, kSizeMax}),
          text_flag({.name = "fetcher-cache-dir",
                     .value = "DIR",
                     .help = "Folder for the fetcher cache.",
                     .standard = "a folder in --work-dir"},
                    cache_folder),
          text_flag({.name = "hadoop-home",
                     .value = "DIR",
                     .help = "Folder with bin/hadoop, which fetches hdfs:// and s3a:// URIs.",
                     .standard = "HADOOP_HOME, or else the hadoop program in PATH"},
                    hadoop_home),
          parsed_flag(
              {.name = "frameworks-home",
               .value = "DIR",
               .help = "Absolute path of the folder against which relative URIs are resolved.",
               .standard = "none"},
              read_frameworks_home,
              [](const Daemon::Options& o) { return o.sandboxes.frameworks_home; }),
          delay_flag(),
          parsed_flag({.name = "gc-disk-headroom",
                       .value = "FRACTION",
                       .help = "Fraction of the disk to keep free. With less free space, sandboxes "
                               "of ended tasks are kept for one minute only.",
                       .range = "0 to 1"},
                      read_headroom, show_headroom),
          duration_flag(
              "disk-watch-interval",
              "Interval between disk usage checks, after which old sandboxes are removed.",
              sandbox_pause, {milliseconds(1), days(1)}),
      });
}

}  // namespace meseta::cli
