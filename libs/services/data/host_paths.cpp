#include "services/data/host_paths.hpp"

#include <algorithm>
#include <utility>

#include "services/history/journal_notes.hpp"

namespace meseta::services {

namespace {

constexpr Duration kQuestionPause = seconds(1);
constexpr Duration kNoticeLifetime = seconds(20);
// The maximum number of cached answers for each agent. When it is exceeded, the cache is cleared
// and the agent is asked again.
constexpr std::size_t kCachedAnswersMax = 1'000;

void add_notice(Service& service, const std::string& text, Time now, Time wall) {
  if (service.notices.insert_or_assign(text, now + kNoticeLifetime).second)
    note_event(service, {.kind = "data", .text = text, .at = wall});
}

}  // namespace

void HostPaths::set_agents(std::span<const KnownAgent> agents) {
  std::map<AgentId, Agent> before = std::exchange(agents_, {});
  for (const KnownAgent& one : agents) (agents_[one.id] = std::move(before[one.id])).known = one;
}

void HostPaths::note_answer(AgentId id, const PathAnswer& answer) {
  const auto agent = agents_.find(id);
  if (agent == agents_.end() || answer.kinds.size() != answer.question.paths.size()) return;
  agent->second.has_answered = true;
  for (std::size_t i = 0; i < answer.kinds.size(); ++i) {
    const auto sighting = agent->second.paths.find(answer.question.paths[i]);
    if (sighting == agent->second.paths.end()) continue;
    const Time asked = sighting->second.asked;
    sighting->second = {std::min(answer.kinds[i], PathKind::Other), asked, asked};
  }
}

bool HostPaths::is_folder(const std::string& path) const {
  return std::ranges::none_of(agents_, [&](const auto& agent) {
    const auto found = agent.second.paths.find(path);
    return found != agent.second.paths.end() && found->second.kind == PathKind::Other;
  });
}

// Returns what is known about the paths on this agent, and asks the agent where needed. A question
// is repeated after half of an answer's lifetime, so that a waiting service always has a valid
// answer.
PathFindings HostPaths::findings_of(Agent& agent, const std::map<std::string, bool>& paths,
                                    Time now) {
  using Standing = PathFindings::Status;
  PathFindings found{.agent = agent.known.id,
                     .hostname = agent.known.info->hostname.str(),
                     .offered = agent.known.offered};
  if (agent.paths.size() > kCachedAnswersMax + paths.size()) agent.paths.clear();
  PathQuestion question;
  std::size_t bytes = 0;
  for (const auto& [path, written] : paths) {
    CachedAnswer& seen = agent.paths[path];
    if (seen.answered + kAnswerLifetime / 2 <= now && seen.asked + kQuestionPause <= now) {
      if ((bytes += path.size()) > kQuestionBytesMax) {
        host_.query_paths(found.agent, std::exchange(question, {}));
        bytes = path.size();
      }
      question.paths.push_back(path);
      if (agent.has_answered && seen.asked + kAnswerLifetime <= now) seen.unanswered_since = now;
      seen.asked = now;
      seen.unanswered_since = std::min(seen.unanswered_since, now);
    }
    found.kinds[path] = seen.kind;
    Standing standing =
        seen.kind == PathKind::Unknown ? Standing::CannotAnswer : Standing::Answered;
    if (seen.answered + kAnswerLifetime <= now) {
      standing = seen.unanswered_since > now - kAnswerTimeout ? Standing::Asked
                 : agent.has_answered                         ? Standing::Absent
                                                              : Standing::CannotAnswer;
    }
    found.status = std::max(found.status, standing);
  }
  if (!question.paths.empty()) host_.query_paths(found.agent, question);
  return found;
}

std::vector<PathFindings> HostPaths::survey(const PathGroup& group, Time now) {
  // The constraints of the group's other services apply only while no service of the group is
  // deployed, to choose the group's first agent.
  const auto is_deployed = [](const Service* one) {
    return !one->instances.empty() || !one->volumes.empty() || !one->bindings.empty();
  };
  std::vector<Constraint> constraints = group.task->constraints;
  if (!is_deployed(group.service) && std::ranges::none_of(group.others, is_deployed)) {
    for (const Service* const other : group.others) {
      const auto& more = other->target.task.constraints;
      constraints.insert(constraints.end(), more.begin(), more.end());
    }
  }
  const auto is_eligible = [&](const AgentInfo& info) {
    return std::ranges::all_of(constraints, [&](auto& one) { return filter_.holds(one, info); });
  };
  const std::map<std::string, bool> paths = group.paths();
  std::vector<PathFindings> all;
  std::set<std::string> connected;
  for (auto& [id, agent] : agents_) {
    connected.insert(agent.known.info->hostname.str());
    if (is_eligible(*agent.known.info)) all.push_back(findings_of(agent, paths, now));
  }
  for (const Ref<AgentInfo>& info : host_.absent_agents()) {
    if (is_eligible(*info) && connected.insert(info->hostname.str()).second)
      all.push_back({.hostname = info->hostname.str(), .status = PathFindings::Status::Absent});
  }
  return all;
}

// Drops the cached answers when the service has a new version, because a user may have changed the
// folders just before running `meseta up`.
void HostPaths::forget_earlier_answers(const State& state, const PathGroup& group, Time now) {
  const Service& service = *group.service;
  const std::pair version(service.versions,
                          service.history.empty() ? Time() : service.history.back().at);
  if (versions_.size() > state.services.size())
    std::erase_if(versions_, [&](const auto& one) { return state.find(one.first) == nullptr; });
  if (std::exchange(versions_[service.name], version) == version) return;
  for (const auto& [path, written] : group.paths()) {
    for (auto& [id, agent] : agents_) {
      const auto seen = agent.paths.find(path);
      if (seen != agent.paths.end() && seen->second.kind != PathKind::Unknown &&
          seen->second.answered < now)
        agent.paths.erase(seen);
    }
  }
}

const PathVerdict* HostPaths::judge(const State& state, Service& service, const TaskSpec& task,
                                    Time now, bool moves) {
  if (service.project.empty() || !host_.can_query_paths()) return nullptr;
  if (latest_.revision == service.revision && latest_.task == &task && latest_.moves == moves)
    return verdict_of(service);
  latest_ = {service.revision, &task, moves, now};
  const auto has_paths = [](const Service& one) { return !one.target.task.volumes.empty(); };
  if (task.volumes.empty() && std::ranges::none_of(state.services, has_paths)) return nullptr;
  const PathGroup group =
      path_group_of(state, service, task, [&](const std::string& path) { return is_folder(path); });
  if (group.paths().empty()) return nullptr;
  forget_earlier_answers(state, group, now);
  const PathVerdict& verdict =
      latest_.verdict.emplace(judge_paths(group, survey(group, now), moves));
  if (!verdict.warning.empty() && !moves)
    add_notice(service, "warning: " + verdict.warning, now, host_.wall_time(now));
  return &verdict;
}

const PathVerdict* HostPaths::verdict_of(const Service& service) const {
  return latest_.revision == service.revision && latest_.verdict ? &*latest_.verdict : nullptr;
}

bool HostPaths::starts_alone(const Service& service) const {
  const PathVerdict* const verdict = verdict_of(service);
  return verdict != nullptr && verdict->starts_alone;
}

TaskSpec HostPaths::confined(const Service& service, TaskSpec task) const {
  // The size of a demand is limited. With more allowed agents than this, no constraint is added,
  // and an agent is chosen from the offers.
  constexpr std::size_t kHostnamesMax = 20;
  const PathVerdict* const verdict = verdict_of(service);
  if (verdict == nullptr || verdict->hostnames.empty() || verdict->hostnames.size() > kHostnamesMax)
    return task;
  std::string names;
  for (const std::string& name : verdict->hostnames) names += (names.empty() ? "" : ",") + name;
  task.constraints.push_back({"hostname", Constraint::Kind::In, false, names});
  return task;
}

Time HostPaths::next_check(const Service& service) const {
  return verdict_of(service) == nullptr ? kTimeMax : latest_.at + kQuestionPause;
}

void HostPaths::note_launch(Service& service, const Instance& instance, Time now) {
  const PathVerdict* const verdict = verdict_of(service);
  const auto agent = agents_.find(instance.agent);
  if (verdict == nullptr || agent == agents_.end()) return;
  PathHome& home = service.path_home;
  if (!verdict->binding_paths.empty()) {
    home.created = service.terms.everywhere;
    home.used = home.used && home.hostname == instance.hostname;
    home.hostname = home.created ? "" : instance.hostname;
    home.paths = verdict->binding_paths;
  }
  for (const Volume& one : latest_.task->volumes) {
    CachedAnswer& seen = agent->second.paths[one.host];
    if (seen.kind != PathKind::Missing) continue;
    seen.kind = PathKind::EmptyFolder;
    const std::string where =
        home.created ? "each agent" : instance.hostname + " and stays on that agent";
    add_notice(service,
               "no agent had " + one.host + ", so the service creates that folder on " + where, now,
               host_.wall_time(now));
  }
}

Time update_path_home(Service& service, Time now) {
  PathHome& home = service.path_home;
  if (!home.hostname.empty() && !home.used) {
    const auto is_there = [&](const Instance& one) { return one.hostname == home.hostname; };
    home.used = std::ranges::any_of(service.instances, [&](const Instance& one) {
      return is_there(one) && (one.started || one.is_running());
    });
    if (std::ranges::none_of(service.instances, is_there)) home.hostname.clear();
  }
  std::erase_if(service.notices, [&](const auto& one) { return one.second <= now; });
  Time next = kTimeMax;
  for (const auto& [text, until] : service.notices) next = std::min(next, until);
  return next;
}

}  // namespace meseta::services
