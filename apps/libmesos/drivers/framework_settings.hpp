// FrameworkSettings holds the settings that a framework has requested and that the driver sends
// with each subscription: the FrameworkInfo, the suppressed roles and the offer constraints.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "engine/base/result.hpp"
#include "mesos/v1/scheduler/scheduler.pb.h"

namespace meseta::libmesos {

class FrameworkSettings {
 public:
  using Call = mesos::v1::scheduler::Call;

  // If the user or the hostname in `info` is empty, it is set to this process's user or hostname.
  FrameworkSettings(mesos::v1::FrameworkInfo info, const std::vector<std::string>& suppressed);

  [[nodiscard]] const mesos::v1::FrameworkInfo& info() const { return info_; }
  [[nodiscard]] bool has(mesos::v1::FrameworkInfo::Capability::Type capability) const;

  // Applies a SUPPRESS or REVIVE call to the set of suppressed roles. Fails if the call names a
  // role that the framework does not have.
  [[nodiscard]] Result<void> suppress(const Call& call);
  // Replaces the settings with the ones in `update`. Also fills in an empty user or hostname in the
  // FrameworkInfo of `update`.
  [[nodiscard]] Result<void> update(Call::UpdateFramework& update);

  [[nodiscard]] Call subscribe_call();
  // Records the framework id that the master has confirmed. Returns the calls that report to the
  // master what has changed since subscribe_call().
  [[nodiscard]] std::vector<Call> on_subscribed(const mesos::v1::FrameworkID& id);

 private:
  template <class Message>
  void write(Message& to) const;

  mesos::v1::FrameworkInfo info_;
  std::set<std::string> suppressed_;
  mesos::v1::scheduler::OfferConstraints constraints_;
  std::set<std::string> suppressed_at_subscribe_;
  bool updated_ =
      false;  // True if update() has changed the settings since the last subscribe_call().
};

}  // namespace meseta::libmesos
