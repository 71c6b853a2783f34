// VolumeStore is the port through which an agent makes and removes the data of persistent volumes.
//
// A request has the volumes to remove in `from`, or those to make in `to`. An agent has at most one
// request for a volume at a time.
//
// Each implementation must obey these rules:
//   1. A request is answered by one OperationUpdate without a session, unless the agent process
//   ends
//      first. It has the request's uuid, and the state Finished, or Failed with a message.
//   2. What was reported as Finished survives any crash.
//   3. Making a volume fails if there are data in its place, and leaves them as they are.
//   4. A request can be repeated, also by the next process.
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
