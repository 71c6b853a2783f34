#include "backends/linux/services/master/hosted_namespace.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "backends/linux/daemon/endpoints/namespace_mark.hpp"
#include "backends/linux/services/common/real_host.hpp"
#include "services/data/path_question.hpp"
#include "services/data/volume_guard.hpp"
#include "services/network/network_entry.hpp"
#include "services/reconcile/recovery.hpp"
#include "text/re2_matchers.hpp"
#include "text/utc_time.hpp"

namespace meseta {

namespace {

constexpr Duration kNamespaceRetryPause = seconds(2);
// The policy is woken once in this many ticks, because the wall clock can jump at any time.
constexpr std::uint64_t kTicksPerClockCheck = 10;
// The maximum number of queued orders for agents. Orders pile up while the registry cannot be
// written.
constexpr std::size_t kOrdersMax = 10'000;
constexpr const char* kUnknownOwner = "(unknown)";

}  // namespace

HostedNamespace::HostedNamespace(Shared& shared, std::string name)
    : shared_(shared),
      name_(std::move(name)),
      entries_(name_, shared.key),
      framework_(shared.reactor, shared.ports, shared.connect) {
  framework_.on_message([this](const MessageToFramework& message) {
    if (RealHost::on_message(message, *policy_)) framework_.wake();
  });
}

void HostedNamespace::load(const RegistryEntries& entries) {
  head_ = {.principal = kUnknownOwner};
  for (const SeenFramework* const one : shared_.cluster.frameworks(name_)) {
    head_ = {.principal = one->principal, .user = one->user, .framework_id = one->id};
  }
  auto state = entries_.load(entries, head_);
  if (!state) {
    lock_reason_ = state.error().message;
    return run({});
  }
  if (entries_.restored()) {
    state->note_restored(now());
    if (!state->held) services::resume(*state, services::Change::Kind::ResumeStored, {.at = now()});
  }
  if (head_.has_listing_clients) clients_awaited_until_ = now() + kListingClientsWait;
  create(head_, *std::move(state));
}

// Starts the namespace. If `head` has no framework id, reuses an existing framework with the same
// name, principal and user. Such a framework remains if a leader fails before it has stored the id
// of a new framework, or before it has removed an old framework.
void HostedNamespace::create(NamespaceHead head, services::State state) {
  head_ = std::move(head);
  for (const SeenFramework* const left : shared_.cluster.frameworks(name_)) {
    if (!head_.framework_id.empty() || left->principal != head_.principal ||
        left->user != head_.user)
      continue;
    head_.framework_id = left->id;
    state.note_restored(shared_.reactor.clock().now());
  }
  // Respect an earlier removal of the framework: the election of a new leader must not undo an
  // operator's teardown.
  subscription_ = services::FrameworkSubscription(
      {.info = services::FrameworkSubscription::real_info(name_, head_.user, head_.principal,
                                                          kNamespaceFailoverTimeout),
       .retry_pause = kNamespaceRetryPause,
       .earlier_removal_holds = true},
      head_.framework_id, std::vector<Text>(head_.roles.begin(), head_.roles.end()));
  run(std::move(state));
}

void HostedNamespace::run(services::State state) {
  framework_.stop();
  subscription_.note_stopped();
  RealHost::Options host{
      .owner = {.name = head_.volume_name,
                .principal = head_.principal,
                .in_cluster = true,
                .user = head_.user},
      .publication = [this] { return publication(); },
      .master_preempts = [this] { return framework_.preemption().enabled; },
      .send = [this](MessageToExecutor message) { framework_.send_message(std::move(message)); },
      .agent_timeouts = shared_.agent_timeouts,
      .host_of_volume = std::bind_front(&HostedNamespace::host_of_volume, this),
      .address_pool = shared_.address_pool,
      .network_problem = [this](AgentId agent) { return shared_.cluster.network_problem(agent); },
      .is_routed =
          [this](services::NetworkEntry entry) {
            // The policy knows only the name that the namespace's volumes use, so set the real
            // name.
            entry.space = name_;
            entry.membership.owner = owner_;
            const bool is_routed = views_.is_routed(entry);
            awaits_routes_ = awaits_routes_ || !is_routed;
            return is_routed;
          },
      .send_order = std::bind_front(&HostedNamespace::send_order, this),
      .host_of_copy = std::bind_front(&HostedNamespace::host_of_copy, this),
      .ask_for_paths = std::bind_front(&HostedNamespace::ask_for_paths, this),
      .absent_agents = [this] { return shared_.cluster.absent_agents(); },
      .abilities = [this] { return shared_.cluster.abilities(); },
      .quota_limits = [this] { return &shared_.cluster.quota_limits(); }};
  policy_ = std::make_unique<services::ServicesPolicy>(std::move(state),
                                                       std::make_shared<RealHost>(std::move(host)),
                                                       std::make_shared<Re2Matchers>());
  dirty_ = policy_replaced_ = true;
  agents_revision_ = ips_revision_ = 0;
  update_agents();
  update_networks();
}

void HostedNamespace::update_networks() {
  const NamespaceOwners& owners = shared_.cluster.owners();
  if (std::string teams = owners.teams_of(name_); !teams.empty())
    head_.last_teams = std::move(teams);
  if (std::ranges::all_of(state().services, [](const auto& one) {
        return one.terms.networks.empty() && one.project.empty();
      }))
    head_.last_teams.clear();
  const auto owner = owners.owner_of({name_, head_.principal, head_.last_teams});
  if (std::exchange(owner_, owner) != owner) network_changed_ = dirty_ = true;
  shared_.networks.put(name_, owner_, state());
}

std::string HostedNamespace::host_of_volume(const std::string& id, const std::string& role) const {
  for (const SeenVolume* const one : shared_.cluster.volumes(head_.volume_name)) {
    if (one->shown.id == id && one->principal == head_.principal && one->role == role &&
        one->offered)
      return one->shown.hostname;
  }
  return "";
}

std::string HostedNamespace::host_of_copy(const std::string& id, const std::string& role,
                                          const std::vector<services::DataVolume>& known) const {
  for (const SeenVolume* const one : shared_.cluster.volumes(head_.volume_name)) {
    if (one->shown.id.starts_with(id + "-") && one->shown.id != id + services::kFoldersSuffix &&
        one->principal == head_.principal && one->role == role && one->offered &&
        std::ranges::count(known, one->mark, &services::DataVolume::mark) == 0)
      return one->shown.hostname;
  }
  return "";
}

// Queues an order for an agent. An order for a volume of another namespace is dropped, because a
// state from `meseta handover` is not trusted and can name any volume.
void HostedNamespace::send_order(AgentId agent, const services::DataOrder& order) {
  std::string id = shared_.cluster.id_text(agent);
  if (id.empty() || !order.mark.starts_with(head_.volume_name + ".") ||
      orders_.size() == kOrdersMax)
    return;
  orders_.push_back({std::move(id), services::data_bytes(order)});
}

void HostedNamespace::receive(AgentId agent, const services::DataAnswer& answer) {
  const auto is_it = [&](const services::DataVolume& one) {
    return one.mark == answer.mark && one.agent == agent;
  };
  const auto has_it = [&](const services::Service& one) {
    return std::ranges::any_of(one.volumes, is_it) || std::ranges::any_of(one.copies, is_it);
  };
  if (!answer.mark.starts_with(head_.volume_name + ".") ||
      std::ranges::none_of(state().services, has_it))
    return;
  policy_->on_answer(answer);
  dirty_ = true;
  framework_.wake();
}

void HostedNamespace::ask_for_paths(AgentId agent, services::PathQuestion question) {
  std::string id = shared_.cluster.id_text(agent);
  if (id.empty() || orders_.size() == kOrdersMax) return;
  question.space = name_;
  orders_.push_back({std::move(id), services::data_bytes(question), true});
  dirty_ = true;
}

void HostedNamespace::receive(AgentId agent, const services::PathAnswer& answer) {
  policy_->on_answer(agent, answer);
  framework_.wake();
}

// Passes changes of the agents to the policy. The policy always gets their IP addresses. It gets
// the full list of agents only if a service has slots, mounts host paths or uses `all_gpus`.
void HostedNamespace::update_agents() {
  const std::uint64_t revision = shared_.cluster.agents_revision();
  if (std::exchange(ips_revision_, revision) != revision && policy_->set_ips(shared_.cluster.ips()))
    framework_.wake();
  const std::vector<services::Service>& all = state().services;
  if (agents_revision_ == revision || std::none_of(all.begin(), all.end(), [](const auto& one) {
        return one.has_slots() || !one.target.task.volumes.empty() ||
               one.target.task.container.all_gpus ||
               (one.stable && one.stable->task.container.all_gpus);
      })) {
    return;
  }
  agents_revision_ = revision;
  const bool needed_gpus = state().needs_gpus();
  policy_->set_agents(shared_.cluster.agents());
  if (state().needs_gpus() != needed_gpus && subscription_.info()) subscribe();
  framework_.wake();
}

Result<std::string> HostedNamespace::change(const services::Change& change,
                                            services::ChangeFacts facts) {
  std::map<AgentId, Ref<AgentInfo>> agents;
  if (!facts.running.empty()) {
    for (const services::KnownAgent& one : shared_.cluster.agents()) agents[one.id] = one.info;
  }
  for (services::ChangeFacts::RunningTask& task : facts.running) {
    const auto stray = state().strays.find(Text(task.name));
    if (stray != state().strays.end()) task.agent = agents[stray->second.agent];
  }
  auto lines = policy_->change(change, facts);
  if (!lines) return lines;
  if (change.kind == services::Change::Kind::Up) head_.lost = false;
  subscription_.note_change();
  dirty_ = true;
  update_agents();
  update_networks();
  subscribe();
  framework_.wake();
  return lines;
}

void HostedNamespace::set_listings(ListingProgress progress) {
  listings_ = std::move(progress);
  dirty_ = true;
  framework_.wake();
}

// Applies news from the master. It also reconciles the tasks of agents that have just registered,
// because the master sends no status updates for the tasks that such an agent reports.
void HostedNamespace::receive(const ClusterUpdate& update) {
  dirty_ = dirty_ || update.frameworks || update.volumes || update.network.problems ||
           (!update.network.used_ports.empty() && views_.has_network());
  for (const auto& entry : update.network.routed) {
    if (entry->space != name_) continue;
    views_.note_routed(entry);
    dirty_ = true;
    if (std::exchange(awaits_routes_, false)) framework_.wake();
  }
  update_agents();
  if (update.owners) update_networks();
  if (update.abilities && views_.has_network()) network_changed_ = dirty_ = true;
  if ((update.abilities || update.quota_limits) && policy_->on_cluster_changed(!update.abilities))
    framework_.wake();
  const auto brought = update.tasks.find(head_.framework_id);
  if (brought == update.tasks.end()) return;
  Reconcile call;
  for (const std::string& task : brought->second) call.tasks.push_back({Text(task), {}});
  framework_.reconcile(std::move(call));
}

void HostedNamespace::tick() {
  if (++ticks_ % kTicksPerClockCheck == 0) framework_.wake();
  dirty_ = dirty_ || !subscription_.info() || clients_awaited_until_ != Time{};
  if (now() >= clients_awaited_until_) clients_awaited_until_ = {};
}

services::Publication HostedNamespace::publication() {
  const bool lags = listings_.has_clients && (listings_.applied != views_.addresses_revision() ||
                                              views_.lags_behind(state()));
  if (!lags && clients_awaited_until_ == Time{}) return services::Publication::Current;
  awaits_listings_ = true;
  return listings_.problem.empty() ? services::Publication::Pending : services::Publication::Failed;
}

void HostedNamespace::update_head() {
  head_.framework_id = subscription_.id();
  head_.roles.clear();
  for (const Text& role : subscription_.accepted_roles()) head_.roles.push_back(role.str());
}

// Subscribes the framework, or subscribes it again if the services need different offers. It first
// records the framework id, because a change can arrive before collect() has done so.
void HostedNamespace::subscribe() {
  if (subscription_.info() && !framework_.id().empty()) {
    subscription_.note_id(framework_.id());
    update_head();
  }
  if (!subscription_.should_subscribe(state(), now())) return;
  framework_.start(*policy_, subscription_.info(), subscription_.id());
}

// Handles the master's refusal of the framework. A report that the framework was replaced needs no
// action: no client can subscribe as a namespace, so only a delayed call of the namespace itself
// can have replaced it.
void HostedNamespace::handle_refusal() {
  const auto refused = subscription_.note_refusal(framework_.refusal(), now());
  framework_.stop();
  if (refused == services::FrameworkSubscription::Refused::Removed) note_teardown();
}

void HostedNamespace::note_teardown() {
  if (!lock_reason_.empty()) return;
  shared_.cluster.note_removing(head_.framework_id, now());
  run(subscription_.after_removal(state()));
  update_head();
}

bool HostedNamespace::has_ended() const {
  if (!state().services.empty() || !state().strays.empty()) return false;
  if (subscription_.info() && (!framework_.subscribed() || framework_.has_unsent())) return false;
  const auto all = shared_.cluster.frameworks(name_);
  return state().gaps.empty() || std::none_of(all.begin(), all.end(), [&](const auto* one) {
           return one->id == head_.framework_id && one->has_tasks;
         });
}

void HostedNamespace::update_views() {
  const auto conditions_of = [this](const services::Service& service) {
    return shared_.networks.conditions_of(name_, service, shared_.cluster.abilities());
  };
  views_.update({name_, owner_, conditions_of}, state(), {utc_now()},
                policy_replaced_ || network_changed_);
  policy_replaced_ = network_changed_ = false;
}

bool HostedNamespace::collect(NamespaceBatch& batch) {
  if (shared_.networks.take_changed(name_)) network_changed_ = dirty_ = true;
  const bool stirred = framework_.take_activity();
  if (!std::exchange(dirty_, false) && !stirred) return true;
  if (lock_reason_.empty()) {
    if (framework_.refused()) handle_refusal();
    const bool is_first = framework_.subscribed() && head_.roles.empty();
    if (framework_.subscribed()) {
      subscription_.note_subscribed(framework_.id());
      update_head();
    }
    framework_.flush();
    if (has_ended()) return false;
    if (!subscription_.info() || is_first) subscribe();
    head_.has_listing_clients = listings_.has_clients || clients_awaited_until_ != Time{};
    entries_.store(head_, state(), policy_replaced_, batch.entries);
    update_views();
    for (DataMessage& order : std::exchange(orders_, {})) batch.orders.push_back(std::move(order));
  }
  NamespaceView next = base_view();
  if (next.listed && std::exchange(awaits_listings_, false)) framework_.wake();
  next.listed = next.listed && (views_.is_all_routed() || !next.intact);
  if (auto view = views_.build(std::move(next))) batch.views[name_] = std::move(view);
  return true;
}

// Removes the namespace, and tears down its framework unless the state was restored. After a
// restore, a disconnected agent can have unknown instances, which a teardown would kill.
void HostedNamespace::end(NamespaceBatch& batch) {
  framework_.stop();
  entries_.remove(batch.entries);
  shared_.networks.put(name_, owner_, {});
  batch.views[name_] = nullptr;
  if (head_.framework_id.empty() || !state().gaps.empty()) return;
  batch.teardowns.push_back(head_.framework_id);
  shared_.cluster.note_removing(head_.framework_id, now());
}

std::vector<UnknownVolume> HostedNamespace::unknown_volumes() {
  std::set<std::string_view> marks;
  for (const services::Service& service : state().services) {
    for (const auto* const volumes : {&service.volumes, &service.copies}) {
      for (const services::DataVolume& volume : *volumes) {
        marks.insert(volume.mark);
        if (volume.phase == services::DataVolume::Phase::Deleting)
          shared_.cluster.note_removing(volume.mark, now());
      }
    }
  }
  std::vector<UnknownVolume> unknown;
  for (const SeenVolume* const one : shared_.cluster.volumes(head_.volume_name)) {
    if (one->principal == head_.principal && !marks.contains(one->mark))
      unknown.push_back(one->shown);
  }
  return unknown;
}

void HostedNamespace::add_network_problems(std::vector<std::string>& all) const {
  const std::vector<std::string>& common = shared_.cluster.network_problems();
  if (!common.empty() && views_.has_network()) all.insert(all.end(), common.begin(), common.end());
  for (const services::Service& service : state().services) {
    for (const services::PublishedPort& port : service.terms.published) {
      const std::string host = shared_.cluster.host_using(port);
      if (host.empty()) continue;
      all.push_back("the port " + services::port_text(port.key()) + " of " + service.name +
                    " is not published on " + host +
                    " because another program on that machine uses the port");
    }
  }
}

std::vector<std::string> HostedNamespace::problems() const {
  if (!lock_reason_.empty())
    return {"it is locked, and its instances run unsupervised: " + lock_reason_};
  std::vector<std::string> all;
  if (state().held) all.emplace_back(services::kHeldText);
  if (head_.lost)
    all.emplace_back("the registry has lost its services; run `meseta up` with their files");
  const std::string& refusal = subscription_.refusal();
  if (std::string problem = subscription_.roles_problem(); !problem.empty()) {
    all.push_back(std::move(problem));
  } else if (!framework_.subscribed() && !refusal.empty() && framework_.problem() == refusal) {
    all.push_back("the master refused its framework: " + refusal);
  }
  if (!listings_.problem.empty()) {
    all.push_back("old instances keep running until the listing is written: " + listings_.problem);
  }
  add_network_problems(all);
  for (const SeenFramework* const other : shared_.cluster.frameworks(name_)) {
    if (other->id == head_.framework_id || !other->has_tasks) continue;
    all.push_back(
        "unknown instances from an earlier namespace with the same name are running in the "
        "framework " +
        other->id + "; to stop them, run `meseta teardown` with that id");
  }
  return all;
}

NamespaceView HostedNamespace::base_view() {
  NamespaceView view{.name = name_,
                     .principal = head_.principal,
                     .user = head_.user,
                     .framework_id = head_.framework_id,
                     .listed = publication() == services::Publication::Current,
                     .intact = lock_reason_.empty() && !head_.lost && !state().held,
                     .problems = problems()};
  if (lock_reason_.empty()) view.unknown_volumes = unknown_volumes();
  for (const auto& [task, stray] : state().strays) {
    view.unknown_instances.push_back({task.str(), framework_.agent_id(stray.agent)});
  }
  return view;
}

}  // namespace meseta
