#include "libmesos/drivers/framework_settings.hpp"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <climits>
#include <utility>

#include "backends/linux/io/os/owner.hpp"

namespace meseta::libmesos {

namespace {

void fill_user_and_hostname(mesos::v1::FrameworkInfo& info) {
  if (info.user().empty()) info.set_user(own_user());
  std::array<char, HOST_NAME_MAX + 1> name{};
  if (info.hostname().empty() && gethostname(name.data(), name.size()) == 0)
    info.set_hostname(name.data());
}

}  // namespace

FrameworkSettings::FrameworkSettings(mesos::v1::FrameworkInfo info,
                                     const std::vector<std::string>& suppressed)
    : info_(std::move(info)), suppressed_(suppressed.begin(), suppressed.end()) {
  if (info_.id().value().empty()) info_.clear_id();
  fill_user_and_hostname(info_);
}

bool FrameworkSettings::has(mesos::v1::FrameworkInfo::Capability::Type capability) const {
  return std::any_of(info_.capabilities().begin(), info_.capabilities().end(),
                     [&](const auto& one) { return one.type() == capability; });
}

Result<void> FrameworkSettings::suppress(const Call& call) {
  std::set<std::string> roles{info_.role()};
  if (has(mesos::v1::FrameworkInfo::Capability::MULTI_ROLE)) {
    roles = std::set(info_.roles().begin(), info_.roles().end());
  }
  const bool revives = call.type() == Call::REVIVE;
  const auto& named = revives ? call.revive().roles() : call.suppress().roles();
  // Reject a role that the framework does not have. The master would ignore this call, but it would
  // refuse the next subscription if that listed the role as suppressed.
  for (const std::string& role : named) {
    if (!roles.contains(role)) return refuse("the framework does not have the role '" + role + "'");
  }
  if (!named.empty()) roles = std::set(named.begin(), named.end());
  for (const std::string& role : roles) suppressed_.erase(role);
  if (!revives) suppressed_.merge(roles);
  return {};
}

Result<void> FrameworkSettings::update(Call::UpdateFramework& update) {
  if (!info_.has_id()) return refuse("updateFramework: the framework has not registered yet");
  if (const std::string& id = update.framework_info().id().value(); id != info_.id().value()) {
    return refuse("updateFramework: FrameworkInfo.id: '" + id + "': expected '" +
                  info_.id().value() + "'");
  }
  fill_user_and_hostname(*update.mutable_framework_info());
  info_ = update.framework_info();
  suppressed_ = std::set(update.suppressed_roles().begin(), update.suppressed_roles().end());
  constraints_ = update.offer_constraints();
  updated_ = true;
  return {};
}

template <class Message>
void FrameworkSettings::write(Message& to) const {
  *to.mutable_framework_info() = info_;
  for (const std::string& role : suppressed_) to.add_suppressed_roles(role);
  *to.mutable_offer_constraints() = constraints_;
}

FrameworkSettings::Call FrameworkSettings::subscribe_call() {
  suppressed_at_subscribe_ = suppressed_;
  updated_ = false;
  Call call;
  call.set_type(Call::SUBSCRIBE);
  if (info_.has_id()) *call.mutable_framework_id() = info_.id();
  write(*call.mutable_subscribe());
  return call;
}

std::vector<FrameworkSettings::Call> FrameworkSettings::on_subscribed(
    const mesos::v1::FrameworkID& id) {
  *info_.mutable_id() = id;
  std::vector<Call> calls;
  const auto add = [&](Call::Type type) -> Call& {
    calls.emplace_back().set_type(type);
    return calls.back();
  };
  if (updated_) {
    write(*add(Call::UPDATE_FRAMEWORK).mutable_update_framework());
    return calls;
  }
  // Use SUPPRESS and REVIVE instead of UPDATE_FRAMEWORK. If the framework's user has changed, the
  // master ignores the change in a subscription, but would refuse it in an update.
  for (const std::string& role : suppressed_) {
    if (!suppressed_at_subscribe_.contains(role))
      add(Call::SUPPRESS).mutable_suppress()->add_roles(role);
  }
  for (const std::string& role : suppressed_at_subscribe_) {
    if (!suppressed_.contains(role)) add(Call::REVIVE).mutable_revive()->add_roles(role);
  }
  return calls;
}

}  // namespace meseta::libmesos
