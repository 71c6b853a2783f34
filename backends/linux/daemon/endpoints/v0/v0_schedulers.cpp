#include "backends/linux/daemon/endpoints/v0/v0_schedulers.hpp"

#include <algorithm>
#include <utility>
#include <variant>

#include "api/v0/authentication.hpp"
#include "backends/linux/daemon/endpoints/scheduler_tap.hpp"
#include "engine/master/frameworks.hpp"

namespace meseta {

namespace {

using DriverCallKind = api::v0::DriverCall::Kind;

constexpr const char* kDriverDisconnected = "Framework disconnected";

std::string not_authenticated(const Pid& pid) {
  return "Framework at " + pid.str() + " is not authenticated";
}

}  // namespace

V0Schedulers::V0Schedulers(Options options)
    : options_(std::move(options)),
      authenticator_(options_.gate.options().reactor, options_.messenger,
                     options_.gate.options().log, options_.security,
                     options_.v0.authentication_timeout,
                     [this](const Pid& pid) { return drivers_.contains(pid); }) {
  const auto receive = [this](const Incoming& message) { handle(message); };
  options_.messenger.receive_at("master", receive);
  const std::string& own = options_.gate.options().address.process;
  if (own != "master") options_.messenger.receive_at(own, receive);
}

void V0Schedulers::become_leader() { elected_at_ = now(); }

void V0Schedulers::step_down() {
  for (const auto& [pid, driver] : drivers_) driver->end();
  drivers_.clear();
  owners_.clear();
  authenticator_.forget_all();
}

void V0Schedulers::handle(const Incoming& message) {
  Messenger& messenger = options_.messenger;
  // Handle authentication even if this master is not the leader yet. A driver can find a new leader
  // before the leader has read its registry, and a driver is slow to retry.
  if (authenticator_.handle(message)) {
    if (api::v0::authentication_named(message.name) == api::v0::Authentication::Request)
      ++authentications_;
    return;
  }
  SchedulerTap* const tap = options_.gate.options().tap;
  if (!options_.leads()) {
    if (tap != nullptr) tap->report_dropped(message.name, message.body);
    return messenger.drop(message, "this master is not the leader");
  }
  auto call = api::v0::translate_call(message.name, message.body);
  if (!call) return messenger.drop(message, call.error().message);
  const auto found = drivers_.find(message.from);
  DriverSession* const driver = found == drivers_.end() ? nullptr : found->second.get();
  if (driver != nullptr && driver->principal() &&
      driver->principal() != authenticator_.principal(message)) {
    if (message.peer_ip != driver->origin().peer_ip) {
      return messenger.drop(message, "the framework has authenticated from another address");
    }
    // The scheduler's credential was changed or removed. End its session, so that it does not keep
    // its offers.
    send_error(message, not_authenticated(message.from));
    driver->end();
    return on_ended(*driver, DriverSession::End::Refused);
  }
  if (call->kind == DriverCallKind::Subscribe) {
    return authenticator_.after_attempt(
        message, [this](const Incoming& same) { handle_registration(same); });
  }
  if (!call->framework.valid()) return messenger.drop(message, "framework_id: missing");
  if (driver == nullptr || driver->claimed_id() != call->framework) {
    if (tap != nullptr) tap->report_dropped(message.name, message.body);
    return handle_unregistered(message, *call);
  }
  messenger.trust(message);
  driver->handle(message, *std::move(call));
}

void V0Schedulers::handle_registration(const Incoming& message) {
  auto call = api::v0::translate_call(message.name, message.body);
  if (!call || !options_.leads()) return;
  const auto principal = authenticator_.principal(message);
  if (options_.security.frameworks && !principal) {
    return send_error(message, not_authenticated(message.from));
  }
  if (const auto found = drivers_.find(message.from); found != drivers_.end()) {
    DriverSession& driver = *found->second;
    const bool same = !call->framework.valid() || call->framework == driver.claimed_id();
    if (same && message.to == driver.origin().to && principal == driver.principal()) {
      return driver.handle(message, *std::move(call));
    }
  }
  open_session(message, *call);
}

void V0Schedulers::open_session(const Incoming& message, const api::v0::DriverCall& call) {
  if (const SchedulerTap* const tap = options_.gate.options().tap;
      tap != nullptr && !tap->reachable()) {
    return options_.messenger.drop(
        message, "a simulated fault prevents frameworks from reaching the master");
  }
  const auto principal = authenticator_.principal(message);
  auto read = DriverSession::admit(options_.gate, call, principal);
  if (!read) return send_error(message, read.error().message);
  const FrameworkRecord* const known = options_.gate.find(call.framework);
  if (!call.force && known != nullptr && known->state != FrameworkState::Removing &&
      failed_over(*known, message.from)) {
    return send_error(message, master::kFailedOver);
  }
  // If a session still exists for this pid, another process has taken over the pid before the old
  // link was seen to break. End the old session.
  if (const auto earlier = drivers_.extract(message.from)) earlier.mapped()->end();
  if (!call.force && call.framework.valid() && has_session(call.framework)) {
    return options_.messenger.drop(message, "another scheduler is registering this framework");
  }
  if (drivers_.size() >= options_.v0.connections_max) {
    return options_.messenger.drop(message, "too many schedulers; see --v0-connections-max");
  }
  auto& subscribe = std::get<Subscribe>(read->content);
  if (!call.framework.valid()) subscribe.framework = find_unanswered(message.from, *subscribe.info);
  DriverSession::Options options{
      .gate = options_.gate,
      .messenger = options_.messenger,
      .all_held_bytes = held_bytes_,
      .principal = principal,
      .is_reregistration = !call.force && owner_of(call.framework) != nullptr,
      .agent_pid = agent_pid(message),
      .registered = std::bind_front(&V0Schedulers::on_registered, this),
      .ended = std::bind_front(&V0Schedulers::on_ended, this)};
  drivers_[message.from] =
      std::make_shared<DriverSession>(std::move(options), message, *std::move(read));
}

void V0Schedulers::handle_unregistered(const Incoming& message, const api::v0::DriverCall& call) {
  const auto drop = [&](const char* why) { options_.messenger.drop(message, why); };
  // A driver sends Deactivate after each error, so do not answer it with another error.
  if (call.kind == DriverCallKind::Deactivate) return drop("the sender is not registered");
  const FrameworkRecord* const known = options_.gate.find(call.framework);
  if (known == nullptr || !known->info || known->state == FrameworkState::Removing) {
    return drop("unknown framework");
  }
  if (drivers_.contains(message.from) || failed_over(*known, message.from)) {
    return drop("the sender is not the scheduler of this framework");
  }
  const Owner* const owner = owner_of(call.framework);
  if (owner == nullptr) {
    if (now() < elected_at_ + options_.detection_time) {
      return drop("the framework has not yet registered with this leader");
    }
    return send_error(message,
                      "Framework is not registered: the master has restarted or changed. Restart "
                      "the scheduler; its driver follows the leader only with a zk:// address");
  }
  if (!owner->broken_at) return drop("the sender has been sent an error");
  if (call.kind == DriverCallKind::Teardown && message.peer_ip == owner->peer_ip &&
      now() < *owner->broken_at + kLateTeardown && !has_session(call.framework)) {
    return options_.gate.tear_down(*known);
  }
  send_error(message, kDriverDisconnected);
}

void V0Schedulers::on_registered(const DriverSession& driver) {
  if (owners_.size() > 2 * owners_swept_) {
    std::erase_if(owners_,
                  [&](const auto& one) { return options_.gate.find(one.first) == nullptr; });
    owners_swept_ = owners_.size();
  }
  owners_[driver.framework()] = {.pid = driver.origin().from,
                                 .peer_ip = driver.origin().peer_ip,
                                 .session = driver.session(),
                                 .broken_at = {}};
}

void V0Schedulers::on_ended(DriverSession& driver, DriverSession::End how) {
  using End = DriverSession::End;
  const Pid pid = driver.origin().from;
  const auto owner = owners_.find(driver.framework());
  if (owner != owners_.end() && owner->second.session == driver.session()) {
    const FrameworkRecord* const known = options_.gate.find(driver.framework());
    // Forget the pid if another scheduler has taken over. That scheduler may use the v1 API, and
    // would then not replace this entry.
    if (known != nullptr && failed_over(*known, pid)) owner->second.pid = {};
    if (how == End::Broken) owner->second.broken_at = now();
    owner->second.knows_id = driver.knows_id();
  }
  if (options_.leads() && !driver.leaving()) {
    if (how == End::Broken) {
      options_.messenger.send(driver.origin().to, pid,
                              api::v0::framework_error(kDriverDisconnected));
    } else if (how == End::Closed &&
               options_.gate.options().master.registry().removed(driver.claimed_id())) {
      driver.send_error(master::kFrameworkWasRemoved);
    }
  }
  authenticator_.forget(pid);
  drivers_.erase(pid);
}

void V0Schedulers::send_error(const Incoming& message, const std::string& text) const {
  options_.messenger.drop(message, text);
  options_.messenger.send(message.to, message.from, api::v0::framework_error(text));
}

const V0Schedulers::Owner* V0Schedulers::owner_of(FrameworkId framework) const {
  const auto found = owners_.find(framework);
  return found == owners_.end() ? nullptr : &found->second;
}

bool V0Schedulers::failed_over(const FrameworkRecord& framework, const Pid& pid) const {
  const Owner* const owner = owner_of(framework.id);
  if (owner == nullptr) return framework.session.valid();
  return owner->pid != pid || (framework.session.valid() && framework.session != owner->session);
}

bool V0Schedulers::has_session(FrameworkId framework) const {
  return std::any_of(drivers_.begin(), drivers_.end(),
                     [&](const auto& one) { return one.second->claimed_id() == framework; });
}

// Returns the agent pid to put into this driver's offers. It is normally the master's pid, so that
// messages for executors go through the master. But a driver keeps that pid across an election, and
// would then write to the former leader. So the pid is empty if the leader can move, which only
// causes a warning in the driver's log.
std::string V0Schedulers::agent_pid(const Incoming& registration) const {
  // The driver pesos fails on an empty pid.
  const bool is_pesos = registration.http_1_0 && !registration.legacy_format;
  Pid master = registration.to;
  // Use the generic name `master`, to which every future leader at this address also answers.
  master.id = "master";
  return options_.leader_moves && !is_pesos ? "" : master.str();
}

// Reusing the framework matters when the master cannot reach the driver. Each repeated registration
// would otherwise leave another framework behind.
FrameworkId V0Schedulers::find_unanswered(const Pid& pid, const FrameworkInfo& info) const {
  for (const auto& [id, owner] : owners_) {
    if (owner.knows_id || owner.pid != pid) continue;
    const FrameworkRecord* const known = options_.gate.find(id);
    if (known != nullptr && known->state == FrameworkState::Disconnected && known->tasks.empty() &&
        *known->info == info) {
      return id;
    }
  }
  return {};
}

}  // namespace meseta
