#include "harness/faults/external_faults.hpp"

#include <set>
#include <string>
#include <utility>

#include "engine/base/try.hpp"
#include "harness/faults/fault_tracker.hpp"
#include "harness/faults/faulty_connections.hpp"
#include "harness/world/live_world.hpp"
#include "model/scenario/fault_kinds.hpp"

namespace meseta::harness {

class ExternalFaults::Parts {
 public:
  Parts(LiveWorld& world, FrameworkObserver* framework_observer)
      : world_(world),
        framework_observer_(framework_observer == nullptr ? null_observer_ : *framework_observer),
        book_(world, {.armed = [this] { inject_armed(); },
                      .healed = [this](const Entry& entry) { on_healed(entry); }}),
        connections_({.world = world,
                      .framework_observer = framework_observer_,
                      .book = book_,
                      .before_call = [this](FaultTrigger::On on) { begin_at(on); },
                      .after_count = [this] { inject_armed(); }}) {
    for (const ExternalFault& fault : world.scenario().external.faults) book_.add(fault);
  }

 private:
  friend class ExternalFaults;
  using Entry = FaultTracker::Entry;
  using What = ExternalFault::Kind;

  static constexpr Duration kLeaderPoll = seconds(1);

  // Starts the scenario's clock at the first ACCEPT, because a fault before the first launch tests
  // little. A SUBSCRIBE starts the clock only if it triggers a fault.
  void begin_at(FaultTrigger::On call) {
    using On = FaultTrigger::On;
    if (call == On::Accept || (call == On::Subscribe && book_.awaits_next(call))) begin();
  }

  void begin() {
    if (book_.is_open()) return;
    book_.open();
    world_.begin();
    start_time_triggers();
  }

  void start_time_triggers() {
    book_.count(FaultTrigger::On::Time, {});
    inject_armed();
  }

  void inject_armed() {
    for (auto& [number, entry] : book_.entries()) {
      if (entry.stage == Stage::Armed) try_to_inject(entry);
    }
  }

  void try_to_inject(Entry& entry) {
    switch (entry.fault.kind) {
      case What::OfCluster:
        return inject(entry, entry.fault.cluster);
      case What::BreakStream:
        if (connections_.break_streams()) book_.mark_injected(entry, false);
        return;
      case What::SilenceStream:
        if (connections_.silence_streams(entry)) book_.mark_injected(entry, true);
        return;
      case What::NewLeader:
        return replace_leader(entry);
      case What::Redirect:
        return redirect(entry);
      case What::KillFramework:
        return kill(entry);
      // These kinds occur when a matching message passes through FaultyConnections.
      case What::LoseCall:
      case What::LoseAnswer:
      case What::RepeatUpdate:
      case What::RescindOffer:
      case What::RefuseLaunch:
        return;
    }
  }

  // Returns true if there is a leader. Otherwise schedules a later attempt for the armed faults.
  bool has_leader() {
    if (world_.leader().master) return true;
    if (std::exchange(awaits_leader_, true)) return false;
    world_.after(kLeaderPoll, [this] {
      awaits_leader_ = false;
      inject_armed();
    });
    return false;
  }

  void inject(Entry& entry, FaultSpec spec) {
    if (spec.master == FaultSpec::kLeader && !has_leader()) return;
    if (entry.fault.targets_framework_agent) {
      spec.agents = entry.agent.empty() ? connections_.latest_agent() : entry.agent;
      if (spec.agents.empty()) return;
    }
    spec.at = {};
    spec.heal = entry.fault.heal;
    last_injection_ = world_.inject(spec);
    if (last_injection_)
      return book_.mark_injected(entry, fault_kind(spec.kind).heals != FaultKind::Heals::AtOnce);
    drop(entry);
  }

  void drop(Entry& entry) {
    entry.stage = Stage::Dropped;
    framework_observer_.on_fault("a fault is skipped: " + last_injection_.error().message, {});
  }

  void replace_leader(Entry& entry) {
    if (entry.fault.heal) {
      return inject(entry, {.kind = FaultSpec::Kind::Crash, .master = FaultSpec::kLeader});
    }
    if (!has_leader()) return;
    framework_observer_.on_fault("the master fails over", {});
    world_.replace_leader();
    book_.mark_injected(entry, false);
  }

  // Moves the leader to another port, so that the old port answers with a redirect. The leader is
  // only replaced if a v0 driver is in use, because v0 has no redirects, or if each master already
  // has its own port.
  void redirect(Entry& entry) {
    if (!hooks_.move_leader || connections_.has_v0_driver()) return replace_leader(entry);
    if (!has_leader()) return;
    last_injection_ = move_leader();
    if (!last_injection_) return drop(entry);
    if (entry.fault.heal) moves_to_undo_.insert(entry.number);
    book_.mark_injected(entry, false);
  }

  Result<void> move_leader() {
    TRY(hooks_.move_leader());
    framework_observer_.on_fault("the leader moves to another port", {});
    world_.replace_leader();
    return {};
  }

  void kill(Entry& entry) {
    if (!hooks_.kill || book_.is_active(What::KillFramework)) return;
    world_.after({}, [this] { hooks_.kill(); });
    book_.mark_injected(entry, true);
    if (!entry.fault.heal) world_.after({}, [this, number = entry.number] { book_.heal(number); });
  }

  void on_healed(const Entry& entry) {
    if (entry.fault.kind == What::SilenceStream) connections_.end_silence(entry);
    if (entry.fault.kind == What::BreakStream)
      framework_observer_.on_fault("the framework can subscribe again", {});
    if (entry.fault.kind == What::KillFramework) world_.after({}, [this] { hooks_.restart(); });
    // Moving the leader back cannot fail, because the first move has opened both ports.
    if (moves_to_undo_.erase(entry.number) > 0) CHECK(move_leader().has_value());
  }

  LiveWorld& world_;
  FrameworkObserver null_observer_;
  FrameworkObserver& framework_observer_;
  Hooks hooks_;
  FaultTracker book_;
  FaultyConnections connections_;
  Result<void>
      last_injection_;  // The result of the latest attempt to inject a fault into the world.
  // The numbers of the redirect faults that have a duration, and so move the leader back when they
  // heal.
  std::set<std::uint64_t> moves_to_undo_;
  bool awaits_leader_ = false;
};

ExternalFaults::ExternalFaults(LiveWorld& world, FrameworkObserver* framework_observer)
    : parts_(std::make_unique<Parts>(world, framework_observer)) {}

ExternalFaults::~ExternalFaults() = default;

ExternalFaults::Hooks& ExternalFaults::hooks() { return parts_->hooks_; }

SchedulerTap& ExternalFaults::tap() { return parts_->connections_; }

void ExternalFaults::begin() { parts_->begin(); }

Result<void> ExternalFaults::add(const ExternalFault& fault) {
  if (fault.kind == ExternalFault::Kind::KillFramework && !parts_->hooks_.kill) {
    return refuse(
        "kill_framework: this works only if `meseta check` started the framework; use `kill -9`");
  }
  if (!parts_->book_.make_room()) {
    return refuse(std::to_string(kFaultsMax) +
                  " faults are pending or active, which is the limit; see `meseta fault heal`");
  }
  parts_->book_.add(fault);
  parts_->last_injection_ = {};
  if (parts_->book_.is_open()) parts_->start_time_triggers();
  return parts_->last_injection_;
}

void ExternalFaults::heal() {
  parts_->book_.heal_all();
  parts_->connections_.stop_dropping_answers();
  parts_->world_.heal_all();
}

void ExternalFaults::end_streams() { parts_->connections_.end_streams(); }

std::vector<std::uint32_t> ExternalFaults::injected() const {
  std::vector<std::uint32_t> places;
  for (const auto& [number, entry] : parts_->book_.entries()) {
    if (number >= parts_->world_.scenario().external.faults.size()) break;
    if (entry.stage == Stage::Active || entry.stage == Stage::Ended) {
      places.push_back(static_cast<std::uint32_t>(number));
    }
  }
  return places;
}

std::uint32_t ExternalFaults::waiting() const {
  std::uint32_t count = 0;
  for (const auto& [number, entry] : parts_->book_.entries()) {
    if (entry.stage == Stage::Waiting || entry.stage == Stage::Armed) ++count;
  }
  return count;
}

std::uint32_t ExternalFaults::pending() const {
  std::uint32_t count = parts_->connections_.unnoticed_silences();
  for (const auto& [number, entry] : parts_->book_.entries()) {
    if (entry.stage == Stage::Due || (entry.stage == Stage::Active && entry.fault.heal)) ++count;
  }
  return count;
}

std::vector<ExternalFaults::Listed> ExternalFaults::list() const {
  std::vector<Listed> all;
  for (const auto& [number, entry] : parts_->book_.entries()) {
    all.push_back({entry.fault, entry.stage});
  }
  return all;
}

}  // namespace meseta::harness
