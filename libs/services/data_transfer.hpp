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

// The folder of a volume that an import replaces, and where the archive has the files for it.
struct ImportedPart {
  // The name of the folder. The other folders keep their data. Empty: the whole volume is replaced.
  std::string folder;
  // The path of a folder in the archive. Entries outside of it are skipped. Empty: all are taken.
  std::string from;

  [[nodiscard]] bool empty() const { return folder.empty() && from.empty(); }

  friend bool operator==(const ImportedPart&, const ImportedPart&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.folder, self.from);
  }
};

// What a client says about the archive of an import or an export.
struct ArchiveRequest {
  // The space that the files of an import need. 0: the present size of the volume is enough.
  std::uint32_t megabytes = 0;
  ImportedPart part = {};
  // The id of the old copy that an export reads. Empty: it reads the volume of the instance.
  std::string old_copy = {};

  friend bool operator==(const ArchiveRequest&, const ArchiveRequest&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.megabytes, self.part, self.old_copy);
  }
};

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
  ArchiveRequest archive = {};

  [[nodiscard]] bool fills_copy() const { return kind == Kind::Move || kind == Kind::Import; }
  [[nodiscard]] bool stops_instance() const {
    return phase != Phase::Preparing && kind != Kind::LiveExport;
  }

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.index, self.kind, self.phase, self.to, self.key, self.copy, self.failure);
    visit_for_identity(v, self.archive);
  }
};

}  // namespace meseta::services
