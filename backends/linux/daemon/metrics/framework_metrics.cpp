#include "backends/linux/daemon/metrics/framework_metrics.hpp"

#include <algorithm>
#include <numeric>
#include <utility>

#include "backends/linux/io/os/percent.hpp"
#include "engine/base/utf8.hpp"

namespace meseta {

namespace {

constexpr std::pair<Kind, const char*> kCountedCalls[] = {
    {kind_of<Subscribe>, "subscribe"},
    {kind_of<Teardown>, "teardown"},
    {kind_of<Accept>, "accept"},
    {kind_of<Decline>, "decline"},
    {kind_of<AcceptInverse>, "accept_inverse_offers"},
    {kind_of<DeclineInverse>, "decline_inverse_offers"},
    {kind_of<Revive>, "revive"},
    {kind_of<Suppress>, "suppress"},
    {kind_of<RequestOffers>, "request"},
    {kind_of<Kill>, "kill"},
    {kind_of<ShutdownExecutor>, "shutdown"},
    {kind_of<Ack>, "acknowledge"},
    {kind_of<OperationAck>, "acknowledge_operation_status"},
    {kind_of<Reconcile>, "reconcile"},
    {kind_of<ReconcileOperations>, "reconcile_operations"},
    {kind_of<MessageToExecutor>, "message"}};

constexpr std::pair<Kind, const char*> kCountedEvents[] = {
    {kind_of<Subscribed>, "subscribed"},
    {kind_of<Offers>, "offers"},
    {kind_of<InverseOffers>, "inverse_offers"},
    {kind_of<Rescind>, "rescind"},
    {kind_of<RescindInverse>, "rescind_inverse_offer"},
    {kind_of<UpdateForward>, "update"},
    {kind_of<OperationUpdateForward>, "update_operation_status"},
    {kind_of<MessageToFramework>, "message"},
    {kind_of<FrameworkError>, "error"}};

// The names of the operations, in the order of the alternatives of Operation::Content.
constexpr std::array kCountedOperations{"launch", "launch_group", "reserve",     "unreserve",
                                        "create", "destroy",      "grow_volume", "shrink_volume"};
static_assert(kCountedOperations.size() == std::variant_size_v<Operation::Content>);

// Truncates a framework name to kNameMax bytes. It never cuts inside a character, because
// mesos_exporter crashes on a name that is not valid UTF-8.
std::string_view metric_name_of(std::string_view name) {
  return whole_characters(name, FrameworkMetrics::kNameMax);
}

}  // namespace

const std::array<FrameworkMetrics::Part, 8> FrameworkMetrics::kParts{
    &FrameworkMetrics::write_subscribed,  &FrameworkMetrics::write_calls,
    &FrameworkMetrics::write_events,      &FrameworkMetrics::write_operations,
    &FrameworkMetrics::write_offers,      &FrameworkMetrics::write_active_tasks,
    &FrameworkMetrics::write_ended_tasks, &FrameworkMetrics::write_suppressed};

FrameworkMetrics::FrameworkMetrics(const Master& master, const FrameworkRecord& framework,
                                   const FrameworkCounts& counts, std::uint64_t tasks_unreachable,
                                   MetricWriter& out)
    : master_(master),
      framework_(framework),
      counts_(counts),
      tasks_unreachable_(tasks_unreachable),
      out_(out),
      name_(metric_name_of(framework.info->name.view())),
      id_(known_as(framework.id, framework.info)) {
  // Percent-encode the name, because tools split metric keys at slashes.
  if (out.format() == MetricFormat::Snapshot) name_ = percent_encoded(name_);
}

void FrameworkMetrics::write_subscribed() const {
  out_.add({"master/frameworks/{framework}/{framework_id}/subscribed", "framework_subscribed",
            "1 if the framework is connected, else 0."},
           {name_, id_}, framework_.session.valid() ? 1U : 0U);
}

void FrameworkMetrics::write_calls() const {
  std::uint64_t all = 0;
  for (const auto& [kind, type] : kCountedCalls) {
    all += counts_.messages[kind];
    out_.add({"master/frameworks/{framework}/{framework_id}/calls/{type}", "framework_calls_total",
              "Calls from the framework."},
             {name_, id_, type}, counts_.messages[kind]);
  }
  out_.add({.key = "master/frameworks/{framework}/{framework_id}/calls"}, {name_, id_}, all);
}

void FrameworkMetrics::write_events() const {
  constexpr Metric kEvents{"master/frameworks/{framework}/{framework_id}/events/{type}",
                           "framework_events_total",
                           "Events sent to the framework, excluding heartbeats."};
  std::uint64_t all =
      counts_.messages[kind_of<AgentFailure>] + counts_.messages[kind_of<ExecutorFailure>];
  out_.add(kEvents, {name_, id_, "failure"}, all);
  for (const auto& [kind, type] : kCountedEvents) {
    all += counts_.messages[kind];
    out_.add(kEvents, {name_, id_, type}, counts_.messages[kind]);
  }
  out_.add({.key = "master/frameworks/{framework}/{framework_id}/events"}, {name_, id_}, all);
}

void FrameworkMetrics::write_operations() const {
  const auto& counts = counts_.operations;
  for (std::size_t i = 0; i < counts.size(); ++i) {
    out_.add({"master/frameworks/{framework}/{framework_id}/operations/{type}",
              "framework_operations_total", "Operations in the framework's ACCEPT calls."},
             {name_, id_, kCountedOperations[i]}, counts[i]);
  }
  out_.add({.key = "master/frameworks/{framework}/{framework_id}/operations"}, {name_, id_},
           std::reduce(counts.begin(), counts.end()));
}

void FrameworkMetrics::write_offers() const {
  constexpr Metric kOffers{"master/frameworks/{framework}/{framework_id}/offers/{step}",
                           "framework_offers_total",
                           "Offers sent to the framework, and what became of them."};
  out_.add(kOffers, {name_, id_, "sent"}, counts_.offers_sent);
  out_.add(kOffers, {name_, id_, "accepted"}, counts_.offers_accepted);
  out_.add(kOffers, {name_, id_, "declined"}, counts_.offers_declined);
  out_.add(kOffers, {name_, id_, "rescinded"}, counts_.messages[kind_of<Rescind>]);
}

void FrameworkMetrics::write_active_tasks() const {
  TasksByState tasks{};
  tasks[static_cast<std::size_t>(TaskState::Unreachable)] = tasks_unreachable_;
  const TaskTable& table = master_.task_table();
  table.for_each(framework_.tasks,
                 [&](Slot slot) { ++tasks[static_cast<std::size_t>(table[slot].state)]; });
  for (std::size_t i = 0; i < tasks.size(); ++i) {
    const auto state = static_cast<TaskState>(i);
    if (is_terminal(state)) continue;
    out_.add({"master/frameworks/{framework}/{framework_id}/tasks/active/task_{state}",
              "framework_tasks", "Tasks of the framework that have not ended."},
             {name_, id_, metric_word(to_string(state))}, tasks[i]);
  }
}

void FrameworkMetrics::write_ended_tasks() const {
  for (std::size_t i = 0; i < counts_.ends.size(); ++i) {
    const auto state = static_cast<TaskState>(i);
    if (!is_terminal(state)) continue;
    out_.add({"master/frameworks/{framework}/{framework_id}/tasks/terminal/task_{state}",
              "framework_tasks_ended_total", "Tasks of the framework that have ended."},
             {name_, id_, metric_word(to_string(state))}, counts_.ends[i]);
  }
}

void FrameworkMetrics::write_suppressed() const {
  const bool completed = master_.frameworks().find(framework_.id) == kNoSlot;
  for (const Text& role : framework_.info->roles) {
    out_.add({"master/frameworks/{framework}/{framework_id}/roles/{role}/suppressed",
              "framework_suppressed", "1 if the framework wants no offers in the role, else 0."},
             {name_, id_, role.view()},
             !completed && master_.allocator()->suppressed(framework_.id, role) ? 1U : 0U);
  }
}

void RoleMetrics::add(const Allocator& allocator, const FrameworkRecord& framework) {
  for (const Text& role : framework.info->roles)
    roles_[role].filters += allocator.filters(framework.id, role);
  for (const Text& role : framework.roles) {
    roles_[role].held += allocator.used(framework.id, role) + allocator.offered(framework.id, role);
  }
}

void RoleMetrics::write(const Allocator& allocator, const View& view, MetricWriter& out) const {
  for (const auto& [role, sums] : roles_) {
    if (!view.sees_role(role)) continue;
    const AllocatorShare share = allocator.share_of(sums.held);
    out.add_ratio({"allocator/mesos/roles/{role}/shares/dominant", "role_dominant_share",
                   "Largest share of a resource that the role uses or is offered."},
                  {role.view()}, share.part, share.whole);
    out.add({"allocator/mesos/offer_filters/roles/{role}/active", "role_offer_filters",
             "Filters that the role's frameworks have set on declined resources."},
            {role.view()}, sums.filters);
  }
}

}  // namespace meseta
