#include "services/data/data_mover.hpp"

#include <algorithm>

#include "services/abilities/cluster_findings.hpp"
#include "services/data/data_copies.hpp"
#include "services/data/shared_data.hpp"
#include "services/history/journal_notes.hpp"
#include "services/reconcile/instance_launch.hpp"
#include "services/report/condition.hpp"

namespace meseta::services {
namespace {

using TransferPhase = DataTransfer::Phase;
using GuardPhase = VolumeGuard::Phase;
using OrderKind = DataOrder::Kind;
using DataWork = DataAnswer::Work;

constexpr Duration kOrdersPause = seconds(1);
// How long an import or an export, for which a client is waiting, waits for the instance to stop. A
// move has no such limit, because it may have to wait for other moves.
constexpr Duration kStopTimeout = minutes(10);
constexpr std::uint32_t kDisconnectsMax = 10;
constexpr std::size_t kProgressMax = 20'000;

bool may_be_running(const Instance& one) { return !one.is_lost(); }

// Returns an instance that may be using the service's volume with this index, or null if the
// scheduler knows none. With `only_jobs`, only jobs that share the volume are considered.
const Instance* user_of(const State& state, const Service& service, std::uint32_t index,
                        bool only_jobs) {
  for (const Instance& one : service.instances) {
    if (!only_jobs && one.index == index && may_be_running(one)) return &one;
  }
  for (const Service& other : state.services) {
    if (index != 0 || !shares_with(other, service.name) || (only_jobs && !other.terms.job))
      continue;
    const auto found = std::ranges::find_if(other.instances, may_be_running);
    if (found != other.instances.end()) return &*found;
  }
  return nullptr;
}

std::string copied_text(const std::optional<DataAnswer>& answer) {
  const std::uint64_t megabytes = answer ? answer->bytes >> 20U : 0;
  return megabytes == 0 ? "" : ": " + std::to_string(megabytes) + " MB so far";
}

// Returns true if `answer` reports the same state as `before`. An answer in which only the byte
// count differs must not trigger the next order at once, or orders would be sent without any pause.
bool reports_same_state(const std::optional<DataAnswer>& before, const DataAnswer& answer) {
  return before && before->found == answer.found && before->guard == answer.guard &&
         before->in_use == answer.in_use &&
         (before->work == answer.work || before->work == DataWork::Broken ||
          answer.work == DataWork::Broken);
}

// Returns the sizes to try for a copy, the preferred size first. A volume that must grow for an
// import gets 25% more than its files need if that fits, so that it is not full from the start.
std::vector<std::uint32_t> sizes_of_copy(std::uint32_t present, std::uint32_t needed) {
  if (needed <= present) return {present};
  return {needed + std::min(needed / 4, UINT32_MAX - needed), needed};
}

}  // namespace

struct DataMover::Step {
  State& state;
  Service& service;
  DataTransfer& transfer;
  Progress& progress;
  Time now;
  Time wall;
  bool orders_due;  // True if it is time to send the next orders to the agents.

  [[nodiscard]] DataVolume& volume() const { return *volume_of(service, transfer.index); }
  [[nodiscard]] DataVolume* copy() const { return copy_with(service, transfer.copy); }
  [[nodiscard]] std::string name() const { return "volume " + std::to_string(transfer.index); }
  [[nodiscard]] bool has_timed_out(Duration patience) const {
    return now - progress.since >= patience;
  }
  void report_wait(const std::string& text) const {
    note_wait(service, {ConditionKind::Transfer, text});
  }
  // Moves the transfer to the phase Releasing, with `why` as the reason for its failure. An empty
  // reason completes an export successfully.
  void abandon(std::string why) const {
    transfer.failure = std::move(why);
    transfer.phase = TransferPhase::Releasing;
  }
  // Ends a transfer that has not sealed its source volume. The copy is deleted only if it cannot be
  // in use. It can be in use only if the state comes from a backup.
  void drop(const std::string& why) const {
    const bool is_open = progress.source && progress.source->found &&
                         progress.source->guard.phase == GuardPhase::Open;
    end_transfer(service, transfer.index, why, is_open || (copy() != nullptr && copy()->unused),
                 wall);
  }
};

DataMover::Progress& DataMover::progress_of(const DataVolume& volume,
                                            std::optional<TransferPhase> phase, Time now) {
  if (progress_.size() >= kProgressMax) progress_.clear();
  Progress& progress = progress_[volume.mark];
  if (progress.ticket != 0 && progress.phase == phase) return progress;
  // Tickets start from the wall-clock time, so that they differ from the tickets of earlier
  // leaders.
  tickets_ = std::max(
      tickets_ + 1, static_cast<std::uint64_t>(std::max<std::int64_t>(host_.wall_time(now).ns, 0)));
  return progress = {.ticket = tickets_, .phase = phase, .since = now, .began = now};
}

void DataMover::send(const DataVolume& volume, const Progress& progress, DataOrder order) {
  order.ticket = progress.ticket;
  order.mark = volume.mark;
  order.principal = principal_;
  if (volume.agent.valid()) host_.send(volume.agent, order);
}

void DataMover::place_copy(Step& step, DataOffers& data, OfferPool& offers) const {
  Service& service = step.service;
  const DataVolume source = step.volume();
  const bool moves = step.transfer.kind == DataTransfer::Kind::Move;
  TaskSpec task = source.index == 0 ? with_sharers(step.state, service, service.target.task)
                                    : service.target.task;
  // No instance moves together with this volume, so the agent needs free capacity only for the
  // disk.
  if (!moves || source.index >= service.terms.instances) {
    task.resources.clear();
    task.ports.clear();
    task.sidecars.clear();
    task.before.clear();
  }
  offers.set_offer_filter([&](const Offer& offer) {
    return (offer.agent != source.agent) == moves &&
           (step.transfer.to.empty() || offer.info->hostname.view() == step.transfer.to);
  });
  // Take the source volume out of the list while the copy is placed, so that the place which it
  // leaves does not count for `spread`.
  const auto place =
      service.volumes.erase(service.volumes.begin() + (&step.volume() - service.volumes.data()));
  std::swap(service.unfit_reasons, step.progress.unfit_reasons);
  std::swap(service.obstacle, step.progress.wait_reason);
  std::vector<OfferPool::Placed> placed;
  for (const std::uint32_t size : sizes_of_copy(std::max(task.data.megabytes, source.megabytes),
                                                step.transfer.archive.megabytes)) {
    task.data.megabytes = size;
    placed = offers.place(service, task, 1, 0, step.now);
    if (!placed.empty()) break;
  }
  std::swap(service.unfit_reasons, step.progress.unfit_reasons);
  std::swap(service.obstacle, step.progress.wait_reason);
  service.volumes.insert(place, source);
  offers.set_offer_filter(nullptr);
  step.progress.limit.clear();
  if (placed.empty()) {
    const std::vector<QuotaLimit>* const quotas = host_.quota_limits();
    if (quotas == nullptr) return;
    Quantities needs = resources_of(task).scalars();
    needs.add(KnownName::Disk, Quantity::whole(task.data.megabytes));
    if (const auto limit = find_exceeded_limit(needs, task.role, *quotas, host_.owner()))
      step.progress.limit = limit->what;
    return;
  }
  const std::string number = kCopyMark + std::to_string(++step.state.launches);
  service.copies.push_back(data.begin_volume(service, task, source.index, number, placed.front(),
                                             offers, step.now, step.wall));
  step.transfer.copy = service.copies.back().mark;
  step.progress.since = step.now;
}

void DataMover::prepare(Step& step, DataOffers& data, OfferPool& offers) {
  const bool fills = step.transfer.fills_copy();
  if (fills && step.transfer.copy.empty()) place_copy(step, data, offers);
  const Progress& progress = step.progress;
  DataVolume& volume = step.volume();
  const DataVolume* const copy = step.copy();
  step.report_wait(progress.limit.empty()
                       ? "prepares the copy of " + step.name()
                       : "has no capacity for a copy of " + step.name() + ": " + progress.limit);
  if (step.orders_due) send(volume, progress, {});
  const ImportedPart& part = step.transfer.archive.part;
  if (step.orders_due && copy != nullptr) send(*copy, progress, {.part = part});
  if (!step.transfer.failure.empty()) return step.drop(std::string(step.transfer.failure));
  if (copy != nullptr && !copy->refusal.empty())
    return step.drop(copy->hostname + ": " + copy->refusal);
  const auto lack = [](const DataVolume& one, const std::optional<DataAnswer>& answer) {
    if (!answer)
      return one.hostname + " does not answer; its agent is unavailable or runs an earlier release";
    return answer->found ? "" : one.hostname + ": " + answer->failure;
  };
  std::string why = lack(volume, progress.source);
  if (why.empty() && copy != nullptr && !progress.copy && !part.empty())
    why = "the agent on " + copy->hostname + " can import only a whole volume; upgrade it first";
  if (why.empty() && copy != nullptr) why = lack(*copy, progress.copy);
  if (why.empty() && copy == nullptr && fills) {
    const bool is_named =
        !step.transfer.to.empty() || step.transfer.kind != DataTransfer::Kind::Move;
    why = "no capacity for a copy: " + (!progress.limit.empty()         ? progress.limit
                                        : !progress.wait_reason.empty() ? progress.wait_reason
                                        : is_named ? "there is no offer from the agent"
                                                   : "there is no offer from another agent");
  }
  if (!why.empty()) {
    if (step.has_timed_out(kPreparationTimeout)) step.drop(why);
    return;
  }
  // An agent can offer more disk than its file system has free, so check the free space that it has
  // reported.
  if (const std::uint32_t needed = step.transfer.archive.megabytes;
      copy != nullptr && progress.copy->bytes != 0 && progress.copy->bytes >> 20U < needed) {
    return step.drop("the import needs " + std::to_string(needed) + " MB, but the file system on " +
                     copy->hostname + " has only " + std::to_string(progress.copy->bytes >> 20U) +
                     " MB free");
  }
  // Wait for a running job that uses the volume. The job is not interrupted, and the service keeps
  // running until the job has ended.
  const Instance* const run = user_of(step.state, step.service, volume.index, true);
  if (run != nullptr && step.transfer.kind != DataTransfer::Kind::LiveExport) {
    step.report_wait("copies " + step.name() + " after " + run->task.str() + " has ended");
    return;
  }
  volume.unused = false;
  for (Instance& one : step.service.instances) one.first_on_volume = false;
  step.transfer.phase = TransferPhase::Copying;
}

// Advances the export of an old copy. Nothing writes to an old copy, so it need not be sealed, and
// the instance and the agent of the current volume are not involved.
void DataMover::export_old_copy(Step& step) {
  const DataVolume* const old = old_copy_with(step.service, step.transfer.archive.old_copy);
  const std::optional<DataAnswer>& answer = step.progress.copy;
  const auto end = [&](const std::string& failure) {
    end_transfer(step.service, step.transfer.index, failure, false, step.wall);
  };
  if (step.transfer.phase == TransferPhase::Releasing || !step.transfer.failure.empty())
    return end(std::string(step.transfer.failure));
  if (old == nullptr) return end("the old copy no longer exists");
  if (answer && !answer->found) return end(old->hostname + ": " + answer->failure);
  if (step.transfer.phase == TransferPhase::Copying) return serve_export(step, *old);
  step.report_wait("prepares the export of an old copy");
  if (step.orders_due) send(*old, step.progress, {});
  if (!answer) {
    if (step.has_timed_out(kPreparationTimeout)) end(old->hostname + " does not answer");
  } else if (answer->guard.phase == GuardPhase::Incomplete) {
    end(old->id + " was left by a failed copy and is incomplete");
  } else {
    step.transfer.phase = TransferPhase::Copying;
  }
}

void DataMover::copy(Step& step) {
  const DataVolume& volume = step.volume();
  Progress& progress = step.progress;
  if (step.transfer.kind == DataTransfer::Kind::LiveExport) return serve_export(step, volume);
  if (const Instance* const user = user_of(step.state, step.service, volume.index, false)) {
    step.report_wait("stops " + user->task.str() + " to copy " + step.name());
    progress.since = step.now;
    if (step.transfer.kind != DataTransfer::Kind::Move && step.now - progress.began >= kStopTimeout)
      step.abandon(user->task.str() + " has not stopped");
    progress.next_orders = {INT64_MIN};
    return;
  }
  const DataVolume* const copy = step.copy();
  if (step.transfer.fills_copy() && copy == nullptr)
    return step.abandon("the new copy no longer exists");
  const std::optional<DataAnswer> source = progress.source;
  if (step.orders_due) {
    send(volume, progress,
         {.kind = OrderKind::Seal,
          .successor = step.transfer.copy,
          .hostname = copy == nullptr ? "" : copy->hostname});
  }
  if (source && !source->found) return step.abandon(volume.hostname + ": " + source->failure);
  if (source && source->guard.phase == GuardPhase::Sealed && !source->in_use)
    return copy == nullptr ? serve_export(step, volume) : fill(step, *source);
  step.report_wait("waits for " + volume.hostname + " to copy " + step.name());
  if (!step.has_timed_out(kSilenceTimeout)) return;
  step.abandon(source ? "a task on " + volume.hostname + " is still using the volume"
                      : volume.hostname + " does not answer");
}

void DataMover::fill(Step& step, const DataAnswer& source) {
  Progress& progress = step.progress;
  const DataVolume& copy = *step.copy();
  const bool moves = step.transfer.kind == DataTransfer::Kind::Move;
  const std::optional<DataAnswer>& answer = progress.copy;
  const bool is_current = answer && answer->found && answer->guard.seal == source.guard.seal;
  step.report_wait(
      (moves ? "copies " + step.name() + " to " + copy.hostname : "imports " + step.name()) +
      copied_text(answer));
  if (is_current && answer->guard.phase == GuardPhase::Complete) {
    // Retiring the source cannot be undone, so do it only if the agent of the copy has answered
    // recently.
    const Duration silence = step.now - progress.copy_last_seen;
    if (silence >= kSilenceTimeout) return step.abandon(copy.hostname + " does not answer");
    if (step.orders_due) send(copy, progress, {});
    if (step.orders_due && silence <= kOrdersPause * 3) {
      send(step.volume(), progress,
           {.kind = OrderKind::Retire, .seal = source.guard.seal, .successor = copy.mark});
    }
    return;
  }
  if (answer && (!answer->found || (is_current && answer->work == DataWork::Failed) ||
                 progress.disconnects > kDisconnectsMax))
    return step.abandon(copy.hostname + ": " + answer->failure);
  if (is_current && answer->work == DataWork::Waiting && step.has_timed_out(kClientTimeout))
    return step.abandon("the client did not send an archive");
  if (step.has_timed_out(kSilenceTimeout)) {
    const bool is_silent = progress.source_answered || progress.disconnects == 0;
    return step.abandon((is_silent ? copy : step.volume()).hostname + " does not answer");
  }
  // After a broken connection, retry only once the source has answered again. While the source is
  // unreachable, each attempt would count as another broken connection.
  const bool is_broken = is_current && answer->work == DataWork::Broken;
  if (!step.orders_due || (!std::exchange(progress.source_answered, false) && is_broken)) return;
  send(copy, progress,
       {.kind = moves ? OrderKind::Fetch : OrderKind::Receive,
        .seal = source.guard.seal,
        .key = moves ? source.secret : step.transfer.key,
        .source = source.address,
        .part = step.transfer.archive.part,
        .replaced = step.transfer.archive.part.folder.empty() ? "" : step.volume().mark});
}

// Advances an export while the client downloads the archive. The answers to the order Send are kept
// in Progress::copy, because an export has no copy.
void DataMover::serve_export(Step& step, const DataVolume& volume) {
  const bool is_live = step.transfer.kind == DataTransfer::Kind::LiveExport;
  const std::optional<DataAnswer>& answer = step.progress.copy;
  const DataWork work = answer ? answer->work : DataWork::None;
  step.report_wait("exports " + step.name() + copied_text(answer));
  if (work == DataWork::Done) return step.abandon("");
  if (work == DataWork::Failed || work == DataWork::Broken) return step.abandon(answer->failure);
  if (step.has_timed_out(work == DataWork::Waiting ? kClientTimeout : kSilenceTimeout)) {
    return step.abandon(work == DataWork::Waiting ? "the client did not request the archive"
                                                  : volume.hostname + " does not answer");
  }
  if (step.orders_due)
    send(volume, step.progress,
         {.kind = OrderKind::Send, .key = step.transfer.key, .live = is_live});
}

void DataMover::release(Step& step) {
  const DataVolume& volume = step.volume();
  const std::optional<DataAnswer>& source = step.progress.source;
  const DataVolume* const copy = step.copy();
  step.report_wait("waits for " + volume.hostname + " to release " + step.name());
  if (step.orders_due) send(volume, step.progress, {.kind = OrderKind::Release});
  if (step.orders_due && copy != nullptr) send(*copy, step.progress, {.kind = OrderKind::Release});
  if (!source || (source->found && source->guard.phase == GuardPhase::Sealed)) return;
  // The copy may be deleted only if the source is open, because only that proves that the copy has
  // never been used.
  const bool is_open = source->found && source->guard.phase == GuardPhase::Open;
  end_transfer(step.service, volume.index, std::string(step.transfer.failure), is_open, step.wall);
}

void DataMover::open(Service& service, DataVolume& volume, Time now) {
  Progress& progress = progress_of(volume, std::nullopt, now);
  const std::string index = std::to_string(volume.index);
  Condition wait{ConditionKind::Volume, "waits for its volume " + index + " on " + volume.hostname +
                                            (volume.refusal.empty() ? "" : ": " + volume.refusal)};
  if (now - progress.began >= kPreparationTimeout) {
    wait.remedy = "bring that agent back or, if it is permanently lost, see `meseta data forget " +
                  service.name + " --index " + index + "`";
  }
  if (!has_condition(service.waits, ConditionKind::Transfer)) note_wait(service, std::move(wait));
  if (now < progress.next_orders) return;
  progress.next_orders = now + kOrdersPause;
  send(volume, progress, {.kind = OrderKind::Open});
}

bool DataMover::advance(State& state, Service& service, DataOffers& data, OfferPool& offers,
                        Time now) {
  const Time wall = host_.wall_time(now);
  latest_ = now;
  bool has_changed = false;
  for (std::size_t i = service.transfers.size(); i-- > 0;) {
    DataTransfer& transfer = service.transfers[i];
    const DataVolume* const volume = volume_of(service, transfer.index);
    if (volume == nullptr || volume->phase != DataVolume::Phase::Ready) {
      end_transfer(service, transfer.index, "the volume no longer exists", false, wall);
      has_changed = true;
      continue;
    }
    const std::string mark = volume->mark;
    const TransferPhase phase = transfer.phase;
    const std::size_t count = service.transfers.size();
    Progress& progress = progress_of(*volume, phase, now);
    Step step{state, service, transfer, progress, now, wall, now >= progress.next_orders};
    if (step.orders_due) progress.next_orders = now + kOrdersPause;
    if (!transfer.archive.old_copy.empty()) {
      export_old_copy(step);
    } else if (phase == TransferPhase::Preparing) {
      prepare(step, data, offers);
    } else if (phase == TransferPhase::Copying) {
      copy(step);
    } else {
      release(step);
    }
    if (service.transfers.size() == count && transfer.phase == phase) continue;
    progress_.erase(mark);
    has_changed = true;
  }
  for (DataVolume& volume : service.volumes) {
    if (volume.closed) open(service, volume, now);
  }
  if (has_transfers(service)) service.due = std::min(service.due, now + kOrdersPause);
  return has_changed;
}

void DataMover::query_volume(const DataVolume& volume, Time now) {
  latest_ = now;
  progress_.erase(volume.mark);
  send(volume, progress_of(volume, std::nullopt, now), {});
}

// Handles an answer about a volume that has no transfer. Either the volume is waiting to be opened,
// or a launch on it has failed.
void DataMover::on_volume_answer(Service& service, DataVolume& volume, const DataAnswer& answer,
                                 Time now) {
  if (!answer.found) {
    if (volume.closed) volume.refusal = answer.failure;
    return;
  }
  const GuardPhase phase = answer.guard.phase;
  if (phase == GuardPhase::Sealed)
    send(volume, progress_of(volume, std::nullopt, now), {.kind = OrderKind::Release});
  if (phase >= GuardPhase::Incomplete && volume.closed) return;
  progress_.erase(volume.mark);
  service.asked = false;
  if (phase < GuardPhase::Incomplete) {
    if (std::exchange(volume.closed, false)) volume.refusal.clear();
    return;
  }
  // This volume is really an unfinished copy. A state that had lost its volume records mistook it
  // for an instance's volume, so move it to the copies.
  service.copies.push_back(volume);
  service.volumes.erase(service.volumes.begin() + (&volume - service.volumes.data()));
}

Service* DataMover::on_answer(State& state, const DataAnswer& answer) {
  const Time now = latest_;
  const auto is_it = [&](const DataVolume& one) { return one.mark == answer.mark; };
  const auto service = std::ranges::find_if(state.services, [&](const Service& one) {
    return std::ranges::any_of(one.volumes, is_it) || std::ranges::any_of(one.copies, is_it);
  });
  if (service == state.services.end() || state.held) return nullptr;
  DataVolume* const copy = copy_with(*service, answer.mark);
  DataVolume* const volume = copy != nullptr ? volume_of(*service, copy->index)
                                             : &*std::ranges::find_if(service->volumes, is_it);
  if (volume == nullptr || volume->phase != DataVolume::Phase::Ready) return nullptr;
  if (copy == nullptr && answer.found && answer.guard.phase == GuardPhase::Retired) {
    const std::string from = volume->hostname;
    progress_.erase(volume->mark);
    DataVolume& next = replace_volume(*service, volume->index, answer.guard.successor);
    next.closed = true;
    next.hostname = answer.guard.hostname;
    const std::string name = "volume " + std::to_string(next.index);
    note_event(*service, {.kind = "data",
                          .text = from == next.hostname
                                      ? name + " was replaced by a copy on " + from
                                      : name + " moved from " + from + " to " + next.hostname,
                          .at = host_.wall_time(now)});
    return &*service;
  }
  const auto found = progress_.find(volume->mark);
  if (found == progress_.end() || found->second.ticket != answer.ticket) return nullptr;
  Progress& progress = found->second;
  if (!progress.phase) {
    if (copy == nullptr && transfer_of(*service, volume->index) == nullptr)
      on_volume_answer(*service, *volume, answer, now);
    return &*service;
  }
  const bool is_of_work = copy != nullptr || (answer.work != DataWork::None &&
                                              progress.phase == TransferPhase::Copying);
  std::optional<DataAnswer>& known = is_of_work ? progress.copy : progress.source;
  if (!reports_same_state(known, answer)) {
    progress.next_orders = {INT64_MIN};
    if (progress.phase != TransferPhase::Preparing) progress.since = now;
  }
  if (answer.work == DataWork::Running) progress.since = now;
  if (answer.work == DataWork::Broken)
    progress.next_orders = now + kOrdersPause * ++progress.disconnects;
  if (copy != nullptr) progress.copy_last_seen = now;
  if (copy != nullptr && answer.found && copy->phase == DataVolume::Phase::Creating) {
    copy->phase = DataVolume::Phase::Ready;
    copy->confirmed = true;
  }
  progress.source_answered = progress.source_answered || !is_of_work;
  known = answer;
  return &*service;
}

}  // namespace meseta::services
