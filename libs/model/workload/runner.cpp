#include "model/workload/runner.hpp"

#include <algorithm>
#include <utility>

#include "engine/base/check.hpp"
#include "engine/demand/copy.hpp"
#include "model/workload/placement_ledger.hpp"

namespace meseta {

Runner::Runner(Options options, std::unique_ptr<Load> load, AgentClasses& classes, Census& census)
    : options_(options),
      load_(std::move(load)),
      classes_(classes),
      census_(census),
      placer_(options.placer, load_->demands(), classes),
      tasks_(load_->tasks_expected()),
      queues_(load_->demands().size()),
      turns_(load_->demands()),
      reasons_(placer_, classes, load_->demands().size()),
      forgets_tasks_(load_->resubmits_only_at_once()) {
  CHECK(queues_.size() <= kDemandsMax);
  const auto known = static_cast<std::uint32_t>(classes_.classes().size());
  for (std::uint32_t demand = 0; demand < queues_.size(); ++demand) {
    bool hopeless = known > 0;
    for (std::uint32_t of = 0; of < known && hopeless; ++of) {
      hopeless = placer_.verdict(demand, of).has_value();
    }
    queues_[demand].never_fits = hopeless;
    queues_[demand].priority = options.tasks.priority_of(demands()[demand]);
  }
  if (options.tasks.preemption) waits_ = &census.wait_book(options.framework);
  if (!options.on_demand.empty() && !queues_.empty()) {
    requests_ = std::make_unique<Requests>(options.on_demand, options.placer.tasks_per_offer_max,
                                           load_->demands());
    if (classes.rules() != nullptr) requests_->set_rules(*classes.rules(), placer_);
  }
  if (classes.pins().any) {
    pinning_ = std::make_unique<Pinning>(options.role, options.placer.tasks_per_offer_max,
                                         load_->demands(), classes.pins());
  }
  census_.busy(options_.framework, !load_->exhausted());
}

void Runner::started(Time now, Calls& calls) {
  if (!begun_) {
    begun_ = true;
    suppressed_ = options_.suppress_when_idle && !requests_ && !pinning_;
    load_->begin(now);
  }
  // A new driver has not suppressed offers, sent a demand or set an alarm, so all three are
  // restored here.
  if (requests_) requests_->outdate();
  if (pinning_) pinning_->outdate();
  if (suppressed_) calls.suppress();
  armed_ = kTimeMax;
  step(now, calls);
}

void Runner::subscribed(FrameworkId framework, Time now, Calls& calls) {
  census_.subscribed(options_.framework, framework);
  if (!options_.polls_every) return;
  next_poll_ = now + *options_.polls_every;
  settle(calls);
}

void Runner::disconnected(Time, Calls& calls) {
  if (requests_) requests_->outdate();
  if (!options_.polls_every && !requests_) return;
  next_poll_ = kTimeMax;
  settle(calls);
}

void Runner::woken(Time now, Calls& calls) {
  armed_ = kTimeMax;
  poll(now, calls);
  step(now, calls);
}

void Runner::poll(Time now, Calls& calls) {
  if (now < next_poll_) return;
  calls.reconcile();
  next_poll_ = next_poll_ + *options_.polls_every;
}

// When the master refuses the framework, it kills the launched tasks without sending status
// updates, so they are counted as lost here.
void Runner::refused(const Text& message, Time now, Calls& calls) {
  refused_ = true;
  census_.removed(options_.framework, message);
  while (first_live_ != kNone) {
    const std::uint32_t task = first_live_;
    drop_live(task);
    report_end(task, TaskState::Lost, now);
  }
  settle(calls);
}

void Runner::step(Time now, Calls& calls) {
  now_ = now;
  load_->advance(now, *this);
  settle(calls);
}

void Runner::settle(Calls& calls) {
  if (refused_) {
    if (armed_ != kTimeMax) calls.sleep();
    armed_ = kTimeMax;
    return census_.busy(options_.framework, false);
  }
  if (pinning_) return settle_pinning(calls);
  const bool exhausted = load_->exhausted();
  Time next = std::min(load_->next(), next_poll_);
  if (requests_ && classes_.rules() != nullptr && waiting_ > 0) {
    next = std::min(next, requests_->update_allowed_agents(now_));
  }
  if (requests_) {
    if (auto demand = requests_->take()) calls.request(*std::move(demand));
  } else if (waiting_ == 0) {
    if (!suppressed_ && (options_.suppress_when_idle || exhausted)) {
      calls.suppress();
      suppressed_ = true;
    }
  } else if (suppressed_ || (revive_ && options_.suppress_when_idle)) {
    calls.revive();
    suppressed_ = false;
  }
  revive_ = false;

  if (next != armed_) {
    armed_ = next;
    next == kTimeMax ? calls.sleep() : calls.wake(next);
  }
  census_.busy(options_.framework, !exhausted || waiting_ > 0 || live_ > 0);
  const bool can_change = !exhausted || live_ > 0 || load_->next() != kTimeMax;
  census_.stuck(options_.framework, waiting_ > 0 && !can_change);
}

void Runner::offered(std::span<const Offer> offers, Time now, Calls& calls) {
  now_ = now;
  load_->advance(now, *this);
  if (pinning_) {
    place_pinned(offers, calls);
  } else {
    requests_ ? place_copies(offers, calls) : place(offers, calls);
  }
  settle(calls);
}

void Runner::place(std::span<const Offer> offers, Calls& calls) {
  std::vector<Accept> accepts;
  accept_of_.assign(offers.size(), kNone);
  if (waiting_ > 0) {
    placer_.begin(offers);
    turns_.begin();
    while (const auto demand = turns_.next(placer_)) {
      auto place = placer_.place(*demand);
      if (!place) continue;
      const Offer& offer = offers[place->offer];
      std::uint32_t& accept = accept_of_[place->offer];
      if (accept == kNone) {
        accept = static_cast<std::uint32_t>(accepts.size());
        accepts.push_back(launch_on({offer.id}, {}));
      }
      launch(queues_[*demand].first, offer, *std::move(place), accepts[accept]);
      turns_.again(*demand);
    }
    reasons_.looked(now_);
  }
  Decline decline{.refuse = options_.refuse};
  decline.offers.reserve(offers.size() - accepts.size());
  for (std::uint32_t i = 0; i < offers.size(); ++i) {
    if (accept_of_[i] == kNone) {
      decline.offers.push_back(offers[i].id);
      continue;
    }
    Accept& accept = accepts[accept_of_[i]];
    // If the offer reached its maximum number of tasks, waiting tasks may still fit into the
    // remainder, so set no filter.
    accept.refuse = waiting_ > 0 && placer_.full(i) ? Duration{} : options_.refuse;
    calls.accept(std::move(accept));
  }
  if (!decline.offers.empty()) calls.decline(std::move(decline));
}

// Launches tasks in offers that were made for the runner's demand. Any remainder of an offer was
// requested for tasks that have stopped waiting. New tasks may need it soon, so no filter is set.
void Runner::place_copies(std::span<const Offer> offers, Calls& calls) {
  Decline decline{.refuse = Duration{}};
  for (const Offer& offer : offers) {
    const std::optional<std::uint32_t> demand = requests_->demand_of(offer);
    Accept accept = launch_on({offer.id}, {}, Duration{});
    Resources left = offer.resources;
    while (demand && queues_[*demand].first != kNone) {
      const Ref<DemandShape>& shape = requests_->shape_of(*demand);
      std::optional<Resources> copy = copy_of(*shape, left, 0);
      if (!copy) break;
      PlacementLedger* const rules = classes_.rules();
      if (rules != nullptr &&
          !rules->allows(placer_.kind(*demand), rules->site(offer.agent, offer.info->hostname))) {
        requests_->vetoed(*demand);
        break;
      }
      left -= *copy;
      // A task that needs no resources is launched without any, although its shape requested a
      // minimal amount.
      const Demand& needs = demands()[*demand];
      const bool as_asked =
          needs.cards == 0 && (needs.resources.empty() || *copy == needs.resources);
      Placer::Place place{0, as_asked ? placer_.resources(*demand) : make_ref(*std::move(copy))};
      launch(queues_[*demand].first, offer, std::move(place), accept);
      requests_->launched(*demand);
    }
    if (!left.empty()) requests_->outdate();
    left == offer.resources ? decline.offers.push_back(offer.id) : calls.accept(std::move(accept));
  }
  if (!decline.offers.empty()) calls.decline(std::move(decline));
  reasons_.looked(now_);
}

void Runner::launch(std::uint32_t task, const Offer& offer, Placer::Place place, Accept& into) {
  Task& launched = tasks_[task];
  // A task that waits for preempted tasks to end sees no offer in the meantime, so `reasons_` does
  // not know that it waited. With preemption, a task therefore also counts as having waited after
  // one second.
  const bool late = waits_ != nullptr && now_ - launched.since > seconds(1);
  if (late || reasons_.failed_since(launched.demand, launched.since)) report_wait(task, true);
  unlink(task);
  launched.phase = Phase::Launched;
  launched.agent = offer.agent.word();
  add_live(task);
  // If this stays unset, the master gives the task the priority of its shape.
  std::optional<Priority> priority;
  if (PlacementLedger* const rules = classes_.rules()) {
    const std::uint32_t kind = placer_.kind(launched.demand);
    rules->add(kind, rules->site(offer.agent, offer.info->hostname));
    if (!rules->rules(kind).preempts) priority = queues_[launched.demand].priority;
  }
  census_.launched(options_.framework, now_ - launched.since);
  std::get<Operation::Launch>(into.operations.front().content)
      .tasks.push_back(options_.tasks.complete({.name = load_->name(task, launched.attempt),
                                                .agent = offer.agent,
                                                .resources = std::move(place.resources),
                                                .kill_grace = options_.kill_grace,
                                                .priority = priority},
                                               demands()[launched.demand],
                                               load_->script(task, launched.attempt)));
  load_->launched(task);
}

void Runner::update(const StatusUpdate& status, Time now, Calls& calls) {
  now_ = now;
  const auto name = load_->parse(status.task);
  if (!name || name->task >= tasks_.size()) return;
  const Task* const known = tasks_.find(name->task);
  const bool live = known != nullptr && name->attempt == known->attempt &&
                    (known->phase == Phase::Launched || known->phase == Phase::Running);
  const bool over = is_terminal(status.state) || is_lost(status.state);
  if (!live) {
    if (!over) calls.kill(status.task, status.agent);
    return;
  }
  Task& task = tasks_[name->task];
  if (over) {
    // If the master did not launch the task, the task still counts in the master's copy of the
    // demand, so the demand must be sent again.
    if (requests_ && task.phase == Phase::Launched) requests_->outdate();
    end(name->task, status);
    return settle(calls);
  }
  if (status.state != TaskState::Running || task.phase == Phase::Running) return;
  task.phase = Phase::Running;
  census_.started(options_.framework, now - task.since);
}

void Runner::prefetch(const Text& task, int step) const {
  if (step == 1) {
    for (std::size_t at = 0; at < sizeof(Runner); at += 64) {
      __builtin_prefetch(reinterpret_cast<const char*>(this) + at);
    }
    return;
  }
  const auto name = load_->parse(task);
  if (name) __builtin_prefetch(tasks_.find(name->task));
}

void Runner::add_live(std::uint32_t task) {
  tasks_[task].previous = kNone;
  tasks_[task].next = first_live_;
  if (first_live_ != kNone) tasks_[first_live_].previous = task;
  first_live_ = task;
  ++live_;
}

void Runner::drop_live(std::uint32_t task) {
  const Task& gone = tasks_[task];
  (gone.previous == kNone ? first_live_ : tasks_[gone.previous].next) = gone.next;
  if (gone.next != kNone) tasks_[gone.next].previous = gone.previous;
  --live_;
  if (PlacementLedger* const rules = classes_.rules()) {
    rules->remove(placer_.kind(gone.demand), rules->site(AgentId::from_word(gone.agent)));
  }
}

void Runner::report_end(std::uint32_t task, TaskState state, Time now) {
  Task& ended = tasks_[task];
  if (ended.phase == Phase::Launched && is_lost(state)) {
    census_.never_started(options_.framework, now - ended.since);
  }
  ended.phase = Phase::Over;
  census_.ended(options_.framework, state);
}

void Runner::end(std::uint32_t task, const StatusUpdate& status) {
  drop_live(task);
  report_end(task, status.state, now_);
  if (waits_ == nullptr || status.reason != StatusReason::ContainerPreempted) {
    load_->ended(task, status.state, now_, *this);
  } else {
    waits_->preempted(task);
    load_->preempted(task, now_, *this);
  }
  if (forgets_tasks_ && tasks_[task].phase == Phase::Over) tasks_.forget(task);
}

// Returns the live tasks, ordered by task number. The work does not depend on the number of tasks
// that have ended.
std::vector<Reconcile::Claim> Runner::claims() const {
  std::vector<std::uint32_t> numbers;
  numbers.reserve(live_);
  for (std::uint32_t task = first_live_; task != kNone; task = tasks_[task].next) {
    numbers.push_back(task);
  }
  std::sort(numbers.begin(), numbers.end());
  std::vector<Reconcile::Claim> live;
  live.reserve(live_);
  for (const std::uint32_t task : numbers) {
    live.push_back(
        {load_->name(task, tasks_[task].attempt), AgentId::from_word(tasks_[task].agent)});
  }
  return live;
}

}  // namespace meseta
