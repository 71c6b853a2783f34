#include "model/workload/policy_runner.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <utility>

#include "engine/base/check.hpp"
#include "model/workload/trace_replay.hpp"

namespace meseta {

class PolicyRunner::OfferRound final : public Round {
 public:
  OfferRound(PolicyRunner& runner, std::span<const Offer> offers)
      : runner_(runner), offers_(offers), launches_(offers.size()) {
    runner_.placer().begin(offers);
  }

  [[nodiscard]] Time now() const override { return runner_.now(); }
  [[nodiscard]] const std::list<WaitingTask>& waiting() const override { return runner_.waiting_; }
  [[nodiscard]] std::size_t offers() const override { return offers_.size(); }
  [[nodiscard]] const Offer& offer(std::size_t index) const override {
    return offers_[checked(index)];
  }
  [[nodiscard]] const Resources& left(std::size_t offer) const override {
    return runner_.placer().left(checked(offer));
  }
  [[nodiscard]] std::uint32_t tasks_on(std::size_t offer) const override {
    const std::uint32_t* const tasks = runner_.tasks_on_.find(offers_[checked(offer)].agent);
    return tasks == nullptr ? 0 : *tasks;
  }
  [[nodiscard]] bool fits(const WaitingTask& task, std::size_t offer) override {
    return runner_.placer().fits(entry(task).demand, checked(offer));
  }
  bool launch(const WaitingTask& task, std::size_t offer) override {
    if (!entry(task).listed || !fits(task, offer)) return false;
    add(task, runner_.placer().place_on(entry(task).demand, checked(offer)));
    return true;
  }
  bool launch(const WaitingTask& task) override {
    if (!entry(task).listed) return false;
    std::optional<Placer::Place> place = runner_.placer().place(entry(task).demand);
    if (!place) return false;
    add(task, *std::move(place));
    return true;
  }

  void answer(Calls& calls) {
    for (const std::uint32_t task : launched_) runner_.unlist(task);
    const Duration refuse = runner_.options().refuse;
    Decline decline{.refuse = refuse};
    for (std::uint32_t i = 0; i < offers_.size(); ++i) {
      if (launches_[i].empty()) {
        decline.offers.push_back(offers_[i].id);
        continue;
      }
      // If the offer reached its maximum number of tasks, waiting tasks may still fit into the
      // remainder, so set no filter.
      const bool more = !runner_.waiting_.empty() && runner_.placer().full(i);
      calls.accept(launch_on({offers_[i].id}, std::move(launches_[i]), more ? Duration{} : refuse));
    }
    if (!decline.offers.empty()) calls.decline(std::move(decline));
  }

 private:
  [[nodiscard]] std::uint32_t checked(std::size_t offer) const {
    CHECK(offer < offers_.size());
    return static_cast<std::uint32_t>(offer);
  }
  Entry& entry(const WaitingTask& task) {
    CHECK(task.number < runner_.entries_.size());
    return runner_.entries_[task.number];
  }
  void add(const WaitingTask& task, Placer::Place place) {
    const AgentId agent = offers_[place.offer].agent;
    entry(task).listed = false;
    launched_.push_back(task.number);
    ++runner_.tasks_on_[agent];
    launches_[place.offer].push_back(
        runner_.launch(task.number, agent, std::move(place.resources)));
  }

  PolicyRunner& runner_;
  std::span<const Offer> offers_;
  std::vector<std::vector<Ref<TaskInfo>>> launches_;  // The tasks to launch in each offer.
  std::vector<std::uint32_t> launched_;
};

PolicyRunner::PolicyRunner(Options options, std::unique_ptr<Load> load,
                           std::unique_ptr<TaskPolicy> policy, AgentClasses& classes,
                           Census& census)
    : LoadFollower(options, std::move(load), classes, census), policy_(std::move(policy)) {
  for (std::uint32_t demand = 0; demand < this->load().demands().size(); ++demand) {
    bool hopeless = !classes.classes().empty();
    for (std::uint32_t of = 0; of < classes.classes().size() && hopeless; ++of) {
      hopeless = placer().verdict(demand, of).has_value();
    }
    never_fits_.push_back(hopeless);
  }
}

void PolicyRunner::offered(std::span<const Offer> offers, Time now, Calls& calls) {
  advance(now);
  revived_ = false;
  OfferRound round(*this, offers);
  if (!waiting_.empty()) policy_->decide(round);
  round.answer(calls);
  explain_new_waits();
  settle(calls);
}

void PolicyRunner::on_submitted(std::uint32_t task, std::uint32_t demand) {
  if (task >= entries_.size()) entries_.resize(std::size_t{task} + 1);
  if (never_fits_[demand]) return;
  WaitingTask fresh{
      .number = task, .name = name(task), .needs = &load().demands()[demand], .since = now()};
  if (const auto* const replay = dynamic_cast<const TraceReplay*>(&load())) {
    fresh.estimate = replay->job(replay->job_of(task)).estimate;
  }
  const TaskScript does = script(task);
  if (!fresh.estimate && does.outcome != TaskScript::Outcome::Hang) fresh.estimate = does.runs;
  const Priority priority = options().tasks.priority_of(*fresh.needs);
  const auto lower = firsts_.upper_bound(priority);
  const auto place =
      waiting_.insert(lower == firsts_.end() ? waiting_.end() : lower->second, std::move(fresh));
  firsts_.try_emplace(priority, place);
  entries_[task] = {.place = place, .demand = demand, .listed = true};
  revive_ = true;
}

void PolicyRunner::on_withdrawn(std::uint32_t task) {
  if (entries_[task].listed) unlist(task);
}

void PolicyRunner::unlist(std::uint32_t task) {
  const auto place = entries_[task].place;
  const auto first = firsts_.find(options().tasks.priority_of(*place->needs));
  if (first->second == place) {
    const auto next = ++first->second;
    if (next == waiting_.end() || options().tasks.priority_of(*next->needs) != first->first) {
      firsts_.erase(first);
    }
  }
  waiting_.erase(place);
  entries_[task].listed = false;
}

void PolicyRunner::on_ended(std::uint32_t task, AgentId agent, TaskState state, Calls&) {
  --tasks_on_[agent];
  policy_->ended(task, state, now());
  preempted(task) ? hand_back_preempted(task) : hand_back(task, state);
}

// Records a reason for each waiting task that has none yet. Such tasks are always the last ones of
// their priority in `waiting_`.
void PolicyRunner::explain_new_waits() {
  for (const auto& [priority, first] : firsts_) explain_waits_before(first);
  explain_waits_before(waiting_.end());
}

void PolicyRunner::explain_waits_before(std::list<WaitingTask>::iterator end) {
  std::map<std::uint32_t, std::shared_ptr<const Why>> of;
  for (auto task = std::make_reverse_iterator(end); task != waiting_.rend(); ++task) {
    Entry& entry = entries_[task->number];
    if (std::exchange(entry.explained, true)) return;
    std::shared_ptr<const Why>& known = of[entry.demand];
    if (!known) {
      std::vector<Seen> seen;
      bool fits = false;
      for (std::uint32_t i = 0; i < placer().offers(); ++i) {
        if (placer().fits(entry.demand, i)) {
          fits = true;
        } else if (!placer().full(i)) {
          seen.push_back({placer().agent(i).agent_class, placer().obstacle(entry.demand, i)});
        }
      }
      Why reasons = why(entry.demand, seen);
      if (fits) reasons.main = Obstacle::HeldBack;
      known = std::make_shared<const Why>(std::move(reasons));
    }
    explain(task->number, known);
  }
}

LoadFollower::Outlook PolicyRunner::act(Calls& calls) {
  // If no offers have arrived since the last revive, there are no filters to clear, so another
  // revive is unnecessary.
  const bool anew = std::exchange(revive_, false) && !revived_;
  want_offers(!waiting_.empty(), anew, calls);
  revived_ = !waiting_.empty() && (revived_ || anew);
  return {.waits = !waiting_.empty()};
}

}  // namespace meseta
