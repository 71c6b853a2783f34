// VolumeWork is what an agent knows of persistent volumes beside its total.
//
// Two parts of it are stored, as entries among the outcomes of AgentResources. No true outcome has
// their states.
//
//     state         `converted`
//     Recovering    the volumes of a removal
//     Unreachable   `set_aside`. It has no uuid, so earlier releases pass over it.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/event/checkpoints.hpp"
#include "engine/event/event.hpp"

namespace meseta::agent {

struct VolumeWork {
  using Request = std::uint64_t;  // To the VolumeStore. 0: none yet.

  // A DESTROY whose data are still there.
  struct Removal {
    OperationStatus status;  // As it is stored.
    bool durable = false;
    Request request = 0;
  };
  // Volumes that the VolumeStore is making. Their CREATE may have been lost with its session.
  struct Creation {
    Resources volumes;
    Request request = 0;
  };
  // An operation or a launch that waits (deferral.hpp).
  struct Deferred {
    Event event;
    Request request = 0;
  };

  std::vector<Removal> removals;
  std::vector<Creation> creations;
  std::vector<Deferred> deferred;  // In the order of their arrival.
  Resources unstored;              // New volumes of the total that are not durable yet.
  Resources set_aside;             // Volumes that do not fit the agent's resources.
  Request requests = 0;

  // Takes the stored parts out of `record`. Its total becomes that of an agent with the resources
  // `given`.
  void recover(AgentResources& record, const Resources& given);
  void add_to(AgentResources& record) const;
  // Whether data in the place of one of these volumes are being made or removed.
  [[nodiscard]] bool changes(const Resources& volumes) const;
};

// What an agent without its id keeps of the record.
[[nodiscard]] AgentResources without_outcomes(AgentResources record);

}  // namespace meseta::agent
