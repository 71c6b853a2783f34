// This file has the guarded() wrapper for hooks. Each hook modifies a copy of the value, and the
// copy is kept only if the call succeeds.
#include <algorithm>
#include <iterator>
#include <set>
#include <tuple>
#include <utility>

#include "engine/base/try.hpp"
#include "engine/resources/bare.hpp"
#include "engine/resources/text_cursor.hpp"
#include "modules/loader/guards.hpp"

namespace meseta {

namespace {

// The maximum total size of all names and values in one list.
constexpr std::size_t kNamedBytesMax = 1U << 20U;

Result<void> check_size(const NamedValues& values) {
  std::size_t bytes = 0;
  for (const NamedValue& each : values) bytes += each.name.size() + each.value.size() + 1;
  if (bytes <= kNamedBytesMax) return {};
  return refuse("the list has " + std::to_string(bytes) + " bytes; expected at most 1 MiB");
}

Result<void> check_resources(const Resources& resources) {
  return resources.empty() ? refuse("no resources are left") : validate(resources);
}

// Checks the resources that a hook has set for an agent. Only an estimator may add revocable
// resources, and only an operation may create dynamic reservations and volumes.
Result<void> check_agent_resources(const Resources& resources) {
  TRY(check_resources(resources));
  if (as_given(resources.non_revocable()) != resources) {
    return refuse("expected no revocable resources, dynamic reservations or volumes");
  }
  return resources.with_whole_cards().transform([](const Resources&) {});
}

// Accepts only attributes that could also be given with --attributes.
Result<void> check_attributes(const Attributes& attributes) {
  const auto read = parse_attributes(to_string(attributes));
  return read ? Result<void>() : refuse("invalid attributes: " + read.error().message);
}

// Returns the entries that a hook has added or changed. Only these are validated, because otherwise
// a framework could make the hook fail by supplying an invalid entry of its own.
NamedValues changed_entries(const NamedValues& before, const NamedValues& after) {
  std::set<std::pair<std::string_view, std::string_view>> known;
  for (const NamedValue& each : before) known.emplace(each.name, each.value);
  NamedValues added;
  std::copy_if(after.begin(), after.end(), std::back_inserter(added), [&](const NamedValue& each) {
    return !known.contains({each.name, each.value});
  });
  return added;
}
template <class Value>
const Value& changed_entries(const Value& /*before*/, const Value& after) {
  return after;
}

class HookChain final : public Hook {
 public:
  explicit HookChain(std::vector<ModuleInstance<Hook>> chain) : chain_(std::move(chain)) {}

  Result<void> task_labels(const HookTask& task, NamedValues& labels) override {
    return decorate("task_labels()", &Hook::task_labels, task, labels, check_size);
  }
  Result<void> task_resources(const HookTask& task, Resources& resources) override {
    return decorate("task_resources()", &Hook::task_resources, task, resources, check_resources);
  }
  Result<void> task_environment(const HookTask& task, NamedValues& variables) override {
    return decorate("task_environment()", &Hook::task_environment, task, variables,
                    check_variables);
  }
  Result<void> agent_resources(const HookAgent& agent, Resources& resources) override {
    return decorate("agent_resources()", &Hook::agent_resources, agent, resources,
                    check_agent_resources);
  }
  Result<void> agent_attributes(const HookAgent& agent, Attributes& attributes) override {
    return decorate("agent_attributes()", &Hook::agent_attributes, agent, attributes,
                    check_attributes);
  }
  Result<void> agent_lost(const HookAgent& agent) override {
    for (const auto& each : chain_) {
      std::ignore =
          each.call_reported("agent_lost()", [&](Hook& hook) { return hook.agent_lost(agent); });
    }
    return {};
  }

 private:
  template <class Owner, class Value>
  Result<void> decorate(const char* function, Result<void> (Hook::*change)(const Owner&, Value&),
                        const Owner& owner, Value& value, Result<void> (*check)(const Value&)) {
    for (const auto& each : chain_) {
      Value changed = value;
      const auto done = each.call_reported(function, [&](Hook& hook) {
        const Result<void> own = (hook.*change)(owner, changed);
        return own && changed != value ? check(changed_entries(value, changed)) : own;
      });
      if (done) value = std::move(changed);
    }
    return {};
  }

  std::vector<ModuleInstance<Hook>> chain_;
};

}  // namespace

Result<void> check_variables(const NamedValues& variables) {
  for (const auto& [name, value] : variables) {
    if (name.empty() || name.find('=') != std::string::npos ||
        (name + value).find('\0') != std::string::npos) {
      return refuse("variable " + quote_input(name) +
                    ": expected a name without '=', and no null bytes");
    }
  }
  return check_size(variables);
}

std::shared_ptr<Hook> guarded(std::vector<ModuleInstance<Hook>> chain) {
  return std::make_shared<HookChain>(std::move(chain));
}

}  // namespace meseta
