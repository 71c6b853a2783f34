// A DataVolume is the persistent volume of one instance. It outlives tasks, versions and `meseta
// down`.
//
//     Creating --is offered--> Ready --a user deletes it--> Deleting --its disk is free--> gone
//
// No task uses a volume before it is Ready, so until then the scheduler can create it on another
// agent instead. The scheduler can also do that if no instance has ever been launched successfully
// on the volume. Such a volume is empty, so it is deleted.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/base/id.hpp"
#include "engine/resources/team_settings.hpp"
#include "services/task_parts.hpp"

namespace meseta::services {

// The key of the label on the reservation of a volume. The label's value is DataVolume::mark.
inline constexpr const char* kVolumeLabel = kServiceVolumeLabel;
// The suffix of the id of a volume that is divided into folders. See data/shared_data.hpp.
inline constexpr const char* kFoldersSuffix = "-meseta-folders";
// In the id of a volume that a transfer fills, this text and a number follow the index.
inline constexpr const char* kCopyMark = "-meseta-copy-";

struct DataVolume {
  enum class Phase : std::uint8_t { Creating, Ready, Deleting };

  std::uint32_t index = 0;
  // The persistence id: NAMESPACE.SERVICE.INDEX, followed by kCopyMark with a number and by
  // kFoldersSuffix where these apply.
  std::string id;
  // A unique name of the form ID/NUMBER. It distinguishes this volume from other volumes that have
  // had the same id.
  std::string mark;
  Phase phase = Phase::Creating;
  std::string role;
  std::uint32_t megabytes = 0;
  AgentId agent;
  std::string hostname;
  std::string address;
  std::string place;
  // The ports of the latest instance on this volume. The next instance takes the same ports if they
  // are free.
  std::vector<Port> ports;
  // True if the agent is known to have created the volume. An offer does not prove this, because
  // the master offers a volume before the agent has created it.
  bool confirmed = false;
  bool erased = false;  // True if the agent has removed the volume's files.
  // The reason why the agent could not remove the files, or empty. After such a failure, the volume
  // stays in the phase Deleting until a user runs `meseta data forget`.
  std::string erase_failure;

  // The time at which the pending operation on this volume was sent, or kTimeMax. This field is not
  // stored.
  Time requested_at = kTimeMax;
  // The reason why the latest operation on this volume has failed, or empty. This field is not
  // stored.
  std::string refusal;
  // True if this scheduler process has created the volume and knows that no task has started on it.
  // This field is not stored.
  bool unused = false;
  // True if the volume is being deleted only because it was never used, and not at a user's
  // request. This field is not stored.
  bool abandoned = false;
  // True if the master has refused to create the volume. This field is not stored.
  bool forbidden = false;
  // True if the volume is a finished copy that its agent has not yet opened for tasks. See
  // data/volume_guard.hpp.
  bool closed = false;
  // The time since which the instance has been waiting for this volume to grow, or kTimeMax. This
  // field is not stored.
  Time undersized_since = kTimeMax;
  // The reason why the volume could not grow to the requested size, or empty. This field is not
  // stored.
  std::string growth_failure = {};

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.index, self.id, self.mark, self.phase, self.role, self.megabytes, self.agent,
              self.hostname, self.address, self.place, self.ports, self.confirmed, self.erased,
              self.erase_failure);
    visit_for_copies(v, self.closed);
  }
};

}  // namespace meseta::services
