#include "cli/linux/cluster/drain_data.hpp"

#include <algorithm>
#include <set>
#include <thread>

#include "backends/linux/io/os/owner.hpp"
#include "backends/linux/io/os/secret.hpp"
#include "backends/linux/services/common/status_json.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/linux/cluster/agent_resources.hpp"
#include "cli/linux/cluster/drain_progress.hpp"
#include "cli/linux/cluster/held_data.hpp"
#include "cli/linux/cluster/master_command.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/compact_json.hpp"
#include "planning/run/stopwatch.hpp"
#include "text/screen.hpp"

namespace meseta::cli {
namespace {

// Returns the ids of the persistent volumes on the agent. They are read from the agent's own entry
// in /slaves, because the hostname in a service's status can belong to several agents.
Result<std::set<std::string>> volume_ids_of(MasterQuery& master, const KnownAgent& agent) {
  const auto now = find_agent(master, agent.id);
  TRY(now);
  const auto volumes = volumes_on(*now);
  TRY(volumes);
  std::set<std::string> ids;
  for (const KnownVolume& one : *volumes) ids.insert(one.id());
  return ids;
}

Result<std::vector<HeldData>> service_volumes_on(MasterQuery& master, const KnownAgent& agent,
                                                 bool old) {
  const auto ids = volume_ids_of(master, agent);
  TRY(ids);
  if (ids->empty()) return std::vector<HeldData>();
  auto all = data_of_namespaces(master);
  TRY(all);
  std::erase_if(*all, [&](const HeldData& one) {
    const services::VolumeStatus& volume = one.volume;
    const bool is_meant =
        old ? volume.state == "old" || volume.state == "deleting" : one.is_current();
    return !is_meant || volume.hostname != agent.hostname || !ids->contains(volume.id);
  });
  return all;
}

// Waits until the volume has moved and its service has settled, and prints the progress. Returns
// the reason if the move failed, or an empty string. The next move must not begin while the
// instance is down, but the wait ends 10 minutes after the copy, so that an instance that never
// starts does not block the other moves.
Result<std::string> await_move(MasterQuery& master, const HeldData& moved) {
  constexpr Duration kStartPatience = minutes(10);
  std::string printed;
  Duration due;
  Duration copied;
  for (const planning::Stopwatch watch;; std::this_thread::sleep_for(kDrainPoll)) {
    const auto page =
        master.get("/services/" + moved.space + "/" + moved.service, "instances=false");
    // Keep waiting if no leader answered, because the next leader continues the move.
    if (!page && master.status() == 0) continue;
    TRY(page);
    const std::vector<Json> found = list_in(*page, "services");
    if (found.empty()) return "";
    const services::ServiceStatus service = status_from(found.front());
    const bool is_unmoved = std::ranges::any_of(service.volumes, [&](const auto& one) {
      return one.id == moved.volume.id && one.state != "old";
    });
    if (!service.transfers && is_unmoved) {
      return moved.space + "/" + moved.service + ": " +
             (service.transfer_failure.empty() ? "the move failed" : service.transfer_failure);
    }
    if (service.transfers) copied = watch.elapsed();
    const bool has_ended = !service.transfers && (service.settled || service.failed ||
                                                  watch.elapsed() - copied > kStartPatience);
    if ((has_ended || watch.elapsed() >= due) &&
        std::exchange(printed, to_string(service)) != to_string(service)) {
      if (print_out(report_line(moved.space + "/" + printed), Met) != Met)
        return refuse("cannot write the output");
      due = watch.elapsed() + std::min(watch.elapsed() / 4, seconds(30));
    }
    if (has_ended) return "";
  }
}

}  // namespace

Result<std::string> move_data_away(const MasterQuery& master, const KnownAgent& agent) {
  MasterQuery own = master.copy();
  std::set<std::string> tried;
  for (;;) {
    auto left = service_volumes_on(own, agent, false);
    TRY(left);
    const auto name_of = [](const HeldData& one) {
      return one.space + "/" + one.service + "/" + std::to_string(one.volume.index);
    };
    const auto next = std::ranges::find_if(
        *left, [&](const HeldData& one) { return tried.insert(name_of(one)).second; });
    if (next == left->end()) return "";
    const std::string subject = json_object(
        {{"name", json_quoted(next->service)}, {"index", std::to_string(next->volume.index)}});
    const auto asked = own.call("/services/" + next->space + "/move-data",
                                json_object({{"request_id", json_quoted(new_secret())},
                                             {"user", json_quoted(own_user())},
                                             {"services", "[" + subject + "]"}}));
    if (!asked) return next->space + "/" + next->service + ": " + asked.error().message;
    auto failure = await_move(own, *next);
    if (!failure || !failure->empty()) return failure;
  }
}

Result<std::string> volume_left_on(const MasterQuery& master, const KnownAgent& agent) {
  MasterQuery own = master.copy();
  auto ids = volume_ids_of(own, agent);
  TRY(ids);
  const auto old = service_volumes_on(own, agent, true);
  TRY(old);
  for (const HeldData& one : *old) ids->erase(one.volume.id);
  return ids->empty() ? "" : *ids->begin();
}

void warn_of_stranded_instances(const MasterQuery& master, const KnownAgent& agent) {
  MasterQuery own = master.copy();
  for (const HeldData& one :
       service_volumes_on(own, agent, false).value_or(std::vector<HeldData>())) {
    const std::string index = std::to_string(one.volume.index);
    complain(without_controls(
        "warning: " + one.space + "/" + one.service +
        (one.volume.state == "used" ? " stays down, as its" : " is down, and its") + " volume " +
        index + " is on " + agent.hostname + "; `meseta data move " + one.service +
        (one.has_others ? " --index " + index : "") + " -n " + one.space + "` moves it"));
  }
}

}  // namespace meseta::cli
