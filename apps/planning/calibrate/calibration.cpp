#include "planning/calibrate/calibration.hpp"

#include <algorithm>
#include <deque>
#include <memory>
#include <string>
#include <utility>

#include "api/client_task.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/text_form.hpp"
#include "model/components/unwrap.hpp"
#include "planning/calibrate/measured_master.hpp"
#include "planning/calibrate/mock_agent.hpp"
#include "planning/calibrate/mock_framework.hpp"

namespace meseta::planning {

namespace {

constexpr std::size_t kBurstMax = 250;
constexpr std::size_t kGuestsMax = 50;
// The number of bursts in which a round accepts or declines offers. Each offer comes from a
// different agent, so the smallest cluster limits the length of a burst.
constexpr std::size_t kBurstsOfOffers = 4;
// The time without messages after which the master may be idle. It is longer than the delay before
// the allocator runs.
constexpr Duration kQuietTime = milliseconds(12);

// Measures one master, using its own cluster of mock agents and mock frameworks.
class Calibration {
 public:
  Calibration(std::unique_ptr<MeasuredMaster> master, const CalibrationOptions& options,
              CostSamples& samples)
      : master_(std::move(master)),
        samples_(samples),
        burst_(
            std::min(kBurstMax, options.sizes.front() / kBurstsOfOffers / kManyItems * kManyItems)),
        wires_(master_->port(), options.interrupted) {}

  Result<void> assemble(std::uint32_t agents) {
    finish([&] { return host_.subscribed(); });
    grow(agents);
    return outcome();
  }

  // Runs one round of all steps. The round's samples are kept only if `counts` is true.
  Result<void> run_round(bool counts) {
    is_measuring_ = counts;
    finish({});
    for (const auto part :
         {&Calibration::get_offers, &Calibration::subscribe_guests, &Calibration::answer_offers,
          &Calibration::serve_guests, &Calibration::request, &Calibration::start_tasks,
          &Calibration::reconcile, &Calibration::reregister, &Calibration::end_tasks}) {
      if (!wires_.error()) (this->*part)();
    }
    return outcome();
  }

 private:
  [[nodiscard]] Result<void> outcome() const {
    if (wires_.error()) return std::unexpected(*wires_.error());
    return {};
  }

  // Waits until the master has processed all messages that were sent to it, and is idle.
  void wait_until_idle() {
    Duration before{-1};
    while (!wires_.error()) {
      const bool sleeps = master_->is_sleeping();
      const Duration now = master_->cpu_time();
      if (std::exchange(before, now) == now && sleeps) return;
      while (wires_.serve(kQuietTime)) {
      }
    }
  }

  // Waits until all calls are answered, `done` (if set) returns true, and the master is idle.
  void finish(const std::function<bool()>& done) {
    const auto answered = [](const MockFramework& one) { return one.answered(); };
    wires_.serve_until("the effect of its calls", [&] {
      return host_.answered() && std::all_of(guests_.begin(), guests_.end(), answered) &&
             (!done || done());
    });
    wait_until_idle();
    cpu_time_at_idle_ = master_->cpu_time();
  }

  // Waits like finish(), and then records a sample for `step`: the processor time that the master
  // has spent since it was last idle, divided by `messages`.
  void measure(CostStep step, std::size_t messages, const std::function<bool()>& done = {}) {
    const Duration before = cpu_time_at_idle_;
    finish(done);
    if (!is_measuring_) return;
    samples_[step][static_cast<std::uint32_t>(agents_.size())].push_back(
        static_cast<double>((cpu_time_at_idle_ - before).ns) / static_cast<double>(messages));
  }

  // Returns a predicate that becomes true once `counter` has grown by `more` from its present
  // value.
  static std::function<bool()> until_grown(const std::size_t& counter, std::size_t more) {
    return [&counter, goal = counter + more] { return counter >= goal; };
  }

  std::function<bool()> until_updates(std::size_t count) {
    host_.updates().clear();
    return [this, count] { return host_.updates().size() >= count; };
  }

  void grow(std::size_t size) {
    while (agents_.size() < size && !wires_.error()) {
      const std::size_t more = std::min(kBurstMax, size - agents_.size());
      for (std::size_t i = 0; i < more; ++i) {
        agents_.emplace_back(wires_, bodies_, arrivals_, static_cast<std::uint32_t>(agents_.size()))
            .connect();
      }
      finish(until_grown(arrivals_.registrations, more));
    }
  }

  void get_offers() {
    host_.call(Revive{});
    measure(CostStep::OfferOfAll, agents_.size(),
            [&] { return host_.offers().size() >= agents_.size(); });
    host_.call(Revive{});
    measure(CostStep::ReviveAlone, 1);
    for (std::size_t i = 0; i < burst_; ++i) host_.call(Revive{});
    measure(CostStep::Revive, burst_);
    for (std::size_t i = 0; i < burst_; ++i) host_.call(Suppress{});
    measure(CostStep::Suppress, burst_);
  }

  [[nodiscard]] RequestOffers demand(std::size_t shapes, std::uint32_t count) const {
    RequestOffers call{{.role = Text(MockFramework::kRole)}};
    for (std::size_t i = 0; i < shapes; ++i) {
      call.demand.shapes.push_back(
          {make_ref(DemandShape{.name = Text("shape-" + std::to_string(i)), .resources = *size_}),
           count});
    }
    return call;
  }

  // Subscribes the guest frameworks. The host framework holds the offers of all agents at this
  // point, so the guests receive no offer before they have declared a demand.
  void subscribe_guests() {
    while (guests_.size() < std::min(burst_, kGuestsMax))
      guests_.emplace_back(wires_, bodies_, MockFramework::Options{});
    measure(CostStep::Subscribe, guests_.size(), [&] {
      return std::all_of(guests_.begin(), guests_.end(),
                         [](const MockFramework& one) { return one.subscribed(); });
    });
    for (MockFramework& guest : guests_) guest.call(demand(1, 0));
    finish({});
  }

  void serve_guests() {
    for (MockFramework& guest : guests_) guest.call(demand(1, 0));
    measure(CostStep::RequestUnserved, guests_.size());
    for (MockFramework& guest : guests_) guest.call(demand(1, 1));
    measure(CostStep::RequestServed, guests_.size(), [&] {
      return std::none_of(guests_.begin(), guests_.end(),
                          [](MockFramework& one) { return one.offers().empty(); });
    });
    for (MockFramework& guest : guests_) guest.call(Teardown{});
    measure(CostStep::Teardown, guests_.size());
    guests_.clear();
    finish({});
  }

  void request() {
    for (std::size_t i = 0; i < burst_; ++i) host_.call(demand(1, 1 + i % 2));
    measure(CostStep::RequestOne, burst_);
    for (std::size_t i = 0; i < burst_; ++i) host_.call(demand(kManyItems, 1 + i % 2));
    measure(CostStep::RequestMany, burst_);
    host_.call(demand(0, 0));
    finish({});
  }

  Offer take_offer() {
    Offer offer = std::move(host_.offers().back());
    host_.offers().pop_back();
    return offer;
  }

  void accept(CostStep step, std::size_t tasks_each) {
    for (std::size_t i = 0; i < burst_; ++i) {
      const Offer offer = take_offer();
      std::vector<Ref<TaskInfo>> tasks;
      while (tasks.size() < tasks_each) {
        const Text name("calibration-task-" + std::to_string(++launched_));
        tasks.push_back(make_ref(TaskInfo{.name = name,
                                          .agent = offer.agent,
                                          .resources = size_,
                                          .role = offer.role,
                                          .payload = payload_}));
      }
      // Watch the last task, because a mock agent reports on its last task first.
      watched_.push_back({tasks.back()->name, offer.agent});
      host_.call(launch_on({offer.id}, std::move(tasks)));
    }
    measure(step, burst_, until_grown(arrivals_.tasks, burst_ * tasks_each));
  }

  void decline(std::size_t calls, std::size_t offers_each) {
    for (std::size_t i = 0; i < calls; ++i) {
      Decline call;
      while (call.offers.size() < offers_each && !host_.offers().empty()) {
        call.offers.push_back(take_offer().id);
      }
      host_.call(std::move(call));
    }
  }

  void answer_offers() {
    accept(CostStep::AcceptOne, 1);
    accept(CostStep::AcceptMany, kManyItems);
    decline(burst_, 1);
    measure(CostStep::DeclineOne, burst_);
    decline(burst_ / kManyItems, kManyItems);
    measure(CostStep::DeclineMany, burst_ / kManyItems);
    while (!host_.offers().empty()) decline(1, kBurstMax);
    finish({});
  }

  // Makes each agent that has tasks send one status update, and makes the host framework
  // acknowledge the updates. Measures both steps.
  void report_last_tasks(TaskState state) {
    std::size_t sent = 0;
    for (MockAgent& agent : agents_) {
      if (agent.tasks() == 0) continue;
      agent.report(state);
      ++sent;
    }
    measure(CostStep::Update, sent, until_updates(sent));
    acknowledge();
    measure(CostStep::Ack, sent, until_grown(arrivals_.acknowledgements, sent));
  }

  void acknowledge() {
    for (const StatusUpdate& update : host_.updates()) {
      host_.call(Ack{.agent = update.agent, .task = update.task, .uuid = update.uuid});
    }
  }

  void start_tasks() { report_last_tasks(TaskState::Running); }

  void reconcile() {
    for (const Reconcile::Claim& task : watched_) host_.call(Reconcile{{task}});
    measure(CostStep::ReconcileOne, watched_.size(), until_updates(watched_.size()));
    for (auto first = watched_.begin(); first != watched_.end(); first += kManyItems) {
      host_.call(Reconcile{{first, first + kManyItems}});
    }
    measure(CostStep::ReconcileMany, watched_.size() / kManyItems, until_updates(watched_.size()));
    const std::size_t all = burst_ * (1 + kManyItems);
    host_.call(Reconcile{});
    measure(CostStep::ReconcileAll, all, until_updates(all));
  }

  void reregister_those_with(std::size_t tasks, CostStep step) {
    std::vector<MockAgent*> chosen;
    for (MockAgent& agent : agents_) {
      if (agent.tasks() == tasks && chosen.size() < burst_) chosen.push_back(&agent);
    }
    for (MockAgent* const agent : chosen) agent->disconnect();
    finish({});
    for (MockAgent* const agent : chosen) agent->connect();
    measure(step, chosen.size(), until_grown(arrivals_.registrations, chosen.size()));
  }

  void reregister() {
    reregister_those_with(0, CostStep::RegisterEmpty);
    reregister_those_with(kManyItems, CostStep::RegisterMany);
  }

  void end_tasks() {
    for (const Reconcile::Claim& task : watched_) {
      host_.call(Kill{.task = task.task, .agent = task.agent});
    }
    measure(CostStep::Kill, watched_.size(), until_grown(arrivals_.kills, watched_.size()));
    watched_.clear();
    report_last_tasks(TaskState::Killed);
    for (MockAgent& agent : agents_) {
      while (agent.tasks() > 0) agent.report(TaskState::Killed);
    }
    const std::size_t rest = burst_ * (kManyItems - 1);
    finish(until_updates(rest));
    acknowledge();
    finish(until_grown(arrivals_.acknowledgements, rest));
  }

  std::unique_ptr<MeasuredMaster> master_;
  CostSamples& samples_;
  const std::size_t burst_;  // The number of messages in a burst, a multiple of kManyItems.
  const Ref<Resources> size_ = make_ref(unwrap(parse_resources("cpus:1;mem:1024")));
  const Text payload_{unwrap(api::describe({.name = "task", .command = "sleep 1000"})).info};
  Bodies bodies_;
  MasterConnections wires_;
  AgentArrivals arrivals_;
  std::deque<MockAgent> agents_;
  // The permanent framework, which is offered whole agents and launches the tasks.
  MockFramework host_{wires_, bodies_, {.suppressed = true}};
  // The temporary frameworks, which subscribe and are torn down in each round.
  std::deque<MockFramework> guests_;
  // One task from each agent that has tasks. These tasks are reconciled and killed.
  std::vector<Reconcile::Claim> watched_;
  std::uint64_t launched_ = 0;
  Duration cpu_time_at_idle_;  // The master's total processor time when it was last idle.
  bool is_measuring_ = false;
};

}  // namespace

Result<CostSamples> measure_costs(const CalibrationOptions& options) {
  CostSamples samples;
  std::deque<Calibration> clusters;
  for (const std::uint32_t size : options.sizes) {
    auto master = MeasuredMaster::start();
    TRY(master);
    const auto assembled =
        clusters.emplace_back(*std::move(master), options, samples).assemble(size);
    TRY(assembled);
  }
  for (std::uint32_t round = 0; round <= options.rounds; ++round) {
    for (Calibration& cluster : clusters) {
      // The first round only warms up tables and caches, so its samples are discarded.
      TRY(cluster.run_round(round > 0));
    }
    if (round > 0) options.round_ended(round);
  }
  return samples;
}

}  // namespace meseta::planning
