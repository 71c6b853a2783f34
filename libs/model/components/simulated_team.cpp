#include "model/components/simulated_team.hpp"

#include <algorithm>
#include <utility>

#include "engine/event/decoder.hpp"
#include "model/components/scenario_components.hpp"
#include "model/components/simulated_services.hpp"
#include "services/reconcile/recovery.hpp"

namespace meseta {

namespace {

constexpr Duration kBackupInterval = seconds(30);
constexpr std::size_t kBackupsMax = 32;

// Returns the phase of each volume in `state`, keyed by the volume's mark.
std::map<std::string, services::DataVolume::Phase> volume_phases(const services::State& state) {
  std::map<std::string, services::DataVolume::Phase> phases;
  for (const services::Service& service : state.services) {
    for (const services::DataVolume& volume : service.volumes) phases[volume.mark] = volume.phase;
  }
  return phases;
}

bool is_out_of_reach(const services::Instance& one) { return one.is_unreachable(); }

}  // namespace

SimulatedTeam::Receipt SimulatedTeam::Receipt::of(const services::Service& service) {
  return {service.versions, service.terms.everywhere ? 0 : service.terms.instances,
          service.promoted};
}

SimulatedTeam* SimulatedTeam::of(const ScenarioComponents& cast) {
  return cast.services() == nullptr ? nullptr : &SimulatedServices::of(cast).team();
}

void SimulatedTeam::record_receipts(const services::State& state) {
  receipts_.clear();
  for (const services::Service& service : state.services) {
    if (!service.removed) receipts_[service.name] = Receipt::of(service);
  }
}

void SimulatedTeam::request_change(const services::Change& change, services::State& state) {
  using Asked = services::Change::Kind;
  if (!first_change_) first_change_ = change;
  std::set<std::string> marks;
  for (const services::Change::Subject& subject : change.subjects) {
    const services::Service* const service = state.find(subject.name);
    if (service == nullptr) continue;
    for (const services::DataVolume& volume : service->volumes) {
      if (subject.index.value_or(volume.index) == volume.index && !subject.old)
        marks.insert(volume.mark);
    }
    for (const services::DataVolume& copy : service->copies) {
      if (change.kind == Asked::DeleteData && subject.index.value_or(copy.index) == copy.index)
        marks.insert(copy.mark);
    }
    for (const services::Instance& one : service->instances) {
      if (!service->bindings.empty() && subject.index == one.index) marks.insert(one.task.str());
    }
  }
  if (!services::make_change(change, state)) return;
  record_receipts(state);
  if (change.kind == Asked::DeleteData) deleted_.merge(marks);
  if (change.kind == Asked::ForgetData) lost_.merge(marks);
  for (const services::Change::Subject& subject : change.subjects)
    unknown_instances_.erase(Text(subject.name));
}

void SimulatedTeam::restore(std::optional<Duration> age) {
  restore_pending_ = true;
  const Time limit = age && !backups_.empty() ? backups_.back().at - *age : Time{INT64_MIN};
  while (!backups_.empty() && backups_.back().at > limit) backups_.pop_back();
}

void SimulatedTeam::restore_backup(services::State& state, Time now) {
  const services::State lost = std::exchange(state, {});
  if (!backups_.empty()) {
    Decoder decoder(services::kStateEncoding);
    decoder.feed(backups_.back().state);
    decoder.decode(state);
  }
  for (const services::Service& service : lost.services) {
    for (const services::Instance& instance : service.instances) {
      if (services::launch_number_of(instance.task) > state.launches)
        unknown_instances_.insert(instance.task);
    }
  }
  auto kept = volume_phases(state);
  for (const auto& [mark, phase] : volume_phases(lost)) {
    if (kept[mark] == services::DataVolume::Phase::Creating) lost_.insert(mark);
  }
  // Faults can set the clock back by weeks, but an operator would correct the clock before a
  // restore. So use a time that is no earlier than the last launch number, read as milliseconds.
  state.note_restored(
      std::max(now, Time{milliseconds(static_cast<std::int64_t>(lost.launches)).ns}));
  state.held = !state.services.empty();
  state.held ? record_receipts(state) : request_change(*first_change_, state);
}

std::map<std::string, services::Change> SimulatedTeam::repairs(const services::State& state) const {
  using Asked = services::Change::Kind;
  if (state.held) return {{"", {.kind = Asked::ResumeStored}}};
  std::map<std::string, services::Change> needed;
  for (const auto& [task, stray] : state.strays) {
    const std::string name = services::instance_of(task).str();
    needed[name] = {.kind = Asked::Down, .subjects = {{name}}};
  }
  for (const services::Service& service : state.services) {
    if (const services::Service* const job = state.awaited_by(service);
        job != nullptr && !service.terms.job && !service.removed && !state.gaps.empty() &&
        job->terms.job && job->stage == services::Service::Stage::Stopped &&
        job->target.task.simulated.outcome == services::Behavior::Outcome::Works) {
      needed[job->name] = {.kind = Asked::Restart, .subjects = {{job->name}}};
    }
    for (const services::Instance& one : service.instances) {
      if (service.bindings.empty() || !is_out_of_reach(one)) continue;
      needed[one.task.str()] = {.kind = Asked::ForgetData,
                                .subjects = {{.name = service.name, .index = one.index}}};
    }
    for (const services::DataVolume& copy : service.copies) {
      const bool is_restored =
          !state.gaps.empty() && copy.phase == services::DataVolume::Phase::Deleting;
      if (!erased_.contains(copy.hostname) && !is_restored && copy.erase_failure.empty()) continue;
      needed[copy.mark] = {.kind = Asked::ForgetData,
                           .subjects = {{.name = service.name, .index = copy.index, .old = true}}};
    }
    for (const services::DataVolume& volume : service.volumes) {
      const bool is_restored = !state.gaps.empty() && deleted_.contains(volume.mark);
      if (!erased_.contains(volume.hostname) && !is_restored && volume.erase_failure.empty())
        continue;
      const auto uses = [&](const auto& one) { return one.live() && one.index == volume.index; };
      if (std::any_of(service.instances.begin(), service.instances.end(), uses)) continue;
      needed[volume.mark] = {.kind = Asked::ForgetData,
                             .subjects = {{.name = service.name, .index = volume.index}}};
    }
  }
  return needed;
}

Time SimulatedTeam::run_maintenance(services::State& state, Time now) {
  if (std::exchange(restore_pending_, false)) restore_backup(state, now);
  if (has_namespace() && !state.held &&
      (backups_.empty() || now - backups_.back().at >= kBackupInterval)) {
    if (backups_.size() == kBackupsMax) backups_.pop_front();
    backups_.push_back({.at = now});
    Encoder(backups_.back().state, services::kStateEncoding).encode(state);
  }
  const auto needed = repairs(state);
  std::erase_if(repair_noticed_at_,
                [&](const auto& one) { return !needed.contains(one.first) || one.second > now; });
  Time next = kTimeMax;
  for (const auto& [name, change] : needed) {
    Time& noticed = repair_noticed_at_.try_emplace(name, now).first->second;
    if (now - noticed >= kRepairDelay) {
      noticed = now;
      change.resumes() ? static_cast<void>(services::resume(state, change.kind, {.at = now}))
                       : request_change(change, state);
    }
    next = std::min(next, noticed + kRepairDelay);
  }
  return next;
}

}  // namespace meseta
