#include "backends/linux/containers/volumes/local_volumes.hpp"

#include <algorithm>
#include <utility>

#include "backends/linux/containers/volumes/volume_folders.hpp"
#include "backends/linux/containers/volumes/volume_note.hpp"
#include "backends/linux/containers/volumes/volume_store.hpp"
#include "engine/agent/volume_work.hpp"

namespace meseta {

namespace {

// Returns the folders of all volumes of an agent, including the volumes that are set aside, being
// created or being removed.
std::set<std::string> folders_of_volumes(const Resources& total, const agent::VolumeWork& others,
                                         const std::string& work) {
  std::set<std::string> folders;
  const auto add = [&](const Resources& some) {
    for (const PersistentVolume& one : persistent_volumes_in(some))
      folders.insert(one.folder(work));
  };
  add(total);
  add(others.set_aside);
  for (const auto& removal : others.removals) add(removal.status.converted);
  for (const auto& creation : others.creations) add(creation.volumes);
  return folders;
}

}  // namespace

std::set<std::string> LocalVolumes::Member::folders() const {
  return folders_of_volumes(agent->total(), *agent->volume_work(), work);
}

VolumeSurvey LocalVolumes::Member::survey(std::set<std::string> claimed) const {
  VolumeSurvey prepared{.work = work,
                        .offered = persistent_volumes_in(agent->total()),
                        .set_aside = persistent_volumes_in(agent->volume_work()->set_aside),
                        .claimed = std::move(claimed)};
  agent->info()->resources.for_each([&](const Resource& entry) {
    if (!entry.disk || entry.disk->root.empty()) return;
    prepared.disks.push_back({.source = entry.disk->source, .root = entry.disk->root.str()});
  });
  return prepared;
}

void LocalVolumes::add_agent(NodeId node, const Agent& agent, const std::string& work,
                             const std::vector<Record>& records) {
  members_.push_back({node, &agent, work});
  AgentResources stored;
  for (const Record& record : records) {
    if (const auto* const newer = std::get_if<AgentResources>(&record)) stored = *newer;
  }
  agent::VolumeWork others;
  others.recover(stored, agent.info()->resources);
  const std::set<std::string> known = folders_of_volumes(stored.total, others, work);
  // Remove the notes that have neither a known volume nor data. An interrupted CREATE leaves such a
  // note.
  for (const VolumeNote& note : VolumeNote::all(work)) {
    const std::string folder = note.volume.folder(work);
    if (!known.contains(folder) && !holds_data(folder)) note.remove(work);
  }
  for (const PersistentVolume& volume : persistent_volumes_in(stored.total)) {
    if (const auto done = recover_volume_data(work, volume); !done)
      listener_.on_failure(done.error().message);
  }
  for (const PersistentVolume& disk : members_.back().survey({}).disks) {
    if (const auto done = remember_mount_point(work, disk); !done)
      listener_.on_failure(done.error().message);
  }
  if (members_.size() == 1) survey_at_intervals();
}

std::set<std::string> LocalVolumes::claimed(NodeId except) const {
  std::set<std::string> all;
  for (const Member& member : members_) {
    if (member.node != except) all.merge(member.folders());
  }
  return all;
}

void LocalVolumes::change(NodeId agent, const ApplyOperation& request) {
  outdated_ = true;
  const auto member = std::find_if(members_.begin(), members_.end(),
                                   [&](const Member& one) { return one.node == agent; });
  const auto result = std::make_shared<Result<void>>();
  const auto done = [this, agent, uuid = request.uuid, result] { answer(agent, uuid, *result); };
  if (request.to.empty()) {
    return reactor_.run_in_background(
        Reactor::BackgroundQueue::Removals,
        [result, work = member->work, volumes = persistent_volumes_in(request.from),
         stopped = stopped_] {
          for (const PersistentVolume& volume : volumes) {
            if (auto gone = destroy_volume_data(work, volume, *stopped); !gone) *result = gone;
          }
        },
        done);
  }
  const std::vector<PersistentVolume> volumes = persistent_volumes_in(request.to);
  // The agents in this process share the same disks, so another agent may already use the folder.
  const std::set<std::string> taken = claimed(agent);
  for (const PersistentVolume& volume : volumes) {
    if (const std::string folder = volume.folder(member->work); taken.contains(folder)) {
      return answer(agent, request.uuid, refuse(folder + " is another agent's volume"));
    }
  }
  reactor_.run_in_background(
      Reactor::BackgroundQueue::General,
      [result, work = member->work, volumes] { *result = create_volume_data(work, volumes); },
      done);
}

void LocalVolumes::answer(NodeId agent, const Uuid& request, const Result<void>& result) {
  OperationStatus status{.uuid = request, .state = OperationState::Finished};
  if (!result) {
    status.state = OperationState::Failed;
    status.message = Text(result.error().message);
    listener_.on_failure(result.error().message);
  }
  reactor_.loop().post(agent, OperationUpdate{std::move(status)}, reactor_.clock().now());
  reactor_.schedule_turn();
  outdated_ = true;
  survey_soon();
}

VolumeSurvey LocalVolumes::survey_of(std::size_t agent) const {
  return members_[agent].survey(claimed());
}

std::uint64_t LocalVolumes::count(SurveyedVolume::State state) const {
  return static_cast<std::uint64_t>(
      std::count_if(surveyed_.begin(), surveyed_.end(),
                    [&](const SurveyedVolume& one) { return one.state == state; }));
}

void LocalVolumes::survey_at_intervals() {
  survey_soon();
  reactor_.after(interval_, [this] { survey_at_intervals(); });
}

// Schedules a survey. The short delay lets one survey cover many changes, and the agents first
// handle the events that were posted to them.
void LocalVolumes::survey_soon() {
  if (std::exchange(surveying_, true)) return;
  reactor_.after(milliseconds(100), [this] { reactor_.between_turns([this] { survey(); }); });
}

void LocalVolumes::survey() {
  outdated_ = false;
  const std::set<std::string> folders = claimed();
  std::vector<VolumeSurvey> surveys;
  for (const Member& member : members_) surveys.push_back(member.survey(folders));
  const auto found = std::make_shared<std::vector<SurveyedVolume>>();
  reactor_.run_in_background(
      Reactor::BackgroundQueue::General,
      [found, surveys = std::move(surveys)] {
        std::set<std::string> paths;
        for (const VolumeSurvey& one : surveys) {
          for (const SurveyedVolume& volume : one.run()) {
            if (paths.insert(volume.path).second) found->push_back(volume);
          }
        }
      },
      [this, found, folders] {
        surveying_ = false;
        if (outdated_ || folders != claimed()) return survey_soon();
        std::set<std::pair<std::string, SurveyedVolume::State>> before;
        for (const SurveyedVolume& one : surveyed_) before.emplace(one.path, one.state);
        surveyed_ = std::move(*found);
        for (const SurveyedVolume& one : surveyed_) {
          if (one.state != SurveyedVolume::State::Ready &&
              !before.contains({one.path, one.state})) {
            listener_.on_problem(one);
          }
        }
      });
}

}  // namespace meseta
