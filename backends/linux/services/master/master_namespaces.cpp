#include "backends/linux/services/master/master_namespaces.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "api/codec/ids.hpp"
#include "backends/linux/accounts/account_policy.hpp"
#include "backends/linux/daemon/endpoints/namespace_mark.hpp"
#include "backends/linux/daemon/transport/side_messages.hpp"
#include "backends/linux/services/master/agent_reports.hpp"
#include "backends/linux/services/master/cluster_survey.hpp"
#include "backends/linux/services/master/local_subscriptions.hpp"
#include "backends/linux/services/master/master_network.hpp"
#include "backends/linux/services/master/scheduler_thread.hpp"

namespace meseta {

namespace {

constexpr Duration kSurveyPause = milliseconds(100);
// The pause between surveys of the cluster while there are no namespaces.
constexpr Duration kIdleSurveyPause = seconds(1);
// The pause after a survey is this many times the survey's duration, within fixed bounds. This
// limits the cost of surveys in a large cluster.
constexpr std::int64_t kPausePerSurvey = 200;
constexpr Duration kEntriesRetryPause = seconds(1);
constexpr const char* kNotLeaderText = "this master is not the leader, or is still starting";

}  // namespace

// The state that exists only while the master is the leader.
class MasterNamespaces::Tenure : public std::enable_shared_from_this<Tenure> {
 public:
  Tenure(MasterNamespaces& owner, Epoch epoch, RegistryEntries entries, Put put, SecretsKey key)
      : owner_(owner),
        epoch_(epoch),
        entries_(std::move(entries)),
        put_(std::move(put)),
        key_(std::move(key)) {}

  [[nodiscard]] bool leads() const {
    return options_.master.leading() && options_.master.epoch() == epoch_;
  }

  void watch_cluster() {
    const Time begun = reactor_.clock().now();
    Duration pause = milliseconds(1);
    if (leads()) {
      const bool is_first = !thread_;
      if (thread_ || !owner_.ready_ || survey_.may_have_leftovers()) send_cluster_update();
      const Duration spent = is_first && thread_ ? Duration{} : reactor_.clock().now() - begun;
      pause = std::clamp(spent * kPausePerSurvey, thread_ ? kSurveyPause : kIdleSurveyPause,
                         kIdleSurveyPause * 2);
    }
    reactor_.after(pause, guarded([this] { watch_cluster(); }));
  }

  // Returns the reason why no change can be accepted now, or an empty string if changes are
  // accepted.
  [[nodiscard]] std::string wait_reason() const {
    return changes_.size() >= kWaitingMax ? "too many service changes are waiting" : write_error_;
  }

  void change(NamespaceChange change, std::function<void(ChangeOutcome)> done) {
    send_cluster_update();
    if (change.adoption) change.adoption->state = unshared_copy(change.adoption->state);
    const auto view = owner_.views_.find(change.name);
    auto order = std::make_shared<NamespaceOrder>(NamespaceOrder{++tickets_, std::move(change)});
    survey_.fill_order(*order, view == owner_.views_.end() ? "" : view->second->framework_id);
    changes_[tickets_] = std::move(done);
    thread_->post([order](NamespaceScheduler& all) { all.submit(std::move(*order)); });
  }

  void copy(const std::string& name, const std::set<std::string>& only,
            std::function<void(Result<NamespaceCopy>)> done) {
    copies_[++tickets_] = std::move(done);
    auto state_copy = std::make_shared<NamespaceCopy>();
    auto answer = guarded([this, state_copy, ticket = tickets_] {
      copies_.extract(ticket).mapped()(std::move(*state_copy));
    });
    if (!thread_) return reactor_.post(std::move(answer));
    thread_->post(
        [&reactor = reactor_, name, only, state_copy, answer](const NamespaceScheduler& all) {
          *state_copy = all.copy(name, only);
          reactor.post(answer);
        });
  }

  void set_listings(const std::string& name, ListingProgress progress) {
    if (!thread_) return;
    thread_->post([name, progress = std::move(progress)](NamespaceScheduler& all) {
      all.set_listings(name, progress);
    });
  }

  // Passes news of the private network to the namespaces at once. Instances wait for this news, and
  // in a large cluster the next survey can be far off.
  void send_network_update() {
    if (!thread_) return;
    thread_->post([update = ClusterUpdate{.network = options_.network.take_update()}](
                      NamespaceScheduler& all) { all.receive(update); });
  }

  void pass_answer(NodeId from, std::string_view bytes, bool is_about_paths) {
    const Slot* const agent = options_.master.agents().by_node.find(from);
    if (!thread_ || agent == nullptr) return;
    thread_->post(
        [answer = DataMessage{to_string(options_.master.agents()[*agent].id), std::string(bytes),
                              is_about_paths}](NamespaceScheduler& all) { all.receive(answer); });
  }

  void end() {
    abandon_changes(kNotLeaderText);
    for (auto& one : copies_)
      reactor_.post([done = std::move(one.second)] { done(refuse(kNotLeaderText)); });
  }

 private:
  // Wraps `work` so that it does nothing once the tenure has ended. The wrapper keeps the Tenure
  // alive while `work` runs, because `work` can end the tenure.
  [[nodiscard]] std::function<void()> guarded(std::function<void()> work) {
    return [weak = weak_from_this(), work = std::move(work)] {
      if (const auto kept = weak.lock()) work();
    };
  }

  void send_cluster_update() {
    ClusterUpdate update = survey_.take_update(options_.record_writes());
    update.network = options_.network.take_update();
    if (auto abilities = options_.reports.abilities(); abilities != abilities_)
      update.abilities = abilities_ = std::move(abilities);
    if (auto limits = options_.reports.quota_limits(); limits != quota_limits_)
      update.quota_limits = quota_limits_ = std::move(limits);
    if (auto all = options_.accounts != nullptr ? options_.accounts->get() : nullptr;
        all != accounts_) {
      accounts_ = std::move(all);
      update.owners = NamespaceOwners::of(accounts_.get());
    }
    if (thread_) {
      if (!update.empty())
        thread_->post(
            [update = std::move(update)](NamespaceScheduler& all) { all.receive(update); });
      return;
    }
    const auto pass = [&reactor = reactor_, weak = weak_from_this()](NamespaceBatch batch) {
      reactor.post([weak, shared = std::make_shared<NamespaceBatch>(std::move(batch))] {
        if (const auto tenure = weak.lock()) tenure->store(shared);
      });
    };
    const MasterOptions& master_options = options_.master.options();
    thread_ = std::make_unique<SchedulerThread>(
        NamespaceScheduler::Options{
            key_,
            master_options.preemption.enabled,
            pass,
            {master_options.agent_ping_interval * master_options.agent_pings_missed_max,
             master_options.agent_reregister_timeout},
            options_.network.terms().range},
        std::exchange(entries_, {}), std::move(update));
  }

  void store(const std::shared_ptr<NamespaceBatch>& batch) {
    if (batch->entries.empty()) return apply_batch(*batch);
    const auto stored = std::make_shared<Result<void>>();
    const auto go_on = [this, batch, stored] {
      if (!*stored) on_write_failed(stored->error().message);
      if (!options_.should_continue(stored->has_value())) return;
      if (*stored) return apply_batch(*batch);
      reactor_.after(kEntriesRetryPause, guarded([this, batch] { store(batch); }));
    };
    reactor_.run_in_background(
        Reactor::BackgroundQueue::Store,
        [put = put_, batch, stored] { *stored = put(batch->entries); }, guarded(go_on));
  }

  void on_write_failed(const std::string& why) {
    if (!write_error_.empty()) return;
    write_error_ = "service management is paused because the registry cannot be written: " + why;
    options_.log.write(LogLevel::Error, "namespaces_not_stored", {{"why", why}});
    abandon_changes(write_error_);
    NamespaceViews troubled = views_before_error_ = owner_.views_;
    for (auto& [name, view] : troubled) {
      NamespaceView next = *view;
      next.revision += ".stuck";
      next.problems.push_back(write_error_);
      view = std::make_shared<const NamespaceView>(std::move(next));
    }
    if (owner_.ready_) owner_.publish(troubled);
  }

  void abandon_changes(const std::string& why) {
    for (auto& one : std::exchange(changes_, {})) {
      reactor_.post([done = std::move(one.second), why] {
        done({ChangeOutcome::Kind::Unavailable, why});
      });
    }
  }

  void tear_down(FrameworkId framework, Duration pause) {
    if (options_.endpoint.tear_down(framework)) return;
    const Duration longer = std::min(pause * 2, kIdleSurveyPause);
    reactor_.after(pause, guarded([this, framework, longer] { tear_down(framework, longer); }));
  }

  void apply_batch(NamespaceBatch& batch) {
    thread_->post([](NamespaceScheduler& all) { all.confirm_batch(); });
    write_error_.clear();
    batch.views.merge(std::exchange(views_before_error_, {}));
    // Update the network before sending the launches, because new instances need their addresses.
    options_.network.apply_views(batch.views);
    for (const DataMessage& order : batch.orders) {
      const Slot slot = options_.master.agents().find(api::agent_id(order.agent));
      if (slot != kNoSlot)
        options_.side.to_agent(
            options_.master.agents()[slot].node,
            order.is_about_paths ? SideMessages::Topic::Paths : SideMessages::Topic::Data,
            order.bytes);
    }
    for (SubscriptionCall& call : batch.calls) subscriptions_.send(std::move(call));
    for (const std::string& id : batch.teardowns) tear_down(api::framework_id(id), milliseconds(1));
    if (!std::exchange(owner_.ready_, true) || !batch.views.empty()) owner_.publish(batch.views);
    for (auto& [ticket, outcome] : batch.answers) {
      if (const auto waiting = changes_.extract(ticket)) waiting.mapped()(std::move(outcome));
    }
  }

  MasterNamespaces& owner_;
  const Options& options_ = owner_.options_;
  Reactor& reactor_ = options_.reactor;
  Epoch epoch_;
  // The stored entries of the namespaces. They are handed to the thread when it starts.
  RegistryEntries entries_;
  Put put_;
  SecretsKey key_;
  ClusterSurvey survey_{options_.master};
  // The abilities and the quota limits that were last sent to the namespaces' thread.
  std::shared_ptr<const services::ClusterAbilities> abilities_;
  std::vector<services::QuotaLimit> quota_limits_;
  std::uint64_t tickets_ = 0;
  std::map<std::uint64_t, std::function<void(ChangeOutcome)>> changes_;
  std::map<std::uint64_t, std::function<void(Result<NamespaceCopy>)>> copies_;
  std::string write_error_;
  NamespaceViews views_before_error_;
  LocalSubscriptions subscriptions_{
      reactor_, options_.endpoint, options_.drain_timeout,
      [this](std::vector<SubscriptionEvent> events) {
        thread_->post(
            [events = std::move(events)](NamespaceScheduler& all) { all.receive(events); });
      }};
  // The accounts from which the owners last sent to the namespaces' thread were computed.
  std::shared_ptr<const accounts::Accounts> accounts_;
  std::unique_ptr<SchedulerThread> thread_;
};

MasterNamespaces::MasterNamespaces(Options options) : options_(std::move(options)) {
  options_.network.on_routed([this] {
    if (tenure_) tenure_->send_network_update();
  });
  for (const auto topic : {SideMessages::Topic::Data, SideMessages::Topic::Paths}) {
    options_.side.set_master_listener(topic, [this, topic](NodeId agent, std::string_view bytes) {
      if (tenure_) tenure_->pass_answer(agent, bytes, topic == SideMessages::Topic::Paths);
    });
  }
}

MasterNamespaces::~MasterNamespaces() = default;

void MasterNamespaces::begin(RegistryContent& content, Put put, SecretsKey key) {
  end();
  // Set the drain delay in the stored frameworks of namespaces. A registry of an earlier release
  // lacks the delay, and a draining agent can reregister before the namespace subscribes.
  for (Record& record : content.records) {
    auto* const admitted = std::get_if<FrameworkAdmitted>(&record);
    if (admitted == nullptr || !is_namespace(admitted->info)) continue;
    FrameworkInfo info = *admitted->info;
    info.drain_delay = options_.drain_timeout;
    admitted->info = make_ref(std::move(info));
  }
  RegistryEntries own;
  ready_ = true;
  for (auto& [name, value] : content.entries) {
    const bool of_namespace = name.starts_with(kNamespaceEntries);
    if (of_namespace || name.starts_with(kAnswerEntries) || name.starts_with(kJournalEntries))
      own[name] = std::move(value);
    if (of_namespace) ready_ = false;
  }
  tenure_ = std::make_shared<Tenure>(*this, content.identity.epoch, std::move(own), std::move(put),
                                     std::move(key));
  options_.network.begin();
  if (ready_) options_.network.apply_views({});
  tenure_->watch_cluster();
  publish({});
}

void MasterNamespaces::end() {
  if (!tenure_) return;
  std::exchange(tenure_, nullptr)->end();
  options_.network.end();
  ready_ = false;
  views_.clear();
  publish({});
}

void MasterNamespaces::publish(const NamespaceViews& changed) {
  for (const auto& [name, view] : changed) {
    const auto before = views_.extract(name);
    if (before && !view)
      options_.log.write(LogLevel::Info, "namespace_removed", {{"namespace", name}});
    if (!view) continue;
    views_[name] = view;
    if (!before) {
      options_.log.write(LogLevel::Info, "namespace_added",
                         {{"namespace", name}, {"principal", view->principal}});
    }
    const auto known = before ? before.mapped()->problems : std::vector<std::string>();
    for (const std::string& problem : view->problems) {
      if (std::find(known.begin(), known.end(), problem) != known.end()) continue;
      options_.log.write(LogLevel::Warning, "namespace_problem",
                         {{"namespace", name}, {"why", problem}});
    }
  }
  for (const auto& watcher : watchers_) watcher();
}

void MasterNamespaces::change(NamespaceChange change, std::function<void(ChangeOutcome)> done) {
  const std::string wait_reason =
      ready_ && tenure_->leads() ? tenure_->wait_reason() : kNotLeaderText;
  if (wait_reason.empty()) return tenure_->change(std::move(change), std::move(done));
  options_.reactor.post([done = std::move(done), wait_reason] {
    done({ChangeOutcome::Kind::Unavailable, wait_reason});
  });
}

void MasterNamespaces::copy(const std::string& name, const std::set<std::string>& only,
                            std::function<void(Result<NamespaceCopy>)> done) {
  if (ready_) return tenure_->copy(name, only, std::move(done));
  options_.reactor.post([done = std::move(done)] { done(refuse(kNotLeaderText)); });
}

void MasterNamespaces::set_listings(const std::string& name, ListingProgress progress) {
  if (tenure_) tenure_->set_listings(name, std::move(progress));
}

}  // namespace meseta
