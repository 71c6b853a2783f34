#include "services/network/network_changes.hpp"

#include <algorithm>
#include <set>

#include "services/data/project_match.hpp"
#include "services/network/network_reach.hpp"

namespace meseta::services {

namespace {

bool has_only_default_network(const Service* service) {
  return service != nullptr && !service->removed && service->target.task.private_network &&
         service->terms.networks.empty();
}

bool joins_default_network(const ServiceSpec& spec, const std::string& space) {
  const std::string key = network_key(space + "_default");
  const auto is_default = [&](const JoinedNetwork& one) { return network_key(one.name) == key; };
  return spec.terms.networks.empty() || std::ranges::any_of(spec.terms.networks, is_default);
}

}  // namespace

std::string network_warnings(const Stack& stack, const State& state) {
  std::set<std::string_view> named;
  std::string leaver;
  bool uses_default = false;
  for (const ServiceSpec& spec : stack.services) {
    named.insert(spec.name);
    if (!spec.task.private_network) continue;
    const bool joins_default = joins_default_network(spec, stack.space);
    uses_default = uses_default || joins_default;
    if (!joins_default && leaver.empty() && has_only_default_network(state.find(spec.name)))
      leaver = spec.name;
  }
  std::string lines;
  for (const Service& other : state.services) {
    if (named.contains(other.name) || !has_only_default_network(&other)) continue;
    if (!leaver.empty()) {
      lines += other.name + ": warning: it has no `networks`, so it no longer reaches " + leaver +
               "; deploy it again with `networks`\n";
    } else if (uses_default && !stack.project.empty() && !other.project.empty() &&
               !are_same_project(stack.project, other.project, stack.space)) {
      lines += other.name + ": warning: its project " + other.project.name +
               " shares the namespace's default network with this project\n";
      uses_default = false;
    }
  }
  return lines;
}

}  // namespace meseta::services
