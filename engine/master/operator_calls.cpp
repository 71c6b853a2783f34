#include "engine/master/operator_calls.hpp"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "engine/allocator/exclusion.hpp"
#include "engine/base/check.hpp"
#include "engine/master/leadership.hpp"
#include "engine/master/offers.hpp"
#include "engine/resources/role.hpp"

namespace meseta::master {

namespace {

// The keys of calls that wait for an agent start here. The tickets of registry writes never get
// this high.
constexpr std::uint64_t kNoTickets = std::uint64_t{1} << 63U;

std::string field_at(std::string_view list, std::size_t i, std::string_view field) {
  return std::string(list) + "[" + std::to_string(i) + "]" + std::string(field) + ": ";
}

std::string too_long_list(std::string_view list, std::size_t count, std::size_t most) {
  return std::string(list) + ": " + std::to_string(count) + " entries are too many; at most " +
         std::to_string(most);
}

std::vector<Text> roles_of(const std::vector<RoleWeight>& weights) {
  std::vector<Text> roles;
  roles.reserve(weights.size());
  for (const RoleWeight& weight : weights) roles.push_back(weight.role);
  std::sort(roles.begin(), roles.end());
  return roles;
}

Result<void> validate_weights(const std::vector<RoleWeight>& weights, std::size_t most) {
  if (weights.size() > most) return refuse(too_long_list("weights", weights.size(), most));
  for (std::size_t i = 0; i < weights.size(); ++i) {
    const auto& [role, weight_milli] = weights[i];
    if (auto valid = validate_role(role.view()); !valid) {
      return refuse(field_at("weights", i, ".role") + valid.error().message);
    }
    if (weight_milli < kWeightMilliMin || weight_milli > kWeightMilliMax) {
      return refuse(field_at("weights", i, ".weight_milli") + std::to_string(weight_milli) +
                    "; expected " + std::to_string(kWeightMilliMin) + " to " +
                    std::to_string(kWeightMilliMax));
    }
  }
  const std::vector<Text> roles = roles_of(weights);
  if (const auto twice = std::adjacent_find(roles.begin(), roles.end()); twice != roles.end()) {
    return refuse("weights: role '" + twice->str() + "' is listed twice; expected each role once");
  }
  return {};
}

Result<void> validate_hostnames(const std::vector<Text>& hostnames) {
  if (hostnames.size() > kWhitelistMax) {
    return refuse(too_long_list("hostnames", hostnames.size(), kWhitelistMax));
  }
  const auto empty = std::find(hostnames.begin(), hostnames.end(), Text());
  if (empty == hostnames.end()) return {};
  const auto place = static_cast<std::size_t>(empty - hostnames.begin());
  return refuse(field_at("hostnames", place, "") + "empty; expected a hostname");
}

// Returns true if `role` is one of `roles` or is below one of them. `roles` must be sorted.
bool at_or_below(std::string_view role, const std::vector<Text>& roles) {
  for (; !role.empty(); role = parent(role)) {
    const auto found =
        std::lower_bound(roles.begin(), roles.end(), role,
                         [](const Text& a, std::string_view b) { return a.view() < b; });
    if (found != roles.end() && found->view() == role) return true;
  }
  return false;
}

bool any_framework_in(const State& m, const std::vector<Text>& roles) {
  const auto slots = m.frameworks.ordered();
  return std::any_of(slots.begin(), slots.end(), [&](Slot slot) {
    const Ref<FrameworkInfo>& info = m.frameworks[slot].info;
    return info && std::any_of(info->roles.begin(), info->roles.end(),
                               [&](const Text& role) { return at_or_below(role.view(), roles); });
  });
}

}  // namespace

void on(State& m, const UpdateWeights& call, const Turn& turn) {
  if (auto valid = validate_weights(call.weights, m.options.weights_per_call_max); !valid) {
    return refuse_call(m, call.call, valid.error().message, turn);
  }
  persist_call(m, call.call, WeightsUpdated{call.weights}, turn);
}

void on_durable(State& m, const WeightsUpdated& record, const Turn& turn) {
  for (const auto& [role, weight_milli] : record.weights) {
    m.allocator->set_weight(role, weight_milli);
  }
  if (any_framework_in(m, roles_of(record.weights))) recall_offers(m, turn);
}

void on(State& m, const UpdateWhitelist& call, const Turn& turn) {
  if (call.hostnames) {
    if (auto valid = validate_hostnames(*call.hostnames); !valid) {
      return refuse_call(m, call.call, valid.error().message, turn);
    }
  }
  m.allocator->set_whitelist(call.hostnames, turn.now);
  reply(turn, turn.event.session, call.call, {});
}

void reply(const Turn& turn, SessionId session, std::uint64_t call, std::string_view error) {
  turn.out.send(session, OperatorReply{call, Text(error)});
}

void refuse_call(State& m, std::uint64_t call, std::string_view why, const Turn& turn) {
  ++m.stats.refusals;
  reply(turn, turn.event.session, call, why);
}

void deny_call(State& m, std::uint64_t call, std::string_view why, const Turn& turn) {
  ++m.stats.refusals;
  turn.out.send(turn.event.session, OperatorReply{call, Text(why), true});
}

void persist_call(State& m, std::uint64_t call, Record record, const Turn& turn) {
  persist(m, std::move(record), turn);
  reply_when_stored(m, call, turn);
}

void reply_when_stored(State& m, std::uint64_t call, const Turn& turn) {
  m.calls.emplace(m.tickets, OperatorCall{turn.event.session, call});
}

std::uint64_t await_outcome(State& m, std::uint64_t call, const Turn& turn) {
  const std::uint64_t key = kNoTickets + ++m.awaited_outcomes;
  m.calls.emplace(key, OperatorCall{turn.event.session, call});
  return key;
}

void answer_call(State& m, std::uint64_t ticket, const Turn& turn, std::string_view error) {
  if (m.calls.empty()) return;
  const auto found = m.calls.find(ticket);
  if (found == m.calls.end()) return;
  reply(turn, found->second.session, found->second.call, error);
  m.calls.erase(found);
}

void forget_calls(State& m, SessionId session) {
  std::erase_if(m.calls, [&](const auto& entry) { return entry.second.session == session; });
}

void hang_up(const State& m, const Turn& turn) {
  std::vector<SessionId> sessions;
  for (const auto& [ticket, call] : m.calls) sessions.push_back(call.session);
  std::sort(sessions.begin(), sessions.end());
  sessions.erase(std::unique(sessions.begin(), sessions.end()), sessions.end());
  for (const SessionId session : sessions) turn.out.close(session);
}

std::unique_ptr<Allocator> make_allocator(const AllocatorOptions& options, const Registry& registry,
                                          Time now) {
  AllocatorOptions chosen = options;
  for (const auto& [role, weight] : registry.weights()) chosen.weights.push_back({role, weight});
  if (registry.quotas().empty()) return std::make_unique<Allocator>(std::move(chosen));

  const std::vector<QuotaConfig> given = std::exchange(chosen.quotas, {});
  auto allocator = std::make_unique<Allocator>(std::move(chosen));
  // The stored quotas are set in batches. They were validated together, so every subset of them is
  // valid too.
  std::vector<QuotaConfig> some;
  const auto set = [&] {
    const auto done = allocator->set_quotas(std::exchange(some, {}), true, now);
    return done.has_value();
  };
  for (const auto& [role, config] : registry.quotas()) {
    some.push_back(config);
    if (some.size() == kQuotaConfigsMax) CHECK(set());
  }
  CHECK(set());
  for (const QuotaConfig& config : given) {
    if (!registry.quotas().contains(config.role)) some.push_back(config);
  }
  static_cast<void>(set());
  return allocator;
}

}  // namespace meseta::master
