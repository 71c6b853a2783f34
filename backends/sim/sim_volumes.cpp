#include "backends/sim/sim_volumes.hpp"

#include <algorithm>

#include "services/offer_share.hpp"

namespace meseta {

namespace {

constexpr Site kVolumeIsHuge{"volumes.huge"};
constexpr Site kVolumeDuration{"volumes.takes"};
constexpr Site kVolumeFails{"volumes.fails"};

}  // namespace

std::string SimVolumes::folder_of(const Resource& volume) {
  return std::string(volume.role()) + "/" + volume.disk->persistence_id.str();
}

void SimVolumes::join(NodeId agent, Place place) {
  const bool foreign = troubles_->at(place, Trouble::OtherCluster);
  agents_[agent] = {place, foreign ? 0 : disks_.try_emplace(place, agent.value + 1).first->second};
}

void SimVolumes::reformat(Place place) {
  if (!troubles_->at(place, Trouble::OtherCluster)) disks_.erase(place);
}

void SimVolumes::change(NodeId agent, const ApplyOperation& request) {
  const Place place = agents_.at(agent).place;
  const std::uint64_t number = ++last_number_;
  const bool huge =
      request.to.empty() && choices_.below(3, kVolumeIsHuge, place.value, number) == 0;
  const Duration half = choices_.between(milliseconds(1), huge ? seconds(30) : milliseconds(5),
                                         kVolumeDuration, place.value, number);
  const Time done = std::max(clock_.now() + half, troubles_->until(place, Trouble::HungDisk));
  if (done == kTimeMax) return;
  requests_[number] = {agent, request,
                       done + half + Duration{troubles_->size(place, Trouble::SlowDisk)}};
  agenda_.add(doer_, done, number);
}

void SimVolumes::due(std::uint64_t what, std::uint32_t, Time) {
  const Request request = requests_.extract(what).mapped();
  if (!loop_.alive(request.agent)) return;
  const Text error = apply(request, what);
  const OperationState state = error.empty() ? OperationState::Finished : OperationState::Failed;
  loop_.post(request.agent,
             OperationUpdate{{.uuid = request.wanted.uuid, .state = state, .message = error}},
             request.answered);
}

Text SimVolumes::apply(const Request& request, std::uint64_t number) {
  const auto [place, disk] = agents_.at(request.agent);
  const auto odds = static_cast<std::uint32_t>(troubles_->size(place, Trouble::FailingDisk));
  // The folder of a service's volume is erased even if the removal fails below. This simulates the
  // service's users, who are notified of leftover files and remove them.
  for (const Resource& volume : request.wanted.from.list()) {
    if (!services::volume_mark(volume).empty()) folders_[disk].erase(folder_of(volume));
  }
  if (choices_.happens(odds, kVolumeFails, place.value, number)) return Text("Input/output error");
  for (const Resource& volume : request.wanted.from.list()) folders_[disk].erase(folder_of(volume));
  for (const Resource& volume : request.wanted.to.list()) {
    if (troubles_->at(place, Trouble::FullDisk)) return Text("No space left on device");
    Folder& folder = folders_[disk][folder_of(volume)];
    if (folder.written) return Text("The volume's folder already contains data");
    folder.container_path = volume.disk->container_path;
  }
  return {};
}

}  // namespace meseta
