#include "backends/linux/daemon/why/wait_reason_text.hpp"

#include <algorithm>
#include <array>

namespace meseta {

namespace {

struct WaitReasonText {
  const char* reason;
  // The text that follows "because". Unless the obstacle is the framework's own, the number of
  // affected agents is appended to it.
  const char* cause;
  const char* cause_on_demand = cause;
};

// The words for each OfferObstacle, in the order of that enum. The obstacles from `Waits` on only
// require waiting, and have no entry.
constexpr std::array<WaitReasonText, static_cast<std::size_t>(OfferObstacle::Waits)>
    kWaitReasonTexts{{
        {"not_connected", "it is not connected to the master"},
        {"not_subscribed", "it is not subscribed to that role"},
        {"suppressed", "it has suppressed offers and has not called REVIVE since"},
        {"deactivated",
         "deactivated, drained and disconnected agents are not offered, which excludes"},
        {"not_whitelisted", "the whitelist excludes"},
        {"gpu_agent", "it lacks the GPU_RESOURCES capability, which is required to use"},
        {"remote_region", "it lacks the REGION_AWARE capability, which is required to use"},
        {"constraints", "its offer constraints exclude"},
        {"allocation_policy", "the allocation policy does not allow it to use"},
        {"too_small", "the minimum offer size exceeds the total resources of",
         "each task that it asks for exceeds the total resources of"},
        {"nothing_free", "tasks and unanswered offers hold all resources of"},
        {"too_little_free", "tasks and unanswered offers leave less than the minimum offer size on",
         "tasks and unanswered offers leave too little for any task that it asks for on"},
        {"reserved", "other roles have reserved the free resources on"},
        {"missing_capability",
         "it lacks the capability to use the revocable, shared or refined resources of"},
        {"refused", "it has declined the free resources of"},
        {"recently_offered",
         "in this allocation interval it has already been offered the resources of"},
        {"quota_limit", "a quota limit withholds the free resources of"},
        {"max_offer", "--max-offer leaves less than the minimum offer size on",
         "--max-offer leaves too little for any task that it asks for on"},
        {"held_for_quota", "the quota guarantees of other roles need the free resources on"},
    }};

std::string agents_concerned(const ClientDiagnosis& client) {
  std::uint32_t all = 0;
  for (const ObstacleSummary& reason : client.reasons) all += reason.agents;
  const std::uint32_t some = client.reasons.back().agents;
  if (all == 1) return "the only agent";
  return (some == all ? "all " : std::to_string(some) + " of ") + std::to_string(all) + " agents";
}

}  // namespace

OfferObstacle main_wait_reason(const ClientDiagnosis& client) {
  if (!client.own.empty()) return client.own.front();
  return client.reasons.empty() ? OfferObstacle::Deactivated : client.reasons.back().kind;
}

Explanation explain_wait_reason(const ClientDiagnosis& client, Time now) {
  const std::string because = "receives no offers because ";
  const OfferObstacle wait_reason = main_wait_reason(client);
  if (client.paused) {
    return {"paused", because +
                          "the new leader is waiting for agents to reregister, so that it can "
                          "honor quota guarantees"};
  }
  if (client.own.empty() && client.reasons.empty())
    return {"no_agents", because + "no agent is registered"};
  if (wait_reason == OfferObstacle::OthersFirst || wait_reason == OfferObstacle::RandomOrder) {
    return {"others_first",
            "is waiting for its turn, as other frameworks may get offers first on " +
                agents_concerned(client)};
  }
  if (wait_reason == OfferObstacle::DemandMet) {
    return {"demand_met",
            because + "it has been offered everything that its latest REQUEST asked for"};
  }
  if (wait_reason >= OfferObstacle::Waits) {
    return {"none", "can be offered resources on " + agents_concerned(client) +
                        " in the next allocation run"};
  }
  const WaitReasonText& words = kWaitReasonTexts.at(static_cast<std::size_t>(wait_reason));
  if (!client.own.empty()) return {words.reason, because + words.cause};
  const ObstacleDetails& example = client.reasons.back().classes.front().obstacle;
  if (wait_reason == OfferObstacle::Limit && !example.bounds.empty()) {
    const RoleAmount& limit = example.bounds.front();
    if (!limit.team.empty()) {
      return {"team_limit", because + "the limit " + std::string(limit.name.view()) + ":" +
                                to_string(limit.amount) + " of team '" + limit.team.str() +
                                "' leaves too little for an offer"};
    }
    return {words.reason, because + "the quota limit " + std::string(limit.name.view()) + ":" +
                              to_string(limit.amount) + " of role '" + limit.role.str() +
                              "' leaves too little for an offer"};
  }
  const char* cause = client.on_demand ? words.cause_on_demand : words.cause;
  std::string text = because + cause + " " + agents_concerned(client);
  if (wait_reason == OfferObstacle::Refused && example.when) {
    const Duration left = client.next.value_or(*example.when) - now;
    text += ", and its filter lasts for another " +
            std::to_string(std::max<std::int64_t>(left / seconds(1), 1)) + " s";
  }
  return {words.reason, text};
}

}  // namespace meseta
