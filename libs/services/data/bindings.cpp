#include "services/data/bindings.hpp"

#include <algorithm>
#include <set>

namespace meseta::services {

namespace {

auto binding_position(Service& service, std::uint32_t index) {
  return std::partition_point(service.bindings.begin(), service.bindings.end(),
                              [&](const Binding& one) { return one.index < index; });
}

bool may_have_started(const Instance& one) {
  return one.started || one.healthy || one.is_running() || one.is_lost();
}

// Chooses an index for the instance. Returns the index of a binding on the instance's host that is
// not in `taken`, or otherwise the lowest index that has no binding.
std::uint32_t index_for(Service& service, const Instance& instance,
                        const std::set<std::uint32_t>& taken) {
  for (const Binding& one : service.bindings) {
    if (one.hostname == instance.hostname && !taken.contains(one.index)) return one.index;
  }
  std::uint32_t index = 0;
  while (binding_of(service, index) != nullptr) ++index;
  return index;
}

}  // namespace

Binding* binding_of(Service& service, std::uint32_t index) {
  const auto found = binding_position(service, index);
  return found != service.bindings.end() && found->index == index ? &*found : nullptr;
}

void bind(Service& service, const Instance& instance) {
  Binding* binding = binding_of(service, instance.index);
  if (binding == nullptr)
    binding = &*service.bindings.emplace(binding_position(service, instance.index));
  *binding = {.index = instance.index,
              .agent = instance.agent,
              .hostname = instance.hostname,
              .place = instance.place.empty() ? binding->place : instance.place,
              .ports = instance.ports,
              .used = binding->used || may_have_started(instance)};
}

void reconcile_bindings(Service& service) {
  if (!service.has_bindings() || (service.removed && service.instances.empty()))
    return service.bindings.clear();
  std::set<std::uint32_t> taken;
  std::vector<Instance*> unbound;
  for (Instance& one : service.instances) {
    // This task was dropped from the state earlier and is being killed, so it gets no binding.
    if (one.is_abandoned()) continue;
    Binding* const binding = binding_of(service, one.index);
    if (binding != nullptr && binding->hostname == one.hostname && taken.insert(one.index).second) {
      binding->used = binding->used || may_have_started(one);
    } else if (one.live() || may_have_started(one)) {
      unbound.push_back(&one);
    }
  }
  // Healthy instances get the lowest indexes, because only the indexes below `instances` are kept
  // running.
  std::stable_partition(unbound.begin(), unbound.end(), [](auto* one) { return one->listed(); });
  for (Instance* const one : unbound) {
    one->index = index_for(service, *one, taken);
    taken.insert(one->index);
    bind(service, *one);
  }
}

}  // namespace meseta::services
