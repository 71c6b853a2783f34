#include "backends/sim/sim_routers.hpp"

#include <algorithm>
#include <utility>

#include "backends/sim/sim_network.hpp"
#include "backends/sim/world.hpp"
#include "model/components/route_news.hpp"
#include "services/policy.hpp"

namespace meseta {

namespace {

// The interval between rounds while some table entry has not been routed yet.
constexpr Duration kBusyInterval = milliseconds(50);
constexpr Duration kIdleInterval = milliseconds(500);
constexpr Site kTableJitter{"routers.jitter"};

void apply_update(const std::shared_ptr<const services::NetworkUpdate>& update,
                  SimRouters::Table& table) {
  if (update->is_full_table) table.clear();
  for (const std::string& key : update->removed) table.erase(key.substr(key.find('/') + 1));
  for (const services::NetworkEntry& entry : update->entries)
    table[entry.service] = {update, &entry};
}

}  // namespace

SimRouters::SimRouters(World& world, const ProcessControl& processes, Agenda& agenda,
                       const Choices& choices, SimNetwork& network, const Troubles& troubles)
    : world_(world),
      processes_(processes),
      agenda_(agenda),
      doer_(agenda.enroll(*this)),
      choices_(choices),
      network_(network),
      links_(network.links()),
      troubles_(troubles),
      masters_(world.cast().count(Boot::Role::Master)),
      routers_(world.cast().count(Boot::Role::Agent)),
      sessions_(routers_.size()) {
  agenda_.add(doer_, world.now(), 0);
}

void SimRouters::sync_leader(Time now) {
  const Master* const leader = world_.leader();
  const bool leads = leader != nullptr && leader->leading();
  if (leads ? tables_ && epoch_ == leader->epoch() : !tables_) return;
  tables_.reset();
  has_entries_ = false;
  entries_.clear();
  routed_.clear();
  for (Session& session : sessions_) session = {};
  for (Router& router : routers_) router.connected_since = router.behind_since = kTimeMax;
  if (!leads) return;
  tables_.emplace(services::NetworkSettings(), now);
  std::set<std::uint64_t> numbers;
  while (numbers.size() < routers_.size()) numbers.insert(numbers.size() + 1);
  tables_->expect(std::move(numbers));
  epoch_ = leader->epoch();
  leader_ = {0};
  while (world_.master(leader_.value) != leader) ++leader_.value;
}

void SimRouters::sync_services() {
  const std::uint32_t own = *world_.cast().services_index();
  if (world_.scheduler(own) == nullptr) return;
  const auto& policy = static_cast<const services::ServicesPolicy&>(*world_.policy(own));
  const std::string space = policy.host().owner().name;
  Table before = std::exchange(entries_, {});
  for (const services::Service& service : policy.state().services) {
    auto entry = services::network_entry_of(space, service);
    if (!entry) continue;
    auto known = before.extract(service.name);
    if (known && *known.mapped() == *entry) {
      entries_.insert(std::move(known));
      continue;
    }
    routed_.erase(service.name);
    tables_->put(entries_[service.name] =
                     std::make_shared<services::NetworkEntry>(*std::move(entry)));
  }
  for (const auto& [name, entry] : before) {
    routed_.erase(name);
    tables_->remove(entry->key());
  }
  has_entries_ = true;
}

void SimRouters::notify_scheduler(Time now) {
  const NodeId node = processes_.seat(Boot::Role::Scheduler, *world_.cast().services_index()).node;
  if (std::exchange(scheduler_, node) != node) reported_.clear();
  if (!node.valid() || reported_ == routed_) return;
  for (const bool is_routed : {false, true}) {
    const Table& others = is_routed ? reported_ : routed_;
    for (const auto& [name, entry] : is_routed ? routed_ : reported_) {
      if (const auto same = others.find(name); same != others.end() && same->second == entry)
        continue;
      const auto kind = static_cast<std::uint32_t>(Driver::AlarmKind::Policy);
      world_.loop().post(node, Alarm{kind, route_update(*entry, is_routed)}, now);
    }
  }
  reported_ = routed_;
}

void SimRouters::report(std::uint32_t agent, std::uint64_t applied) {
  const services::Ip number = agent + 1;
  tables_->on_report({.link = agent, .endpoint = {.ip = number}, .agents = {number}},
                     {.applied = applied});
}

void SimRouters::sync_session(std::uint32_t agent, Time now) {
  const Agent* process = world_.agent(agent);
  const Place place = place_of(agent);
  if (process != nullptr &&
      !(process->registered() && links_.passes(place, leader_) && links_.passes(leader_, place)))
    process = nullptr;
  Session& session = sessions_[agent];
  if (session.agent == process) return;
  tables_->on_disconnected(agent, now);
  session = {.agent = process};
  routers_[agent].connected_since = process == nullptr ? kTimeMax : now;
  routers_[agent].behind_since = kTimeMax;
  if (process != nullptr) report(agent, 0);
}

Time SimRouters::arrival(std::uint32_t agent, Time now) {
  Time at = now;
  for (const Place end : {leader_, place_of(agent)}) {
    const Duration jitter{troubles_.size(end, Trouble::Jitter)};
    at = at + Duration{troubles_.size(end, Trouble::SlowLink)} +
         choices_.between({}, jitter, kTableJitter, agent, ++messages_);
    at = std::max(at, troubles_.until(end, Trouble::Clog));
  }
  return at;
}

void SimRouters::deliver(std::uint32_t agent, Time now) {
  Session& session = sessions_[agent];
  const bool is_paused = troubles_.at(place_of(agent), Trouble::Pause);
  for (; !is_paused && !session.updates.empty() && session.updates.front().first <= now;
       session.updates.pop_front()) {
    apply_update(session.updates.front().second, routers_[agent].table);
    session.reports.emplace_back(arrival(agent, now), session.updates.front().second->revision);
  }
  for (; !session.reports.empty() && session.reports.front().first <= now;
       session.reports.pop_front())
    report(agent, session.reports.front().second);
  if (session.updates.empty() && session.reports.empty()) routers_[agent].behind_since = kTimeMax;
}

void SimRouters::sync_computers() {
  for (std::uint32_t agent = 0; agent < routers_.size(); ++agent) {
    const Agent* const process = world_.agent(agent);
    if (process != nullptr && process->id().valid())
      agent_processes_[process->id().word()] = processes_.seat(Boot::Role::Agent, agent);
  }
  ended_.clear();
  for (const auto& [id, seat] : agent_processes_) {
    if (!network_.has_computer(seat.node)) ended_.insert(id);
  }
}

services::PeerLiveness::Agents SimRouters::unreachable_from(std::uint32_t agent) const {
  services::PeerLiveness::Agents unreachable = ended_;
  if (!links_.has_cuts()) return unreachable;
  const Place own = place_of(agent);
  for (const auto& [id, seat] : agent_processes_) {
    if (seat.place != own && !(links_.passes(own, seat.place) && links_.passes(seat.place, own)))
      unreachable.insert(id);
  }
  return unreachable;
}

void SimRouters::probe(Time now) {
  if (now < next_probe_) return;
  next_probe_ = now + services::PeerLiveness::kProbeInterval;
  sync_computers();
  for (std::uint32_t agent = 0; agent < routers_.size(); ++agent) {
    Router& router = routers_[agent];
    const bool runs =
        world_.agent(agent) != nullptr && !troubles_.at(place_of(agent), Trouble::Pause);
    router.probing_since = runs ? std::min(router.probing_since, now) : kTimeMax;
    if (runs) router.liveness.count_round(unreachable_from(agent));
  }
}

void SimRouters::due(std::uint64_t, std::uint32_t, Time now) {
  sync_leader(now);
  bool is_busy = false;
  if (tables_ && !troubles_.at(leader_, Trouble::Pause)) {
    sync_services();
    for (std::uint32_t agent = 0; agent < sessions_.size(); ++agent) {
      sync_session(agent, now);
      deliver(agent, now);
    }
    for (const services::NetworkTables::Delivery& delivery :
         has_entries_ ? tables_->take_updates(now)
                      : std::vector<services::NetworkTables::Delivery>()) {
      std::shared_ptr<const services::NetworkUpdate> sent;
      for (std::size_t i = 0; i < delivery.links.size(); ++i) {
        const std::uint32_t agent = delivery.links[i];
        if (!sent || delivery.update.is_full_table)
          sent = std::make_shared<const services::NetworkUpdate>(delivery.update_for(i));
        sessions_[agent].updates.emplace_back(arrival(agent, now), sent);
        routers_[agent].behind_since = std::min(routers_[agent].behind_since, now);
      }
    }
    const auto connected = std::ranges::count_if(sessions_, &Session::agent);
    if (std::cmp_greater_equal(connected, world_.leader()->agents_known())) tables_->expect({});
    for (auto& entry : tables_->take_routed(now)) {
      const auto latest = entries_.find(entry->service);
      if (latest != entries_.end() && latest->second == entry) routed_[entry->service] = entry;
    }
    is_busy = routed_.size() < entries_.size();
  }
  probe(now);
  notify_scheduler(now);
  if (after_round_) after_round_(now);
  agenda_.add(doer_, now + (is_busy ? kBusyInterval : kIdleInterval), 0);
}

}  // namespace meseta
