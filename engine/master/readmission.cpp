#include "engine/master/readmission.hpp"

#include <algorithm>
#include <utility>

#include "engine/base/probe.hpp"
#include "engine/master/call_limits.hpp"
#include "engine/master/leadership.hpp"
#include "engine/master/validation.hpp"

namespace meseta::master {

namespace {

// How long a readmitted framework has to resubscribe if its real failover timeout is unknown.
constexpr Duration kGuessedTimeout = days(1);

// Returns true if an unknown framework may have been lost from the registry, and was not removed.
// The master knows all ids of its own epoch, so a missing one of these was removed. An id that a
// framework chose itself has an epoch above kEpochMax.
bool may_be_lost(const State& m, FrameworkId id) {
  const bool known = id.epoch >= m.epoch.value && id.epoch <= kEpochMax.value;
  return !known && !m.registry.removed(id);
}

bool is_valid(const State& m, const Ref<FrameworkInfo>& info) {
  return validate_subscription({.framework = {}, .info = info, .suppressed_roles = {}}, m.options)
      .has_value();
}

// Builds a placeholder FrameworkInfo from the framework's tasks that the agent reports.
Ref<FrameworkInfo> guess_info(const State& m, const RegisterAgent& message, FrameworkId id) {
  FrameworkInfo info{.failover_timeout = kGuessedTimeout, .checkpoint = true};
  for (const RegisterAgent::Running& running : message.tasks) {
    const Text& role = running.task->role;
    const bool known = std::find(info.roles.begin(), info.roles.end(), role) != info.roles.end();
    if (running.framework == id && !role.empty() && !known) info.roles.push_back(role);
  }
  if (info.roles.empty() || !is_valid(m, make_ref(info))) info.roles = {Text("*")};
  return make_ref(std::move(info));
}

void readmit(State& m, const RegisterAgent& message, FrameworkId id,
             const Ref<FrameworkInfo>& owner, const Turn& turn) {
  if (m.frameworks.holds(id) || !may_be_lost(m, id)) return;
  PROBE("master: a framework is known again by its tasks");
  const Ref<FrameworkInfo> info = is_valid(m, owner) ? owner : guess_info(m, message, id);
  m.frameworks.make({.id = id, .caller = m.limiter->enter(info->principal), .next = info});
  persist(m, FrameworkAdmitted{id, info}, turn);
}

}  // namespace

bool lacks_frameworks(const State& m, const RegisterAgent& message) {
  if (!m.cluster.valid()) return false;
  const auto lacks = [&](const auto& reported) {
    const Slot slot = m.frameworks.find(reported.framework);
    return slot == kNoSlot ? may_be_lost(m, reported.framework) : !m.frameworks[slot].info;
  };
  return std::any_of(message.tasks.begin(), message.tasks.end(), lacks) ||
         std::any_of(message.executors.begin(), message.executors.end(), lacks);
}

void readmit_frameworks(State& m, const RegisterAgent& message, const Turn& turn) {
  if (!m.cluster.valid()) return;
  for (const RegisterAgent::Running& running : message.tasks) {
    readmit(m, message, running.framework, running.owner, turn);
  }
  for (const RegisterAgent::Hosted& hosted : message.executors) {
    readmit(m, message, hosted.framework, hosted.owner, turn);
  }
}

bool is_guessed(const FrameworkInfo& info) {
  return info.name.empty() && info.user.empty() && info.payload.empty() &&
         info.failover_timeout == kGuessedTimeout;
}

}  // namespace meseta::master
