// VolumeWork holds an agent's state for persistent volumes that is not part of its total resources:
// pending creations and removals, and the requests that wait for them.
//
// The removals and `set_aside` are stored as extra entries in AgentResources::outcomes. They are
// recognized by states that a real outcome never has:
//
//     state         content of `converted`
//     Recovering    The volumes of a pending removal.
//     Unreachable   `set_aside`. This entry has no uuid, so earlier releases ignore it.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/event/checkpoints.hpp"
#include "engine/event/event.hpp"

namespace meseta::agent {

struct VolumeWork {
  // The number of a request to the VolumeStore. 0 means that no request has been made yet.
  using Request = std::uint64_t;

  // A DESTROY operation whose data has not been removed yet.
  struct Removal {
    // The entry that is stored for this removal. Its `converted` field lists the volumes.
    OperationStatus status;
    bool durable = false;
    Request request = 0;
  };
  // Volumes that the VolumeStore is creating. The CREATE request may already have been dropped, if
  // the session with the master has ended.
  struct Creation {
    Resources volumes;
    Request request = 0;
  };
  // An operation or a launch that is waiting for a volume (see deferral.hpp).
  struct Deferred {
    Event event;
    Request request = 0;
  };

  std::vector<Removal> removals;
  std::vector<Creation> creations;
  std::vector<Deferred> deferred;  // The waiting requests, in the order of their arrival.
  // New volumes that are already in the agent's total, but whose record is not durable yet.
  Resources unstored;
  // Volumes that are left out of the agent's total, because it was restarted with too little disk
  // for them.
  Resources set_aside;
  Request requests = 0;

  // Moves the stored removals and set-aside volumes from `record` into this object. Also adjusts
  // `record.total` to `given`, the resources with which the agent was restarted.
  void recover(AgentResources& record, const Resources& given);
  void add_to(AgentResources& record) const;
  // Returns true if data is being created or removed at the location of one of these volumes.
  [[nodiscard]] bool is_changing(const Resources& volumes) const;
};

// Returns the record without its operation outcomes, but with the entries of VolumeWork. This is
// what an agent keeps when its id is discarded.
[[nodiscard]] AgentResources without_outcomes(AgentResources record);

}  // namespace meseta::agent
