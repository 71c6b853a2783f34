#include "backends/sim/checkers/offer_checker.hpp"

#include <string>

#include "engine/event/operation_messages.hpp"

namespace meseta {

bool OfferChecker::use_offers(const std::vector<OfferId>& offers, SessionId session,
                              Leader& leader) {
  bool good = !offers.empty();
  for (const OfferId id : offers) {
    const SessionId* const offered = leader.offers.find(id);
    const bool is_good = offered != nullptr && *offered == session;
    if (is_good) leader.offers.erase(id);
    good = good && is_good;
  }
  return good;
}

void OfferChecker::on_accept(const Accept& call, SessionId session, Leader& leader) {
  if (!use_offers(call.offers, session, leader)) return;
  const FrameworkId framework = leader.frameworks[session];
  for_each_task(call.operations, [&](const Ref<TaskInfo>& task) {
    if (task) leader.launched.insert({framework, task->name});
  });
}

void OfferChecker::check_launch(FrameworkId framework, const Text& task, const Leader& leader,
                                NodeId master, Time now) const {
  if (leader.launched.contains({framework, task})) return;
  violated(now, master,
           "offers: the master launched task " + task.str() + " of framework " +
               to_string(framework) + ", but the framework accepted no valid offer for it");
}

EventFilter OfferChecker::watched() const {
  return EventFilter::heard<Elected, Accept, RegisterAgent, Decline>() |
         EventFilter::sent<Subscribed, Offers, Rescind, RunTask, RunTaskGroup>();
}

void OfferChecker::handled(const Handled& what, std::span<const Want> wants, Time now) {
  const Body& body = what.event.body;
  if (body.is<Elected>()) leaders_[what.target] = {};
  const auto found = leaders_.find(what.target);
  if (found == leaders_.end()) return;
  Leader& leader = found->second;
  if (body.is<Accept>()) on_accept(body.as<Accept>(), what.event.session, leader);
  if (body.is<RegisterAgent>()) {
    // An earlier leader has launched these tasks. This leader may send such a task again if the
    // agent loses the task before it starts.
    for (const RegisterAgent::Running& running : body.as<RegisterAgent>().tasks) {
      leader.launched.insert({running.framework, running.task->name});
    }
  }
  if (body.is<Decline>()) use_offers(body.as<Decline>().offers, what.event.session, leader);
  for (const Want& want : wants) {
    if (want.verb != Want::Verb::Send) continue;
    const Body& sent = want.body;
    if (sent.is<Subscribed>()) {
      leader.frameworks[want.session] = sent.as<Subscribed>().framework;
    } else if (sent.is<Offers>()) {
      for (const Offer& offer : sent.as<Offers>().offers) leader.offers[offer.id] = want.session;
    } else if (sent.is<Rescind>()) {
      for (const OfferId id : sent.as<Rescind>().offers) leader.offers.erase(id);
    } else if (sent.is<RunTask>()) {
      const auto& run = sent.as<RunTask>();
      check_launch(run.framework, run.task->name, leader, what.target, now);
    } else if (sent.is<RunTaskGroup>()) {
      const auto& run = sent.as<RunTaskGroup>();
      for (const Ref<TaskInfo>& task : run.tasks) {
        check_launch(run.framework, task->name, leader, what.target, now);
      }
    }
  }
}

}  // namespace meseta
