#include "engine/allocator/inquiry.hpp"

#include <algorithm>
#include <map>
#include <string>
#include <tuple>
#include <utility>

#include "engine/resources/role.hpp"

namespace meseta {

namespace {

Result<void> check_listed(const char* field, std::uint32_t most) {
  if (1 <= most && most <= OfferDiagnosisQuery::kListedMax) return {};
  return refuse(std::string(field) + ": " + std::to_string(most) + "; expected 1 to " +
                std::to_string(OfferDiagnosisQuery::kListedMax));
}

// Returns true if the example agent of `a` is a better example than the one of `b`: its obstacle
// ends earlier, or ends at the same time and the agent has a lower id.
bool example_before(const SimilarAgents& a, const SimilarAgents& b) {
  const Time x = a.obstacle.when.value_or(kTimeMax);
  const Time y = b.obstacle.when.value_or(kTimeMax);
  return std::tie(x, a.example) < std::tie(y, b.example);
}

}  // namespace

Allocator::Inquiry::Inquiry(State& state, const OfferDiagnosisQuery& question, Time now)
    : state_(state),
      query_(question),
      now_(now),
      has_expired_filters_(state.filters.next_end().value_or(kTimeMax) < now) {
  CHECK(state.seen <= now);
}

Result<void> Allocator::Inquiry::validate() const {
  if (!query_.framework && !query_.role) {
    return refuse("framework: missing; expected a framework, a role or both");
  }
  if (query_.framework && !state_.framework_slots.contains(*query_.framework)) {
    return refuse("framework: " + to_string(*query_.framework) + " is unknown");
  }
  if (query_.role) {
    const auto valid = validate_role(query_.role->view());
    if (!valid) return refuse("role: " + valid.error().message);
  }
  if (query_.agent && !state_.agent_slots.contains(*query_.agent)) {
    return refuse("agent: " + to_string(*query_.agent) + " is unknown");
  }
  const auto classes = check_listed("classes_max", query_.classes_max);
  return classes ? check_listed("clients_max", query_.clients_max) : classes;
}

std::vector<ClientSlot> Allocator::Inquiry::clients() const {
  std::vector<ClientSlot> found;
  state_.known_clients.for_each([&](ClientSlot slot) {
    const ClientEntry& client = state_.clients[slot];
    const bool of_framework =
        !query_.framework || state_.frameworks[client.framework].id == *query_.framework;
    if (!of_framework || !client.subscribed) return;
    if (query_.role && client.role != *query_.role &&
        (query_.framework || !is_ancestor(query_.role->view(), client.role.view()))) {
      return;
    }
    found.push_back(slot);
  });
  std::sort(found.begin(), found.end(), [&](ClientSlot a, ClientSlot b) {
    const ClientEntry& x = state_.clients[a];
    const ClientEntry& y = state_.clients[b];
    return std::tie(x.role, state_.frameworks[x.framework].id) <
           std::tie(y.role, state_.frameworks[y.framework].id);
  });
  return found;
}

Result<OfferDiagnosis> Allocator::Inquiry::answer() {
  DiagnosisProgress progress;
  // Use a separate Inquiry for this step. Its destructor restores the order of clients, which
  // blocked() below relies on.
  auto whole = Inquiry(state_, query_, now_).step(SIZE_MAX, progress);
  if (!whole) return refuse(whole.error().message);
  OfferDiagnosis answer = **std::move(whole);
  const std::vector<ClientSlot> asked = clients();
  for (std::size_t i = 0; i < answer.clients.size(); ++i) {
    if (answer.clients[i].own.empty()) answer.clients[i].blocked = blocked(asked[i]);
  }
  return answer;
}

Result<std::optional<OfferDiagnosis>> Allocator::Inquiry::step(std::size_t agents_max,
                                                               DiagnosisProgress& progress) {
  CHECK(agents_max > 0);
  const auto valid = validate();
  if (!valid) return refuse(valid.error().message);
  OfferDiagnosis answer;
  const std::vector<ClientSlot> asked = clients();
  if (asked.empty() && query_.framework && query_.role) {
    answer.clients.push_back({.framework = *query_.framework,
                              .role = *query_.role,
                              .own = {OfferObstacle::NotSubscribed}});
    const auto slot = state_.framework_slot(*query_.framework);
    auto& own = answer.clients.front().own;
    if (!state_.frameworks[slot].active) own.insert(own.begin(), OfferObstacle::NotConnected);
  }
  const std::size_t listed = std::min<std::size_t>(asked.size(), query_.clients_max);
  for (std::size_t i = 0; i < listed; ++i) {
    const ClientDiagnosis& why = answer.clients.emplace_back(diagnose_client(asked[i]));
    if (!why.own.empty()) continue;
    if (!examine(asked[i], agents_max, progress.clients[{why.framework, why.role}]))
      return std::nullopt;
  }
  for (ClientDiagnosis& why : answer.clients) {
    if (why.own.empty()) add_reasons(std::move(progress.clients[{why.framework, why.role}]), why);
  }
  answer.clients_left = static_cast<std::uint32_t>(asked.size() - listed);
  return answer;
}

ClientDiagnosis Allocator::Inquiry::diagnose_client(ClientSlot slot) {
  const ClientEntry& client = state_.clients[slot];
  const FrameworkEntry& framework = state_.frameworks[client.framework];
  ClientDiagnosis why{.framework = framework.id, .role = client.role};
  if (!framework.active) why.own.push_back(OfferObstacle::NotConnected);
  if (client.suppressed) why.own.push_back(OfferObstacle::Suppressed);
  why.on_demand = state_.demands.clients.test(slot);
  if (why.on_demand && !state_.demands.of(slot).wants())
    why.own.push_back(OfferObstacle::DemandMet);
  if (!why.own.empty()) return why;
  why.at_limit = at_limit({slot, now_, query_.demand});
  why.paused = state_.paused;
  return why;
}

// Handles an agent that has no obstacle for the client. Records in `found` if the client must still
// wait for an allocation run, or if another client may get the agent first.
void Allocator::Inquiry::add_contention(ClientSlot client, AgentSlot slot, ObstacleDetails& found) {
  if (found.when != now_) {
    found.kind = OfferObstacle::Waits;
    return;
  }
  if (state_.order->by_lot()) {
    if (has_competitor(client, slot)) found.kind = OfferObstacle::RandomOrder;
    return;
  }
  const ClientSlot other = most_urgent(first_client(slot), slot);
  if (other == client) return;
  found.kind = OfferObstacle::OthersFirst;
  found.first = state_.frameworks[state_.clients[other].framework].id;
  found.first_role = state_.clients[other].role;
}

bool Allocator::Inquiry::examine(ClientSlot client, std::size_t& budget,
                                 DiagnosisProgress::Findings& found) {
  if (query_.agent) {
    count(client, state_.agent_slot(*query_.agent), found);
    return true;
  }
  for (; found.slots < state_.agent_ids.size(); ++found.slots) {
    const auto slot = static_cast<AgentSlot>(found.slots);
    if (!state_.present.test(slot)) continue;
    if (budget == 0) return false;
    --budget;
    count(client, slot, found);
  }
  return true;
}

void Allocator::Inquiry::count(ClientSlot client, AgentSlot slot,
                               DiagnosisProgress::Findings& found) {
  const Request ask{client, now_, query_.demand};
  const AgentEntry& agent = state_.agents[slot];
  SimilarAgents one{agent.total, 1, state_.agent_ids[slot], inspect(ask, slot).wait_reason};
  const std::optional<Time> next = available_at(ask, slot, one.obstacle);
  if (next) found.next = std::min(found.next.value_or(*next), *next);
  if (one.obstacle.kind == OfferObstacle::None) {
    one.obstacle.when = next;
    add_contention(client, slot, one.obstacle);
  }
  const std::pair<Slot, Resources> key{state_.exclusions.class_of(slot), agent.total};
  const auto [at, fresh] = found.groups[one.obstacle.kind].try_emplace(key, one);
  if (fresh) return;
  one.agents += at->second.agents;
  at->second.agents = one.agents;
  if (example_before(one, at->second)) at->second = std::move(one);
}

void Allocator::Inquiry::add_reasons(DiagnosisProgress::Findings found,
                                     ClientDiagnosis& why) const {
  if (!why.paused) why.next = found.next;
  for (auto& [kind, classes] : found.groups) {
    ObstacleSummary& reason = why.reasons.emplace_back(ObstacleSummary{.kind = kind});
    for (auto& [key, of] : classes) {
      reason.agents += of.agents;
      reason.classes.push_back(std::move(of));
    }
    std::sort(reason.classes.begin(), reason.classes.end(), [](const auto& a, const auto& b) {
      return std::tie(b.agents, a.example) < std::tie(a.agents, b.example);
    });
    const std::size_t listed = std::min<std::size_t>(reason.classes.size(), query_.classes_max);
    reason.classes_left = static_cast<std::uint32_t>(reason.classes.size() - listed);
    reason.classes.resize(listed);
  }
}

Result<OfferDiagnosis> AllocatorBooks::diagnose(const OfferDiagnosisQuery& question,
                                                Time now) const {
  return Inquiry(*state_, question, now).answer();
}

Result<std::optional<OfferDiagnosis>> AllocatorBooks::diagnose_step(
    const OfferDiagnosisQuery& question, Time now, std::size_t agents_max,
    DiagnosisProgress& progress) const {
  return Inquiry(*state_, question, now).step(agents_max, progress);
}

}  // namespace meseta
