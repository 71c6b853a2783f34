// A DataTransfer is a copy of the files of one volume that is under way.
//
//     Preparing --both agents answer, and the new volume is made--> Copying --> (over)
//                                                                      |
//                                        it fails, or an export ends   +--> Releasing --> (over)
//
// From Copying on the volume has no instance, unless the export is live. A move and an import fill
// a new volume, which takes the place of the old one only when it is complete. data_mover.hpp has
// the steps, and volume_guard.hpp what makes them safe.
#pragma once

#include <cstdint>
#include <string>

#include "services/visit_all.hpp"

namespace meseta::services {

struct DataTransfer {
  enum class Kind : std::uint8_t { Move, Import, Export, LiveExport };
  enum class Phase : std::uint8_t { Preparing, Copying, Releasing };

  std::uint32_t index = 0;
  Kind kind = Kind::Move;
  Phase phase = Phase::Preparing;
  std::string to;    // The hostname that the new volume must have. Empty: any.
  std::string key;   // A hash of the secret with which the client gets or sends the archive.
  std::string copy;  // The mark of the new volume, in Service::copies. Empty: it has no place yet.
  std::string failure;  // Why it is Releasing. Empty: an export is complete.

  [[nodiscard]] bool fills_copy() const { return kind == Kind::Move || kind == Kind::Import; }
  [[nodiscard]] bool stops_instance() const {
    return phase != Phase::Preparing && kind != Kind::LiveExport;
  }

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.index, self.kind, self.phase, self.to, self.key, self.copy, self.failure);
  }
};

}  // namespace meseta::services
