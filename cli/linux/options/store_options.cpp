// The options of masters that keep election and registry in ZooKeeper or etcd.
#include "cli/linux/options/option_flags.hpp"

namespace meseta::cli {

namespace {

Result<void> read_store_url(const std::string& text, Daemon::Options& to) {
  return store("--store", parse_store_url(text), to.store.url);
}

std::string show_store_url(const Daemon::Options& options) {
  return options.store.url.servers.empty() ? "" : options.store.url.shown();
}

Duration& session_timeout(Daemon::Options& o) { return o.store.session_timeout; }

}  // namespace

OptionFlags store_options() {
  return in_group(
      "Store",
      {{.flag = {.name = "store",
                 .value = "URL",
                 .help = "Keep election and registry in ZooKeeper or etcd: "
                         "zk://[USER:PASSWORD@]HOST:PORT,.../PATH, the same with etcd://, or "
                         "file://PATH of a file with that text.",
                 .standard = "SQLite in --work-dir"},
        .read = read_store_url,
        .show = show_store_url,
        .has_secret = true},
       duration_flag("session-timeout",
                     "With --store, replace a leader that has ended or hangs after this time. The "
                     "servers can grant another time.",
                     session_timeout, {seconds(1), minutes(10)})});
}

}  // namespace meseta::cli
