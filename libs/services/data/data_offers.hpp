// DataOffers is how the volumes of services are made, found and deleted.
//
// Only offers count as evidence, because an operation or its answer can be lost. A master offers a
// volume only while no task on its agent uses it. So an offer is also the proof that the instance
// before has ended.
//
//  1. A volume is destroyed only if a user has asked for that, or if nothing has ever run on it.
//     It is only the one with its mark.
//  2. An instance without a volume takes one with its id that is offered, rather than a new one.
//  3. A volume that was offered but never proven is made again, with the same id on the same agent.
//     The master refuses that if it exists after all.
#pragma once

#include <map>
#include <set>
#include <span>
#include <string>

#include "services/host.hpp"
#include "services/offer_pool.hpp"

namespace meseta::services {

// Null if it has none.
[[nodiscard]] DataVolume* volume_of(Service& service, std::uint32_t index);
// The volume as it is offered.
[[nodiscard]] Resources disk_with_volume(const Owner& owner, const TaskSpec& task,
                                         const DataVolume& volume);

class DataOffers {
 public:
  static constexpr Duration kCreationPatience = seconds(20);

  struct Offered {
    std::size_t offer;
    Resources volume;
  };

  explicit DataOffers(Owner owner) : owner_(std::move(owner)) {}

  // Acts on the volumes and reservations of the service in the offers. Returns those that an
  // instance can use, by index.
  [[nodiscard]] std::map<std::uint32_t, Offered> tend(Service& service, OfferPool& offers,
                                                      Time now);
  // Begins to make volumes, as far as there is room. `wall` makes their marks.
  void create(Service& service, const TaskSpec& task, std::span<const std::uint32_t> indexes,
              OfferPool& offers, Time now, Time wall) const;
  // Begins to make one. `addition` follows the index in its id.
  [[nodiscard]] DataVolume begin_volume(const Service& service, const TaskSpec& task,
                                        std::uint32_t index, const std::string& addition,
                                        const OfferPool::Placed& placed, OfferPool& offers,
                                        Time now, Time wall) const;
  // Begins to add disk to an offered volume, if its agent is offered with enough.
  void grow(const Service& service, const DataVolume& volume, const Offered& offered,
            std::uint32_t megabytes, OfferPool& offers, Time now) const;
  // Returns the service whose volume the operation was for, or null.
  static Service* hear(State& state, const OperationStatus& status);

 private:
  void repeat_creation(Service& service, DataVolume& volume, OfferPool& offers, Time now) const;
  void destroy(const Service& service, DataVolume& volume, const Offered& offered,
               OfferPool& offers, Time now) const;
  void release(Service& service, OfferPool& offers, std::size_t offer, const Resource& disk,
               Time now);

  Owner owner_;
  std::set<std::string> released_;  // Marks. A master that refuses it would offer the disk at once.
};

}  // namespace meseta::services
