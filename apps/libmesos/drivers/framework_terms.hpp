// FrameworkTerms are what a framework has asked for, and each subscription repeats: its info, its
// suppressed roles, and its constraints.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "engine/base/result.hpp"
#include "mesos/v1/scheduler/scheduler.pb.h"

namespace meseta::libmesos {

class FrameworkTerms {
 public:
  using Call = mesos::v1::scheduler::Call;

  // An empty user and hostname become those of this process.
  FrameworkTerms(mesos::v1::FrameworkInfo info, const std::vector<std::string>& suppressed);

  [[nodiscard]] const mesos::v1::FrameworkInfo& info() const { return info_; }
  [[nodiscard]] bool has(mesos::v1::FrameworkInfo::Capability::Type capability) const;

  // For SUPPRESS and REVIVE.
  [[nodiscard]] Result<void> suppress(const Call& call);
  // It completes the info in `update`, too.
  [[nodiscard]] Result<void> update(Call::UpdateFramework& update);

  [[nodiscard]] Call subscribe();
  // Returns the calls that tell the master what has changed since subscribe().
  [[nodiscard]] std::vector<Call> subscribed(const mesos::v1::FrameworkID& id);

 private:
  template <class Message>
  void write(Message& to) const;

  mesos::v1::FrameworkInfo info_;
  std::set<std::string> suppressed_;
  mesos::v1::scheduler::OfferConstraints constraints_;
  std::set<std::string> suppressed_at_subscribe_;
  bool updated_ = false;  // Since subscribe().
};

}  // namespace meseta::libmesos
