// The functions of NamespaceScheduler that check and apply the changes that callers request.
#include <algorithm>
#include <map>
#include <utility>

#include "backends/linux/io/os/owner.hpp"
#include "backends/linux/services/master/namespace_scheduler.hpp"
#include "engine/base/try.hpp"
#include "model/reader/services_file.hpp"
#include "services/abilities/cluster_findings.hpp"
#include "services/network/network_entry.hpp"
#include "services/report/condition.hpp"

namespace meseta {

namespace {

ChangeOutcome outcome_of_change(const Result<std::string>& lines) {
  if (lines) return {ChangeOutcome::Kind::Done, *lines};
  return {ChangeOutcome::Kind::Refused, lines.error().message};
}

// Returns a warning line for each service that needs an ability that no agent has. The change is
// not refused, because a suitable agent can join later.
std::string missing_abilities(const services::Change& change, const services::State& state,
                              const services::ClusterAbilities* cluster) {
  std::string lines;
  if (cluster == nullptr) return lines;
  for (const services::ServiceSpec& spec : change.stack.services) {
    const services::Service* const service = state.find(spec.name);
    if (service == nullptr) continue;
    if (auto missing = services::find_missing_ability(*service, *cluster))
      lines += spec.name + ": " + to_string(services::status_of(*std::move(missing))) + "\n";
  }
  return lines;
}

std::string adoption_lines(const services::State& state) {
  std::string lines;
  for (const services::Service& service : state.services) lines += service.name + ": handed over\n";
  return lines;
}

// Returns a warning line for each scheduled job whose user does not exist on the master's machine,
// which usually has the same users as the agents. Other tasks fail at once if their user is
// missing, but a scheduled job may not run for weeks. Jobs with an image are skipped, because an
// image has its own users.
std::string unknown_users(const services::Change& change, const std::string& usual_user) {
  std::map<std::string, bool> unknown;
  std::string lines;
  for (const services::ServiceSpec& spec : change.stack.services) {
    if (spec.terms.schedule.empty() || !spec.task.image.empty()) continue;
    const std::string& user = spec.task.user.empty() ? usual_user : spec.task.user;
    if (!unknown.contains(user)) unknown[user] = is_unknown_user(user);
    if (!unknown[user]) continue;
    lines += spec.name + ": warning: the master's machine has no user '" + user +
             "'; if the agents lack that user too, every run will fail\n";
  }
  return lines;
}

}  // namespace

void NamespaceScheduler::submit(NamespaceOrder order) {
  const NamespaceChange& asked = order.change;
  const auto earlier = asked.check_only ? std::nullopt : answers_.find(asked);
  ChangeOutcome outcome = earlier ? ChangeOutcome{.text = *earlier} : execute(order);
  if (!earlier && !asked.check_only && outcome.kind == ChangeOutcome::Kind::Done) {
    answers_.add(asked, outcome.text, batch_.entries);
  }
  batch_.answers.emplace_back(order.ticket, std::move(outcome));
}

ChangeOutcome NamespaceScheduler::execute(NamespaceOrder& order) {
  using Verdict = ChangeOutcome::Kind;
  const NamespaceChange& asked = order.change;
  const std::string named = "namespace '" + asked.name + "'";
  const auto found = members_.find(asked.name);
  const std::uint64_t edition = found == members_.end() ? 0 : found->second.edition;
  if (asked.edition.value_or(edition) != edition)
    return {Verdict::Stale, "the " + named + " has changed"};
  if (const auto free = check_published(asked.name, asked.change.stack); !free)
    return {Verdict::Refused, free.error().message};
  if (found == members_.end()) {
    if (asked.adoption || asked.change.kind == services::Change::Kind::Up) return create(order);
    return {Verdict::Unknown, "unknown " + named};
  }
  HostedNamespace& space = *found->second.space;
  if (space.head().principal != asked.owner)
    return {Verdict::Stale, "the " + named + " has a different owner"};
  if (asked.adoption) {
    const std::string& id = asked.adoption->framework_id;
    if (!id.empty() && id == space.head().framework_id)
      return {.text = adoption_lines(space.state())};
    return {Verdict::NameTaken,
            "the " + named + " already exists; choose another with --namespace"};
  }
  if (!order.removed_id.empty() && order.removed_id == space.head().framework_id)
    space.note_teardown();
  if (space.lock_reason().empty()) {
    ChangeOutcome outcome = outcome_of_change(change(found->second, asked));
    if (outcome.kind == Verdict::Done && !asked.check_only) outcome.effects = space.state().effects;
    return outcome;
  }
  if (asked.change.kind != services::Change::Kind::Down || !asked.change.subjects.empty()) {
    return {Verdict::Refused, "the " + named + " is locked: " + space.lock_reason()};
  }
  if (!asked.check_only) {
    space.end(batch_);
    members_.erase(found);
    orphans_stale_ = true;
  }
  return {.text = "all instances of the locked " + named + " are stopping; their data is kept\n"};
}

Result<NamespaceHead> NamespaceScheduler::adopted_head(const NamespaceOrder& order) const {
  const NamespaceChange& asked = order.change;
  const Adoption& adoption = asked.adoption.value();
  const std::string framework = "the framework '" + adoption.framework_id + "'";
  for (const auto& [name, member] : members_) {
    const NamespaceHead& other = member.space->head();
    if (other.framework_id != adoption.framework_id || other.principal != asked.owner) continue;
    return refuse(framework + " already runs as the namespace '" + name + "'");
  }
  if (!order.adoptee || order.adoptee->name != adoption.framework_name) {
    return refuse(
        framework +
        " is unknown to this cluster; use the same masters as the state folder's scheduler");
  }
  if (order.adoptee->principal != asked.owner) {
    return refuse(framework +
                  " has a different principal; use the same --credential as its scheduler");
  }
  NamespaceHead head{.principal = asked.owner,
                     .user = order.adoptee->user,
                     .volume_name = asked.name,
                     .framework_id = order.adoptee->id,
                     .roles = order.adoptee->roles,
                     .adopted = true};
  for (const services::Service& service : adoption.state.services) {
    if (service.has_data() || !service.volumes.empty()) head.volume_name = adoption.framework_name;
  }
  return head;
}

ChangeOutcome NamespaceScheduler::create(NamespaceOrder& order) {
  using Verdict = ChangeOutcome::Kind;
  NamespaceChange& asked = order.change;
  if (const auto valid = check_namespace(asked.name); !valid)
    return {Verdict::Refused, valid.error().message};
  if (!order.conflicting_id.empty()) {
    return {Verdict::NameTaken, "another scheduler runs '" + asked.name + "' as the framework " +
                                    order.conflicting_id +
                                    "; run your commands in that scheduler's state folder, run "
                                    "`meseta handover` there, or choose another namespace"};
  }
  if (members_.size() >= kNamespacesMax) {
    return {Verdict::Refused, "the cluster has " + std::to_string(kNamespacesMax) +
                                  " namespaces, which is the maximum; use an existing namespace"};
  }
  auto head =
      asked.adoption ? adopted_head(order) : NamespaceHead{asked.owner, asked.user, asked.name};
  if (!head) return {Verdict::Refused, head.error().message};
  if (head->user.empty()) return {Verdict::Refused, "a new namespace needs a user"};
  if (has_volumes_of(head->volume_name, head->principal)) {
    return {Verdict::NameTaken,
            "this principal has another namespace whose volumes are named after '" +
                head->volume_name + "'"};
  }
  services::State state = asked.adoption ? std::move(asked.adoption->state) : services::State();
  auto lines = asked.adoption ? adoption_lines(state)
                              : services::make_change(asked.change, asked.facts, state);
  if (!lines) return outcome_of_change(lines);
  *lines += unknown_users(asked.change, head->user);
  const auto bytes = admit(*head, state, 0);
  if (!bytes) return {Verdict::Refused, bytes.error().message};
  if (asked.check_only) return outcome_of_change(lines);
  for (services::Service& service : state.services) service.default_user = head->user;
  ChangeOutcome outcome{
      .text = *lines + missing_abilities(asked.change, state, shared_.cluster.abilities()),
      .effects = state.effects};
  Member& member = add(asked.name);
  member.task_bytes = *bytes;
  member.space->create(*std::move(head), std::move(state));
  return outcome;
}

Result<std::string> NamespaceScheduler::change(Member& member, const NamespaceChange& asked) {
  const std::string warnings = unknown_users(asked.change, member.space->head().user);
  if (asked.check_only || asked.change.kind == services::Change::Kind::Up) {
    services::State trial = member.space->state();
    auto lines = services::make_change(asked.change, asked.facts, trial);
    TRY(lines);
    const auto bytes = admit(member.space->head(), trial, member.task_bytes);
    TRY(bytes);
    if (asked.check_only) return *lines + warnings;
    member.task_bytes = *bytes;
  }
  auto lines = member.space->change(asked.change, asked.facts);
  TRY(lines);
  member.edition = ++editions_;
  return *lines + warnings +
         missing_abilities(asked.change, member.space->state(), shared_.cluster.abilities());
}

Result<void> NamespaceScheduler::check_published(const std::string& name,
                                                 const services::Stack& stack) const {
  const auto publishes = [](const auto& one) { return !one.terms.published.empty(); };
  if (std::ranges::none_of(stack.services, publishes)) return {};
  std::map<std::uint32_t, std::string> owners;
  // The name of a locked namespace, if any. Agents keep publishing its ports, but its unreadable
  // state cannot tell which ports they are.
  std::string locked;
  for (const auto& [space, member] : members_) {
    if (space != name && !member.space->lock_reason().empty()) locked = space;
    for (const services::Service& service : member.space->state().services) {
      for (const services::PublishedPort& port : service.terms.published)
        owners[port.key()] = space;
    }
  }
  for (const services::ServiceSpec& spec : stack.services) {
    for (const services::PublishedPort& port : spec.terms.published) {
      const std::string& owner = owners[port.key()];
      if (owner == name) continue;
      const auto taken = [&](const std::string& why) {
        return refuse(spec.name + ": cannot publish the port " + services::port_text(port.key()) +
                      ": " + why + "; choose another one");
      };
      if (!owner.empty()) return taken("the namespace '" + owner + "' already publishes it");
      if (!locked.empty()) {
        return refuse(spec.name + ": cannot publish a new port while the namespace '" + locked +
                      "' is locked, as it may already publish that port; see `meseta ps -n " +
                      locked + "`");
      }
      if (const std::string host = shared_.cluster.host_using(port); !host.empty())
        return taken("a program on " + host + " uses it");
      if (const std::string host = shared_.cluster.host_offering(port); !host.empty())
        return taken(host + " offers that port to tasks as a resource");
    }
  }
  return {};
}

std::size_t NamespaceScheduler::task_bytes(const services::State& state) {
  std::size_t bytes = 0;
  for (const services::Service& service : state.services) {
    for (const services::TaskSpec* const task : tasks_in(service))
      bytes += encoded_bytes(*task).size();
    for (const services::RegistryLogin& login : service.logins) bytes += login.secret.size();
  }
  return bytes;
}

Result<std::size_t> NamespaceScheduler::admit(const NamespaceHead& head,
                                              const services::State& state, std::size_t bytes) {
  for (const services::Service& service : state.services) {
    if (const auto key = service.logins.empty() ? Result<void>() : shared_.key.read_or_create();
        !key) {
      return refuse("'" + service.name + "' has a registry login, which cannot be encrypted: " +
                    key.error().message + "; give all masters the same --secrets-key");
    }
    for (const services::TaskSpec* const task : tasks_in(service)) {
      const auto key = head.must_encrypt(*task) ? shared_.key.read_or_create() : Result<void>();
      if (key) continue;
      return refuse("'" + service.name + "' has " +
                    (head.adopted ? "variables that may be secrets" : "secrets") +
                    ", which cannot be encrypted: " + key.error().message +
                    "; give all masters the same --secrets-key, or use agent_secrets");
    }
  }
  const std::size_t needed = task_bytes(state);
  if (needed <= bytes) return needed;
  const auto too_large = [](const std::string& whose, std::size_t most) {
    return refuse(
        "the services of " + whose + " would take more than " + std::to_string(most >> 20U) +
        " MB with their files and earlier versions; put large files into images or `uris`");
  };
  if (needed > kTaskBytesMax) return too_large("the namespace", kTaskBytesMax);
  // The cached sizes can be too high, because a service can end without a change. So if the total
  // is too large, recompute the sizes and check again.
  for (const bool anew : {false, true}) {
    std::size_t all = needed - bytes;
    for (auto& [name, member] : members_) {
      if (anew && &member.space->head() != &head)
        member.task_bytes = task_bytes(member.space->state());
      all += member.task_bytes;
    }
    if (all <= kAllTaskBytesMax) return needed;
  }
  return too_large("all namespaces", kAllTaskBytesMax);
}

}  // namespace meseta
