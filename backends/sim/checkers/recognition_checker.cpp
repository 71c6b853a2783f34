#include "backends/sim/checkers/recognition_checker.hpp"

#include <string>

#include "engine/master/agents.hpp"
#include "engine/master/maintenance.hpp"

namespace meseta {

namespace {

bool was_decided(const Text& reason) {
  return reason == Text(master::kMachineIsDown) || reason == Text(master::kAgentWasShutDown) ||
         reason == Text(master::kAgentIsGone);
}

}  // namespace

void RecognitionChecker::check_registration(const Handled& what, std::span<const Want> wants,
                                            Time now) const {
  const auto& message = what.event.as<RegisterAgent>();
  const bool foreign = message.cluster.valid() && message.cluster != cluster_;
  for (const Want& want : wants) {
    // Timers are ignored, because with preemption any event can set the timer of the next
    // preemption round.
    if (want.verb == Want::Verb::Arm) continue;
    const bool refuses = want.verb == Want::Verb::Send && want.body.is<AgentRefused>();
    const bool closes = want.verb == Want::Verb::Close && want.session == what.event.session;
    if (foreign ? refuses || closes : !refuses) continue;
    violated(
        now, what.target,
        "recognition: the master " +
            std::string(foreign ? "did something other than refuse an agent of another cluster, "
                                : "refused an agent of its own cluster, ") +
            to_string(message.agent));
    return;
  }
}

void RecognitionChecker::check_task_ends(const Want& want, NodeId master, Time now) const {
  if (want.body.is<ShutdownFramework>()) {
    const FrameworkId framework = want.body.as<ShutdownFramework>().framework;
    if (ledger_.removed().contains(framework)) return;
    violated(now, master,
             "recognition: the master ended the tasks of framework " + to_string(framework) +
                 " on an agent, but the framework was not removed");
  } else if (want.body.is<ShutdownAgent>()) {
    const Text& reason = want.body.as<ShutdownAgent>().reason;
    if (was_decided(reason)) return;
    violated(now, master, "recognition: the master shut an agent down: " + reason.str());
  }
}

void RecognitionChecker::launched(const Run& run, Time now) {
  if (running_.insert({{run.framework, run.task.name}, run.place}).second) return;
  violated(now, run.agent,
           "recognition: task " + run.task.name.str() + " of framework " +
               to_string(run.framework) + " was started twice on a machine");
}

EventFilter RecognitionChecker::watched() const {
  return EventFilter::heard<Elected, RegisterAgent>() |
         EventFilter::sent<ShutdownFramework, ShutdownAgent>();
}

void RecognitionChecker::handled(const Handled& what, std::span<const Want> wants, Time now) {
  const Body& body = what.event.body;
  if (body.is<Elected>()) cluster_ = body.as<Elected>().cluster;
  if (body.is<RegisterAgent>()) check_registration(what, wants, now);
  if (what.target != ledger_.leader()) return;
  for (const Want& want : wants) {
    if (want.verb == Want::Verb::Send) check_task_ends(want, what.target, now);
  }
}

}  // namespace meseta
