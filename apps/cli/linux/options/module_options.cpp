// This file defines the flags that select a daemon's modules. They have the same names as in Mesos.
#include <algorithm>
#include <sstream>
#include <utility>

#include "cli/linux/options/option_flags.hpp"
#include "engine/base/try.hpp"
#include "modules/loader/guards.hpp"
#include "modules/loader/modules.hpp"

namespace meseta::cli {

namespace {

constexpr const char* kModulesGroup = "Modules";

std::vector<std::string> names_in(const std::string& list) {
  std::vector<std::string> names;
  std::istringstream words(list);
  for (std::string name; std::getline(words, name, ',');) names.push_back(name);
  return names;
}

template <class Interface>
Result<ModuleInstance<Interface>> create_module(const std::string& flag, const std::string& name) {
  auto instance = process_modules().create<Interface>(name);
  if (!instance) return refuse("--" + flag + ": " + instance.error().message);
  return instance;
}

// Creates the modules in `names` and combines them into one object that calls them in order.
// Returns null if `names` is empty.
template <class Interface>
Result<std::shared_ptr<Interface>> chain_of(const std::string& flag,
                                            const std::vector<std::string>& names) {
  std::vector<ModuleInstance<Interface>> chain;
  for (const std::string& name : names) {
    if (std::count(names.begin(), names.end(), name) > 1) {
      return refuse(std::string("--").append(flag).append(": ").append(name) + " is given twice");
    }
    auto instance = create_module<Interface>(flag, name);
    TRY(instance);
    chain.push_back(*std::move(instance));
  }
  return chain.empty() ? nullptr : guarded(std::move(chain));
}

Result<void> read_hooks(const std::string& text, Daemon::Options& to) {
  return chain_of<Hook>("hooks", names_in(text)).transform([&](auto chain) {
    to.hook = std::move(chain);
  });
}

Result<void> read_authenticators(const std::string& text, Daemon::Options& to) {
  std::vector<std::string> names = names_in(text);
  // `basic` is not a module. It is the built-in authenticator, which uses --credentials.
  std::erase(names, "basic");
  return chain_of<HttpAuthenticator>("http-authenticators", names).transform([&](auto chain) {
    to.security.authenticator = std::move(chain);
  });
}

// Returns a flag that names a module of which each agent creates its own instance.
template <class Interface>
OptionFlag per_agent(const std::string& flag, std::string help,
                     Field<std::function<Result<std::shared_ptr<Interface>>()>> field) {
  const auto read = [flag, field](const std::string& name, Daemon::Options& to) -> Result<void> {
    if (name.empty()) return {};
    const auto make = [flag, name] {
      return create_module<Interface>(flag, name).transform([](auto one) {
        return guarded(std::move(one));
      });
    };
    field(to) = make;
    // Create one instance now, so that errors are reported before the daemon starts.
    return make().transform([](const auto&) {});
  };
  return parsed_flag({.name = flag, .value = "NAME", .help = std::move(help), .standard = "none"},
                     read, show_nothing);
}

// Creates each loaded module that the comma-separated `list` names, and adds it to `to`. Other
// names are skipped here and are checked by the daemon.
template <class Interface>
Result<void> add_loaded(const std::string& flag, const std::string& list,
                        std::map<std::string, std::shared_ptr<const Interface>, std::less<>>& to) {
  for (const std::string& name : names_in(list)) {
    if (!process_modules().all().contains(name)) continue;
    auto instance = create_module<Interface>(flag, name);
    TRY(instance);
    to[name] = guarded(*std::move(instance));
  }
  return {};
}

Duration& estimate_interval(Daemon::Options& o) { return o.oversubscription.estimate_interval; }
Duration& correction_interval(Daemon::Options& o) { return o.oversubscription.correction_interval; }

}  // namespace

OptionFlags daemon_module_options() {
  return in_group(
      kModulesGroup,
      {parsed_flag({.name = "hooks",
                    .value = "NAME,...",
                    .help = "Modules that change or watch tasks and agents, in this order.",
                    .standard = "none"},
                   read_hooks, show_nothing),
       parsed_flag({.name = "http-authenticators",
                    .value = "NAME,...",
                    .help = "Modules that authenticate clients, in this order, after the "
                            "credentials list has been checked.",
                    .standard = "none"},
                   read_authenticators, show_nothing)});
}

OptionFlags agent_module_options() {
  return in_group(
      kModulesGroup,
      {per_agent<ResourceEstimator>(
           "resource-estimator",
           "Module that determines which unused resources are offered as revocable.",
           [](Daemon::Options & o) -> auto& { return o.oversubscription.estimator; }),
       duration_flag("oversubscribed-resources-interval",
                     "Interval between calls to the resource estimator.", estimate_interval,
                     {Duration{}, days(1)}),
       per_agent<QosController>(
           "qos-controller", "Module that kills tasks with revocable resources to protect others.",
           [](Daemon::Options & o) -> auto& { return o.oversubscription.controller; }),
       duration_flag("qos-correction-interval-min", "Interval between calls to the QoS controller.",
                     correction_interval, {Duration{}, days(1)})});
}

Result<void> add_container_modules(Daemon::Options& options) {
  IsolationOptions& to = options.containers;
  TRY(add_loaded("isolation", options.isolation, to.isolators));
  return add_loaded("containerizers", options.containerizers, to.containerizers);
}

}  // namespace meseta::cli
