// Inquiry computes an OfferDiagnosis, which explains why clients get no offers.
//
// An inquiry makes the same checks as an allocation run, for one client and one agent at a time. It
// changes no state that affects a run: expired filters stay in the table, and the order of clients,
// which the inquiry updates as a run would, is restored at the end.
//
// A query about one client examines each agent once. Which client would get an agent first is
// computed only for the agents that a run would examine at present.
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
  struct Request {
    ClientSlot client = kNoSlot;
    // The time of the assumed allocation run. Filters and waiting periods that end before this time
    // are ignored.
    Time at;
    Quantities demand;  // The amounts that the offer must have. Empty if any offer is enough.
    // If false, the waiting periods after partial offers (turns.hpp) are ignored.
    bool turns = true;
  };
  // The result of checking one client against one agent. If there is no obstacle, `offer` is what
  // the client would be offered.
  struct Finding {
    ObstacleDetails wait_reason;
    Resources offer;
    Priority priority = 0;  // The priority of the shape for which `offer` would be made.
  };

  // These functions are defined in inquiry.cpp.
  [[nodiscard]] Result<void> validate() const;
  [[nodiscard]] std::vector<ClientSlot> clients() const;
  ClientDiagnosis diagnose_client(ClientSlot client);
  // Examines agents for the client and adds the results to `found`. Subtracts 1 from `budget` for
  // each agent. Returns false if the budget runs out before the last agent.
  bool examine(ClientSlot client, std::size_t& budget, DiagnosisProgress::Findings& found);
  void count(ClientSlot client, AgentSlot slot, DiagnosisProgress::Findings& found);
  void add_reasons(DiagnosisProgress::Findings found, ClientDiagnosis& why) const;
  void add_contention(ClientSlot client, AgentSlot agent, ObstacleDetails& found);

  // These functions find all obstacles except waiting for a run and competing clients. They are
  // defined in inquiry_obstacles.cpp.
  Finding inspect(const Request& ask, AgentSlot agent);
  Finding inspect_shapes(Request ask, AgentSlot slot);
  Finding inspect_shape(const ShapeEntry& shape, const Request& ask, AgentSlot slot);
  [[nodiscard]] bool is_enough(const Request& ask, const Resources& offer) const;
  [[nodiscard]] ObstacleDetails shortfall(const Request& ask, OfferObstacle kind,
                                          const Resources& there) const;
  std::optional<ObstacleDetails> check_usable(const Request& ask, AgentSlot slot,
                                              Resources& usable);
  [[nodiscard]] std::optional<ObstacleDetails> check_filters_and_turns(
      const Request& ask, AgentSlot agent, const Resources& offer) const;
  std::optional<ObstacleDetails> apply_limits(const Request& ask, AgentSlot slot,
                                              Resources& offer) const;
  [[nodiscard]] Resources counted_part(AgentSlot slot, const Resources& offer) const;
  [[nodiscard]] std::optional<Time> refused_until(const Request& ask, AgentSlot agent,
                                                  const Resources& offer) const;

  // These functions find the limits and guarantees that reduce an offer. They are defined in
  // inquiry_bounds.cpp.
  [[nodiscard]] std::vector<RoleAmount> at_limit(const Request& ask) const;
  [[nodiscard]] RoleAmount limit_of(ClientSlot client, const ResourceName& name) const;
  [[nodiscard]] RoleAmount other_guarantee(const Text& role, const ResourceName& name) const;
  [[nodiscard]] bool falls_short(const Request& ask, const Resources& part,
                                 const ResourceName& name) const;
  [[nodiscard]] std::vector<RoleAmount> bounds(const Request& ask, OfferObstacle kind,
                                               const Resources& before,
                                               const Resources& part) const;

  // These functions find when a run examines an agent, and which client gets the agent first. They
  // are defined in inquiry_order.cpp.
  [[nodiscard]] std::optional<Time> available_at(Request ask, AgentSlot agent,
                                                 ObstacleDetails found);
  [[nodiscard]] std::optional<Time> due(AgentSlot agent) const;
  bool could_have(ClientSlot client, AgentSlot agent);
  bool blocked(ClientSlot client);
  void prepare_order();
  void toggle_blocked();
  ClientSlot first_client(AgentSlot agent);
  ClientSlot most_urgent(ClientSlot first, AgentSlot agent);
  bool has_competitor(ClientSlot client, AgentSlot agent);

  State& state_;
  const OfferDiagnosisQuery& query_;
  Time now_;
  bool has_expired_filters_;  // True if the table of filters still contains filters that have
                              // expired.
  bool ordered_ = false;
  // The clients whose blocked flag this inquiry has changed in the client order. The destructor
  // restores the flags.
  std::vector<ClientSlot> changed_;
  Bits owed_;  // The clients with unsatisfied quota guarantees. Valid only if `ordered_` is true.
};

}  // namespace meseta
