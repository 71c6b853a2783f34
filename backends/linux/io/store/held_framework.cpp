#include "backends/linux/io/store/held_framework.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "api/page_fields.hpp"
#include "services/stack.hpp"

namespace meseta {

namespace {

// Returns true if `info` describes the framework of a state folder. Schedulers of existing releases
// send no explicit marker, so the framework is recognized by its settings. Marathon uses the same
// failover timeout, but it also sets a hostname and a web UI URL.
bool is_of_state_folder(const FrameworkInfo& info) {
  if (info.failover_timeout != services::kFailoverTimeout || !info.checkpoint ||
      !info.partition_aware || !info.capabilities.region_aware) {
    return false;
  }
  const api::JsonFields fields = api::framework_fields(info);
  return std::none_of(fields.begin(), fields.end(), [](const api::JsonField& one) {
    return (one.name == "hostname" || one.name == "webui_url") && one.json != R"("")";
  });
}

Ref<FrameworkInfo> held_if_of_folder(const Ref<FrameworkInfo>& info) {
  if (!info || !is_of_state_folder(*info)) return info;
  FrameworkInfo held = *info;
  held.failover_timeout = kHeldFailoverTimeout;
  // Without a drain delay, a master would cap the failover timeout at one year.
  held.drain_delay = milliseconds(1);
  return make_ref(std::move(held));
}

}  // namespace

void hold_folder_frameworks(std::vector<Record>& records) {
  for (Record& record : records) {
    if (auto* const admitted = std::get_if<FrameworkAdmitted>(&record))
      admitted->info = held_if_of_folder(admitted->info);
  }
}

void hold_folder_frameworks(RegisterAgent& message) {
  std::map<FrameworkId, Ref<FrameworkInfo>> owners;
  const auto hold = [&](auto& owned) {
    if (!owned.owner || owned.owner->failover_timeout != services::kFailoverTimeout) return;
    Ref<FrameworkInfo>& owner = owners[owned.framework];
    if (!owner) owner = held_if_of_folder(owned.owner);
    owned.owner = owner;
  };
  for (RegisterAgent::Running& task : message.tasks) hold(task);
  for (RegisterAgent::Hosted& executor : message.executors) hold(executor);
}

}  // namespace meseta
