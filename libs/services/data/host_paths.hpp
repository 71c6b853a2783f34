// HostPaths asks the agents whether they have the host paths that Compose services mount, and
// caches the answers for a few seconds. It asks only while a service needs an agent.
// path_verdict.hpp describes how the answers are used.
#pragma once

#include <map>
#include <optional>
#include <span>
#include <string>
#include <utility>

#include "services/data/path_verdict.hpp"
#include "services/policy.hpp"

namespace meseta::services {

class HostPaths {
 public:
  static constexpr Duration kAnswerTimeout = seconds(3);
  static constexpr Duration kAnswerLifetime = seconds(10);

  HostPaths(Host& host, std::shared_ptr<TextMatchers> matchers)
      : host_(host), filter_(std::move(matchers)) {}

  void set_agents(std::span<const KnownAgent> agents);
  // Records an agent's answer. Its age is counted from the time at which the latest question about
  // each path was sent.
  void note_answer(AgentId agent, const PathAnswer& answer);

  // Decides on which agents the service may start, given the host paths that `task` mounts. Returns
  // null if paths do not restrict the service. The result is valid until the next call.
  [[nodiscard]] const PathVerdict* judge(const State& state, Service& service, const TaskSpec& task,
                                         Time now, bool moves = false);

  // The following four functions use the verdict that judge() made for the service in the current
  // step. Without such a verdict they have no effect.
  //
  // Returns true if only one instance may be placed now, because it determines the agent for the
  // other instances.
  [[nodiscard]] bool starts_alone(const Service& service) const;
  // Returns the task with an added constraint that only the allowed agents meet.
  [[nodiscard]] TaskSpec confined(const Service& service, TaskSpec task) const;
  // Returns the time at which judge() must be called again for the service.
  [[nodiscard]] Time next_check(const Service& service) const;
  // Records the launch of an instance. If the service's host paths require it, the service is tied
  // to the instance's machine. Users get a notice about each folder that the launch creates.
  void note_launch(Service& service, const Instance& instance, Time now);

 private:
  struct CachedAnswer {
    PathKind kind = PathKind::Unknown;
    Time answered{INT64_MIN};
    Time asked{INT64_MIN};
    Time unanswered_since = kTimeMax;
  };
  struct Agent {
    KnownAgent known;
    bool has_answered = false;
    std::map<std::string, CachedAnswer> paths;
  };
  struct CachedVerdict {
    std::uint64_t revision = 0;  // The service's revision, which changes in each step.
    const TaskSpec* task = nullptr;
    bool moves = false;
    Time at;
    std::optional<PathVerdict> verdict;
  };

  [[nodiscard]] const PathVerdict* verdict_of(const Service& service) const;
  [[nodiscard]] bool is_folder(const std::string& path) const;
  void forget_earlier_answers(const State& state, const PathGroup& group, Time now);
  [[nodiscard]] std::vector<PathFindings> survey(const PathGroup& group, Time now);
  [[nodiscard]] PathFindings findings_of(Agent& agent, const std::map<std::string, bool>& paths,
                                         Time now);

  Host& host_;
  AgentFilter filter_;
  std::map<AgentId, Agent> agents_;
  // For each service, the number and the time of the latest version that was judged.
  std::map<std::string, std::pair<std::uint32_t, Time>> versions_;
  CachedVerdict latest_;
};

// Releases a service from the machine that it is tied to if its first launch there has failed, and
// removes the service's expired notices. Returns the time at which the next notice expires.
[[nodiscard]] Time update_path_home(Service& service, Time now);

}  // namespace meseta::services
