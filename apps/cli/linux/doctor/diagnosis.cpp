#include "cli/linux/doctor/diagnosis.hpp"

#include <algorithm>
#include <utility>

#include "backends/linux/io/coordination/etcd_usage.hpp"
#include "backends/linux/io/coordination/zookeeper_logs.hpp"
#include "services/report/condition.hpp"
#include "text/readable.hpp"

namespace meseta::cli {

namespace {

// The alerts in tools/packaging/monitoring use the same thresholds as these four constants.
constexpr double kClockOffsetSecondsMax = 30;
constexpr double kBackupAgeSecondsMax = 3 * 3'600;
constexpr double kCertificateNoticeSecondsMax = 14 * 86'400;
constexpr double kUncompactedRevisionsMax = 10'000;
// A master that has run for less than this time is not expected to have a recent backup. It makes
// its first backup a few seconds after it starts.
constexpr double kFirstBackupSecondsMax = 300;

class Examination {
 public:
  explicit Examination(const ClusterReadings& cluster) : cluster_(cluster) {
    for (const DaemonReadings& one : cluster.daemons) {
      if (one.no_answer_reason.empty() && one.is_master && (leader_ == nullptr || one.is_leader))
        leader_ = &one;
    }
  }

  Diagnosis run() && {
    check_masters();
    for (const DaemonReadings& one : cluster_.daemons) {
      if (!check_state(one)) continue;
      check_version(one);
      check_clock(one);
      check_certificate(one, "tls");
      check_certificate(one, "store_tls");
      if (one.metric("slave/slow_tunnel") == 1) {
        add("tunnel", one.name, "the private network uses wireguard-go, which is slow",
            "Use a kernel with WireGuard, or, on a trusted network, use --private-network-tunnel "
            "vxlan.");
      }
      if (!one.is_master) continue;
      check_key(one);
      check_store(one);
      check_backup(one);
      note_key_of_backups(one);
      if (!one.conditions) skip("daemon conditions, which a master did not report");
      for (const SeenCondition& seen : one.conditions.value_or(std::vector<SeenCondition>()))
        add_condition(seen);
    }
    for (const SeenCondition& seen : cluster_.service_conditions) add_condition(seen);
    for (const std::string& what : cluster_.unread_services) skip(what);
    for (const auto& [space, what] : cluster_.problems)
      add("namespace", "namespace " + space, what, "See `meseta ps -n " + space + "`.");
    return std::move(diagnosis_);
  }

 private:
  void add(std::string kind, std::string subject, std::string what, std::string repair) {
    diagnosis_.findings.push_back(
        {std::move(kind), std::move(subject), std::move(what), std::move(repair)});
  }

  void add_condition(const SeenCondition& seen) {
    const services::ConditionStatus& one = seen.condition;
    // Skip this condition, because check_state() already reports degraded agents, also for earlier
    // releases.
    if (one.kind == "degraded") return;
    const bool is_error = one.severity == services::kErrorSeverity;
    std::string repair = one.remedy.empty() && is_error ? seen.advice : one.remedy;
    (is_error ? diagnosis_.findings : diagnosis_.notes)
        .push_back({one.kind, seen.subject, one.what, std::move(repair), one.severity, one.since});
  }

  void skip(const std::string& what) {
    if (std::ranges::count(diagnosis_.unchecked, what) == 0) diagnosis_.unchecked.push_back(what);
  }

  void check_masters() {
    if (!cluster_.why_no_leader.empty()) {
      add("leader", "cluster", "there is no leader: " + cluster_.why_no_leader,
          "Start the masters that are down, and their store. If most are permanently lost, see "
          "`meseta init --recover`.");
      skip("agents and services, which only a leader knows");
    }
    for (const std::string& name : cluster_.down_members) {
      add("member", "machine " + name, "its etcd is not a voting member",
          "Run `meseta join` there again, or `meseta machine remove " + name + "`.");
    }
  }

  // Adds a finding if the daemon has a known problem or did not answer. Returns true if the daemon
  // answered.
  bool check_state(const DaemonReadings& one) {
    if (one.is_degraded) {
      add("agent", one.name, one.state,
          "Stop whatever is filling that disk and free some space, or repair the disk.");
    } else if (!one.state.empty()) {
      add(one.is_master ? "master" : "agent", one.name, one.state,
          std::string("See its log for the cause. ") +
              (one.awaits_reregistration
                   ? "If the masters have new addresses, give it one with --master. "
                   : "") +
              "If it is permanently lost, remove it.");
    } else if (!one.no_answer_reason.empty()) {
      add("silent", one.name, "it does not answer: " + one.no_answer_reason,
          "Check that it is running, and that this computer can reach it.");
    }
    return one.no_answer_reason.empty();
  }

  void check_version(const DaemonReadings& one) {
    if (leader_ == nullptr || one.version == leader_->version) return;
    const auto shown = [](const std::string& text) { return text.empty() ? "unknown" : text; };
    add("version", one.name,
        "its version is " + shown(one.version) + ", but " + leader_->name + " runs " +
            shown(leader_->version),
        "Finish the upgrade, masters first.");
  }

  // Returns the lower and upper bound, in seconds, of how far the daemon's clock is ahead of this
  // machine's clock. The daemon reports only whole seconds, so one second is added to the upper
  // bound.
  static std::optional<std::pair<double, double>> clock_offset_of(const DaemonReadings& one) {
    const auto time = one.metric("system/time_secs");
    if (!time) return std::nullopt;
    return std::pair(*time - one.answered_at, *time + 1 - one.asked_at);
  }

  void check_clock(const DaemonReadings& one) {
    const auto own = clock_offset_of(one);
    const auto leaders = leader_ == nullptr ? std::nullopt : clock_offset_of(*leader_);
    if (!own || !leaders) return skip("the clocks of daemons that run older releases");
    const double ahead = own->first - leaders->second;
    const double behind = leaders->first - own->second;
    if (std::max(ahead, behind) <= kClockOffsetSecondsMax) return;
    add("clock", one.name,
        "its clock is " + readable_age(std::max(ahead, behind)) +
            (ahead > 0 ? " ahead of " : " behind ") + "the clock of " + leader_->name,
        "Enable NTP on both machines, for example with `timedatectl set-ntp true`.");
  }

  void check_certificate(const DaemonReadings& one, const std::string& files) {
    const std::string prefix = "security/" + files + "/";
    const std::string name = files == "tls" ? "its certificate" : "its certificate for the store";
    if (one.metric(prefix + "reload_failed") == 1) {
      add("certificate", one.name, "it cannot use the new files for " + name,
          "Look for reload_failed in its log before restarting it.");
    }
    const auto start = one.metric(prefix + "certificate_start_secs");
    const auto end = one.metric(prefix + "certificate_end_secs");
    if (!start || !end) return;
    const double left = *end - one.answered_at;
    if (left >= std::min(kCertificateNoticeSecondsMax, (*end - *start) / 4)) return;
    add("certificate", one.name,
        name + (left > 0 ? " expires in " + readable_age(left) : " has expired"),
        "Replace its files. If the machine has joined, look for upkeep_failed in its log.");
  }

  void check_key(const DaemonReadings& one) {
    const std::string key = "master/secrets_key_id";
    const auto own = one.metric(key);
    const auto leaders = leader_->metric(key);
    if (!own || !leaders) return skip("the keys of masters that run older releases");
    if (*own == *leaders) return;
    const DaemonReadings& lacking = *leaders == 0 ? *leader_ : one;
    const DaemonReadings& other = *leaders == 0 ? one : *leader_;
    add("secrets_key", lacking.name,
        (*own * *leaders == 0 ? "it lacks the secrets key of "
                              : "it has a different secrets key from ") +
            other.name + ", so namespaces with secrets are locked while it is the leader",
        "Give all masters the same file as --secrets-key.");
  }

  void check_store(const DaemonReadings& one) {
    if (one.metric("master/store_available") == 0) {
      return add("store", one.name, "it cannot use ZooKeeper or etcd",
                 "Look for store_unavailable in its log.");
    }
    // Masters that were set up by `meseta init` or `meseta join` report a backup time, and each can
    // have its own etcd, so each is checked. Other masters share one store, which is checked only
    // through the leader.
    if (&one != leader_ && !one.metric("machine/backup_secs")) return;
    if (const auto logs = one.metric("master/store_log_bytes")) {
      if (&one != leader_ || *logs <= static_cast<double>(kZooKeeperLogBytesMax)) return;
      return add("store_purging", one.name,
                 "ZooKeeper keeps " + readable_bytes(*logs) + " of logs, and will fill its disk",
                 "Add autopurge.purgeInterval=1 to the zoo.cfg of each server, and restart it.");
    }
    const auto bytes = one.metric("master/store_bytes");
    const auto quota = one.metric("master/store_quota_bytes");
    if (!bytes || !quota) {
      return skip(
          "free space for the registry, which is not measured (with ZooKeeper, this needs "
          "4lw.commands.whitelist=dirs)");
    }
    if (*bytes > *quota * EtcdUsage::kUsedFractionMax) {
      add("store_room", one.name,
          "etcd has used " + readable_bytes(*bytes) + " of " + readable_bytes(*quota) +
              "; once it is full, no master can become the leader",
          "Run `etcdctl compact` and `etcdctl defrag`, or raise etcd's --quota-backend-bytes.");
    }
    if (&one == leader_ && one.metric("master/uptime_secs") > kBackupAgeSecondsMax &&
        one.metric("master/store_uncompacted_revisions") > kUncompactedRevisionsMax) {
      add("store_compaction", one.name, "etcd has never been compacted, so it will fill up",
          "Start etcd with --auto-compaction-retention 1h.");
    }
  }

  void note_key_of_backups(const DaemonReadings& one) {
    if (one.metric("master/services_with_secrets").value_or(0) == 0) return;
    diagnosis_.notes.push_back({"backup_key", one.name,
                                "services have secrets, so backups need the masters' key",
                                "keep a copy of secrets.key", "warning"});
  }

  void check_backup(const DaemonReadings& one) {
    const auto backup_time = one.metric("machine/backup_secs");
    if (!backup_time) return skip("backups, because these masters do not make automatic backups");
    const double age = one.metric("system/time_secs").value_or(one.answered_at) - *backup_time;
    if (age <= kBackupAgeSecondsMax) return;
    if (one.metric("master/uptime_secs") < kFirstBackupSecondsMax)
      return skip("the backups of a master that has just started");
    add("backup", one.name,
        *backup_time == 0 ? "it has made no backup"
                          : "its latest backup is " + readable_age(age) + " old",
        "Look for upkeep_failed in its log.");
  }

  const ClusterReadings& cluster_;
  // The leading master. If there is no leader, it is any master that answered, or null if none did.
  const DaemonReadings* leader_ = nullptr;
  Diagnosis diagnosis_;
};

}  // namespace

std::optional<double> DaemonReadings::metric(const std::string& key) const {
  const auto found = metrics.find(key);
  return found == metrics.end() ? std::nullopt : std::optional(found->second);
}

Diagnosis diagnose(const ClusterReadings& cluster) { return Examination(cluster).run(); }

}  // namespace meseta::cli
