// DataOffers creates, finds and deletes the volumes of services by acting on offers.
//
// Only offers count as evidence of a volume's state, because an operation or its answer can be
// lost. A master offers a volume only while no task on its agent uses it. So the offer of a volume
// also proves that the previous instance has ended.
//
//  1. A volume is destroyed only if a user has asked for that, or if nothing has ever run on it.
//     Only the volume with exactly the recorded mark is destroyed.
//  2. If an instance has no volume and a volume with its id is offered, the instance takes that
//     volume instead of a new volume.
//  3. If a volume was offered but its agent never confirmed the creation, the volume is created
//     again with the same id on the same agent. The master refuses that if the volume does exist.
#pragma once

#include <map>
#include <set>
#include <span>
#include <string>

#include "services/host.hpp"
#include "services/offer_pool.hpp"

namespace meseta::services {

// Returns the service's volume with this index, or null if there is none.
[[nodiscard]] DataVolume* volume_of(Service& service, std::uint32_t index);
// Returns the disk resource that stands for this volume in an offer.
[[nodiscard]] Resources disk_with_volume(const Owner& owner, const TaskSpec& task,
                                         const DataVolume& volume);

class DataOffers {
 public:
  static constexpr Duration kCreationTimeout = seconds(20);

  struct Offered {
    std::size_t offer;
    Resources volume;
  };

  explicit DataOffers(Owner owner) : owner_(std::move(owner)) {}

  // Processes the service's volumes and reservations in the offers, for example by destroying the
  // volumes that are being deleted. Returns the offered volumes that an instance can use, keyed by
  // index.
  [[nodiscard]] std::map<std::uint32_t, Offered> reconcile_volumes(Service& service,
                                                                   OfferPool& offers, Time now);
  // Begins to create a volume for each of `indexes`, as far as the offers have enough free
  // capacity. The wall-clock time `wall` makes the marks of the new volumes unique.
  void create(Service& service, const TaskSpec& task, std::span<const std::uint32_t> indexes,
              OfferPool& offers, Time now, Time wall) const;
  // Begins to create one volume on the offer in `placed`, and returns its record. `addition` is
  // inserted after the index in the volume's id.
  [[nodiscard]] DataVolume begin_volume(const Service& service, const TaskSpec& task,
                                        std::uint32_t index, const std::string& addition,
                                        const OfferPool::Placed& placed, OfferPool& offers,
                                        Time now, Time wall) const;
  // Begins to enlarge an offered volume to `megabytes`, if enough free disk of its agent is offered
  // too.
  void grow(const Service& service, const DataVolume& volume, const Offered& offered,
            std::uint32_t megabytes, OfferPool& offers, Time now) const;
  // Records the result of an operation on a volume. Returns the service that owns the volume, or
  // null.
  static Service* apply_update(State& state, const OperationStatus& status);

 private:
  void repeat_creation(Service& service, DataVolume& volume, OfferPool& offers, Time now) const;
  void destroy(const Service& service, DataVolume& volume, const Offered& offered,
               OfferPool& offers, Time now) const;
  void release(Service& service, OfferPool& offers, std::size_t offer, const Resource& disk,
               Time now);

  Owner owner_;
  // The marks of the reservations that the scheduler has already tried to release. Each is tried
  // only once, because a master that refuses the release would offer the disk again at once.
  std::set<std::string> released_;
};

}  // namespace meseta::services
