#include "model/workload/volume_churn.hpp"

#include <string>
#include <utility>

#include "engine/base/lookup.hpp"
#include "engine/resources/bare.hpp"
#include "model/workload/load.hpp"
#include "model/workload/task_script.hpp"

namespace meseta {

namespace {

constexpr Quantity kChurnedMegabyte{1'000};
constexpr Quantity kChurnedSize{4'000};

}  // namespace

VolumeChurn::VolumeChurn(Parameters& given)
    : steps_(given.integer("steps", {.preset = 20, .min = 1, .max = 1'000'000})),
      pause_(given.duration("pause", {.preset = minutes(1), .min = seconds(1), .max = days(1)})) {}

std::uint64_t VolumeChurn::random_below(std::uint64_t bound) {
  random_state_ = LookupHash::mix(random_state_ + 1);
  return (random_state_ >> 32U) % bound;
}

Text VolumeChurn::new_name() {
  return Text(to_string(framework_) + "-" + std::to_string(++names_));
}

void VolumeChurn::offered(std::span<const Offer> offers, Time now, Calls& calls) {
  random_state_ += static_cast<std::uint64_t>(now.ns);
  for (const Offer& offer : offers) {
    const bool has_disk = offer.resources.disk() > Quantity{};
    if (steps_ == 0 || now < paused_until_ || !has_disk) {
      calls.decline({.offers = {offer.id}, .refuse = has_disk ? pause_ : pause_ * 10});
      continue;
    }
    use(offer, calls);
    --steps_;
    if (random_below(2) == 0) paused_until_ = now + pause_;
  }
  if (steps_ == 0) calls.suppress();
}

Resource VolumeChurn::create(Resource disk, const Text& id, Accept& call) {
  disk.disk = make_ref(Disk{.persistence_id = id, .container_path = new_name()});
  disk.shared = random_below(4) == 0;
  call.operations.push_back({new_name(), Operation::Create{Resources(disk)}});
  return disk;
}

// Randomly destroys, recreates, resizes or keeps the volume. Returns the resulting volume, or plain
// disk if the volume was only destroyed.
Resource VolumeChurn::change(Resource volume, const Offer& offer, Accept& call) {
  Resource megabyte = without_volume(volume);
  megabyte.scalar = kChurnedMegabyte;
  const std::uint64_t what = random_below(6);
  if (what < 2) {
    call.operations.push_back({new_name(), Operation::Destroy{Resources(volume)}});
    Resource disk = without_volume(volume);
    if (what == 0) return create(disk, volume.disk->persistence_id, call);
    call.operations.push_back({{}, Operation::Unreserve{Resources(disk)}});
    return disk;
  }
  if (what >= 4 || volume.shared) return volume;
  if (offer.resources.contains(Resources(megabyte))) {
    call.operations.push_back({{}, Operation::GrowVolume{Resources(volume), Resources(megabyte)}});
    volume.scalar += kChurnedMegabyte;
  } else if (volume.scalar > kChurnedMegabyte) {
    call.operations.push_back({{}, Operation::ShrinkVolume{Resources(volume), kChurnedMegabyte}});
    volume.scalar -= kChurnedMegabyte;
  }
  return volume;
}

void VolumeChurn::use(const Offer& offer, Calls& calls) {
  Accept call{.offers = {offer.id}, .refuse = seconds(1)};
  const Text id("v" + std::to_string(random_below(3)));
  const std::vector<Resource> volumes = offer.resources.persistent_volumes().list();
  Resource volume;
  if (!volumes.empty() && random_below(5) != 0) {
    volume = volumes[random_below(volumes.size())];
    volume.uses = 1;
    volume = change(volume, offer, call);
  } else {
    const Resources disk =
        Resources(Resource::of(KnownName::Disk, kChurnedSize))
            .push_reservation({.type = ReservationType::Dynamic, .role = offer.role});
    call.operations.push_back({{}, Operation::Reserve{{}, disk}});
    volume = create(disk.list().front(), id, call);
  }
  if (!volume.persistent_volume() || random_below(4) == 0) return calls.accept(std::move(call));
  const Text name = new_name();
  const Duration runs = seconds(static_cast<std::int64_t>(1 + random_below(180)));
  Resources needed(volume);
  needed.add(Resource::of(KnownName::Cpus, Quantity{10}));
  tasks_[name] = offer.agent;
  call.operations.push_back(
      {{},
       Operation::Launch{{make_ref(TaskInfo{.name = name,
                                            .agent = offer.agent,
                                            .resources = make_ref(std::move(needed)),
                                            .payload = encode(TaskScript{.runs = runs})})}}});
  calls.accept(std::move(call));
  if (random_below(8) == 0) calls.kill(name, offer.agent);
}

void VolumeChurn::update(const StatusUpdate& status, Time, Calls&) {
  if (is_terminal(status.state) || is_lost(status.state)) tasks_.erase(status.task);
}

std::vector<Reconcile::Claim> VolumeChurn::claims() const {
  std::vector<Reconcile::Claim> live;
  for (const auto& [task, agent] : tasks_) live.push_back({task, agent});
  return live;
}

}  // namespace meseta
