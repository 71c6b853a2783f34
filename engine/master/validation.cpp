#include "engine/master/validation.hpp"

#include <algorithm>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/base/try.hpp"
#include "engine/event/print.hpp"
#include "engine/master/allocator_input.hpp"
#include "engine/master/reported_operations.hpp"
#include "engine/resources/bare.hpp"
#include "engine/resources/role.hpp"
#include "engine/resources/text_cursor.hpp"
#include "engine/resources/text_form.hpp"

namespace meseta::master {

namespace {

std::optional<Text> first_repeated(std::span<const Text> texts) {
  std::vector<Text> sorted(texts.begin(), texts.end());
  std::sort(sorted.begin(), sorted.end());
  const auto twice = std::adjacent_find(sorted.begin(), sorted.end());
  return twice == sorted.end() ? std::nullopt : std::optional(*twice);
}

std::string too_many(std::size_t count, std::string_view what, std::size_t most) {
  return "Call has " + std::to_string(count) + " " + std::string(what) + "; at most " +
         std::to_string(most);
}

Result<void> validate_away_limit(const AwayLimit& limit, std::size_t size_max) {
  if (limit.away_max == 0) return refuse("Task's away_max is 0; expected at least 1");
  if (!limit.group.empty() && limit.group.size() <= size_max) return {};
  return refuse("Task's away group has " + std::to_string(limit.group.size()) +
                " bytes; expected 1 to " + std::to_string(size_max));
}

// Checks that a name, such as a task id, is safe to use as part of file paths and URLs.
Result<void> validate_name(std::string_view what, std::string_view name, std::size_t size_max) {
  if (name.empty()) return refuse(std::string(what) + " must not be empty");
  if (name.size() > size_max) {
    return refuse(std::string(what) + " has " + std::to_string(name.size()) + " bytes; at most " +
                  std::to_string(size_max));
  }
  if (name == "." || name == "..") return refuse(std::string(what) + " must not be '.' or '..'");
  const bool plain = std::all_of(name.begin(), name.end(), [](char c) {
    const auto byte = static_cast<unsigned char>(c);
    return byte >= 0x20 && byte != 0x7f && c != '/' && c != '\\';
  });
  if (plain) return {};
  return refuse(std::string(what) + " " + quote_input(name) +
                " must not contain '/', '\\' or control characters");
}

Result<void> validate_span(std::string_view what, Duration span) {
  if (span >= Duration{}) return {};
  return refuse(std::string(what) + " is " + print_seconds(span.ns) + "; expected 0 or more");
}

Result<void> validate_supervision(const Supervision& supervision) {
  const std::pair<std::string_view, Duration> spans[] = {
      {"Task's max completion time", supervision.completion_max},
      {"Delay of the task's check", supervision.status.delay},
      {"Interval of the task's check", supervision.status.interval},
      {"Timeout of the task's check", supervision.status.timeout},
      {"Delay of the task's health check", supervision.health.delay},
      {"Interval of the task's health check", supervision.health.interval},
      {"Timeout of the task's health check", supervision.health.timeout},
      {"Grace period of the task's health check", supervision.health_grace}};
  for (const auto& [what, span] : spans) {
    TRY(validate_span(what, span));
  }
  return {};
}

// Checks that an agent's `total` differs from the resources in its AgentInfo only in reservations,
// volumes and revocable resources.
Result<void> validate_total(const AgentInfo& info, const Resources& total) {
  if (total.empty()) return {};
  TRY(validate(total));
  if (as_given(total.non_revocable()) == as_given(info.resources.non_revocable())) return {};
  return refuse("Agent's total resources " + to_string(total) + " do not match " +
                to_string(info.resources) + "; expected only other reservations and volumes");
}

}  // namespace

Result<void> validate_agent(const RegisterAgent& message) {
  if (!message.info) return refuse("Agent info is missing");
  if (message.info->resources.empty())
    return refuse("Agent has no resources; expected at least one");
  TRY(validate(message.info->resources));
  TRY(validate_total(*message.info, message.total));
  for (const Resource& resource : total_of(message).list()) {
    if (resource.uses == 1) continue;
    return refuse("Agent lists the shared volume " + to_string(resource) + " " +
                  std::to_string(resource.uses) + " times; expected it once");
  }
  for (const RegisterAgent::Running& running : message.tasks) {
    if (!running.task || !running.task->resources) {
      return refuse("Agent reports a task without task info or resources");
    }
  }
  for (const RegisterAgent::Hosted& hosted : message.executors) {
    if (!hosted.executor) return refuse("Agent reports an executor without executor info");
  }
  for (const OperationStatus& status : message.outcomes) {
    if (!status.uuid.valid()) return refuse("Agent reports an operation without uuid");
  }
  return {};
}

Result<void> validate_subscription(const Subscribe& call, const MasterOptions& options) {
  if (!call.info) return refuse("Framework info is missing");
  const FrameworkInfo& info = *call.info;
  if (!info.id.empty()) {
    auto valid = validate_name("Framework id", info.id.view(), options.task_name_size_max);
    if (!valid) return valid;
  }
  if (info.roles.size() > options.framework_roles_max) {
    return refuse("Framework has " + std::to_string(info.roles.size()) + " roles; at most " +
                  std::to_string(options.framework_roles_max));
  }
  for (const Text& role : info.roles) {
    TRY(validate_role(role.view()));
  }
  if (const auto twice = first_repeated(info.roles)) {
    return refuse("Framework lists the role '" + twice->str() + "' twice; expected it once");
  }
  for (const Text& role : call.suppressed_roles) {
    if (std::find(info.roles.begin(), info.roles.end(), role) == info.roles.end()) {
      return refuse("Suppressed role '" + role.str() + "' is not one of the framework's roles");
    }
  }
  TRY(validate_span("Failover timeout", info.failover_timeout));
  TRY(validate_priority("Framework's priority", info.priority));
  TRY(compile_constraints(info, options));
  return validate_smallest_offers(info.smallest_offers, info.roles);
}

Result<void> validate_accept(State& m, Slot framework, const Accept& call) {
  if (call.offers.empty()) return refuse("No offers specified");
  if (call.offers.size() > m.options.offers_per_call_max) {
    return refuse(too_many(call.offers.size(), "offers", m.options.offers_per_call_max));
  }
  if (call.operations.size() > m.options.operations_max) {
    return refuse(too_many(call.operations.size(), "operations", m.options.operations_max));
  }
  std::size_t tasks = 0;
  for_each_task(call.operations, [&](const Ref<TaskInfo>&) { ++tasks; });
  if (tasks > m.options.tasks_per_call_max) {
    return refuse(too_many(tasks, "tasks", m.options.tasks_per_call_max));
  }
  const std::uint32_t mark = m.offers.fresh_mark();
  bool mixed_roles = false;
  bool mixed_agents = false;
  const OfferRecord* first = nullptr;
  for (const OfferId id : call.offers) {
    const OfferTable::Number number = m.offers.find(id);
    if (number == kNoSlot) return refuse("Offer " + to_string(id) + " is no longer valid");
    OfferRecord& offer = m.offers[number];
    if (offer.mark == mark) return refuse("Offer " + to_string(id) + " is listed twice");
    if (offer.framework != framework) {
      return refuse("Offer " + to_string(id) + " belongs to another framework");
    }
    offer.mark = mark;
    if (first == nullptr) first = &offer;
    mixed_roles = mixed_roles || offer.role != first->role;
    mixed_agents = mixed_agents || offer.agent != first->agent;
  }
  if (mixed_roles) return refuse("Offers are for different roles; expected one role");
  if (mixed_agents) return refuse("Offers are from different agents; expected one agent");
  return {};
}

Result<void> validate_operation_id(const State& m, Slot framework, const Text& id) {
  if (id.empty()) return {};
  TRY(validate_name("Operation id", id.view(), m.options.task_name_size_max));
  const auto& operations = m.frameworks[framework].operations;
  if (operations.contains(id)) return refuse("Operation has duplicate id '" + id.str() + "'");
  if (operations.size() < m.options.operations_max) return {};
  return refuse("Framework has " + std::to_string(operations.size()) +
                " operations without acknowledgement; at most " +
                std::to_string(m.options.operations_max));
}

Result<void> validate_task(const State& m, Slot framework, Slot agent, const Text& role,
                           const TaskInfo& task) {
  TRY(validate_name("Task id", task.name.view(), m.options.task_name_size_max));
  if (m.tasks.find(framework, task.name) != kNoSlot) {
    return refuse("Task has duplicate id '" + task.name.str() + "'");
  }
  if (task.agent != m.agents[agent].id) {
    return refuse("Task is for agent " + to_string(task.agent) + " but the offers are from " +
                  to_string(m.agents[agent].id));
  }
  TRY(validate_span("Task's kill grace period", task.kill_grace));
  if (task.priority) {
    TRY(validate_priority("Task's priority", task.priority));
  }
  if (task.away) {
    TRY(validate_away_limit(*task.away, m.options.task_name_size_max));
  }
  if (task.supervision) {
    TRY(validate_supervision(*task.supervision));
  }
  if (!task.role.empty() && task.role != role) {
    return refuse("Task is for role '" + task.role.str() + "' but the offers are for '" +
                  role.str() + "'");
  }
  return {};
}

Result<void> validate_executor(const MasterOptions& options, const ExecutorInfo& executor) {
  const Text& name = executor.name;
  TRY(validate_name("Executor id", name.view(), options.task_name_size_max));
  if (auto valid = validate(executor.resources); !valid) {
    return refuse("Executor uses invalid resources: " + valid.error().message);
  }
  if (executor.resources.gpus() == Quantity{}) return {};
  return refuse("Executor uses gpus; expected only its tasks to use them");
}

Result<void> validate_taken(const Ref<Resources>& resources) {
  if (!resources || resources->empty()) return refuse("Task uses no resources");
  if (auto valid = validate(*resources); !valid) {
    return refuse("Task uses invalid resources: " + valid.error().message);
  }
  if (resources->simple()) return {};
  Result<void> apart;
  resources->revocable().for_each([&](const Resource& lent) {
    if (resources->non_revocable().total(lent.name) == Quantity{}) return;
    apart = refuse("Task uses revocable and other " + std::string(lent.name.view()) +
                   "; expected only one of them");
  });
  return apart;
}

}  // namespace meseta::master
