#include "cli/linux/machine/machine_loss.hpp"

#include <algorithm>
#include <filesystem>
#include <set>

#include "backends/linux/services/master/stranded_data.hpp"
#include "cli/linux/cluster/held_data.hpp"
#include "cli/linux/machine/machine_files.hpp"
#include "cli/linux/machine/machine_start.hpp"

namespace meseta::cli {

namespace {

constexpr Duration kLeavingTimeout = seconds(5);

std::set<std::filesystem::path> entries_of_folder(const std::filesystem::path& folder) {
  std::set<std::filesystem::path> entries;
  std::error_code error;
  for (std::filesystem::directory_iterator next(folder, error), end; !error && next != end;
       next.increment(error))
    entries.insert(next->path());
  return entries;
}

// Returns the volumes and host folders that services have on this machine, or an empty list if the
// cluster cannot be asked.
std::vector<HeldData> data_of_machine(const accounts::MachineFolder& folder,
                                      const accounts::MachineRecord& record) {
  if (!record.machine.has_agent || !folder.has("master/accounts.json")) return {};
  const auto master = masters_as_authority(folder, record);
  if (!master) return {};
  auto all =
      data_of_namespaces(master->with_timeout(kLeavingTimeout)).value_or(std::vector<HeldData>());
  std::erase_if(all, [&](const HeldData& one) { return one.volume.hostname != record.name; });
  return all;
}

}  // namespace

Loss loss_of_leaving(const accounts::MachineFolder& folder, const accounts::MachineRecord& record,
                     const Flags& flags, bool is_last_master) {
  const bool deletes = flags.has("delete-data");
  Loss loss{
      .action =
          "Take " + record.name + " out of the cluster" + (deletes ? ", and delete its data" : ""),
      .consequence = deletes ? "permanently deletes" : "takes the following out of the cluster"};
  std::vector<HeldData> known = data_of_machine(folder, record);
  for (const auto& role : entries_of_folder(folder.file("agent/work/volumes/roles"))) {
    for (const auto& volume : entries_of_folder(role)) {
      const auto found = std::ranges::find_if(
          known, [&](const HeldData& one) { return one.volume.id == volume.filename().string(); });
      loss.data.push_back(found != known.end() ? found->line() : "the volume " + volume.string());
      if (found != known.end()) known.erase(found);
    }
  }
  for (const HeldData& one : known)
    loss.data.push_back(one.line() + (deletes ? ", which only becomes unavailable" : ""));
  if (has_own_work_folder(folder) && !record.is_master)
    loss.other_items.emplace_back("access to any volumes in the work_dir that you configured");
  if (!is_last_master) {
    loss.alternative = advice_to_move_data(record.name);
    if (!deletes) loss.recovery_advice = data_recovery_advice(true);
  } else if (deletes) {
    loss.data.emplace_back("the cluster's registry, its backups, and the secrets key");
    loss.alternative = "Without --delete-data, these files stay in " + folder.path() + ".";
    if (!flags.has("force")) loss.missing_flag = "--force";
  } else {
    loss.other_items.emplace_back("the cluster's last master");
  }
  return loss;
}

}  // namespace meseta::cli
