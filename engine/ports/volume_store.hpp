// VolumeStore is the port through which an agent creates and removes the data of persistent
// volumes.
//
// A request lists either the volumes to remove in `from`, or the volumes to create in `to`. An
// agent has at most one outstanding request per volume.
//
// Each implementation must obey these rules:
//   1. A request is answered by one OperationUpdate without a session, unless the agent ends
//      first. The update has the request's uuid, and the state Finished, or Failed with a message.
//   2. A change that was reported as Finished survives any crash.
//   3. Creating a volume fails if data already exists at its location. That data is left untouched.
//   4. A request can safely be repeated, including by the next agent process.
#pragma once

#include "engine/base/id.hpp"
#include "engine/event/operation_messages.hpp"

namespace meseta {

class VolumeStore {
 public:
  VolumeStore() = default;
  VolumeStore(const VolumeStore&) = delete;
  VolumeStore& operator=(const VolumeStore&) = delete;
  virtual ~VolumeStore() = default;

  virtual void change(NodeId agent, const ApplyOperation& request) = 0;
};

}  // namespace meseta
