#include "backends/linux/daemon/why/preemption_answer.hpp"

#include <algorithm>

#include "backends/linux/daemon/pages/page.hpp"
#include "engine/allocator/preemption_access.hpp"
#include "text/readable.hpp"

namespace meseta {

namespace {

std::string seconds_until(Time end, Time now) {
  return std::to_string(std::max(end - now + milliseconds(999), seconds(1)) / seconds(1)) + " s";
}

std::string capped_text(Priority asked, Priority priority, const Text& role) {
  if (asked <= priority) return {};
  return ". Its priority " + std::to_string(asked) + " is capped at " + std::to_string(priority) +
         ", the maximum for role '" + role.str() +
         "'; `meseta quota set --priority-max` raises the maximum";
}

}  // namespace

PreemptionAnswer::PreemptionAnswer(const Master& leader, const View& view,
                                   const ClientDiagnosis& client, const Text& shape, Time now)
    : master_(leader), view_(view), client_(client), now_(now) {
  const bool expected = leader.options().preemption.enabled || has_lending_quota();
  for (const ShapeOutlook& one : leader.outlook(client.framework, client.role, now)) {
    if (one.held + one.waiting == 0 || (!shape.empty() && one.shape->name != shape)) continue;
    if ((expected || one.requested > 0) && ++waiting_ <= kShapesMax)
      shapes_.push_back(explain(one));
  }
}

bool PreemptionAnswer::makes_room() const {
  return std::ranges::any_of(shapes_, [](const Shape& one) { return one.outlook.held > 0; });
}

bool PreemptionAnswer::has_lending_quota() const {
  bool any = false;
  master_.allocator()->quotas().for_each_over(
      client_.role, [&](const Text& role, const Quota& quota) {
        any = any || (quota.lend && view_.quota(role) != nullptr);
      });
  return any;
}

bool PreemptionAnswer::lacks_room() const {
  const OfferObstacle wait_reason = main_wait_reason(client_);
  return wait_reason == OfferObstacle::NothingFree || wait_reason == OfferObstacle::TooLittleFree;
}

PreemptionAnswer::Shape PreemptionAnswer::explain(const ShapeOutlook& outlook) const {
  Shape shape{.outlook = outlook};
  const std::string name =
      "'" + outlook.shape->name.str() + "' (priority " + std::to_string(outlook.priority) + ")";
  if (outlook.held > 0) {
    add_victims(shape);
    shape.text =
        ". Capacity for " + counted(outlook.held, "task") + " of " + name + hold_text(shape);
  }
  if (outlook.waiting > 0) {
    const Explanation why = wait_reason_of(outlook);
    shape.wait_reason = why.reason;
    shape.text += ". Nothing is preempted for " +
                  (outlook.held > 0 ? std::to_string(outlook.waiting) + " more" : name) +
                  " because " + why.text;
  }
  shape.text += capped_text(outlook.requested, outlook.priority, client_.role);
  return shape;
}

void PreemptionAnswer::add_victims(Shape& shape) const {
  const AgentRecord& agent = master_.agents()[master_.agents().find(shape.outlook.agent)];
  master_.task_table().for_each(agent.tasks, [&](Slot slot) {
    const TaskRecord& task = master_.task_table()[slot];
    const Ref<PreemptionCause> cause = master_.preemption_of(slot);
    if (!cause || is_terminal(task.state)) return;
    shape.grace_until = std::max(shape.grace_until, cause->at + cause->grace);
    if (view_.sees(master_.frameworks()[task.framework], *task.info))
      shape.victims.push_back(&task);
  });
}

std::string PreemptionAnswer::hold_text(const Shape& shape) const {
  const ShapeOutlook& outlook = shape.outlook;
  const AgentRecord& agent = master_.agents()[master_.agents().find(outlook.agent)];
  std::string text = std::string(outlook.held > 1 ? " is held, starting" : " is held") +
                     " on agent '" + agent.info->hostname.str() + "'";
  if (outlook.leaving > 0) {
    text += ", where " + counted(outlook.leaving, "task");
    if (!shape.victims.empty()) {
      text += " ('" + shape.victims.front()->name.str() + (outlook.leaving > 1 ? "', ...)" : "')");
    }
    text += " must end";
    if (shape.grace_until > now_) text += " within " + seconds_until(shape.grace_until, now_);
  }
  return text + "; the hold lasts at most another " + seconds_until(outlook.held_until, now_);
}

std::string PreemptionAnswer::group_text(const Text& group) const {
  bool visible = false;
  for (const Slot owner : master_.frameworks().ordered()) {
    const FrameworkRecord& framework = master_.frameworks()[owner];
    if (!view_.sees(framework)) continue;
    master_.task_table().for_each(framework.tasks, [&](Slot slot) {
      const TaskInfo& task = *master_.task_table()[slot].info;
      visible = visible || (task.away && task.away->group == group && view_.sees(framework, task));
    });
    if (visible) return "group '" + group.str() + "'";
  }
  return "a group";
}

Explanation PreemptionAnswer::wait_reason_of(const ShapeOutlook& outlook) const {
  const bool named = view_.quota(outlook.name) != nullptr && view_.sees_role(outlook.name);
  const std::string role = named ? "role '" + outlook.name.str() + "'" : "a role";
  switch (outlook.wait_reason) {
    case PreemptionWaitReason::Off:
      return {"off", "preemption is off; start the masters with --preemption"};
    case PreemptionWaitReason::Recovering:
      return {"recovering",
              "the new leader is waiting for agents to reregister, for at most another " +
                  seconds_until(outlook.until, now_)};
    case PreemptionWaitReason::RoomUnused:
      return {"room_unused",
              "the framework has not used the capacity that was freed for it; it must accept such "
              "offers, and gets another chance in " +
                  seconds_until(outlook.until, now_)};
    case PreemptionWaitReason::TooManyHolds:
      return {"too_many_holds", "the master already holds capacity for " +
                                    counted(master_.options().preemption.holds_max, "task") +
                                    "; wait until the tasks preempted for them have ended"};
    case PreemptionWaitReason::NeverOffered:
      return {"never_offered",
              outlook.shape->resources.revocable().empty()
                  ? "it exceeds --max-offer; ask for less, or raise that limit"
                  : "it needs revocable resources; ask for non-revocable resources instead"};
    case PreemptionWaitReason::HasRoom:
      return {"has_room",
              "it fits on an agent that the framework has declined or was just offered; wait, or "
              "call REVIVE"};
    case PreemptionWaitReason::NoLowerPriority:
      return {"no_lower_priority",
              std::string("no task has a lower priority") +
                  (!has_lending_quota() ? ""
                   : outlook.lender.empty()
                       ? ", and loans are taken back only for demand within the guarantee"
                       : " or uses a loan") +
                  "; wait, or raise its priority"};
    case PreemptionWaitReason::NoAgent:
      return {"no_agent",
              "the tasks that it may preempt run only on agents that it cannot use; check its "
              "constraints, or raise its priority"};
    case PreemptionWaitReason::TooLittle:
      return {"too_little",
              "the tasks that it may preempt would not free enough capacity on any agent; ask for "
              "less, or raise its priority"};
    case PreemptionWaitReason::Headroom:
      return {"held_for_quota",
              "the freed capacity would be kept for the guarantees of other roles; lend or lower "
              "those guarantees"};
    case PreemptionWaitReason::Limit:
      return {"quota_limit",
              role + " would exceed its limit; raise the limit, or stop some of the role's tasks"};
    case PreemptionWaitReason::TeamLimit:
      return {"team_limit",
              "its team would exceed its limit; raise the limit, or stop some of the team's tasks"};
    case PreemptionWaitReason::Guarantee:
      return {"guarantee", role + " would fall below its guarantee; wait, or lower the guarantee"};
    case PreemptionWaitReason::AwayLimit:
      return {"away_limit", "too many tasks of " + group_text(outlook.name) +
                                " would be down at once; wait until they run again, raise their "
                                "away_max, or lower their at_least"};
    case PreemptionWaitReason::None:
      break;
  }
  return {"searching", "the master is still searching for tasks to preempt"};
}

std::string PreemptionAnswer::text_without_demand() const {
  const FrameworkInfo& info =
      *master_.frameworks()[master_.frameworks().find(client_.framework)].info;
  const RolePriorities role = master_.allocator()->quotas().priorities(client_.role);
  const Priority asked = role.asked({}, info.priority);
  std::string text;
  if (master_.options().preemption.enabled && (lacks_room() || asked > 0 || has_lending_quota())) {
    text = ". It has sent no demand, so nothing is preempted for it";
    if (has_lending_quota())
      text += ", and its role neither lends resources nor takes back loans on its behalf";
    text += "; a framework declares its demand with a REQUEST call";
  }
  return text + capped_text(asked, role.highest, client_.role);
}

std::string PreemptionAnswer::text() const {
  std::string text;
  if (lacks_room() && !makes_room() &&
      !Allocator::PreemptionAccess::holds_of(*master_.allocator()).collected.empty()) {
    text = ". Some unused resources are held for other demands, for which tasks were preempted";
  }
  if (!client_.on_demand && client_.own.empty()) return text + text_without_demand();
  const std::size_t shown = std::min(shapes_.size(), kShapesInTextMax);
  for (std::size_t i = 0; i < shown; ++i) text += shapes_[i].text;
  if (waiting_ > shown)
    text += ". It is also waiting for " + counted(waiting_ - shown, "other shape");
  return text;
}

void PreemptionAnswer::write(JsonWriter& json) const {
  if (shapes_.empty()) return;
  json.key("shapes").open_array();
  for (const Shape& shape : shapes_) {
    const ShapeOutlook& outlook = shape.outlook;
    json.open_object();
    json.key("name").text(outlook.shape->name.view());
    json.key("sentence").text(shape.text.substr(2) + ".");
    json.key("priority").fixed(outlook.priority, 0);
    if (outlook.requested > outlook.priority)
      json.key("priority_asked").fixed(outlook.requested, 0);
    json.key("waiting").number(outlook.waiting);
    if (outlook.waiting > 0) json.key("obstacle").text(shape.wait_reason);
    json.key("held").number(outlook.held);
    if (outlook.held > 0) {
      json.key("agent_id").text(to_string(outlook.agent));
      write_time("held_until", outlook.held_until, json);
      if (shape.grace_until != Time{}) write_time("grace_until", shape.grace_until, json);
      json.key("victims").open_array();
      for (const TaskRecord* const victim : shape.victims) {
        const FrameworkRecord& owner = master_.frameworks()[victim->framework];
        json.open_object(JsonWriter::Shape::Flat);
        json.key("framework_id").text(known_as(owner.id, owner.info));
        json.key("task_id").text(victim->name.view());
        json.close();
      }
      json.close();
    }
    json.close();
  }
  json.close();
}

Explanation with_rank(Explanation state, const TaskRank& rank, Time now) {
  if (rank.preemption) {
    const PreemptionCause& cause = *rank.preemption;
    const bool ended = state.reason == "ended";
    state.text += ended ? ". It was preempted " : ". It is being preempted ";
    state.text +=
        (cause.loan ? "to return a loan to role '" : "for a higher-priority demand in role '") +
        cause.role.str() + "'";
    const Time end = cause.at + cause.grace;
    if (!ended && end > now) state.text += ", and must end within " + seconds_until(end, now);
  }
  state.text += capped_text(rank.asked, rank.priority, rank.role);
  return state;
}

}  // namespace meseta
