// A DataVolume is the persistent volume of one instance. It outlasts tasks, versions and `down`.
//
//     Creating --is offered--> Ready --a user deletes it--> Deleting --its disk is free--> gone
//
// No task uses it before it is Ready, so until then it can be made on another agent instead. That
// is also so if no instance on it has ever been launched with success: it is deleted, as it is
// empty.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/base/id.hpp"
#include "engine/resources/team_terms.hpp"
#include "services/task_parts.hpp"

namespace meseta::services {

// The reservation of a volume has this label, with its `mark`.
inline constexpr const char* kVolumeLabel = kServiceVolumeLabel;
// The id of a volume with folders ends so. See shared_data.hpp.
inline constexpr const char* kFoldersSuffix = "-meseta-folders";
// The id of a volume that is filled by a transfer has this and a number after its index.
inline constexpr const char* kCopyMark = "-meseta-copy-";

struct DataVolume {
  enum class Phase : std::uint8_t { Creating, Ready, Deleting };

  std::uint32_t index = 0;
  std::string id;    // NAMESPACE.SERVICE.INDEX, then the marks of a copy and of folders.
  std::string mark;  // ID/NUMBER. It tells the volume from others that had this id.
  Phase phase = Phase::Creating;
  std::string role;
  std::uint32_t megabytes = 0;
  AgentId agent;
  std::string hostname;
  std::string address;
  std::string place;
  std::vector<Port> ports;  // Of its latest instance. The next one takes them if they are free.
  bool proven = false;      // Its agent has made it. A master offers it before that.
  bool erased = false;      // Its agent has removed the files.
  std::string leftover;  // Why it could not. Then the volume stays Deleting until it is forgotten.

  Time asked = kTimeMax;  // When its open operation was sent. Not stored.
  std::string refusal;    // Why that has failed. Not stored.
  // This process has made it, and knows that no task has started on it. Not stored.
  bool unused = false;
  bool abandoned = false;  // It is Deleting only because it is unused. Not stored.
  bool forbidden = false;  // The master has refused its creation. Not stored.
  bool closed = false;     // It is a copy that its agent has not opened yet. See volume_guard.hpp.
  Time small_since = kTimeMax;      // Since when its instance waits for it to grow. Not stored.
  std::string growth_failure = {};  // Why it is smaller than wanted. Not stored.

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.index, self.id, self.mark, self.phase, self.role, self.megabytes, self.agent,
              self.hostname, self.address, self.place, self.ports, self.proven, self.erased,
              self.leftover);
    visit_for_copies(v, self.closed);
  }
};

}  // namespace meseta::services
