// This file defines the flags of masters that use ZooKeeper or etcd for the leader election and the
// registry.
#include <boost/algorithm/string/trim.hpp>

#include "cli/flags/exit_status.hpp"
#include "cli/linux/options/option_flags.hpp"
#include "engine/base/try.hpp"

namespace meseta::cli {

namespace {

constexpr std::uint64_t kQuorumMax = 100;

Result<void> read_store_url(const std::string& text, Daemon::Options& to) {
  return store("--store", parse_store_url(boost::trim_copy(text)), to.store.url);
}

std::string show_store_url(const Daemon::Options& options) {
  return options.store.url.servers.empty() ? "" : options.store.url.display_text();
}

Duration& session_timeout(Daemon::Options& o) { return o.store.session_timeout; }

Result<void> read_quorum(const std::string& text, Daemon::Options& /*to*/) {
  TRY(parse_number("--quorum", text, 1, kQuorumMax));
  return {};
}

void warn_if_given(const Flags& flags, const std::string& name, const std::string& why) {
  if (flags.has(name)) complain("warning: " + flags.placed("--" + name + ": ignored: " + why));
}

}  // namespace

OptionFlags store_options() {
  OptionFlag url =
      parsed_flag({.name = "store",
                   .value = "URL",
                   .help = "Use ZooKeeper or etcd for leader election and the registry. The URL is "
                           "zk://[USER:PASSWORD@]HOST:PORT,.../PATH, an etcd:// URL of the same "
                           "form, or file://PATH for a file that contains the URL.",
                   .alias = "zk",
                   .standard = "SQLite in --work-dir"},
                  read_store_url, show_store_url);
  url.has_secret = true;
  OptionFlag timeout =
      duration_flag("session-timeout",
                    "With --store, the time after which a leader that has exited or hangs is "
                    "replaced. The store's servers may grant a different timeout.",
                    session_timeout, {seconds(1), minutes(10)});
  timeout.flag.alias = "zk-session-timeout";
  const OptionFlag quorum =
      parsed_flag({.name = "quorum",
                   .value = "N",
                   .help = "Accepted with --store, as in Mesos. It has no effect: the store "
                           "replicates the registry, and one master is enough to lead.",
                   .range = "1 to " + std::to_string(kQuorumMax),
                   .standard = "1"},
                  read_quorum, show_nothing);
  return in_group("Store", {url, timeout, quorum});
}

Result<void> check_store_choice(const Flags& flags, const Daemon::Options& options) {
  if (!options.store.url.servers.empty()) {
    warn_if_given(flags, "leader-timeout", "with --store, use --session-timeout");
    if (!options.standby) return {};
    return refuse(
        "--standby: applies only to masters that share a folder; with --store, omit it and give "
        "each master its own --work-dir");
  }
  warn_if_given(flags, "session-timeout", "it needs --store; with --standby, use --leader-timeout");
  if (flags.get("quorum").value_or("1") == "1") return {};
  // If the value comes from an environment variable, only warn, because the variable may be meant
  // for a Mesos master on this machine.
  if (!flags.source("quorum").ends_with("_QUORUM")) {
    return refuse("--quorum: requires --store; add --store, or remove --quorum");
  }
  warn_if_given(flags, "quorum", "it needs --store");
  return {};
}

}  // namespace meseta::cli
