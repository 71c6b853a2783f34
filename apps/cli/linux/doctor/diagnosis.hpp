// A Diagnosis is what is wrong with a cluster, or will be, by what its daemons have said.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace meseta::cli {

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

  [[nodiscard]] std::optional<double> metric(const std::string& key) const;
};

struct ClusterReadings {
  std::string why_no_leader;
  std::vector<DaemonReadings> daemons;
  std::vector<std::string> down_members;        // Machines whose etcd is no voter.
  std::map<std::string, std::string> avoiding;  // What a service says of an agent that fails.
  std::map<std::string, std::string> problems;  // Of a namespace.
};

struct Finding {
  std::string kind;  // A word for programs.
  std::string subject;
  std::string what;
  std::string repair;
};

struct Diagnosis {
  std::vector<Finding> findings;
  std::vector<std::string> unchecked;
};

[[nodiscard]] Diagnosis diagnose(const ClusterReadings& cluster);

}  // namespace meseta::cli
