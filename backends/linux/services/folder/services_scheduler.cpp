#include "backends/linux/services/folder/services_scheduler.hpp"

#include <unistd.h>

#include <algorithm>
#include <utility>

#include "backends/linux/daemon/election/folder_election.hpp"
#include "backends/linux/io/os/machine.hpp"
#include "backends/linux/services/common/real_host.hpp"
#include "engine/base/try.hpp"
#include "text/re2_matchers.hpp"

namespace meseta {

namespace {

constexpr Duration kRequestPoll = milliseconds(100);
constexpr std::uint64_t kPollsPerClockCheck = 100;  // The wall clock can jump at any time.
constexpr Duration kRefusalPause = seconds(5);
constexpr std::size_t kAnswersMax = 32;     // Half of them can be new in one poll.
constexpr std::size_t kLoggedRunsMax = 10;  // Of more jobs, only the ends are logged.

bool mentions(const std::string& text, std::string_view words) {
  return text.find(words) != std::string::npos;
}

// Whether a subscription with `have` gets the offers that `need` asks for.
bool covers(const FrameworkInfo& have, const FrameworkInfo& need) {
  return std::includes(have.roles.begin(), have.roles.end(), need.roles.begin(),
                       need.roles.end()) &&
         (have.capabilities.gpu_resources || !need.capabilities.gpu_resources);
}

RemoteFramework::Open at_found_leader(const std::shared_ptr<MasterFinder>& masters) {
  return [masters](const HttpRequest& call, std::size_t) -> Result<MasterStream::Opened> {
    const auto leader = masters->leader(masters->options().timeout);
    if (!leader) return refuse(leader.error().message);
    const HttpClient master = masters->leader_client(*leader);
    auto events = master.listen(call);
    if (events) return MasterStream::Opened{*std::move(events), master};
    masters->put_last(*leader);
    const std::string& why = events.error().message;
    return refuse(why.empty() ? "the master refuses the subscription; check --credential" : why);
  };
}

}  // namespace

ServicesScheduler::ServicesScheduler(StateFolder folder, Options options)
    : folder_(std::move(folder)),
      options_(std::move(options)),
      framework_(reactor_, at_found_leader(options_.masters)) {
  framework_.on_message([this](const MessageToFramework& message) {
    if (tenure_ && RealHost::hear(message, *tenure_->policy)) framework_.wake();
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
                               .leader_is = [](const std::string&) {},
                               .defers = [this] { return candidate_->defers(); }}));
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
  folder_.forget();
  tenure_ = std::make_unique<Tenure>();
  tenure_->listings = std::make_unique<ListingWriter>(reactor_, [this] {
    framework_.wake();
    reactor_.turn();
  });
  tenure_->framework = std::move(stored->framework);
  tenure_->framework.name = options_.name;
  tenure_->framework.masters = options_.masters->shown();
  tenure_->answers = std::move(stored->answers);
  adopt(std::move(stored->state));
  log_.write(LogLevel::Info, "scheduler_leads",
             {{"folder", folder_.path()}, {"master", options_.masters->shown()}});
  return Election::Tenure::Lease;
}

void ServicesScheduler::resign() {
  log_.write(LogLevel::Warning, "scheduler_waits", {{"folder", folder_.path()}});
  framework_.stop();
  tenure_.reset();
}

void ServicesScheduler::adopt(services::State state) {
  framework_.stop();
  tenure_->info = nullptr;
  RealHost::Options host{
      .owner = {.name = options_.name, .principal = options_.principal},
      .publication = [this] { return tenure_->listings->publication(); },
      .master_preempts = [this] { return framework_.preemption().enabled; },
      .send = [this](MessageToExecutor message) { framework_.send_message(std::move(message)); }};
  tenure_->policy = std::make_unique<services::ServicesPolicy>(
      std::move(state), std::make_shared<RealHost>(std::move(host)),
      std::make_shared<Re2Matchers>());
}

void ServicesScheduler::poll() {
  reactor_.after(kRequestPoll, [this] { poll(); });
  candidate_->review(tenure_ != nullptr);
  if (!tenure_) return;
  if (!election_->holds()) return election_->resign();
  if (candidate_->must_hand_over()) {
    log_.write(LogLevel::Warning, "scheduler_hands_over", {{"folder", folder_.path()}});
    return election_->resign();
  }
  if (++polls_ % kPollsPerClockCheck == 0) framework_.wake();
  if (!framework_.tearing_down()) answer_requests();
  follow_services();
}

// A request is removed after its answer is stored, so it has its effect once.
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
    if (!done && id == options_.own_request) end(tl::unexpected(done.error()));
  }
  if (ids.empty()) return;
  if (auto stored = store(); !stored) return end(std::move(stored));
  for (const std::string& id : ids) folder_.remove_request(id);
  tenure_->refused_roles.clear();
  tenure_->retry_at = {};
  framework_.wake();
  reactor_.turn();
}

// Subscribes as the services need it, and removes the framework after the last one.
void ServicesScheduler::follow_services() {
  if (framework_.torn_down()) forget_framework();
  if (framework_.refused()) follow_refusal();
  const bool has_services = !tenure_->policy->state().services.empty();
  if (!has_services && tenure_->framework.id.empty()) return idle();
  FrameworkInfo needed = needed_info();
  const bool waits = reactor_.clock().now() < tenure_->retry_at;
  if (!waits && (!tenure_->info || !covers(*tenure_->info, needed))) {
    tenure_->info = make_ref(std::move(needed));
    framework_.start(*tenure_->policy, tenure_->info, tenure_->framework.id);
  }
  if (!has_services) framework_.tear_down();
}

// There is neither a service nor a framework.
void ServicesScheduler::idle() {
  if (tenure_->info) forget_framework();
  after_turn();
  if (!tenure_ || tenure_->listings->publication() == services::Publication::Pending) return;
  if (!tenure_->policy->state().listings.empty()) return adopt({});
  if (options_.standby) return;
  // `meseta up` writes its request and then looks for a scheduler, so one of the two sees the
  // other.
  membership_ = Descriptor();
  if (folder_.requests().empty()) return end({});
  membership_ = folder_.join().value_or(Descriptor());
}

FrameworkInfo ServicesScheduler::needed_info() const {
  const services::State& state = tenure_->policy->state();
  std::vector<Text> roles = state.roles();
  const bool usable = !roles.empty() && roles != tenure_->refused_roles;
  if (!usable && !tenure_->framework.roles.empty()) roles = tenure_->framework.roles;
  if (roles.empty()) roles = {Text("*")};
  return {.name = Text(options_.name),
          .user = Text(options_.user),
          .principal = Text(options_.principal),
          .roles = std::move(roles),
          .failover_timeout = services::kFailoverTimeout,
          .checkpoint = true,
          .capabilities = {.gpu_resources = state.needs_gpus(),
                           .reservation_refinement = true,
                           .region_aware = true}};
}

void ServicesScheduler::follow_refusal() {
  const std::string why = framework_.problem();
  if (mentions(why, "failed over")) {
    return end(refuse("another scheduler has subscribed as the framework " + tenure_->framework.id +
                      "; is its state folder a copy of " + folder_.path() + "?"));
  }
  if (!mentions(why, "has been removed") && !mentions(why, "subscribe without an id")) {
    const std::vector<Text>& accepted = tenure_->framework.roles;
    if (!accepted.empty() && accepted != tenure_->info->roles) {
      tenure_->refused_roles = tenure_->info->roles;
      tenure_->refusal = why;
    } else {
      tenure_->retry_at = reactor_.clock().now() + kRefusalPause;
    }
    framework_.stop();
    tenure_->info = nullptr;
    return;
  }
  // Its tasks are gone. An operator's teardown must hold, but a new process starts the services.
  services::State state = tenure_->policy->state();
  if (!state.services.empty()) {
    log_.write(LogLevel::Warning, "services_removed", {{"framework", tenure_->framework.id}});
  }
  for (services::Service& service : state.services) service.instances.clear();
  if (tenure_->was_subscribed) {
    std::erase_if(state.services, [](const services::Service& one) { return one.volumes.empty(); });
    for (services::Service& with_data : state.services) {
      with_data.removed = true;
      with_data.terms.instances = 0;
    }
  }
  state.edited = true;
  adopt(std::move(state));
  forget_framework();
}

void ServicesScheduler::forget_framework() {
  framework_.stop();
  tenure_->info = nullptr;
  tenure_->framework.id.clear();
  tenure_->framework.roles.clear();
  tenure_->was_subscribed = false;
}

void ServicesScheduler::after_turn() {
  if (!tenure_ || !result_) return;
  if (!election_->holds()) return election_->resign();
  if (framework_.subscribed()) {
    tenure_->framework.id = framework_.id();
    tenure_->framework.roles = tenure_->info->roles;
    tenure_->was_subscribed = true;
  }
  if (auto stored = store(); !stored) return end(std::move(stored));
  framework_.flush();
  tenure_->listings->update(tenure_->policy->state());
  if (auto reported = report(); !reported) end(std::move(reported));
}

Result<void> ServicesScheduler::store() {
  return folder_.store(tenure_->framework, tenure_->answers, tenure_->policy->state());
}

Result<void> ServicesScheduler::report() {
  const services::State& state = tenure_->policy->state();
  ServicesReport report{
      .framework = tenure_->framework,
      .listed = tenure_->listings->publication() == services::Publication::Current,
      .ends = state.services.empty() && !options_.standby,
      .answers = tenure_->answers};
  if (!tenure_->refused_roles.empty()) {
    report.problems.push_back("services in new roles get no offers: " + tenure_->refusal);
  }
  if (!framework_.problem().empty() && !state.services.empty()) {
    report.problems.push_back("not subscribed to a master: " + framework_.problem());
  }
  if (const std::string& why = tenure_->listings->problem(); !why.empty()) {
    report.problems.push_back("old instances stay until the listing is written: " + why);
  }
  for (const std::string& problem : report.problems) {
    if (std::count(logged_problems_.begin(), logged_problems_.end(), problem) > 0) continue;
    log_.write(LogLevel::Warning, "scheduler_problem", {{"why", problem}});
  }
  logged_problems_ = report.problems;
  std::map<std::string, std::string> lines;
  for (const services::Service& service : state.services) {
    report.services.push_back(services::status_of(state, service));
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
