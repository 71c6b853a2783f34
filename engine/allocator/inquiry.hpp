// Inquiry is the computation of an OfferDiagnosis.
//
// It makes the same checks as a run, for one client and one agent at a time. It changes no state
// that affects a run: expired filters stay in the table, and the order of clients, which it
// computes like a run, is restored at the end.
//
// A query about one client examines each agent once. The first client is computed only for agents
// that a run would examine now.
#pragma once

#include <optional>
#include <vector>

#include "engine/allocator/offer_diagnosis.hpp"
#include "engine/allocator/state.hpp"

namespace meseta {

class AllocatorBooks::Inquiry {
 public:
  Inquiry(State& state, const OfferDiagnosisQuery& question, Time now);
  Inquiry(const Inquiry&) = delete;
  Inquiry& operator=(const Inquiry&) = delete;
  ~Inquiry();

  Result<OfferDiagnosis> answer();
  Result<std::optional<OfferDiagnosis>> step(std::size_t agents_max, DiagnosisProgress& progress);

 private:
  struct Ask {
    ClientSlot client = kNoSlot;
    Time at;            // The time of the assumed run, at which filters and turns may have ended.
    Quantities demand;  // Empty for any offer.
    bool turns = true;  // If false, turns are ignored.
  };
  // `offer` is what the client would be offered, if there is no obstacle.
  struct Found {
    ObstacleDetails obstacle;
    Resources offer;
    Priority priority = 0;  // Of the shape that it is for.
  };

  // inquiry.cpp
  [[nodiscard]] Result<void> check() const;
  [[nodiscard]] std::vector<ClientSlot> clients() const;
  ClientDiagnosis about(ClientSlot client);
  // Takes the agents that it examines from `budget`. False if that ends before the last agent.
  bool examine(ClientSlot client, std::size_t& budget, DiagnosisProgress::Findings& found);
  void count(ClientSlot client, AgentSlot slot, DiagnosisProgress::Findings& found);
  void add_reasons(DiagnosisProgress::Findings found, ClientDiagnosis& why) const;
  void add_others(ClientSlot client, AgentSlot agent, ObstacleDetails& found);

  // inquiry_obstacles.cpp: all obstacles but time and other clients.
  Found look(const Ask& ask, AgentSlot agent);
  Found look_for_shapes(Ask ask, AgentSlot slot);
  Found look_for(const ShapeEntry& shape, const Ask& ask, AgentSlot slot);
  [[nodiscard]] bool enough(const Ask& ask, const Resources& offer) const;
  [[nodiscard]] ObstacleDetails less(const Ask& ask, OfferObstacle kind,
                                     const Resources& there) const;
  std::optional<ObstacleDetails> too_little(const Ask& ask, AgentSlot slot, Resources& usable);
  [[nodiscard]] std::optional<ObstacleDetails> had(const Ask& ask, AgentSlot agent,
                                                   const Resources& offer) const;
  std::optional<ObstacleDetails> cut_down(const Ask& ask, AgentSlot slot, Resources& offer) const;
  [[nodiscard]] Resources counting(AgentSlot slot, const Resources& offer) const;
  [[nodiscard]] std::optional<Time> refused_until(const Ask& ask, AgentSlot agent,
                                                  const Resources& offer) const;

  // inquiry_bounds.cpp: limits and guarantees.
  [[nodiscard]] std::vector<RoleAmount> at_limit(const Ask& ask) const;
  [[nodiscard]] RoleAmount limit_of(ClientSlot client, const ResourceName& name) const;
  [[nodiscard]] RoleAmount owed_beside(const Text& role, const ResourceName& name) const;
  [[nodiscard]] bool falls_short(const Ask& ask, const Resources& part,
                                 const ResourceName& name) const;
  [[nodiscard]] std::vector<RoleAmount> bounds(const Ask& ask, OfferObstacle kind,
                                               const Resources& before,
                                               const Resources& part) const;

  // inquiry_order.cpp: time and other clients.
  [[nodiscard]] std::optional<Time> opens(Ask ask, AgentSlot agent, ObstacleDetails found);
  [[nodiscard]] std::optional<Time> due(AgentSlot agent) const;
  bool could_have(ClientSlot client, AgentSlot agent);
  bool blocked(ClientSlot client);
  void order_as_in_a_run();
  void switch_blocked();
  ClientSlot first(AgentSlot agent);
  ClientSlot most_urgent(ClientSlot first, AgentSlot agent);
  bool somebody_else(ClientSlot client, AgentSlot agent);

  State& state_;
  const OfferDiagnosisQuery& question_;
  Time now_;
  bool some_ended_;  // There are expired filters in the table.
  bool ordered_ = false;
  std::vector<ClientSlot> changed_;  // Clients whose `blocked` must be restored at the end.
  Bits owed_;                        // Clients with unsatisfied guarantees. Valid if `ordered_`.
};

}  // namespace meseta
