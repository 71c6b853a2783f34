// Disk describes the source of a `disk` resource, and the persistent volume on that resource if
// there is one.
//
// A disk resource without a Disk is a part of the agent's root disk. The root disk and Path disks
// can be divided. Mount and Block disks, Raw disks with an id, and persistent volumes can only be
// used as a whole.
#pragma once

#include <compare>
#include <cstdint>
#include <vector>

#include "engine/base/result.hpp"
#include "engine/base/text.hpp"
#include "engine/resources/reservation.hpp"

namespace meseta {

enum class DiskSource : std::uint8_t { Root = 0, Path = 1, Mount = 2, Block = 3, Raw = 4 };

struct Disk {
  DiskSource source = DiskSource::Root;
  Text root;       // The path at which a Path or Mount disk is found on the agent. May be empty.
  Text source_id;  // The id that a resource provider has given the disk.
  Text profile;
  Text vendor;
  std::vector<Label> metadata;

  // The id of the persistent volume, which is unique for each role on an agent. Empty if the disk
  // is not a persistent volume.
  Text persistence_id;
  Text persistence_principal;  // The principal that created the volume.
  Text container_path;         // The path of the volume in the task's container.

  [[nodiscard]] bool persistent() const { return !persistence_id.empty(); }
  [[nodiscard]] bool divisible() const {
    if (persistent()) return false;
    if (source == DiskSource::Raw) return source_id.empty();
    return source == DiskSource::Root || source == DiskSource::Path;
  }

  friend bool operator==(const Disk&, const Disk&) = default;
  friend std::strong_ordering operator<=>(const Disk&, const Disk&) = default;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("source", self.source);
    v("root", self.root);
    v("source_id", self.source_id);
    v("profile", self.profile);
    v("vendor", self.vendor);
    v("metadata", self.metadata);
    v("persistence_id", self.persistence_id);
    v("persistence_principal", self.persistence_principal);
    v("container_path", self.container_path);
  }
};

// Returns an error if the disk is invalid, for example if its persistence id is not a valid file
// name, or if a volume lacks its id or its container path.
[[nodiscard]] Result<void> validate_disk(const Disk& disk);

}  // namespace meseta
