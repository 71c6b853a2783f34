#include "engine/resources/volume_identity.hpp"

namespace meseta {

namespace {

bool has_storage_of(const Resources& all, const Resource& volume) {
  bool found = false;
  all.for_each([&](const Resource& entry) { found = found || same_storage(entry, volume); });
  return found;
}

}  // namespace

bool same_storage(const Resource& a, const Resource& b) {
  if (!a.persistent_volume() || !b.persistent_volume()) return false;
  if (a.disk->persistence_id == b.disk->persistence_id && a.role() == b.role()) return true;
  return a.disk->source == DiskSource::Mount && b.disk->source == DiskSource::Mount &&
         !a.disk->root.empty() && a.disk->root == b.disk->root;
}

bool share_a_volume(const Resources& a, const Resources& b) {
  if (a.simple() || b.simple()) return false;
  bool found = false;
  a.for_each([&](const Resource& entry) {
    found = found || (entry.persistent_volume() && has_storage_of(b, entry));
  });
  return found;
}

Resources volumes_not_in(const Resources& all, const Resources& others) {
  return all.filter([&](const Resource& entry) {
    return entry.persistent_volume() && !has_storage_of(others, entry);
  });
}

}  // namespace meseta
