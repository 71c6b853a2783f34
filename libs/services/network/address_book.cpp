#include "services/network/address_book.hpp"

#include <algorithm>
#include <utility>

#include "services/network/ip_range.hpp"
#include "services/reconcile/image_checks.hpp"

namespace meseta::services {

namespace {

constexpr Duration kRefillRetryInterval = seconds(2);
// How long to wait after a program's start before sending it a signal. A signal would kill a
// program that has not installed its handler yet.
constexpr Duration kFirstSignalDelay = seconds(3);

std::vector<Address> stable_addresses(const Service& service) {
  if (!service.has_data()) return listed_addresses(service);
  std::vector<Address> all;
  for (const DataVolume& volume : service.volumes) {
    const bool was_launched = !volume.ports.empty() || service.target.task.ports.empty();
    const bool wanted = volume.index < service.terms.instances;
    if (volume.phase != DataVolume::Phase::Ready || !wanted || !was_launched) continue;
    all.push_back({.task = service.name + "-" + std::to_string(volume.index),
                   .index = volume.index,
                   .hostname = volume.hostname,
                   .address = volume.address,
                   .ports = volume.ports});
    if (!service.target.task.private_network || volume.index >= service.index_addresses.size())
      continue;
    all.back().address = ip_text(service.index_addresses[volume.index]);
    all.back().ports = service.target.task.private_ports;
  }
  return all;
}

// Returns the task of an instance whose addresses of other services must be kept up to date.
// Returns null if the instance uses no addresses, is being stopped, or belongs to a job.
const TaskSpec* task_to_refresh(const Service& service, const Instance& instance) {
  if (!instance.live() || service.terms.job) return nullptr;
  const Version* const version = service.version(instance.version);
  if (version == nullptr) return nullptr;
  return version->task.uses.empty() && version->task.templates.empty() ? nullptr : &version->task;
}

}  // namespace

std::vector<Address> listed_addresses(const Service& service) {
  std::vector<Address> all;
  for (const bool unconfirmed : {false, true}) {
    for (const Instance& one : service.instances) {
      const bool may_serve = one.is_lost() ? one.healthy && !one.replaced
                                           : one.is_running() && !one.draining &&
                                                 (one.proven || is_checked_by_image(service, one));
      if (!(unconfirmed ? may_serve : one.listed())) continue;
      all.push_back({one.task.str(), one.version, one.index, one.hostname, one.address, one.ports,
                     unconfirmed});
    }
    if (!all.empty()) break;
  }
  return all;
}

bool update_agent_ips(Service& service, const std::map<AgentId, Text>& ips) {
  bool moved = false;
  const auto follow = [&](auto& one) {
    const auto ip = ips.find(one.agent);
    // An instance or a volume that is addressed by hostname needs no update.
    if (ip == ips.end() || one.address == one.hostname || one.address == ip->second.view()) return;
    one.address = ip->second.str();
    moved = true;
  };
  for (Instance& instance : service.instances) {
    if (instance.private_address == 0) follow(instance);
  }
  for (DataVolume& volume : service.volumes) follow(volume);
  return moved;
}

void AddressBook::rebuild(const State& state) {
  *this = {};
  for (const Service& service : state.services) {
    std::set<std::uint32_t> numbers{service.target.number};
    if (service.stable) numbers.insert(service.stable->number);
    for (const Instance& instance : service.instances) numbers.insert(instance.version);
    for (const std::uint32_t number : numbers) {
      const Version* const version = service.version(number);
      if (version == nullptr) continue;
      for (const std::string& name : version->task.uses) users_[name].insert(service.name);
      for (const Template& one : version->task.templates) {
        for (const std::string& name : one.services) users_[name].insert(service.name);
      }
    }
  }
  for (const Service& service : state.services) static_cast<void>(update(service));
}

std::set<std::string> AddressBook::update(const Service& service) {
  const auto users = users_.find(service.name);
  if (users == users_.end()) return {};
  has_canary_[service.name] = service.canaries() > 0;
  const bool is_fixed = service.target.task.private_network && !service.has_data();
  fixed_[service.name] = is_fixed ? ip_text(service.address) : "";
  std::vector<Address> present = stable_addresses(service);
  if (present == addresses_of(service.name)) return {};
  digests_[service.name] = present.empty() ? 0 : digest_of(present).low();
  addresses_[service.name] = std::move(present);
  return users->second;
}

const std::vector<Address>& AddressBook::addresses_of(const std::string& service) const {
  static const std::vector<Address> kNone;
  const auto found = addresses_.find(service);
  return found == addresses_.end() ? kNone : found->second;
}

// Returns a hash of the addresses that belong into the task's templates, either the templates with
// a signal or the templates without. The result is never 0, which stands for a file with unknown
// content.
std::uint64_t AddressBook::digest(const TaskSpec& task, bool with_signal) const {
  std::vector<std::uint64_t> parts;
  for (const Template& one : task.templates) {
    if (one.signal.empty() == with_signal) continue;
    for (const std::string& name : one.services) {
      const auto found = digests_.find(name);
      parts.push_back(found == digests_.end() ? 0 : found->second);
    }
  }
  return parts.empty() ? 1 : digest_of(parts).low() | 1U;
}

std::string AddressBook::first_unresolved(const TaskSpec& task) const {
  for (const std::string& name : task.uses) {
    if (addresses_of(name).empty()) return name;
  }
  return "";
}

// The instance gets an address of the used service's latest version, so that an update of that
// service replaces the instance only once. While that service has a canary, all versions are used
// in turn, so that the canary gets only its share. The addresses of a service with data have no
// version, and all instances get the first of them.
void AddressBook::assign_peers(const TaskSpec& task, Instance& instance) const {
  for (const std::string& name : task.uses) {
    const std::vector<Address>& all = addresses_of(name);
    std::vector<const Address*> latest;
    for (const Address& one : all) {
      if (one.version == all.back().version || has_canary_.at(name)) latest.push_back(&one);
    }
    const std::uint64_t turn = all.back().version == 0 ? 0 : launch_number_of(instance.task);
    instance.peers.push_back({name, *latest[turn % latest.size()]});
    if (!fixed_.at(name).empty()) instance.peers.back().at.address = fixed_.at(name);
  }
  instance.templates_digest = digest(task, false);
  instance.refilled_digest = digest(task, true);
}

bool AddressBook::needs_restart(const TaskSpec& task, const Instance& instance) const {
  // Do not restart the instance while a used service has no address, because its replacement could
  // not start.
  if (!first_unresolved(task).empty()) return false;
  const auto is_gone = [&](const Peer& peer) {
    const std::vector<Address>& all = addresses_of(peer.service);
    const auto fixed = fixed_.find(peer.service);
    const bool is_fixed = fixed != fixed_.end() && fixed->second == peer.at.address;
    return std::none_of(all.begin(), all.end(), [&](const Address& one) {
      return (is_fixed || one.address == peer.at.address) && one.ports == peer.at.ports;
    });
  };
  return instance.templates_digest != digest(task, false) ||
         std::any_of(instance.peers.begin(), instance.peers.end(), is_gone);
}

Time AddressBook::refill(const InstanceFacts& facts, Instance& instance, Host& host,
                         Time now) const {
  const Time started = instance.unchanged.value_or(now) + kFirstSignalDelay;
  const bool listens = instance.checked && instance.healthy;
  if (!listens && !instance.proven && now < started) return started;
  const std::uint64_t wanted = digest(facts.task, true);
  if (std::exchange(instance.pending_digest, wanted) != wanted) {
    const auto clock =
        static_cast<std::uint64_t>(std::max<std::int64_t>(host.wall_time(now).ns, 0));
    instance.refill_ticket = std::max(instance.refill_ticket + 1, clock);
  } else if (now < instance.refill_at) {
    return instance.refill_at;
  }
  instance.refill_at = now + kRefillRetryInterval;
  instance.refilled_digest = host.refill(facts, instance.refill_ticket) ? wanted : 0;
  return instance.refilled_digest == wanted ? now : instance.refill_at;
}

Time AddressBook::refresh_instances(Service& service, Host& host, Time now,
                                    std::set<Text>& stale) const {
  Time next = kTimeMax;
  for (Instance& instance : service.instances) {
    const TaskSpec* const task = task_to_refresh(service, instance);
    if (task == nullptr) continue;
    bool restarts = needs_restart(*task, instance);
    const bool refills = instance.refilled_digest != digest(*task, true);
    const bool runs = instance.is_running() && instance.confirmed;
    instance.stale_since =
        runs && (restarts || refills) ? std::min(instance.stale_since, now) : kTimeMax;
    if (runs && refills) {
      restarts = restarts || now >= instance.stale_since + kRefillTimeout;
      next = std::min(next, refill({service, *task, instance, addresses_}, instance, host, now));
    }
    if (restarts) stale.insert(instance.task);
  }
  return next;
}

AddressBook::StaleUser AddressBook::find_stale_user(const State& state, const Service& service,
                                                    Time now) const {
  const auto users = users_.find(service.name);
  if (users == users_.end() || service.has_data() || service.terms.instances == 0) return {};
  for (const std::string& name : users->second) {
    const Service* const user = state.find(name);
    if (user == nullptr) continue;
    for (const Instance& instance : user->instances) {
      const TaskSpec* const task = task_to_refresh(*user, instance);
      if (task == nullptr || !instance.healthy) continue;
      // A pending restart is waited for only if the instance needs this service to start. Such
      // dependencies form no cycle, so no service ends up waiting for itself.
      const std::vector<std::string> used = state.services_used_by(*task);
      const bool needs = std::find(used.begin(), used.end(), service.name) != used.end();
      const bool is_stale = instance.refilled_digest != digest(*task, true) ||
                            (needs && needs_restart(*task, instance));
      const Time until = std::min(instance.stale_since, now) + service.terms.update.timeout;
      if (is_stale && now < until) return {name, until};
    }
  }
  return {};
}

}  // namespace meseta::services
