#include "backends/sim/checkers/registry_checker.hpp"

#include <string>
#include <tuple>
#include <utility>

#include "engine/event/fields.hpp"
#include "engine/registry/registry.hpp"

namespace meseta {

namespace {

// Returns the state that results from applying the records, in a form that can be compared.
// Registry::records() is not used for this, because it performs the compaction that is being
// checked.
auto registry_facts(const std::vector<Record>& records) {
  Registry registry({});
  for (const Record& record : records) registry.apply(record);
  std::vector<std::tuple<AgentId, Ref<AgentInfo>, bool, bool, bool, bool, Time>> agents;
  for (const auto& [id, agent] : registry.agents()) {
    agents.emplace_back(id, agent.info, agent.deactivated, agent.drained, agent.drain.has_value(),
                        !agent.reachable && agent.shut_down, agent.draining_since);
  }
  return std::tuple(agents, registry.unreachable(), registry.frameworks(), registry.weights(),
                    registry.quotas(), registry.rate_limits(), registry.maintenance().schedule(),
                    registry.maintenance().down());
}

}  // namespace

void RegistryChecker::on_missing(const Written& written, bool is_restored, NodeId master,
                                 Time now) {
  if (written.durable && !is_restored) {
    violated(now, master, "registry: the new leader is missing a record that was durable");
  }
  lost_.insert(written.write);
}

void RegistryChecker::on_elected(const Elected& elected, NodeId master, Time now) {
  for (const auto& [other, epoch] : masters_) {
    if (epoch != elected.epoch) continue;
    violated(now, master,
             "registry: the master was elected with epoch " + std::to_string(epoch.value) +
                 ", which node " + std::to_string(other.value) + " has already used");
  }
  masters_[master] = elected.epoch;
  // Ignore an outdated election. A master whose process was paused can learn of its election after
  // a newer one.
  if (elected.epoch < newest_) return;
  newest_ = elected.epoch;

  const auto uncompacted = uncompacted_.extract(elected.epoch);
  const std::vector<Record>& records = uncompacted ? uncompacted.mapped() : elected.records;
  if (uncompacted && registry_facts(records) != registry_facts(elected.records)) {
    violated(now, master, "registry: compaction changed the stored state");
  }
  std::vector<Written> log;
  auto next = log_.begin();
  for (const Record& record : records) {
    const Digest digest = digest_of(record);
    for (; next != log_.end() && next->digest != digest; ++next)
      on_missing(*next, false, master, now);
    if (next == log_.end()) {
      return violated(
          now, master,
          "registry: the new leader got a record that no master wrote at that position in the log");
    }
    next->durable = true;
    log.push_back(*next++);
  }
  const bool is_restored = std::exchange(restored_, {}) == records.size();
  for (; next != log_.end(); ++next) on_missing(*next, is_restored, master, now);
  log_ = std::move(log);
}

void RegistryChecker::on_stored(std::uint64_t ticket, NodeId master, Time now) {
  for (auto written = log_.rbegin(); written != log_.rend(); ++written) {
    if (written->write.first != master || written->write.second > ticket) continue;
    if (written->durable) break;
    written->durable = true;
  }
  if (lost_.contains({master, ticket})) {
    violated(now, master,
             "registry: the store reported a record as durable that the next leader did not get");
  }
}

template <class Id>
void RegistryChecker::check_admitted(Id id, const Text& owner, std::map<Id, Text>& known,
                                     NodeId master, Time now) {
  const auto [place, fresh] = known.try_emplace(id, owner);
  if (fresh && id.epoch != masters_.at(master).value) {
    violated(now, master,
             "registry: " + to_string(id) +
                 " is a new id, expected an id from the master's epoch " +
                 std::to_string(masters_.at(master).value));
  }
  // The name can be empty, because a master that has lost its registry may know a framework only
  // from its tasks.
  if (owner.empty()) return;
  const Text before = std::exchange(place->second, owner);
  if (before.empty() || before == owner) return;
  violated(now, master,
           "registry: " + to_string(id) + " was assigned twice, now to " + owner.str());
}

void RegistryChecker::on_written(const Record& record, Write write, Time now) {
  // The store refuses the writes of a former leader that does not know yet that another master was
  // elected.
  if (masters_.at(write.first) < newest_) {
    lost_.insert(write);
    return;
  }
  log_.push_back({digest_of(record), write});
  if (const auto* agent = std::get_if<AgentAdmitted>(&record)) {
    check_admitted(agent->agent, agent->info ? agent->info->hostname : Text(), agents_, write.first,
                   now);
  }
  if (const auto* framework = std::get_if<FrameworkAdmitted>(&record)) {
    const Ref<FrameworkInfo>& info = framework->info;
    check_admitted(framework->framework, info ? info->name : Text(), frameworks_, write.first, now);
  }
}

EventFilter RegistryChecker::watched() const {
  return EventFilter::heard<Elected, Stored>() | EventFilter::wanted(Want::Verb::Persist);
}

void RegistryChecker::handled(const Handled& what, std::span<const Want> wants, Time now) {
  const Body& body = what.event.body;
  if (body.is<Elected>()) on_elected(body.as<Elected>(), what.target, now);
  if (!masters_.contains(what.target)) return;
  if (body.is<Stored>()) on_stored(body.as<Stored>().ticket, what.target, now);
  for (const Want& want : wants) {
    if (want.verb == Want::Verb::Persist) on_written(*want.record, {what.target, want.owner}, now);
  }
}

}  // namespace meseta
