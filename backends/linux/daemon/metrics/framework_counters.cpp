#include "backends/linux/daemon/metrics/framework_counters.hpp"

namespace meseta {

void FrameworkCounters::count(const Event& event, std::span<const Want> wants) {
  if (event.body.is<Elected>()) {
    sessions_.clear();
    counts_.clear();
    removed_.clear();
    for (const Record& record : event.as<Elected>().records) count_record(record);
  }
  if (event.body.is<SessionClosed>()) sessions_.erase(event.as<SessionClosed>().session);
  count_message(event.session, event.body);
  for (const Want& want : wants) {
    if (want.body.is<Subscribed>()) {
      // Count the first Subscribe call of a session here, because only the answer shows which
      // framework the session belongs to.
      const FrameworkId framework = want.body.as<Subscribed>().framework;
      if (sessions_.insert(want.session, framework).second)
        ++counts_[framework].messages[kind_of<Subscribe>];
    }
    if (want.verb == Want::Verb::Send) count_message(want.session, want.body);
    if (want.verb == Want::Verb::Close) sessions_.erase(want.session);
    if (want.verb == Want::Verb::Persist) count_record(*want.record);
  }
}

void FrameworkCounters::count_record(const Record& record) {
  if (const auto* const admitted = std::get_if<FrameworkAdmitted>(&record)) {
    counts_.insert(admitted->framework, {});
  } else if (const auto* const removed = std::get_if<FrameworkRemoved>(&record)) {
    if (counts_.find(removed->framework) != nullptr) removed_.push_back(removed->framework);
  }
}

void FrameworkCounters::forget_removed(std::size_t kept) {
  for (; removed_.size() > kept; removed_.pop_front()) counts_.erase(removed_.front());
}

void FrameworkCounters::count_message(SessionId session, const Body& message) {
  const FrameworkId* const framework = sessions_.find(session);
  FrameworkCounts* const counts = framework == nullptr ? nullptr : counts_.find(*framework);
  if (counts == nullptr) return;
  // Count a Rescind message once for each of its offers, because the API sends one event for each
  // rescinded offer.
  counts->messages[message.kind()] +=
      message.is<Rescind>() ? message.as<Rescind>().offers.size() : 1;
  if (message.is<Offers>()) counts->offers_sent += message.as<Offers>().offers.size();
  if (message.is<Decline>()) counts->offers_declined += message.as<Decline>().offers.size();
  if (!message.is<Accept>()) return;
  const auto& call = message.as<Accept>();
  (call.operations.empty() ? counts->offers_declined : counts->offers_accepted) +=
      call.offers.size();
  for (const Operation& operation : call.operations)
    ++counts->operations[operation.content.index()];
}

void FrameworkCounters::task_ended(const StatusUpdate& status) {
  if (FrameworkCounts* const counts = counts_.find(status.framework)) {
    ++counts->ends[static_cast<std::size_t>(status.state)];
  }
}

const FrameworkCounts& FrameworkCounters::of(FrameworkId framework) const {
  static constexpr FrameworkCounts kNothing;
  const FrameworkCounts* const counts = counts_.find(framework);
  return counts == nullptr ? kNothing : *counts;
}

}  // namespace meseta
