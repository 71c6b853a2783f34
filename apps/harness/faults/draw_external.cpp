#include "harness/faults/draw_external.hpp"

#include <algorithm>
#include <initializer_list>
#include <optional>
#include <utility>

#include "backends/sim/faults/draw.hpp"
#include "engine/base/choices.hpp"
#include "model/scenario/external_kinds.hpp"
#include "model/scenario/fault_kinds.hpp"

namespace meseta::harness {

namespace {

class EpisodeDrawer {
 public:
  EpisodeDrawer(const Scenario& scenario, const AllowedFaults& allowed, std::uint64_t seed)
      : scenario_(scenario),
        allowed_(allowed),
        seed_(seed),
        choices_(seed),
        duration_(std::max(scenario.duration.value_or(Duration{}), milliseconds(100))) {}

  std::vector<ExternalFault> draw() {
    const std::vector<Episode> deck = allowed_episodes();
    if (deck.empty()) return {};
    // The first episode rotates with the seed, so that a short range of seeds covers every episode.
    const Episode first = deck[seed_ % deck.size()];
    std::vector<ExternalFault> faults = (this->*first)();
    if (seed_ / deck.size() % kRoundsPerSingle == 0) return faults;
    const auto episodes = one_of<std::uint64_t>({2, 2, 3, 3, 4});
    for (episode_ = 1; episode_ < episodes; ++episode_) {
      ordinal_ = 0;
      const Drawn more = (this->*deck[below(deck.size())])();
      faults.insert(faults.end(), more.begin(), more.end());
    }
    return faults;
  }

 private:
  using On = FaultTrigger::On;
  using ExternalKind = ExternalFault::Kind;
  using ClusterKind = FaultSpec::Kind;
  using Drawn = std::vector<ExternalFault>;
  using Episode = Drawn (EpisodeDrawer::*)();

  static constexpr Site kSite{"external.faults"};
  // A later fault can hide the bug that an episode reveals. So in the first pass of the seeds
  // through the list of episodes, and in every third pass after it, each seed gets only one
  // episode.
  static constexpr std::uint64_t kRoundsPerSingle = 3;

  // Returns the episodes that use only allowed kinds of faults. The episodes that reveal the most
  // bugs are listed several times, so that they are drawn more often.
  std::vector<Episode> allowed_episodes() {
    using D = EpisodeDrawer;
    std::vector<Episode> deck;
    for (const Episode episode : {&D::any_cluster_fault,
                                  &D::lost_launch,
                                  &D::reregister_while_away,
                                  &D::failover,
                                  &D::silence,
                                  &D::repeated_end,
                                  &D::kill,
                                  &D::redirect,
                                  &D::rescind,
                                  &D::lost_answer,
                                  &D::lost_machine,
                                  &D::failure,
                                  &D::lost_call,
                                  &D::lost_kill,
                                  &D::kill,
                                  &D::announced_maintenance,
                                  &D::drain,
                                  &D::machine_down,
                                  &D::failure_while_away,
                                  &D::reboot_while_away,
                                  &D::launch_before_failover,
                                  &D::failover_in_partition,
                                  &D::kill,
                                  &D::reregister_in_silence,
                                  &D::failed_launch,
                                  &D::broken_stream,
                                  &D::long_partition,
                                  &D::repetition,
                                  &D::no_leader,
                                  &D::any_cluster_fault,
                                  &D::lost_revive,
                                  &D::refused_launch}) {
      const Drawn sample = (this->*episode)();
      const auto fits = [this](const ExternalFault& fault) { return allows(fault); };
      if (!sample.empty() && std::all_of(sample.begin(), sample.end(), fits)) {
        deck.push_back(episode);
      }
    }
    ordinal_ = 0;
    return deck;
  }

  [[nodiscard]] bool allows(const ExternalFault& fault) const {
    const auto has = [](const auto& all, auto kind) {
      return std::find(all.begin(), all.end(), kind) != all.end();
    };
    return fault.kind == ExternalKind::OfCluster ? has(allowed_.cluster, fault.cluster.kind)
                                                 : has(allowed_.external, fault.kind);
  }

  std::uint64_t below(std::uint64_t bound) {
    return choices_.below(bound, kSite, episode_, ordinal_++);
  }
  template <class T>
  T one_of(std::initializer_list<T> all) {
    return all.begin()[below(all.size())];
  }
  // Rounds a duration down to whole seconds, or to whole milliseconds below 2 s, because users read
  // these values in shrunk scenarios.
  static Duration rounded(Duration span) {
    return std::max(span - span % (span < seconds(2) ? milliseconds(1) : seconds(1)),
                    milliseconds(1));
  }
  Duration up_to(Duration most) {
    return rounded(choices_.between(most / 4, most, kSite, episode_, ordinal_++));
  }
  // Returns the maximum length of a short fault, which is below any sensible failover timeout.
  [[nodiscard]] Duration short_span_max() const { return std::min(duration_ / 8, seconds(30)); }
  Duration short_span() { return up_to(short_span_max()); }
  Duration beyond_ping_timeout() {
    const PolicySpec& policy = scenario_.policy;
    const Duration noticed = policy.agent_ping_timeout * (policy.max_agent_ping_timeouts + 1);
    return rounded(std::min(noticed + short_span(), duration_ / 4 * 3));
  }

  // Returns a trigger on the Nth occurrence of one of `triggers`. N is small in the first episode,
  // because a small framework makes each call only a few times and must still be hit.
  FaultTrigger at(std::initializer_list<On> triggers) {
    const On on = one_of(triggers);
    const auto most = episode_ == 0 ? one_of({1U, 3U}) : one_of({1U, 2U, 4U, 4U, 8U, 32U});
    // Skip the first subscription. It is part of the program's startup, and a program may
    // legitimately exit if it fails.
    const std::uint64_t first = on == On::Subscribe ? 2 : 1;
    return {.on = on, .number = static_cast<std::uint32_t>(first + below(most)), .delay = {}};
  }
  FaultTrigger while_it_runs() {
    const FaultTrigger trigger = at({On::Update});
    return later(trigger, short_span());
  }
  FaultTrigger at_any_moment() {
    if (below(4) == 0) return while_it_runs();
    return at({On::Accept, On::Accept, On::Update, On::Acknowledge, On::Offers});
  }
  static FaultTrigger later(FaultTrigger trigger, Duration span) {
    trigger.delay = trigger.delay + span;
    return trigger;
  }
  std::optional<Duration> maybe_short_span() {
    return below(3) == 0 ? std::optional(short_span()) : std::nullopt;
  }

  static ExternalFault agent_fault(ClusterKind kind, FaultTrigger trigger,
                                   std::optional<Duration> heal = {}) {
    return {.trigger = trigger,
            .heal = heal,
            .cluster = {.kind = kind, .size = fault_kind(kind).size_max},
            .targets_framework_agent = true};
  }

  Drawn lost_launch() { return {{ExternalKind::LoseCall, at({On::Accept})}}; }
  Drawn lost_call() {
    if (episode_ == 0) return {{ExternalKind::LoseCall, at({On::Acknowledge})}};
    return {{ExternalKind::LoseCall, at({On::Acknowledge, On::Decline, On::Kill, On::Reconcile,
                                         On::Revive, On::Suppress})}};
  }
  Drawn lost_answer() {
    if (episode_ == 0) return {{ExternalKind::LoseAnswer, at({On::Accept})}};
    return {{ExternalKind::LoseAnswer,
             at({On::Accept, On::Acknowledge, On::Kill, On::Reconcile, On::Subscribe})}};
  }
  Drawn broken_stream() {
    return {{ExternalKind::BreakStream, at_any_moment(), maybe_short_span()}};
  }
  Drawn silence() { return {{ExternalKind::SilenceStream, at_any_moment()}}; }
  Drawn repetition() {
    return {{ExternalKind::RepeatUpdate, at({On::Update}), maybe_short_span()}};
  }
  Drawn rescind() { return {{ExternalKind::RescindOffer, at({On::Accept})}}; }
  Drawn refused_launch() { return {{ExternalKind::RefuseLaunch, at({On::Accept})}}; }
  Drawn kill() { return {{ExternalKind::KillFramework, at_any_moment(), maybe_short_span()}}; }
  // The leader changes before the master receives the launch, while the launch travels to the
  // agent, or while the task starts.
  Drawn failover() {
    const FaultTrigger trigger = at({On::Accept, On::Accept, On::Update});
    const Duration delay =
        one_of({Duration{}, Duration{}, milliseconds(1), rounded(short_span() / 20)});
    return {{ExternalKind::NewLeader, later(trigger, delay)}};
  }

  // All masters are down for long enough that several attempts to subscribe fail. This cannot
  // remove the framework, because failover timeouts do not run while there is no leader.
  Drawn no_leader() {
    return {{.trigger = at_any_moment(),
             .heal = rounded(duration_ / 2),
             .cluster = {.kind = ClusterKind::Crash, .master = FaultSpec::kAllMasters}}};
  }
  Drawn redirect() { return {{ExternalKind::Redirect, at_any_moment()}}; }
  Drawn failure() { return {agent_fault(ClusterKind::KillTasks, while_it_runs())}; }
  // A task fails late in the run, when the framework has probably suppressed its offers, and the
  // next REVIVE call is lost.
  Drawn lost_revive() {
    const FaultTrigger trigger = later(at({On::Update}), rounded(duration_ / 4 * 3));
    return {agent_fault(ClusterKind::KillTasks, trigger),
            {ExternalKind::LoseCall, {.on = On::Revive}}};
  }
  Drawn failed_launch() {
    const FaultTrigger trigger = at({On::Accept});
    return {agent_fault(ClusterKind::FailLaunches, trigger, short_span())};
  }
  Drawn maintenance(ClusterKind kind) {
    const FaultTrigger trigger = while_it_runs();
    return {agent_fault(kind, trigger, rounded(short_span_max()))};
  }
  // Maintenance is scheduled for an agent, and then a task on it fails, so that the framework gets
  // an offer that includes the agent's unavailability.
  Drawn announced_maintenance() {
    const FaultTrigger trigger = while_it_runs();
    return {agent_fault(ClusterKind::Maintain, trigger, rounded(duration_ / 2)),
            agent_fault(ClusterKind::KillTasks, later(trigger, short_span()))};
  }
  Drawn drain() { return maintenance(ClusterKind::Drain); }
  Drawn machine_down() { return maintenance(ClusterKind::TakeDown); }

  Drawn long_partition() {
    const FaultTrigger trigger = while_it_runs();
    return {agent_fault(ClusterKind::CutOff, trigger, beyond_ping_timeout())};
  }
  Drawn lost_machine() {
    const FaultTrigger trigger = at_any_moment();
    return {agent_fault(ClusterKind::Lose, trigger, beyond_ping_timeout())};
  }
  Drawn failover_in_partition() {
    const ExternalFault cut = long_partition().front();
    return {cut,
            {ExternalKind::NewLeader, later(cut.trigger, up_to(cut.heal.value_or(duration_)))}};
  }
  // A KILL call is lost. A long partition comes first, because most frameworks call KILL only for a
  // task that returns after they have replaced it.
  Drawn lost_kill() {
    return {long_partition().front(), {ExternalKind::LoseCall, {.on = On::Kill}}};
  }
  // A launch is lost, its agent is cut off, and then the leader changes. The new leader knows
  // nothing about the launch, and does not answer RECONCILE for the task while it waits for the
  // agent.
  Drawn launch_before_failover() {
    const FaultTrigger launch = at({On::Accept});
    return {{ExternalKind::LoseCall, launch},
            agent_fault(ClusterKind::CutOff, launch, rounded(duration_ / 4 * 3)),
            {ExternalKind::NewLeader, later(launch, short_span())}};
  }
  // An unreachable agent reregisters during a fault of the given kind on the stream. The framework
  // misses the update, because the master reports only once that a lost task is running again.
  Drawn reregister_during(ExternalKind kind, std::optional<Duration> heal) {
    const Duration away = beyond_ping_timeout();
    // The partition begins late. Otherwise the agent would resend an update that is still
    // unacknowledged, and the framework would learn the task's state from that update.
    const Duration delay = rounded(std::min(duration_ / 3, duration_ - away - short_span_max()));
    const FaultTrigger cut = later(at({On::Update}), delay);
    return {agent_fault(ClusterKind::CutOff, cut, away), {kind, later(cut, away), heal}};
  }
  Drawn reregister_while_away() {
    return reregister_during(ExternalKind::BreakStream, rounded(short_span_max()));
  }
  Drawn reregister_in_silence() {
    return reregister_during(ExternalKind::SilenceStream, std::nullopt);
  }
  Drawn during(ExternalKind kind, ClusterKind end) {
    const FaultTrigger trigger = while_it_runs();
    return {{kind, trigger, short_span()}, agent_fault(end, trigger)};
  }
  Drawn repeated_end() { return during(ExternalKind::RepeatUpdate, ClusterKind::KillTasks); }
  Drawn failure_while_away() { return during(ExternalKind::BreakStream, ClusterKind::KillTasks); }
  Drawn reboot_while_away() { return during(ExternalKind::BreakStream, ClusterKind::Reboot); }

  Drawn any_cluster_fault() {
    const std::vector<FaultSpec> all =
        draw_faults(scenario_, allowed_.cluster, {}, duration_, below(UINT32_MAX));
    if (all.empty()) return {};
    FaultSpec spec = all[below(all.size())];
    const FaultKind& kind = fault_kind(spec.kind);
    ExternalFault fault = agent_fault(spec.kind, at_any_moment());
    if (std::exchange(spec.heal, std::nullopt)) fault.heal = short_span();
    // A framework has only a few tasks, so a fault keeps the maximum size that agent_fault() gave
    // it, which makes a hit likely. But a size that is a delay must be short enough to end within
    // the trial.
    if (kind.unit == FaultKind::Unit::Time) {
      fault.cluster.size = std::clamp(short_span().ns, kind.size_min, kind.size_max);
    }
    if (kind.hits(FaultKind::Agents)) return {fault};
    spec.at = {};
    fault.cluster = spec;
    fault.targets_framework_agent = false;
    return {fault};
  }

  const Scenario& scenario_;
  const AllowedFaults& allowed_;
  std::uint64_t seed_;
  Choices choices_;
  Duration duration_;
  std::uint64_t episode_ = 0;
  std::uint64_t ordinal_ = 0;
};

}  // namespace

AllowedFaults default_external_faults() {
  using Of = FaultSpec::Kind;
  AllowedFaults allowed{.external = {},
                        .cluster = {Of::Lose, Of::Crash, Of::Restart, Of::Reboot, Of::CutOff,
                                    Of::BreakSessions, Of::FailLaunches, Of::SlowLaunches,
                                    Of::KillTasks, Of::Maintain, Of::Drain, Of::TakeDown}};
  for (const ExternalKind& kind : external_kinds()) {
    if (kind.kind != ExternalFault::Kind::KillFramework) allowed.external.push_back(kind.kind);
  }
  return allowed;
}

std::vector<ExternalFault> draw_external_faults(const Scenario& scenario,
                                                const AllowedFaults& allowed, std::uint64_t seed) {
  return EpisodeDrawer(scenario, allowed, seed).draw();
}

}  // namespace meseta::harness
