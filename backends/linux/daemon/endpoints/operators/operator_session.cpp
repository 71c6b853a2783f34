#include "backends/linux/daemon/endpoints/operators/operator_session.hpp"

#include <algorithm>
#include <utility>

#include "api/error_texts.hpp"
#include "backends/linux/daemon/endpoints/operators/quota_patch.hpp"
#include "engine/allocator/quota_check.hpp"
#include "engine/base/try.hpp"
#include "engine/master/conversion.hpp"

namespace meseta {

namespace {

template <class Message>
bool is_change(const api::MasterChange& change) {
  return std::holds_alternative<Message>(change.message);
}

// Returns an error message if the master does not know the agent or framework that `message` names,
// and an empty string otherwise. The message quotes `id` as the client wrote it, which the master's
// own error message cannot do.
template <class Message>
std::string unknown_subject(const Master& master, Message& message, const std::string& id) {
  if constexpr (requires { message.agent; }) {
    if (master.agents().find(message.agent) != kNoSlot || master.registry().gone(message.agent))
      return {};
    // Clear the id, because the registry could mistake an agent id from another cluster for one of
    // its own.
    message.agent = {};
    return "agent: '" + id + "' is unknown";
  } else if constexpr (std::is_same_v<Message, TeardownFramework>) {
    if (master.frameworks().find(message.framework) == kNoSlot)
      return "framework: '" + id + "' is unknown";
  }
  return {};
}

// Checks the precondition of the older quota calls: SET_QUOTA fails if the role already has a
// quota, and REMOVE_QUOTA fails if it has none. Clients of these calls do not know about
// priorities. So priorities alone do not count as a quota, and the role's priorities are copied
// into `change` to preserve them.
Result<void> check_quota_precondition(const Master& master, api::MasterChange& change,
                                      const Subject& client) {
  if (!change.has_quota) return {};
  QuotaConfig& config = std::get<UpdateQuotas>(change.message).configs.front();
  const Text& role = config.role;
  // Skip the check for an unauthorized client, so that it learns nothing about the quota. The
  // master will deny the call.
  if (!master.authorizer().permits(client, Action::UpdateQuotas, {.value = role})) return {};
  const Quota* const former = master.allocator()->quotas().find(role);
  if (former != nullptr) {
    config.priority = former->priority;
    config.priority_max = former->priority_max;
  }
  const bool has_quota = former != nullptr && former->has_amounts();
  if (has_quota == *change.has_quota) return {};
  return refuse("role: '" + role.str() +
                (has_quota ? "' already has a quota; remove it first, or use UPDATE_QUOTA"
                           : "' has no quota"));
}

// Completes a quota patch with the settings of the role's current quota. Returns false if the role
// has no quota, and the patch would not give it one.
bool complete_quota(const Master& master, api::MasterChange& change, const Subject& client) {
  QuotaConfig& config = std::get<UpdateQuotas>(change.message).configs.front();
  // Leave the patch unchanged for an unauthorized client, so that it learns nothing about the
  // quota. The master will deny the call.
  if (!master.authorizer().permits(client, Action::UpdateQuotas, {.value = config.role}))
    return true;
  const Quota* const present = master.allocator()->quotas().find(config.role);
  if (present == nullptr) return config != QuotaConfig{.role = config.role} || !read_quota(config);
  keep_quota_settings(*present, change.kept_quota.value_or(api::KeptQuota()), config);
  return true;
}

// Returns true if `change` depends on the current quota of a role whose quota `other` sets.
bool depends_on(const api::MasterChange& change, const api::MasterChange& other) {
  const auto* const update = std::get_if<UpdateQuotas>(&other.message);
  if (!(change.has_quota || change.kept_quota) || update == nullptr) return false;
  const Text& role = std::get<UpdateQuotas>(change.message).configs.front().role;
  return std::any_of(update->configs.begin(), update->configs.end(),
                     [&](const QuotaConfig& config) { return config.role == role; });
}

Result<void> check_storable(const api::MasterChange& change, std::uint32_t encoding) {
  const auto* const quotas = std::get_if<UpdateQuotas>(&change.message);
  if (quotas == nullptr || encoding >= kPrioritiesEncoding) return {};
  for (const QuotaConfig& config : quotas->configs) {
    if (!config.lend && !config.priority && !config.priority_max) continue;
    const char* const priority = config.priority ? "priority" : "priority_max";
    return refuse("quota of role '" + config.role.str() + "', " +
                  (config.lend ? "lend" : priority) +
                  ": the registry uses the format of an earlier release, which cannot store this "
                  "setting; restart the masters with --upgrade-registry");
  }
  return {};
}

// Checks that a change of weights or quotas names only roles that `roles` allows. Removing a quota
// is exempt, so that the quota of a role can still be removed after the role was taken off the
// list.
Result<void> check_listed(const api::MasterChange& change, const ListedRoles& roles) {
  if (const auto* const weights = std::get_if<UpdateWeights>(&change.message)) {
    for (const RoleWeight& one : weights->weights) TRY(roles.check(one.role));
  } else if (const auto* const quotas = std::get_if<UpdateQuotas>(&change.message)) {
    for (const QuotaConfig& one : quotas->configs) {
      if (!one.guarantees.empty() || !one.limits.empty()) TRY(roles.check(one.role));
    }
  }
  return {};
}

// Returns true if the operation is invalid in itself, as opposed to needing resources that are not
// free on its agent.
bool is_invalid_operation(const Master& master, const OperateOnAgent& call) {
  const auto slot = master.agents().find(call.agent);
  if (slot == kNoSlot || master.agents()[slot].state != AgentState::Registered) return false;
  const Resources& total = master.allocator()->total(master.agents()[slot].id);
  return !master::conversion_of(call.operation, {.is_operator = true}, {total, total});
}

// Returns the HTTP status for a change that the master has refused. The master's reply does not say
// whether the call was invalid (400) or only lacked resources (409), so this function works that
// out.
unsigned refusal_status(const Master& master, const api::MasterChange& change,
                        std::string_view error) {
  if (is_change<KillFrameworkTask>(change) || is_change<MarkAgentGone>(change)) return 404;
  if (const auto* const call = std::get_if<OperateOnAgent>(&change.message))
    return is_invalid_operation(master, *call) ? 400 : 409;
  const bool too_high = api::classify_error(error) == ErrorKind::Unavailable;
  return change.has_quota && too_high ? 409 : 400;
}

}  // namespace

OperatorSession::OperatorSession(Reactor& reactor, SessionRouter& router, EventLog& log,
                                 const Master& master, NodeId node)
    : reactor_(reactor), router_(router), log_(log), master_(master), node_(node) {
  // A master that has lost the leadership ignores the calls that are in flight, so fail them here.
  reactor_.after_turns([this] {
    if (!master_.leading()) fail_waiting();
  });
}

void OperatorSession::submit(api::MasterChange change, const Subject& client, Answer answer) {
  waiting_[++calls_] = {std::move(change), client, {}, std::move(answer)};
  if (!must_wait(calls_)) forward(calls_);
}

bool OperatorSession::must_wait(std::uint64_t call) const {
  const auto own = waiting_.find(call);
  const api::MasterChange& change = own->second.change;
  return is_change<UpdateQuotas>(change) &&
         std::any_of(waiting_.begin(), own, [&](const auto& earlier) {
           const api::MasterChange& other = earlier.second.change;
           return depends_on(change, other) || depends_on(other, change);
         });
}

void OperatorSession::forward(std::uint64_t call) {
  Waiting& waiting = waiting_.find(call)->second;
  const auto refuse_it = [&](unsigned status, const std::string& why) {
    waiting_.extract(call).mapped().answer(refused(status, why));
  };
  if (const auto valid = check_quota_precondition(master_, waiting.change, waiting.client);
      !valid) {
    return refuse_it(400, valid.error().message);
  }
  if (waiting.change.kept_quota && !complete_quota(master_, waiting.change, waiting.client))
    return refuse_it(404, "The role has no quota");
  if (const auto valid = check_listed(waiting.change, roles_); !valid) {
    return refuse_it(400, valid.error().message);
  }
  if (const auto valid = check_storable(waiting.change, registry_encoding_); !valid) {
    return refuse_it(409, valid.error().message);
  }
  if (!session_.valid()) session_ = router_.accept(*this, node_);
  waiting.sent = true;
  std::visit(
      [&](auto message) {
        message.call = call;
        message.principal = waiting.client.principal.value_or(Text());
        waiting.unknown = unknown_subject(master_, message, waiting.change.id);
        router_.deliver(session_, reactor_.loop().dispatcher().bodies().make(std::move(message)));
      },
      waiting.change.message);
  reactor_.schedule_turn();
}

// Sends the waiting quota calls that are not blocked any more. forward() may run an answer callback
// that adds or removes calls, so the loop looks up its position again after each call.
void OperatorSession::forward_quota_calls() {
  for (auto next = waiting_.begin(); next != waiting_.end() && master_.leading();) {
    const std::uint64_t call = next->first;
    if (!next->second.sent && !must_wait(call)) forward(call);
    next = waiting_.upper_bound(call);
  }
}

void OperatorSession::log_change(std::string_view call, const Subject& client,
                                 const std::string& id) {
  log_.write(LogLevel::Info, "operator_changed",
             {{"call", std::string(call)},
              {"principal", client.principal.value_or(Text()).str()},
              {"id", id}});
}

void OperatorSession::send(const Body& message) {
  if (!message.is<OperatorReply>()) return;
  const auto& reply = message.as<OperatorReply>();
  const auto entry = waiting_.extract(reply.call);
  if (!entry) return;
  const auto& [change, client, unknown, answer, sent] = entry.mapped();
  if (is_change<UpdateQuotas>(change)) forward_quota_calls();
  if (reply.error.empty()) {
    log_change(
        std::visit([]<class Message>(const Message&) { return Message::kName; }, change.message),
        client, change.id);
    return answer({.status = is_change<OperateOnAgent>(change) ? 202U : 200U});
  }
  if (reply.denied) return answer(refused(403, reply.error.str()));
  if (!unknown.empty())
    return answer(refused(is_change<MarkAgentGone>(change) ? 404 : 400, unknown));
  answer(refused(refusal_status(master_, change, reply.error.view()), reply.error.str()));
}

void OperatorSession::closed() {
  session_ = {};
  fail_waiting();
}

void OperatorSession::fail_waiting() {
  for (const auto& [call, waiting] : std::exchange(waiting_, {})) {
    waiting.answer(refused(503, "This master is no longer the leader"));
  }
}

}  // namespace meseta
