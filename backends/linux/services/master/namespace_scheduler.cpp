#include "backends/linux/services/master/namespace_scheduler.hpp"

#include <algorithm>
#include <utility>

#include "model/reader/services_file.hpp"
#include "services/data/path_question.hpp"
#include "services/data/volume_guard.hpp"

namespace meseta {

// A subscription to the master in the same process. Its calls are sent with the next batch.
class NamespaceScheduler::Link final : public MasterLink {
 public:
  Link(NamespaceScheduler& all, std::string subscribe, Listener listener, Duration pause)
      : scheduler_(all), number_(++all.subscriptions_), pause_(pause) {
    all.listeners_[number_] = std::move(listener);
    add(SubscriptionCall::Kind::Subscribe, std::move(subscribe));
  }
  ~Link() override {
    scheduler_.listeners_.erase(number_);
    add(SubscriptionCall::Kind::Close, {});
  }
  Link(const Link&) = delete;
  Link& operator=(const Link&) = delete;

  void send(std::string call) override { add(SubscriptionCall::Kind::Other, std::move(call)); }
  [[nodiscard]] bool idle() const override {
    return scheduler_.batch_.calls.empty() && !scheduler_.passing_;
  }
  [[nodiscard]] const api::PreemptionNotice& preemption() const override {
    return scheduler_.preemption_;
  }

 private:
  void add(SubscriptionCall::Kind kind, std::string body) {
    scheduler_.batch_.calls.push_back({number_, kind, std::move(body), pause_});
  }

  NamespaceScheduler& scheduler_;
  std::uint64_t number_;
  Duration pause_;
};

NamespaceScheduler::NamespaceScheduler(Reactor& reactor, Options options, RegistryEntries entries,
                                       const ClusterUpdate& update)
    : pass_(std::move(options.pass)),
      preemption_{.enabled = options.preemption},
      editions_(static_cast<std::uint64_t>(reactor.clock().now().ns)),
      answers_(entries),
      pool_(options.private_range, editions_, *this),
      shared_{.reactor = reactor,
              .key = std::move(options.key),
              .agent_timeouts = options.agent_timeouts,
              .address_pool = &pool_} {
  shared_.connect = [this](std::string subscribe, MasterLink::Listener listener, Duration pause) {
    return std::make_unique<Link>(*this, std::move(subscribe), std::move(listener), pause);
  };
  shared_.cluster.apply(update, reactor.clock().now());
  std::map<std::string, RegistryEntries> sorted;
  for (auto& [name, value] : entries) sorted[namespace_of_entry(name)][name] = std::move(value);
  sorted.erase("");
  for (const auto& [name, own] : sorted) {
    // If only journals are left, a master of an earlier release has removed the namespace without
    // them. Delete these journals.
    if (own.rbegin()->first.starts_with(kJournalEntries)) {
      for (const auto& left : own) batch_.entries.push_back({left.first});
      continue;
    }
    Member& member = add(name);
    member.space->load(own);
    member.task_bytes = task_bytes(member.space->state());
  }
  recreate_lost_namespaces();
  reactor.after_turns([this] { pass_batch(); });
  tick();
}

NamespaceScheduler::Member& NamespaceScheduler::add(const std::string& name) {
  orphans_stale_ = true;
  return members_[name] = {std::make_unique<HostedNamespace>(shared_, name), ++editions_};
}

void NamespaceScheduler::mark_all(services::AddressPool& pool) const {
  for (const auto& [name, member] : members_) pool.mark(member.space->state());
}

void NamespaceScheduler::tick() {
  for (const auto& [name, member] : members_) member.space->tick();
  shared_.reactor.schedule_turn();
  shared_.reactor.after(seconds(1), [this] { tick(); });
}

void NamespaceScheduler::receive(const ClusterUpdate& update) {
  shared_.cluster.apply(update, shared_.reactor.clock().now());
  for (const auto& [name, member] : members_) member.space->receive(update);
  if (update.frameworks) recreate_lost_namespaces();
  orphans_stale_ = orphans_stale_ || update.volumes;
}

void NamespaceScheduler::receive(const std::vector<SubscriptionEvent>& events) {
  for (const SubscriptionEvent& event : events) {
    const auto found = listeners_.find(event.subscription);
    if (found == listeners_.end()) continue;
    // Copy the callback, because calling it can erase the listener.
    const auto callback = event.ends ? found->second.ended : found->second.received;
    callback(event.text);
  }
}

void NamespaceScheduler::receive(const DataMessage& answer) {
  const AgentId agent = api::FrameworkCodec::agent_id_of(answer.agent);
  if (answer.is_about_paths) {
    const auto paths = services::from_data_bytes<services::PathAnswer>(answer.bytes);
    const auto member = paths ? members_.find(paths->question.space) : members_.end();
    if (member != members_.end()) member->second.space->receive(agent, *paths);
    return;
  }
  const auto read = services::from_data_bytes<services::DataAnswer>(answer.bytes);
  if (!read) return;
  for (const auto& [name, member] : members_) member.space->receive(agent, *read);
}

void NamespaceScheduler::set_listings(const std::string& name, ListingProgress progress) {
  const auto found = members_.find(name);
  if (found != members_.end()) found->second.space->set_listings(std::move(progress));
}

NamespaceCopy NamespaceScheduler::copy(const std::string& name,
                                       const std::set<std::string>& only) const {
  const auto found = members_.find(name);
  if (found == members_.end()) return {};
  const HostedNamespace& space = *found->second.space;
  NamespaceCopy copy{true, space.head().principal, space.head().user, found->second.edition,
                     only.empty() ? unshared_copy(space.state()) : services::State()};
  // Copy all jobs if one job is requested, because a change of a job can start other jobs.
  const std::vector<services::Service>& all = space.state().services;
  const bool of_job = std::any_of(all.begin(), all.end(), [&](const services::Service& one) {
    return one.terms.job && only.contains(one.name);
  });
  for (const services::Service& one : all) {
    if (only.contains(one.name) || (of_job && one.terms.job))
      copy.state.services.push_back(unshared_copy(one));
  }
  for (const auto& [task, stray] : space.state().strays)
    copy.state.strays[Text(task.view())] = stray;
  return copy;
}

// Recreates the namespace for each framework of a namespace that has tasks but no stored state. The
// namespace then subscribes, so that users can see and stop its instances.
void NamespaceScheduler::recreate_lost_namespaces() {
  for (const std::string& name : shared_.cluster.names()) {
    for (const SeenFramework* const one : shared_.cluster.frameworks(name)) {
      if (!one->has_tasks || members_.contains(name) || !check_namespace(name)) continue;
      services::State state;
      state.note_restored(shared_.reactor.clock().now());
      add(name).space->create({.principal = one->principal,
                               .user = one->user,
                               .volume_name = name,
                               .framework_id = one->id,
                               .roles = one->roles,
                               .lost = true},
                              std::move(state));
    }
  }
}

bool NamespaceScheduler::has_volumes_of(const std::string& name,
                                        const std::string& principal) const {
  return std::any_of(members_.begin(), members_.end(), [&](const auto& one) {
    const NamespaceHead& head = one.second.space->head();
    return head.volume_name == name && head.principal == principal;
  });
}

void NamespaceScheduler::show_orphan_volumes() {
  auto before = std::exchange(orphan_volumes_, {});
  for (const std::string& name : shared_.cluster.names()) {
    if (members_.contains(name) || !check_namespace(name) ||
        orphan_volumes_.size() == kNamespacesMax)
      continue;
    NamespaceView view{.name = name,
                       .intact = false,
                       .problems = {"only its volumes are left; to use them again, run `meseta up` "
                                    "with their services files"}};
    for (const SeenVolume* const one : shared_.cluster.volumes(name)) {
      if (has_volumes_of(name, one->principal)) continue;
      if (view.unknown_volumes.empty()) view.principal = one->principal;
      if (view.principal == one->principal) view.unknown_volumes.push_back(one->shown);
    }
    if (view.unknown_volumes.empty()) continue;
    if (!batch_.views.contains(name)) orphan_volumes_.insert(before.extract(name));
    if (auto next = orphan_volumes_[name].build(std::move(view)))
      batch_.views[name] = std::move(next);
  }
  for (const auto& [name, maker] : before) batch_.views.try_emplace(name);
}

void NamespaceScheduler::pass_batch() {
  if (passing_) return;
  const auto ended = std::erase_if(members_, [&](const auto& one) {
    if (one.second.space->collect(batch_)) return false;
    one.second.space->end(batch_);
    return true;
  });
  if (std::exchange(orphans_stale_, false) || ended > 0) show_orphan_volumes();
  if (std::exchange(passed_, true) && batch_.empty()) return;
  passing_ = true;
  pass_(std::exchange(batch_, {}));
  if (ended > 0) recreate_lost_namespaces();
}

}  // namespace meseta
