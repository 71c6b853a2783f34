// A DataTransfer is an ongoing move, import or export of the files of one volume.
//
//     Preparing --both agents answer, and the new volume is made--> Copying --> (ended)
//                                                                      |
//                                        it fails, or an export ends   +--> Releasing --> (ended)
//
// From the phase Copying on, no instance runs on the volume, unless the transfer is a live export.
// A move or an import fills a new volume, which replaces the old volume only when the copy is
// complete. data/data_mover.hpp describes the steps, and data/volume_guard.hpp explains what makes
// them safe.
#pragma once

#include <cstdint>
#include <string>

#include "services/visit_all.hpp"

namespace meseta::services {

// Says which folder of a volume an import replaces, and where the files for that folder are in the
// archive.
struct ImportedPart {
  // The name of the folder to replace. The volume's other folders keep their data. If empty, the
  // import replaces the whole volume.
  std::string folder;
  // The folder in the archive that has the files to import. Entries outside of this folder are
  // skipped. If empty, all entries are imported.
  std::string from;

  [[nodiscard]] bool empty() const { return folder.empty() && from.empty(); }

  friend bool operator==(const ImportedPart&, const ImportedPart&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.folder, self.from);
  }
};

// The options that a client gives for the archive of an import or an export.
struct ArchiveRequest {
  // The disk space that the imported files need. 0 means that the current size of the volume is
  // enough.
  std::uint32_t megabytes = 0;
  ImportedPart part = {};
  // The id of the old copy that an export reads. If empty, the export reads the instance's current
  // volume.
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
  // The hostname of the agent on which the new volume must be created. Empty if the user has named
  // no agent.
  std::string to;
  std::string key;  // A hash of the secret with which the client downloads or sends the archive.
  // The DataVolume::mark of the new volume, whose record is in Service::copies. Empty until an
  // agent has been chosen for the new volume.
  std::string copy;
  // The reason why the transfer has failed. If it is empty in the phase Releasing, an export has
  // completed successfully.
  std::string failure;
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
