// RoomShapes is how a service that waits describes its instances to a master that preempts.
//
// The master ends tasks wherever a shape can be offered, so a shape admits only agents that the
// service would take. The constraints of a shape hold for each attribute that is no text, and know
// no `domain`. Where that matters, the shape names the hosts that are known to match.
#pragma once

#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "services/policy.hpp"
#include "services/reconcile/instance_slots.hpp"

namespace meseta::services {

class RoomShapes {
 public:
  using Need = OfferRequests::Need;

  static constexpr std::size_t kHostsMax = 200;  // In the shapes of one service.

  // The host must outlive this.
  RoomShapes(const Host& host, std::shared_ptr<TextMatchers> matchers)
      : host_(host), owner_(host.owner()), filter_(std::move(matchers)) {}

  void obey(const AgentRules& rules) { rules_ = &rules; }
  // Without tell() it knows the agents that were offered.
  void tell(std::span<const KnownAgent> agents);
  void note_offers(std::span<const Offer> offers);
  void note_failed(AgentId agent);

  // For instances, or new volumes, that can choose their agent.
  void add_free(Need& need, const TaskSpec& task, std::uint32_t count, Time now);
  // For the empty slots that have an agent, and for the volumes that are being deleted.
  void add_slots(Need& need, std::span<const InstanceSlot> empty);

 private:
  using Groups = std::vector<ConstraintGroup>;

  [[nodiscard]] bool meets(const std::vector<Constraint>& constraints, const AgentInfo& agent);
  [[nodiscard]] bool takes(const Need& need, const TaskSpec& task, AgentId id,
                           const AgentInfo& agent);
  [[nodiscard]] bool master_can_test(const Constraint& constraint) const;
  // No value: no agent is known to match.
  [[nodiscard]] std::optional<Groups> groups_for(Need& need, std::vector<Constraint> constraints,
                                                 const std::set<AgentId>& unable, Time now);
  void add_volume(Need& need, const TaskSpec& task, const DataVolume& volume);

  const Host& host_;
  Owner owner_;
  AgentFilter filter_;
  std::map<AgentId, Ref<AgentInfo>> agents_;  // Those that can be offered.
  bool told_ = false;
  const AgentRules* rules_ = nullptr;
};

}  // namespace meseta::services
