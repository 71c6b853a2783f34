// MasterReader describes a leading master's objects for the operator API, as one client may see
// them. It is valid while the master leads, and keeps the ACLs from the time of its creation.
#pragma once

#include "api/master/policy_responses.hpp"
#include "api/master/state.hpp"
#include "backends/linux/pages/chronicle.hpp"
#include "backends/linux/pages/daemon_info.hpp"
#include "engine/master/view.hpp"

namespace meseta {

// What the operator API shows.
struct MasterSources {
  const Master& master;
  Chronicle& chronicle;  // Also the source of events.
  const DaemonInfo& info;
  api::MasterAddress address;
  Time started;
  Duration heartbeat_interval;
  Duration stalled_max;  // Of a subscriber that does not read. Checked with each heartbeat.
};

class MasterReader {
 public:
  MasterReader(const MasterSources& sources, const Subject& client)
      : sources_(sources), master_(sources.master), client_(client), view_(master_, client) {}

  [[nodiscard]] const View& view() const { return view_; }

  // These also work for objects that the master has removed.
  [[nodiscard]] api::AgentDescription agent(AgentId id, const Ref<AgentInfo>& info) const;
  [[nodiscard]] api::FrameworkDescription framework(const FrameworkRecord& known,
                                                    bool connected) const;
  [[nodiscard]] static api::TaskDescription task(const FrameworkRecord& owner, const TaskInfo& info,
                                                 TaskState state);

  [[nodiscard]] std::string answer(api::PolicyQuery query, api::ResponseForm form) const;

 private:
  [[nodiscard]] std::map<Text, std::int64_t> weights() const;
  [[nodiscard]] std::vector<QuotaConfig> quotas() const;
  [[nodiscard]] std::map<Text, api::RoleDescription> roles() const;
  [[nodiscard]] std::vector<api::DrainingMachine> draining_machines() const;

  const MasterSources& sources_;
  const Master& master_;
  Subject client_;
  View view_;
};

}  // namespace meseta
