#include "harness/faults/external_faults.hpp"

#include <set>
#include <string>
#include <utility>

#include "engine/base/try.hpp"
#include "harness/faults/fault_book.hpp"
#include "harness/faults/faulty_connections.hpp"
#include "harness/world/live_world.hpp"
#include "model/scenario/fault_kinds.hpp"

namespace meseta::harness {

class ExternalFaults::Parts {
 public:
  Parts(LiveWorld& world, FrameworkObserver* framework_observer)
      : world_(world),
        framework_observer_(framework_observer == nullptr ? nobody_ : *framework_observer),
        book_(world, {.armed = [this] { strike_armed(); },
                      .healed = [this](const Entry& entry) { healed(entry); }}),
        connections_({.world = world,
                      .framework_observer = framework_observer_,
                      .book = book_,
                      .calling = [this](FaultTrigger::On on) { begin_at(on); },
                      .counted = [this] { strike_armed(); }}) {
    for (const ExternalFault& fault : world.scenario().external.faults) book_.add(fault);
  }

 private:
  friend class ExternalFaults;
  using Entry = FaultBook::Entry;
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
    start_times();
  }

  void start_times() {
    book_.count(FaultTrigger::On::Time, {});
    strike_armed();
  }

  void strike_armed() {
    for (auto& [number, entry] : book_.entries()) {
      if (entry.stage == Stage::Armed) try_to_strike(entry);
    }
  }

  void try_to_strike(Entry& entry) {
    switch (entry.fault.kind) {
      case What::OfCluster:
        return inject(entry, entry.fault.cluster);
      case What::BreakStream:
        if (connections_.break_streams()) book_.strike(entry, false);
        return;
      case What::SilenceStream:
        if (connections_.silence_streams(entry)) book_.strike(entry, true);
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
      strike_armed();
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
    injected_ = world_.inject(spec);
    if (injected_)
      return book_.strike(entry, fault_kind(spec.kind).heals != FaultKind::Heals::AtOnce);
    leave_out(entry);
  }

  void leave_out(Entry& entry) {
    entry.stage = Stage::Dropped;
    framework_observer_.happened("a fault is left out: " + injected_.error().message, {});
  }

  void replace_leader(Entry& entry) {
    if (entry.fault.heal) {
      return inject(entry, {.kind = FaultSpec::Kind::Crash, .master = FaultSpec::kLeader});
    }
    if (!has_leader()) return;
    framework_observer_.happened("the master fails over", {});
    world_.replace_leader();
    book_.strike(entry, false);
  }

  // Moves the leader to another port, so that the old port answers with a redirect. The leader is
  // only replaced if a v0 driver is in use, because v0 has no redirects, or if each master already
  // has its own port.
  void redirect(Entry& entry) {
    if (!hooks_.move_leader || connections_.has_v0_driver()) return replace_leader(entry);
    if (!has_leader()) return;
    injected_ = move_leader();
    if (!injected_) return leave_out(entry);
    if (entry.fault.heal) moves_to_undo_.insert(entry.number);
    book_.strike(entry, false);
  }

  Result<void> move_leader() {
    TRY(hooks_.move_leader());
    framework_observer_.happened("the leader moves to another port", {});
    world_.replace_leader();
    return {};
  }

  void kill(Entry& entry) {
    if (!hooks_.kill || book_.is_active(What::KillFramework)) return;
    world_.after({}, [this] { hooks_.kill(); });
    book_.strike(entry, true);
    if (!entry.fault.heal) world_.after({}, [this, number = entry.number] { book_.heal(number); });
  }

  void healed(const Entry& entry) {
    if (entry.fault.kind == What::SilenceStream) connections_.end_silence(entry);
    if (entry.fault.kind == What::BreakStream)
      framework_observer_.happened("the framework can subscribe again", {});
    if (entry.fault.kind == What::KillFramework) world_.after({}, [this] { hooks_.restart(); });
    // Moving the leader back cannot fail, because the first move has opened both ports.
    if (moves_to_undo_.erase(entry.number) > 0) CHECK(move_leader().has_value());
  }

  LiveWorld& world_;
  FrameworkObserver nobody_;
  FrameworkObserver& framework_observer_;
  Hooks hooks_;
  FaultBook book_;
  FaultyConnections connections_;
  Result<void> injected_;  // The result of the latest attempt to inject a fault into the world.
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
  parts_->injected_ = {};
  if (parts_->book_.is_open()) parts_->start_times();
  return parts_->injected_;
}

void ExternalFaults::heal() {
  parts_->book_.heal_all();
  parts_->connections_.lose_no_more_answers();
  parts_->world_.heal_all();
}

void ExternalFaults::end_streams() { parts_->connections_.end_streams(); }

std::vector<std::uint32_t> ExternalFaults::struck() const {
  std::vector<std::uint32_t> places;
  for (const auto& [number, entry] : parts_->book_.entries()) {
    if (number >= parts_->world_.scenario().external.faults.size()) break;
    if (entry.stage == Stage::Active || entry.stage == Stage::Over) {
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
  std::uint32_t count = parts_->connections_.unnoticed();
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
