// HostPaths asks the agents for the paths that Compose services mount, and keeps their answers for
// a few seconds. It asks only while a service needs an agent. path_verdict.hpp has the rules.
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
  static constexpr Duration kAnswerPatience = seconds(3);
  static constexpr Duration kAnswerLifetime = seconds(10);

  HostPaths(Host& host, std::shared_ptr<TextMatchers> matchers)
      : host_(host), filter_(std::move(matchers)) {}

  void set_agents(std::span<const KnownAgent> agents);
  // The answer counts as being as old as the latest question.
  void note_answer(AgentId agent, const PathAnswer& answer);

  // Returns null if paths do not restrict the service. The result is valid until the next call.
  [[nodiscard]] const PathVerdict* judge(const State& state, Service& service, const TaskSpec& task,
                                         Time now, bool moves = false);

  // These four use the verdict of the service's present step, and do nothing without one.
  // Returns true if only one instance may be placed now.
  [[nodiscard]] bool starts_alone(const Service& service) const;
  // Returns the task with a constraint that only the allowed agents meet.
  [[nodiscard]] TaskSpec confined(const Service& service, TaskSpec task) const;
  // Returns when the service must be judged again.
  [[nodiscard]] Time next_look(const Service& service) const;
  // Keeps the service on the instance's agent if it must stay, and reports created folders.
  void note_launch(Service& service, const Instance& instance, Time now);

 private:
  struct Sighting {
    PathKind kind = PathKind::Unknown;
    Time answered{INT64_MIN};
    Time asked{INT64_MIN};
    Time unanswered_since = kTimeMax;
  };
  struct Agent {
    KnownAgent known;
    bool has_answered = false;
    std::map<std::string, Sighting> paths;
  };
  struct Judged {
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
  Judged latest_;
};

// Frees a service whose first launch on its machine has failed, and ends its old notices. Returns
// when the next notice ends.
[[nodiscard]] Time review_path_home(Service& service, Time now);

}  // namespace meseta::services
