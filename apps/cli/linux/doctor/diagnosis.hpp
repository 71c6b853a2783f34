// A Diagnosis lists the current and upcoming problems of a cluster, based on what its daemons
// report.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "services/status.hpp"

namespace meseta::cli {

// A condition, such as an error or a warning, that was reported for the daemons or the service that
// `subject` names.
struct SeenCondition {
  std::string subject;
  services::ConditionStatus condition;
  // The advice to show if the condition is an error and has no remedy of its own.
  std::string advice;
};

struct DaemonReadings {
  std::string name;  // The name to show for the daemon, such as `agent node-1`.
  bool is_master = false;
  bool is_leader = false;
  // The problem that the leader reports for this daemon, or empty if there is none.
  std::string state;
  // The reason why the daemon did not answer, or empty if it answered. If this is set, the version,
  // metrics and conditions are not known.
  std::string no_answer_reason;
  std::string version;
  // The daemon's metrics, keyed by their names in /metrics/snapshot.
  std::map<std::string, double> metrics;
  // The Unix times, by this machine's clock, just before the request for the metrics (`asked_at`)
  // and just after the response (`answered_at`).
  double asked_at = 0;
  double answered_at = 0;
  // True for an agent that is in the registry but has not reregistered with the current leader.
  bool awaits_reregistration = false;
  // The conditions that a master reports for itself and its agents, or nullopt if the master does
  // not report conditions.
  std::optional<std::vector<SeenCondition>> conditions = std::vector<SeenCondition>();
  bool is_degraded = false;  // True for an agent that is running but whose disk is full or broken.

  [[nodiscard]] std::optional<double> metric(const std::string& key) const;
};

struct ClusterReadings {
  std::string why_no_leader;
  std::vector<DaemonReadings> daemons;
  // The names of the master machines whose etcd is not a voting member.
  std::vector<std::string> down_members;
  std::vector<SeenCondition> service_conditions;
  // Each entry describes a group of services whose conditions could not be read, and gives the
  // reason.
  std::set<std::string> unread_services;
  // The problems of each namespace that has any, keyed by the namespace's name.
  std::map<std::string, std::string> problems;
};

struct Finding {
  // A stable identifier of the type of finding, for programs that read the JSON output.
  std::string kind;
  std::string subject;
  std::string what;
  std::string repair;
  std::string severity = "error";
  Time since = {};  // The time at which the problem began, or zero if it is unknown.
};

struct Diagnosis {
  std::vector<Finding> findings;
  std::vector<std::string> unchecked;
  // Warnings, and reasons why something is waiting. They do not count as findings for the exit
  // status.
  std::vector<Finding> notes = {};
};

[[nodiscard]] Diagnosis diagnose(const ClusterReadings& cluster);

}  // namespace meseta::cli
