#include "backends/linux/daemon/why/why_page.hpp"

#include <algorithm>
#include <optional>
#include <tuple>
#include <utility>

#include "backends/linux/daemon/pages/page.hpp"
#include "backends/linux/daemon/why/preemption_answer.hpp"
#include "backends/linux/daemon/why/reason_words.hpp"
#include "backends/linux/daemon/why/wait_reason_text.hpp"
#include "engine/master/team_limits.hpp"
#include "engine/resources/role.hpp"
#include "engine/resources/text_cursor.hpp"
#include "text/json_writer.hpp"
#include "text/page_values.hpp"

namespace meseta {

namespace {

// The maximum number of a role's frameworks that are diagnosed. Each diagnosis examines all agents.
constexpr std::size_t kDiagnosedMax = 16;

class WhyPage {
 public:
  WhyPage(const MasterSources& sources, const Subject& client, Diagnoses& diagnoses, Time now)
      : master_(sources.master),
        master_history_(sources.master_history),
        view_(master_, client),
        reader_(sources.read_as(client)),
        diagnoses_(diagnoses),
        now_(now) {}

  HttpResponse answer(const HttpRequest& request) {
    const std::string role = request.parameter("role");
    const std::string id = request.parameter("framework_id");
    const std::string task = request.parameter("task_id");
    if (role.empty() && id.empty() && task.empty()) {
      return refused(400, "Expected one of the parameters role, framework_id and task_id");
    }
    if (!role.empty()) {
      if (auto valid = validate_role(role); !valid)
        return refused(400, "role: " + valid.error().message);
      if (!view_.sees_role(Text(role))) return refused(404, "Unknown role: " + role);
    }
    const std::vector<const FrameworkRecord*> frameworks = visible_frameworks(id);
    if (!id.empty() && frameworks.empty()) return refused(404, "Unknown framework: " + id);
    if (task.empty()) {
      return page(id.empty() ? explain_role(frameworks, role)
                             : explain_framework(*frameworks.front(), role));
    }
    is_task_unknown_ = false;
    // Search a team's own frameworks first, because other teams may have a task with the same name.
    auto own = frameworks;
    std::erase_if(own, [&](const FrameworkRecord* one) { return reader_.hides_details(*one); });
    if (auto found = answer_for_task(own, task)) return *std::move(found);
    if (own.size() < frameworks.size()) {
      if (auto found = answer_for_task(frameworks, task)) return *std::move(found);
    }
    if (find_shape(frameworks, Text(task), role)) {
      const Explanation why = explain_client(*closest_);
      return page({why.reason, "task '" + task + "' has not been launched yet, and " + why.text});
    }
    if (id.empty()) {
      return refused(404, "Unknown task: " + task +
                              "; either it has not been launched yet (ask about its framework "
                              "instead), or the master no longer has a record of it");
    }
    const Explanation why = explain_framework(*frameworks.front(), role);
    is_task_unknown_ = true;
    return page({why.reason, "task '" + task + "' is not known to the master, and " + why.text});
  }

 private:
  std::optional<HttpResponse> answer_for_task(std::span<const FrameworkRecord* const> frameworks,
                                              const std::string& task) {
    for (const auto search : {&WhyPage::explain_present_task, &WhyPage::explain_unreachable_task,
                              &WhyPage::explain_completed_task}) {
      for (const FrameworkRecord* const framework : frameworks) {
        if (const auto found = (this->*search)(*framework, Text(task))) {
          owner_ = framework;
          const Explanation why = rank_ ? with_rank(*found, *rank_, now_) : *found;
          return page({why.reason, "task '" + task + "' " + why.text});
        }
      }
    }
    return std::nullopt;
  }

  // Returns the frameworks that the client may see, or only the one with `id` if that is not empty.
  // Completed frameworks come last, with the newest first.
  [[nodiscard]] std::vector<const FrameworkRecord*> visible_frameworks(
      const std::string& id) const {
    std::vector<const FrameworkRecord*> all;
    const auto add = [&](const FrameworkRecord& one) {
      if (view_.sees(one) && (id.empty() || known_as(one.id, one.info) == id)) all.push_back(&one);
    };
    for (const Slot slot : master_.frameworks().ordered()) add(master_.frameworks()[slot]);
    const auto& ended = master_history_.completed_frameworks();
    for (std::size_t back = 1; back <= ended.size(); ++back)
      add(ended.nth(ended.added() - back)->framework);
    return all;
  }

  // Explains the end of the task that `rank_` describes. If the task was preempted, the reason is
  // left out, because with_rank() adds a sentence about the preemption.
  Explanation explain_end(const api::StateChange& end) {
    end_ = end;
    return {"ended", "has ended in the state " + std::string(to_string(end.state)) +
                         (rank_->preemption ? "" : reason_in_words(end))};
  }

  // Returns the state change with which a task has ended. If the task ended before this master's
  // election, the change is taken from its agent's report.
  [[nodiscard]] api::StateChange end_of(const FrameworkRecord& owner, const TaskInfo& task,
                                        TaskState state) const {
    const auto seen = master_history_.changes(owner.id, task.name);
    const auto found = std::ranges::find(seen, state, &api::StateChange::state);
    if (found != seen.end()) return *found;
    const std::vector<api::StateChange> reported = api::changes_in(task.payload);
    return reported.empty() ? api::StateChange{.state = state} : reported.back();
  }

  [[nodiscard]] std::optional<Explanation> explain_present_task(const FrameworkRecord& owner,
                                                                const Text& name) {
    const Slot framework = master_.frameworks().find(owner.id);
    const Slot slot = framework == kNoSlot ? kNoSlot : master_.task_table().find(framework, name);
    if (slot == kNoSlot || !view_.sees(owner, *master_.task_table()[slot].info))
      return std::nullopt;
    const TaskRecord& task = master_.task_table()[slot];
    rank_.emplace(master_, master_history_, owner, *task.info, task.state);
    if (is_terminal(task.state)) return explain_end(end_of(owner, *task.info, task.state));
    const AgentRecord& agent = master_.agents()[task.agent];
    const std::string place = "is assigned to agent '" + agent.info->hostname.str() + "'";
    if (!agent.session.valid()) return {{"agent_disconnected", place + ", which is disconnected"}};
    if (task.kill_wanted || task.state == TaskState::Killing)
      return {{"killing", place + " and is being killed"}};
    if (task.state == TaskState::Running) return {{"running", place + " and is running"}};
    return {{"starting", place + " and is waiting for its files, its container or its executor"}};
  }

  [[nodiscard]] std::optional<Explanation> explain_unreachable_task(const FrameworkRecord& owner,
                                                                    const Text& name) {
    const SharedRemovedTask task = master_history_.removed().unreachable(owner.id, name);
    if (!task || !view_.sees(owner, *task->info)) return std::nullopt;
    rank_.emplace(master_, master_history_, owner, *task->info, task->state());
    if (is_terminal(task->state())) return explain_end(task->changes.back());
    const Slot agent = master_.agents().find(task->agent);
    const std::string host =
        agent == kNoSlot ? to_string(task->agent) : master_.agents()[agent].info->hostname.str();
    return {{"agent_unreachable", "was on agent '" + host + "', which is marked unreachable"}};
  }

  [[nodiscard]] std::optional<Explanation> explain_completed_task(const FrameworkRecord& owner,
                                                                  const Text& name) {
    const CompletedTasks completed = master_history_.completed_tasks(owner);
    for (std::size_t back = 1; back <= completed.size(); ++back) {
      const CompletedTasks::Entry one = completed.nth(completed.added() - back);
      if (one.info->name != name || !view_.sees(owner, *one.info)) continue;
      rank_.emplace(master_, master_history_, owner, *one.info, one.state);
      return explain_end(one.removed ? one.removed->changes.back()
                                     : end_of(owner, *one.info, one.state));
    }
    return std::nullopt;
  }

  // Returns true if the framework's demand in `role` has waiting copies of `shape`. An empty
  // `shape` matches any shape.
  [[nodiscard]] bool waits_for(FrameworkId framework, const Text& role, const Text& shape) const {
    return std::ranges::any_of(
        master_.outlook(framework, role, now_), [&](const ShapeOutlook& one) {
          return one.held + one.waiting > 0 && (shape.empty() || one.shape->name == shape);
        });
  }

  // Looks for a waiting shape called `name`, and diagnoses its framework. Returns true on success.
  // Before its launch, a task or a service is known to the master only as a shape in a demand.
  bool find_shape(const std::vector<const FrameworkRecord*>& frameworks, const Text& name,
                  const std::string& role) {
    for (const FrameworkRecord* const framework : frameworks) {
      for (const Text& own : framework->info->roles) {
        if ((!role.empty() && own.view() != role) || !waits_for(framework->id, own, name)) continue;
        shape_ = name;
        diagnose(*framework, own);
        return closest_.has_value();
      }
    }
    return false;
  }

  Explanation explain_role(const std::vector<const FrameworkRecord*>& frameworks,
                           const std::string& role) {
    std::size_t diagnosed = 0;
    for (const FrameworkRecord* const framework : frameworks) {
      for (const Text& own : framework->info->roles) {
        if (own.view() != role && !is_ancestor(role, own.view())) continue;
        if (diagnosed + diagnoses_.unfinished() < kDiagnosedMax && diagnose(*framework, own))
          ++diagnosed;
      }
    }
    if (closest_) return explain_client(*closest_);
    return {"no_framework",
            "role '" + role + "' receives no offers because no framework is subscribed to it"};
  }

  Explanation explain_framework(const FrameworkRecord& framework, const std::string& role) {
    diagnose(framework, role.empty() ? std::nullopt : std::optional(Text(role)));
    if (closest_) return explain_client(*closest_);
    owner_ = &framework;
    const std::string begin =
        "framework '" + framework.info->name.str() + "' receives no offers because it ";
    if (framework.info->roles.empty()) return {"no_role", begin + "has no role"};
    return {"removed", begin + "has been removed"};
  }

  [[nodiscard]] std::size_t offers_of(const FrameworkRecord& framework, const Text& role) const {
    const OfferTable& table = master_.offer_table();
    std::size_t count = 0;
    for_each<&OfferRecord::of_framework>(table, framework.offers, [&](OfferTable::Number offer) {
      if (framework.roles[table[offer].role] == role) ++count;
    });
    return count;
  }

  // Diagnoses the framework, and updates `closest_` if the framework comes closer to an offer in
  // one of its roles. Returns true if the diagnosis had to examine all agents.
  bool diagnose(const FrameworkRecord& framework, const std::optional<Text>& role) {
    if (master_.frameworks().find(framework.id) == kNoSlot) return false;
    const auto* const found = diagnoses_.find(*master_.allocator(), framework.id, role, now_);
    if (found == nullptr) return false;
    for (const ClientDiagnosis& client : found->clients) {
      const std::size_t offers = offers_of(framework, client.role);
      const bool waits =
          master_.options().preemption.enabled && waits_for(framework.id, client.role, {});
      if (closest_ && std::tuple(waits, offers, main_wait_reason(client)) <=
                          std::tuple(waits_, offers_, main_wait_reason(*closest_)))
        continue;
      waits_ = waits;
      closest_ = client;
      offers_ = offers;
      owner_ = &framework;
    }
    return !found->clients.empty() && found->clients.front().own.empty();
  }

  [[nodiscard]] Explanation explain_client(const ClientDiagnosis& client) {
    preemption_.emplace(master_, view_, client, shape_, now_);
    const Explanation why = explain_offers(client, preemption_->makes_room());
    return {why.reason, why.text + team_limits_text() + preemption_->text()};
  }

  [[nodiscard]] Explanation explain_offers(ClientDiagnosis client, bool makes_room) const {
    const std::string name =
        "framework '" + owner_->info->name.str() + "' in role '" + client.role.str() + "' ";
    if (owner_->deactivated && owner_->session.valid()) {
      return {
          "deactivated",
          name + "receives no offers because its v0 driver has aborted, or is registering again"};
    }
    if (offers_ > 0) {
      return {"offers_unanswered", name + "holds " + std::to_string(offers_) +
                                       (offers_ == 1 ? " offer" : " offers") +
                                       " that it has neither accepted nor declined"};
    }
    if (makes_room)
      return {"preempting", name + "is waiting for capacity that preemption is freeing"};
    if (!client.reasons.empty()) {
      std::erase_if(client.reasons.back().classes.front().obstacle.bounds,
                    [&](const RoleAmount& bound) {
                      return bound.team.empty() && view_.quota(bound.role) == nullptr;
                    });
    }
    const Explanation why = explain_wait_reason(client, now_);
    const OfferObstacle wait_reason = main_wait_reason(client);
    if (wait_reason == OfferObstacle::Deactivated && !client.reasons.empty() && !client.paused &&
        master_.options().executors_per_agent_max) {
      return {why.reason,
              name + why.text + "; agents at --max-executors-per-agent count as deactivated"};
    }
    const bool has_had_offers =
        wait_reason == OfferObstacle::Refused || wait_reason == OfferObstacle::RecentlyOffered;
    return {why.reason, name + why.text + (has_had_offers ? quota_limits_text(client.role) : "")};
  }

  // Returns a text that says how much of its limits each team that owns the framework is using.
  [[nodiscard]] std::string team_limits_text() const {
    const FrameworkInfo& info = *owner_->info;
    std::string text;
    for (const TeamUse& team : master_.team_use()) {
      if (!team.terms.has_framework(info.principal.view(), master::namespace_of(info).view()))
        continue;
      std::vector<std::string> parts;
      for (const auto& [name, limit] : team.terms.limits) {
        parts.push_back(to_string(team.used.get(name)) + " of its limit " +
                        std::string(name.view()) + ":" + to_string(limit));
      }
      text += "; team '" + team.terms.name.str() + "' uses " + join_texts(parts, ", and ");
      if (!team.awaited.empty())
        text += ", and may use more on agents that the new leader has not heard from";
    }
    return text;
  }

  // Returns a text that describes the quota limits of the role `own` and its ancestors. A limit on
  // one resource does not stop offers, but it can make them useless.
  [[nodiscard]] std::string quota_limits_text(const Text& own) const {
    const Quotas& quotas = master_.allocator()->quotas();
    std::string text;
    quotas.for_each_over(own, [&](const Text& role, const Quota& quota) {
      if (view_.quota(role) == nullptr || !view_.sees_role(role)) return;
      const Quantities used = quotas.consumed(role);
      bool first = true;
      quota.limits.for_each([&](const ResourceName& name, Quantity limit) {
        const std::string amount = to_string(used.get(name));
        text += std::exchange(first, false)
                    ? "; role '" + role.str() + "' uses " + amount + " of its quota limit "
                    : ", and " + amount + " of ";
        text += std::string(name.view()) + ":" + to_string(limit);
      });
    });
    return text;
  }

  [[nodiscard]] HttpResponse page(Explanation why) const {
    why.text.front() = static_cast<char>(why.text.front() - 'a' + 'A');
    std::string body;
    JsonWriter json(body);
    json.open_object();
    json.key("sentence").text(why.text + ".");
    json.key("reason").text(why.reason);
    if (is_task_unknown_) json.key("task_unknown").boolean(*is_task_unknown_);
    if (owner_ != nullptr) json.key("framework_id").text(known_as(owner_->id, owner_->info));
    if (closest_) {
      json.key("role").text(closest_->role.view());
      json.key("obstacles").open_array();
      for (const ObstacleSummary& reason : closest_->reasons) {
        json.open_object(JsonWriter::Shape::Flat);
        json.key("obstacle").text(to_string(reason.kind));
        json.key("agents").number(reason.agents);
        json.key("example").text(to_string(reason.classes.front().example));
        json.close();
      }
      json.close();
    }
    if (end_) {
      json.key("status").open_object(JsonWriter::Shape::Flat);
      json.key("state").text(to_string(end_->state));
      write_source_and_reason(*end_, json);
      json.close();
    }
    if (rank_) rank_->write(json);
    if (preemption_) preemption_->write(json);
    json.close();
    return json_response(std::move(body));
  }

  const Master& master_;
  const MasterHistory& master_history_;
  View view_;
  MasterReader reader_;
  // True if the requested task is unknown to the master. Unset if the request names no task.
  std::optional<bool> is_task_unknown_;
  Diagnoses& diagnoses_;
  Time now_;
  const FrameworkRecord* owner_ = nullptr;  // The framework that the answer is about, if any.
  std::optional<ClientDiagnosis> closest_;
  // The number of unanswered offers that the framework holds in the role of `closest_`.
  std::size_t offers_ = 0;
  bool waits_ = false;  // True if `closest_` has a waiting demand that preemption could help.
  Text shape_;  // The name of the shape that the request asks about. Empty if there is none.
  std::optional<TaskRank> rank_;
  // The final state change of the task, if the answer is about a task that has ended.
  std::optional<api::StateChange> end_;
  std::optional<PreemptionAnswer> preemption_;
};

}  // namespace

std::optional<HttpResponse> why_page(const MasterSources& sources, const HttpRequest& request,
                                     const Subject& client, Diagnoses& diagnoses, Time now) {
  HttpResponse response = WhyPage(sources, client, diagnoses, now).answer(request);
  if (diagnoses.unfinished() > 0) return std::nullopt;
  return response;
}

}  // namespace meseta
