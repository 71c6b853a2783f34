#include "harness/faults/faulty_connections.hpp"

#include <algorithm>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

#include "harness/world/live_world.hpp"
#include "model/scenario/external_kinds.hpp"

namespace meseta::harness {

namespace {

// Returns true if the ACCEPT launches no task, which is how v0 drivers decline an offer.
bool only_declines(const Accept& call) {
  return std::all_of(call.operations.begin(), call.operations.end(), [](const Operation& one) {
    const auto* const launch = std::get_if<Operation::Launch>(&one.content);
    return launch != nullptr && launch->tasks.empty();
  });
}

bool holds_offers(const SchedulerTap::Session& session, const Accept& call) {
  const Master& master = session.master();
  const auto is_held = [&](OfferId id) {
    const auto offer = master.offer_table().find(id);
    return offer != kNoSlot &&
           master.offer_table()[offer].framework == master.frameworks().find(session.framework());
  };
  return !call.offers.empty() && std::ranges::all_of(call.offers, is_held);
}

std::optional<FaultTrigger::On> trigger_of(const Body& message) {
  using On = FaultTrigger::On;
  if (message.is<UpdateForward>()) return On::Update;
  if (message.is<Ack>()) return On::Acknowledge;
  if (message.is<Offers>()) return On::Offers;
  if (message.is<Accept>()) return only_declines(message.as<Accept>()) ? On::Decline : On::Accept;
  if (message.is<Decline>()) return On::Decline;
  if (message.is<Subscribe>()) return On::Subscribe;
  if (message.is<Kill>()) return On::Kill;
  if (message.is<Reconcile>()) return On::Reconcile;
  if (message.is<Revive>()) return On::Revive;
  if (message.is<Suppress>()) return On::Suppress;
  return std::nullopt;
}

}  // namespace

bool FaultyConnections::reachable() const {
  return !options_.book.is_active(ExternalFault::Kind::BreakStream);
}

void FaultyConnections::on_opened(Session& session, bool v0) {
  Link& line = links_[session.session()];
  has_v0_driver_ = has_v0_driver_ || v0;
  line.session = &session;
  line.term = options_.world.leader().term;
  line.shown = {.number = ++opened_, .framework = {}, .v0 = v0};
}

void FaultyConnections::on_ended(SessionId session) {
  const auto gone = links_.extract(session);
  if (!gone) return;
  Link& line = gone.mapped();
  line.shown.was_cut_off = line.flow == Flow::Silent || line.flow == Flow::Ending ||
                           options_.world.leader().term != line.term ||
                           options_.world.leader().paused;
  options_.framework_observer.on_disconnect(line.shown);
  const auto shares_fault = [&](const auto& other) {
    return other.second.flow == Flow::Silent && other.second.silenced_by == line.silenced_by;
  };
  if (line.flow == Flow::Silent && std::none_of(links_.begin(), links_.end(), shares_fault)) {
    options_.book.heal(line.silenced_by);
  }
}

void FaultyConnections::on_refused(unsigned status, std::string_view why) {
  options_.framework_observer.on_refusal(status, why);
}

// Reports a call that reached no session to the observer. For a v0 driver, the call counts as lost,
// because the driver never learns that it failed.
void FaultyConnections::report_missed_call(api::SchedulerCall call, bool v0) {
  if (!v0 && !std::holds_alternative<Accept>(call.content)) return;
  std::visit(
      [&]<class Content>(Content& content) {
        if constexpr (!std::is_same_v<Content, api::NoEffect>) {
          options_.framework_observer.on_call(
              {.framework = call.framework, .v0 = v0},
              options_.world.loop().dispatcher().bodies().make(std::move(content)),
              v0 ? FrameworkObserver::Fate::Lost : FrameworkObserver::Fate::Refused);
        }
      },
      call.content);
}

bool FaultyConnections::sends_heartbeats(SessionId session) const {
  return links_.at(session).flow == Flow::Open && !options_.world.leader().paused;
}

void FaultyConnections::note_agent(const Session& session, AgentId agent) {
  const AgentTable& agents = session.master().agents();
  const Slot slot = agent.valid() ? agents.find(agent) : kNoSlot;
  if (slot != kNoSlot && agents[slot].info) latest_agent_ = agents[slot].info->hostname.view();
}

CallOutcome FaultyConnections::on_call(Session& session, const Body& call) {
  Link& line = links_.at(session.session());
  const auto on = trigger_of(call);
  const bool accepts = on == FaultTrigger::On::Accept;
  if (on) options_.before_call(*on);
  if (accepts) {
    for_each_task(call.as<Accept>().operations, [&](const Ref<TaskInfo>& task) {
      if (task) note_agent(session, task->agent);
    });
  }
  if (on) options_.book.count(*on, latest_agent_);
  const bool lost = on && options_.book.hits(ExternalFault::Kind::LoseCall, *on);
  options_.framework_observer.on_call(
      line.shown, call, lost ? FrameworkObserver::Fate::Lost : FrameworkObserver::Fate::Arrives);
  if (!on) return CallOutcome::Arrives;
  const bool is_refused = accepts && !lost && refuse_launch(session, call.as<Accept>());
  const CallOutcome fate = lost || is_refused ? CallOutcome::Lost : fate_of(line, *on);
  if (accepts && fate != CallOutcome::Lost) rescind(session, call.as<Accept>());
  options_.after_count();
  return fate;
}

CallOutcome FaultyConnections::fate_of(Link& line, FaultTrigger::On on) {
  using On = FaultTrigger::On;
  const bool asks = on == On::Reconcile || on == On::Kill;
  if (asks && line.to_lose == Answer::Reconciliation) line.to_lose = Answer::None;
  Answer event = Answer::None;
  if (on == On::Subscribe) {
    event = Answer::Subscription;
  } else if (on == On::Reconcile) {
    event = Answer::Reconciliation;
  } else if (line.shown.v0) {
    // A v0 driver ignores HTTP responses, so the next status update is lost instead.
    if (on != On::Accept && on != On::Kill) return CallOutcome::Arrives;
    event = Answer::NextUpdate;
  }
  if (!options_.book.hits(ExternalFault::Kind::LoseAnswer, on)) return CallOutcome::Arrives;
  options_.framework_observer.on_fault(
      "the answer to its " + std::string(trigger_name(on)) + " is lost", {});
  if (event == Answer::None) return CallOutcome::Unanswered;
  line.to_lose = event;
  return CallOutcome::Arrives;
}

// Applies a RescindOffer fault, if one is due. The offers are returned to the master before it sees
// the ACCEPT, so the master rejects the call in the normal way.
void FaultyConnections::rescind(Session& session, const Accept& call) {
  if (!holds_offers(session, call)) return;
  if (!options_.book.hits(ExternalFault::Kind::RescindOffer, FaultTrigger::On::Accept)) return;
  options_.framework_observer.on_fault("the offer is rescinded before the ACCEPT arrives",
                                       latest_agent_);
  session.deliver(Decline{call.offers, Duration{}});
  session.send(options_.world.loop().dispatcher().bodies().make(Rescind{call.offers}));
}

// The master never sees a refused ACCEPT, and only gets the offers back. So the fault is not
// applied to a call that has operations other than LAUNCH.
bool FaultyConnections::refuse_launch(Session& session, const Accept& call) {
  const auto is_launch = [](const Operation& one) {
    return std::holds_alternative<Operation::Launch>(one.content);
  };
  if (!std::ranges::all_of(call.operations, is_launch) || !holds_offers(session, call))
    return false;
  if (!options_.book.hits(ExternalFault::Kind::RefuseLaunch, FaultTrigger::On::Accept))
    return false;
  options_.framework_observer.on_fault("the master refuses a launch", latest_agent_);
  session.deliver(Decline{call.offers, call.refuse});
  for_each_task(call.operations, [&](const Ref<TaskInfo>& task) {
    if (!task) return;
    session.send(options_.world.loop().dispatcher().bodies().make(
        UpdateForward{{.framework = session.framework(),
                       .agent = task->agent,
                       .task = task->name,
                       .timestamp = options_.world.now(),
                       .state = TaskState::Error,
                       .latest_state = TaskState::Error,
                       .reason = StatusReason::TaskUnauthorized,
                       .message = Text("The refuse_launch fault made the authorizer fail")}}));
  });
  return true;
}

bool FaultyConnections::should_drop(Link& line, const Body& event) {
  if (line.flow == Flow::Silent || line.flow == Flow::Ending) return true;
  switch (line.to_lose) {
    case Answer::None:
      return false;
    case Answer::Reconciliation:
      return event.is<UpdateForward>() &&
             event.as<UpdateForward>().status.reason == StatusReason::Reconciliation;
    case Answer::Subscription:
      if (!event.is<Subscribed>()) return false;
      if (!line.shown.v0) end(line, true);
      if (line.shown.v0) line.flow = Flow::Opening;
      break;
    case Answer::NextUpdate:
      if (!event.is<UpdateForward>()) return false;
      break;
  }
  line.to_lose = Answer::None;
  return true;
}

std::uint32_t FaultyConnections::on_event(Session& session, const Body& event) {
  Link& line = links_.at(session.session());
  line.shown.framework = session.framework();
  const auto on = trigger_of(event);
  // A driver ignores offers and updates until it knows that it is registered, so they count as
  // lost.
  if (should_drop(line, event) || (on && line.flow == Flow::Opening)) {
    options_.framework_observer.on_event(line.shown, event, FrameworkObserver::Fate::Lost);
    return 0;
  }
  options_.framework_observer.on_event(line.shown, event, FrameworkObserver::Fate::Arrives);
  if (event.is<Subscribed>()) {
    line.flow = Flow::Open;
    // Defer the armed faults, so that the first heartbeat is still sent together with SUBSCRIBED.
    options_.world.after({}, options_.after_count);
  }
  if (!on) return 1;
  const bool retried = event.is<UpdateForward>() && event.as<UpdateForward>().status.uuid.valid();
  if (retried) note_agent(session, event.as<UpdateForward>().status.agent);
  options_.book.count(*on, latest_agent_);
  const bool twice = retried && options_.book.hits(ExternalFault::Kind::RepeatUpdate, *on);
  if (twice) {
    options_.framework_observer.on_fault("an update arrives twice", latest_agent_);
    options_.framework_observer.on_event(line.shown, event, FrameworkObserver::Fate::Arrives);
  }
  options_.after_count();
  return twice ? 2 : 1;
}

void FaultyConnections::end(Link& line, bool abruptly) {
  line.flow = Flow::Ending;
  options_.world.after({}, [this, abruptly, session = line.session->session()] {
    const auto found = links_.find(session);
    if (found == links_.end()) return;
    const Link& same = found->second;
    if (!same.shown.v0) return abruptly ? same.session->abort_stream() : same.session->closed();
    const std::uint64_t term = options_.world.leader().term;
    if (std::exchange(ended_term_, term) != term) options_.world.replace_leader();
  });
}

bool FaultyConnections::break_streams() {
  bool hit = false;
  for (auto& [session, line] : links_) {
    if (line.flow != Flow::Open && line.flow != Flow::Silent) continue;
    const bool silent = line.flow == Flow::Silent;
    end(line, true);
    if (silent) options_.book.heal(line.silenced_by);
    hit = true;
  }
  if (hit) options_.framework_observer.on_fault("its stream breaks", {});
  return hit;
}

bool FaultyConnections::silence_streams(const FaultTracker::Entry& fault) {
  bool hit = false;
  for (auto& [session, line] : links_) {
    if (line.flow != Flow::Open) continue;
    line.flow = Flow::Silent;
    line.silenced_by = fault.number;
    line.noticed_at =
        options_.world.now() + options_.world.to_simulated(ExternalFaults::kSilenceNoticed);
    hit = true;
  }
  if (hit)
    options_.framework_observer.on_fault("its stream goes silent: no events, no heartbeats", {});
  return hit;
}

void FaultyConnections::end_silence(const FaultTracker::Entry& fault) {
  for (auto& [session, line] : links_) {
    if (line.flow != Flow::Silent || line.silenced_by != fault.number) continue;
    // A v0 driver gets no heartbeats and cannot detect silence, so its messages simply resume.
    if (line.shown.v0) {
      line.flow = Flow::Open;
      options_.framework_observer.on_fault("messages reach it again", {});
    } else if (fault.fault.heal) {
      end(line, true);
      options_.framework_observer.on_fault("its silent stream breaks", {});
    }
  }
}

void FaultyConnections::end_streams() {
  for (auto& [session, line] : links_) {
    if (line.shown.v0 || line.flow == Flow::Open) end(line, false);
  }
}

void FaultyConnections::stop_dropping_answers() {
  for (auto& [session, line] : links_) line.to_lose = Answer::None;
}

std::uint32_t FaultyConnections::unnoticed_silences() const {
  std::uint32_t count = 0;
  for (const auto& [session, line] : links_) {
    if (line.flow == Flow::Silent && !line.shown.v0 && options_.world.now() < line.noticed_at)
      ++count;
  }
  return count;
}

}  // namespace meseta::harness
