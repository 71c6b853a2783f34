#include "services/framework_subscription.hpp"

#include <algorithm>

#include "engine/base/check.hpp"
#include "services/data/path_memory.hpp"

namespace meseta::services {

FrameworkInfo FrameworkSubscription::real_info(const std::string& name, const std::string& user,
                                               const std::string& principal,
                                               Duration failover_timeout) {
  return {.name = Text(name),
          .user = Text(user),
          .principal = Text(principal),
          .failover_timeout = failover_timeout,
          .checkpoint = true,
          .capabilities = {.reservation_refinement = true, .region_aware = true}};
}

// A stored framework without accepted roles is a leftover in which none of these services has run.
// So its removal does not take the services down.
FrameworkSubscription::FrameworkSubscription(Options options, std::string id,
                                             std::vector<Text> accepted_roles)
    : options_(std::move(options)),
      id_(std::move(id)),
      accepted_roles_(std::move(accepted_roles)),
      removal_holds_(options_.earlier_removal_holds && !accepted_roles_.empty()) {}

std::vector<Text> FrameworkSubscription::needed_roles(const State& state) const {
  std::vector<Text> roles = state.roles();
  const bool usable = !roles.empty() && roles != refused_roles_;
  if (!usable && !accepted_roles_.empty()) roles = accepted_roles_;
  if (roles.empty()) roles = {Text("*")};
  return roles;
}

bool FrameworkSubscription::should_subscribe(const State& state, Time now) {
  if (now < retry_at_) return false;
  if (id_.empty() && (info_ || state.services.empty())) return false;
  std::vector<Text> roles = needed_roles(state);
  const bool gpus = state.needs_gpus();
  if (info_ && (info_->capabilities.gpu_resources || !gpus) &&
      std::includes(info_->roles.begin(), info_->roles.end(), roles.begin(), roles.end())) {
    return false;
  }
  FrameworkInfo info = options_.info;
  info.roles = std::move(roles);
  info.capabilities.gpu_resources = gpus;
  info_ = make_ref(std::move(info));
  return true;
}

void FrameworkSubscription::note_subscribed(std::string id) {
  CHECK(info_);
  id_ = std::move(id);
  accepted_roles_ = info_->roles;
  removal_holds_ = true;
}

FrameworkSubscription::Refused FrameworkSubscription::note_refusal(const Error& error, Time now) {
  CHECK(info_);
  const std::vector<Text> asked = std::exchange(info_, nullptr)->roles;
  if (error.kind == ErrorKind::NotFound) return Refused::Removed;
  refusal_ = error.message;
  // The roles are the only part of a subscription that the master authorizes.
  const bool about_roles = error.kind == ErrorKind::Denied || error.kind == ErrorKind::Invalid;
  if (about_roles && !accepted_roles_.empty() && accepted_roles_ != asked) {
    refused_roles_ = asked;
    return Refused::Retry;
  }
  refused_roles_.clear();
  retry_at_ = now + options_.retry_pause;
  return error.kind == ErrorKind::Replaced ? Refused::Replaced : Refused::Retry;
}

void FrameworkSubscription::note_change() {
  refused_roles_.clear();
  retry_at_ = Time{INT64_MIN};
}

void FrameworkSubscription::forget() {
  info_ = nullptr;
  id_.clear();
  accepted_roles_.clear();
  refused_roles_.clear();
  removal_holds_ = false;
}

State FrameworkSubscription::after_removal(State state) {
  for (Service& service : state.services) service.instances.clear();
  if (removal_holds_) {
    for (Service& service : state.services) {
      if (!service.has_data()) remember_folders(service);
      service.removed = true;
      service.logins.clear();
      service.terms.instances = 0;
    }
    std::erase_if(state.services, [](const Service& one) {
      return one.volumes.empty() && one.copies.empty() && !remembers_folders(one);
    });
  }
  state.strays.clear();
  state.gaps.clear();
  state.held = false;
  state.edited = true;
  forget();
  return state;
}

std::string FrameworkSubscription::roles_problem() const {
  return refused_roles_.empty() ? "" : "services in new roles get no offers: " + refusal_;
}

}  // namespace meseta::services
