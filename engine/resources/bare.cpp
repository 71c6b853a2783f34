#include "engine/resources/bare.hpp"

#include <utility>

namespace meseta {

namespace {

// Returns true if the resources have no reservations and no volumes. This is true of most
// resources, and callers can then return a cheap copy.
bool is_bare(const Resources& resources) {
  if (resources.simple()) return true;
  bool bare = true;
  resources.for_each([&](const Resource& entry) {
    bare = bare && !entry.reserved() && !entry.persistent_volume();
  });
  return bare;
}

}  // namespace

Resource without_volume(Resource resource) {
  resource.shared = false;
  resource.uses = 1;
  if (!resource.persistent_volume()) return resource;
  Disk disk = *resource.disk;
  disk.persistence_id = {};
  disk.persistence_principal = {};
  disk.container_path = {};
  resource.disk = disk == Disk{} ? Ref<Disk>{} : make_ref(std::move(disk));
  return resource;
}

Resources bare(const Resources& resources) {
  if (is_bare(resources)) return resources;
  Resources result;
  resources.for_each([&](const Resource& entry) {
    Resource plain = without_volume(entry);
    plain.reservations = {};
    result.add(plain);
  });
  return result;
}

Resources as_given(const Resources& resources) {
  if (is_bare(resources)) return resources;
  Resources result;
  resources.for_each([&](const Resource& entry) {
    Resource given = without_volume(entry);
    if (given.reserved()) {
      // Only the first reservation of a stack can be static.
      const Reservation& first = given.reservations->front();
      const bool is_static = first.type == ReservationType::Static;
      given.reservations = is_static ? make_ref(ReservationStack{first}) : Ref<ReservationStack>{};
    }
    result.add(given);
  });
  return result;
}

}  // namespace meseta
