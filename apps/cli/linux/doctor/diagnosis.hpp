// A Diagnosis is what is wrong with a cluster, or will be, by what its daemons have said.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "services/status.hpp"

namespace meseta::cli {

// A condition of the daemons or of the service that `subject` names.
struct SeenCondition {
  std::string subject;
  services::ConditionStatus condition;
  std::string advice;  // What to do if the condition has no remedy.
};

struct DaemonReadings {
  std::string name;  // Such as `agent node-1`.
  bool is_master = false;
  bool leads = false;
  std::string state;    // What the leader says is wrong with it.
  std::string silence;  // Why it has not answered. Then it has nothing of what follows.
  std::string version;
  std::map<std::string, double> metrics;  // By the keys of /metrics/snapshot.
  double asked_at = 0;                    // Unix time on this computer, before and after.
  double answered_at = 0;
  bool misses_leader = false;  // An agent that the registry has, and the leader has not heard of.
  // The conditions of a master and of its agents. Absent if the master does not tell them.
  std::optional<std::vector<SeenCondition>> conditions = std::vector<SeenCondition>();
  bool is_degraded = false;  // An agent that runs, but whose disk is full or broken.

  [[nodiscard]] std::optional<double> metric(const std::string& key) const;
};

struct ClusterReadings {
  std::string why_no_leader;
  std::vector<DaemonReadings> daemons;
  std::vector<std::string> down_members;  // Machines whose etcd is no voter.
  std::vector<SeenCondition> of_services;
  std::set<std::string>
      unseen_services;  // Each names services whose conditions are not known, and why.
  std::map<std::string, std::string> problems;  // Of a namespace.
};

struct Finding {
  std::string kind;  // A word for programs.
  std::string subject;
  std::string what;
  std::string repair;
  std::string severity = "error";
  Time since = {};  // 0: unknown.
};

struct Diagnosis {
  std::vector<Finding> findings;
  std::vector<std::string> unchecked;
  std::vector<Finding> notes = {};  // The warnings and waits, which do not count as findings.
};

[[nodiscard]] Diagnosis diagnose(const ClusterReadings& cluster);

}  // namespace meseta::cli
