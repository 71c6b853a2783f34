#include "harness/tasks/simulated_containers.hpp"

#include <array>
#include <cinttypes>
#include <cstdio>

#include "harness/tasks/addresses.hpp"

namespace meseta::harness {

namespace {

constexpr Site kContainerSite{"played.container"};

PlacedTask key_of_executor(const PlacedTask& key, const TaskInfo& task) {
  return {key.place, {key.id.framework, task.executor->name}};
}

}  // namespace

std::string SimulatedContainers::new_id() {
  ++ids_;
  std::array<char, 33> digits{};
  static_cast<void>(std::snprintf(digits.data(), digits.size(), "%016" PRIx64 "%016" PRIx64,
                                  choices_.choose(kContainerSite, 0, ids_),
                                  choices_.choose(kContainerSite, 1, ids_)));
  std::string id = digits.data();
  for (const std::size_t dash : {8U, 13U, 18U, 23U}) id.insert(dash, 1, '-');
  return id;
}

std::string SimulatedContainers::new_address() {
  return address_text(kFirstContainerAddress + ++addresses_ % kContainerAddresses);
}

api::ContainerFacts SimulatedContainers::make(const api::Container& wanted, std::uint32_t agent) {
  api::ContainerFacts facts{.container = new_id()};
  for (const api::Container::Network& network : wanted.networks) {
    facts.networks.push_back({network.info, {new_address()}});
  }
  if (wanted.docker.network != "host" && wanted.docker.network != "none") {
    facts.ip = new_address();
  } else {
    facts.ip = agent_address(agent);
  }
  return facts;
}

void SimulatedContainers::begin(const PlacedTask& key, const TaskInfo& task,
                                const api::Container& wanted, std::uint32_t agent) {
  api::ContainerFacts facts = make(wanted, agent);
  facts.executor = (task.executor ? task.executor->name : task.name).str();
  if (task.executor) {
    ExecutorContainer& executor = executors_[key_of_executor(key, task)];
    if (executor.users++ == 0) executor.facts = facts;
    if (task.executor->custom) {
      facts = executor.facts;
    } else {
      facts.container = new_id();
      facts.parent = executor.facts.container;
      if (wanted.shares_networks) facts.networks = executor.facts.networks;
    }
  }
  tasks_[key] = {.details = make_ref(StatusDetails{.known = api::with_container({}, facts)})};
}

void SimulatedContainers::end(const PlacedTask& key, const TaskInfo& task) {
  if (task.executor) {
    const PlacedTask executor = key_of_executor(key, task);
    if (--executors_[executor].users == 0) executors_.erase(executor);
  }
  tasks_[key].end = ++ends_;
  ended_.push_back({key, ends_});
  if (ended_.size() <= kEndedMax) return;
  const Ended& oldest = ended_.front();
  // Keep the entry if a later task with the same id has replaced it.
  if (tasks_[oldest.key].end == oldest.number) tasks_.erase(oldest.key);
  ended_.pop_front();
}

}  // namespace meseta::harness
