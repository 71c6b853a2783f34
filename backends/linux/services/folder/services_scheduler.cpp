#include "backends/linux/services/folder/services_scheduler.hpp"

#include <unistd.h>

#include <algorithm>
#include <utility>

#include "backends/linux/daemon/election/folder_election.hpp"
#include "backends/linux/io/os/machine.hpp"
#include "backends/linux/services/common/real_host.hpp"
#include "engine/base/try.hpp"
#include "services/report/condition.hpp"
#include "text/re2_matchers.hpp"
#include "text/utc_time.hpp"

namespace meseta {

namespace {

constexpr Duration kRequestPoll = milliseconds(100);
// The policy is woken once in this many polls, because the wall clock can jump at any time.
constexpr std::uint64_t kPollsPerClockCheck = 100;
constexpr Duration kRefusalPause = seconds(5);
// The number of answers to requests that are kept. One poll adds at most half this many.
constexpr std::size_t kAnswersMax = 32;
// If there are more jobs than this, only the ends of their runs are logged.
constexpr std::size_t kLoggedRunsMax = 10;

RemoteFramework::Open at_found_leader(const std::shared_ptr<MasterFinder>& masters,
                                      AbilityPoll& abilities) {
  return [masters, &abilities](const HttpRequest& call,
                               std::size_t) -> Result<MasterStream::Opened> {
    const auto leader = masters->leader(masters->options().timeout);
    if (!leader) return refuse(leader.error().message);
    const HttpClient master = masters->leader_client(*leader);
    auto events = master.subscribe(call);
    if (events) abilities.set_leader(*leader);
    if (events) return MasterStream::Opened{*std::move(events), master};
    masters->put_last(*leader);
    const std::string& why = events.error().message;
    return refuse(why.empty() ? "the master refused the subscription; check --credential" : why);
  };
}

}  // namespace

ServicesScheduler::ServicesScheduler(StateFolder folder, Options options)
    : folder_(std::move(folder)),
      options_(std::move(options)),
      abilities_(reactor_, options_.masters->options().caller,
                 [this](bool only_quotas) {
                   if (!tenure_ || !tenure_->policy->on_cluster_changed(only_quotas)) return;
                   framework_.wake();
                   reactor_.schedule_turn();
                 }),
      framework_(reactor_, at_found_leader(options_.masters, abilities_)) {
  framework_.on_message([this](const MessageToFramework& message) {
    if (tenure_ && RealHost::on_message(message, *tenure_->policy)) framework_.wake();
  });
}

Result<void> ServicesScheduler::run() {
  auto membership = folder_.join();
  TRY(membership);
  membership_ = *std::move(membership);
  auto election = FolderElection::enter(reactor_, log_, folder_.path(),
                                        {.standby = true, .timeout = options_.lease});
  TRY(election);
  election_ = *std::move(election);
  reactor_.after_turns([this] { after_turn(); });
  reactor_.when_signaled([this] { end({}); });
  const std::string address = machine_hostname() + ":" + std::to_string(getpid());
  candidate_ =
      std::make_unique<SchedulerCandidate>(*election_, address, options_.masters, options_.lease);
  TRY(election_->run(address, {.elected = [this] { return lead(); },
                               .deposed = [this] { resign(); },
                               .leader_changed = [](const std::string&) {},
                               .should_defer = [this] { return candidate_->defers(); }}));
  if (!tenure_) log_.write(LogLevel::Info, "scheduler_waits", {{"folder", folder_.path()}});
  reactor_.after({}, [this] { poll(); });
  reactor_.run();
  framework_.stop();
  return result_;
}

void ServicesScheduler::end(Result<void> result) {
  if (result_) result_ = std::move(result);
  reactor_.stop();
}

Result<Election::Tenure> ServicesScheduler::lead() {
  auto stored = folder_.load();
  TRY(stored);
  folder_.clear_cache();
  tenure_ = std::make_unique<Tenure>();
  tenure_->listings = std::make_unique<ListingWriter>(reactor_, [this] {
    framework_.wake();
    reactor_.schedule_turn();
  });
  // Ignore an earlier removal of the framework: a user who starts a scheduler after an operator's
  // teardown wants the services to run.
  tenure_->subscription = services::FrameworkSubscription(
      {.info = services::FrameworkSubscription::real_info(
           options_.name, options_.user, options_.principal, services::kFailoverTimeout),
       .retry_pause = kRefusalPause,
       .earlier_removal_holds = false},
      std::move(stored->framework.id), std::move(stored->framework.roles));
  tenure_->answers = std::move(stored->answers);
  start_policy(std::move(stored->state));
  log_.write(LogLevel::Info, "scheduler_leads",
             {{"folder", folder_.path()}, {"master", options_.masters->display_text()}});
  return Election::Tenure::Lease;
}

void ServicesScheduler::resign() {
  log_.write(LogLevel::Warning, "scheduler_waits", {{"folder", folder_.path()}});
  framework_.stop();
  tenure_.reset();
}

void ServicesScheduler::start_policy(services::State state) {
  framework_.stop();
  tenure_->subscription.note_stopped();
  RealHost::Options host{
      .owner = {.name = options_.name, .principal = options_.principal, .user = options_.user},
      .publication = [this] { return tenure_->listings->publication(); },
      .master_preempts = [this] { return framework_.preemption().enabled; },
      .send = [this](MessageToExecutor message) { framework_.send_message(std::move(message)); },
      .abilities = [this] { return abilities_.abilities(); },
      .quota_limits = [this] { return abilities_.quota_limits(); }};
  tenure_->policy = std::make_unique<services::ServicesPolicy>(
      std::move(state), std::make_shared<RealHost>(std::move(host)),
      std::make_shared<Re2Matchers>());
}

void ServicesScheduler::poll() {
  reactor_.after(kRequestPoll, [this] { poll(); });
  candidate_->update(tenure_ != nullptr);
  if (!tenure_) return;
  if (!election_->has_valid_lease()) return election_->resign();
  if (candidate_->must_hand_over()) {
    log_.write(LogLevel::Warning, "scheduler_hands_over", {{"folder", folder_.path()}});
    return election_->resign();
  }
  if (++polls_ % kPollsPerClockCheck == 0) framework_.wake();
  if (framework_.subscribed()) abilities_.poll();
  if (!framework_.tearing_down()) answer_requests();
  update_subscription();
}

// Applies the pending requests. A request is removed only after its answer has been stored, so each
// request takes effect exactly once.
void ServicesScheduler::answer_requests() {
  std::vector<std::string> ids = folder_.requests();
  ids.resize(std::min(ids.size(), kAnswersMax / 2));
  std::vector<ChangeAnswer>& answers = tenure_->answers;
  for (const std::string& id : ids) {
    const auto is_answer = [&](const ChangeAnswer& answer) { return answer.request == id; };
    if (std::any_of(answers.begin(), answers.end(), is_answer)) continue;
    const auto done = folder_.request(id).and_then([&](const ChangeRequest& asked) {
      return tenure_->policy->change(asked.change, asked.facts);
    });
    if (answers.size() == kAnswersMax) answers.erase(answers.begin());
    answers.push_back({id, !done, done ? *done : done.error().message});
    if (done) answers.back().effects = tenure_->policy->state().effects;
    if (!done && id == options_.own_request) end(std::unexpected(done.error()));
  }
  if (ids.empty()) return;
  if (auto stored = store(); !stored) return end(std::move(stored));
  for (const std::string& id : ids) folder_.remove_request(id);
  tenure_->subscription.note_change();
  framework_.wake();
  reactor_.schedule_turn();
}

// Subscribes or resubscribes when the services require it, and removes the framework when no
// service is left.
void ServicesScheduler::update_subscription() {
  if (framework_.torn_down()) forget_framework();
  if (framework_.refused()) handle_refusal();
  services::FrameworkSubscription& subscription = tenure_->subscription;
  const services::State& state = tenure_->policy->state();
  const bool has_services = !state.services.empty();
  if (!has_services && subscription.id().empty()) return handle_idle();
  if (subscription.should_subscribe(state, reactor_.clock().now())) {
    framework_.start(*tenure_->policy, subscription.info(), subscription.id());
  }
  if (!has_services) framework_.tear_down();
}

// Called while there are no services and no framework. Clears the listings, and then ends the
// process unless it is a standby or a new request has arrived.
void ServicesScheduler::handle_idle() {
  if (tenure_->subscription.info()) forget_framework();
  after_turn();
  if (!tenure_ || tenure_->listings->publication() == services::Publication::Pending) return;
  if (!tenure_->policy->state().listings.empty()) return start_policy({});
  if (options_.standby) return;
  // Leave the folder first, and then check for requests. `meseta up` first writes its request and
  // then looks for a scheduler, so at least one of the two processes notices the other.
  membership_ = Descriptor();
  if (folder_.requests().empty()) return end({});
  membership_ = folder_.join().value_or(Descriptor());
}

void ServicesScheduler::handle_refusal() {
  using Refused = services::FrameworkSubscription::Refused;
  services::FrameworkSubscription& subscription = tenure_->subscription;
  const Refused refused = subscription.note_refusal(framework_.refusal(), reactor_.clock().now());
  framework_.stop();
  if (refused == Refused::Replaced) {
    return end(refuse("another scheduler has subscribed as the framework " + subscription.id() +
                      "; is its state folder a copy of " + folder_.path() + "?"));
  }
  if (refused != Refused::Removed) return;
  if (!tenure_->policy->state().services.empty()) {
    log_.write(LogLevel::Warning, "services_removed", {{"framework", subscription.id()}});
  }
  start_policy(subscription.after_removal(tenure_->policy->state()));
}

void ServicesScheduler::forget_framework() {
  framework_.stop();
  tenure_->subscription.forget();
}

void ServicesScheduler::after_turn() {
  if (!tenure_ || !result_) return;
  if (!election_->has_valid_lease()) return election_->resign();
  if (framework_.subscribed()) tenure_->subscription.note_subscribed(framework_.id());
  if (auto stored = store(); !stored) return end(std::move(stored));
  framework_.flush();
  tenure_->listings->update(tenure_->policy->state());
  if (auto reported = report(); !reported) end(std::move(reported));
}

FrameworkRegistration ServicesScheduler::registration() const {
  return {.name = options_.name,
          .masters = options_.masters->display_text(),
          .id = tenure_->subscription.id(),
          .roles = tenure_->subscription.accepted_roles()};
}

Result<void> ServicesScheduler::store() {
  return folder_.store(registration(), tenure_->answers, tenure_->policy->state());
}

Result<void> ServicesScheduler::report() {
  const services::State& state = tenure_->policy->state();
  ServicesReport report{
      .framework = registration(),
      .listings_current = tenure_->listings->publication() == services::Publication::Current,
      .exiting = state.services.empty() && !options_.standby,
      .answers = tenure_->answers};
  if (std::string problem = tenure_->subscription.roles_problem(); !problem.empty()) {
    report.problems.push_back(std::move(problem));
  }
  if (!framework_.problem().empty() && !state.services.empty()) {
    report.problems.push_back("not subscribed to a master: " + framework_.problem());
  }
  if (const std::string& why = tenure_->listings->problem(); !why.empty()) {
    report.problems.push_back("old instances keep running until the listing is written: " + why);
  }
  for (const std::string& problem : report.problems) {
    if (std::count(logged_problems_.begin(), logged_problems_.end(), problem) > 0) continue;
    log_.write(LogLevel::Warning, "scheduler_problem", {{"why", problem}});
  }
  logged_problems_ = report.problems;
  std::map<std::string, std::string> lines;
  auto earlier = std::exchange(conditions_, {});
  for (const services::Service& service : state.services) {
    report.services.push_back(services::status_of(state, service));
    if (auto& conditions = report.services.back().conditions; !conditions.empty()) {
      services::set_condition_times(earlier[service.name], {utc_now()}, conditions);
      conditions_[service.name] = conditions;
    }
    const std::string& line = lines[service.name] = to_string(report.services.back());
    const bool of_many =
        state.services.size() > kLoggedRunsMax || service.terms.instances > kLoggedRunsMax;
    const std::string& word = report.services.back().state;
    if (service.terms.job && of_many && (word == "waiting" || word == "running")) continue;
    if (line != logged_[service.name]) log_.write(LogLevel::Info, "service", {{"status", line}});
  }
  logged_ = std::move(lines);
  return folder_.publish(report);
}

}  // namespace meseta
