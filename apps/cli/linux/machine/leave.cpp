// `meseta leave` removes this machine from its cluster.
#include <algorithm>
#include <chrono>
#include <csignal>
#include <thread>
#include <utility>

#include "backends/linux/accounts/account_entries.hpp"
#include "backends/linux/accounts/etcd_member.hpp"
#include "backends/linux/accounts/machine_marks.hpp"
#include "backends/linux/daemon/accounts/machine_calls.hpp"
#include "backends/linux/daemon/transport/identity_guard.hpp"
#include "backends/linux/io/os/file_lock.hpp"
#include "backends/linux/io/os/folder_tree.hpp"
#include "backends/linux/io/os/machine.hpp"
#include "backends/linux/io/os/programs.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/linux/accounts/logins.hpp"
#include "cli/linux/cluster/loss_guard.hpp"
#include "cli/linux/machine/machine_files.hpp"
#include "cli/linux/machine/machine_loss.hpp"
#include "cli/linux/machine/machine_plan.hpp"
#include "cli/linux/machine/machine_set_up.hpp"
#include "cli/linux/machine/machine_start.hpp"
#include "engine/base/try.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

namespace {

constexpr std::chrono::milliseconds kStopPoll(20);
constexpr int kStopPollsMax = 1'500;
constexpr const char* kLastMasterText = "this is the last master, and other machines need it";
constexpr const char* kForceAdvice = "; add --force to leave anyway";

// Removes this machine's member from etcd if it is still listed. The leader removes a machine's
// account before its etcd member, so the member can outlast the account. It must be removed while
// it still runs, because the other members need its vote.
Result<void> remove_own_member(const accounts::MachineFolder& folder,
                               const accounts::MachineRecord& record) {
  const auto etcd = accounts::EtcdMember::of(folder, record);
  TRY(etcd);
  const auto members = etcd->members();
  // An etcd member that was removed has exited, so no answer means that nothing is left to do.
  if (!members) return {};
  for (const accounts::EtcdMember::Entry& member : *members) {
    if (member.peer_url != record.machine.peer_url()) continue;
    if (const auto removed = etcd->remove(member); !removed) {
      return refuse("cannot remove this member from etcd: " + removed.error().message +
                    "; if another master is down, start or remove that one first");
    }
  }
  return {};
}

// The position of this machine in its cluster. A copy is a machine whose files were cloned from
// another machine, so that both claim the same identity.
enum class ClusterPosition : std::uint8_t {
  OneOfSeveral,
  LastMaster,
  OnlyMachine,
  Copy,
  MaybeCopy
};

ClusterPosition position_of(const accounts::MachineFolder& folder,
                            const accounts::MachineRecord& record) {
  // For a master, only its address decides whether it is a copy, even if its agent is marked as a
  // copy.
  if (record.is_master ? is_clone_of_master(folder, record) : accounts::is_marked_as_copy(folder))
    return ClusterPosition::Copy;
  const auto known = folder.read("master/accounts.json").and_then(accounts::read_accounts_copy);
  if (!known || known->find(accounts::machine_principal(record.name)) == nullptr ||
      known->masters().size() != 1) {
    const bool is_elsewhere = record.is_master ? !is_own_ip(record.machine.ip)
                                               : accounts::has_lost_address(folder, record);
    return is_elsewhere ? ClusterPosition::MaybeCopy : ClusterPosition::OneOfSeveral;
  }
  const bool has_agents = std::ranges::any_of(known->all, [](const auto& entry) {
    return entry.second->rights.role == accounts::Role::Agent;
  });
  return has_agents ? ClusterPosition::LastMaster : ClusterPosition::OnlyMachine;
}

// Tells the leader that this machine leaves. Returns true if this is the only machine, so that the
// cluster ends. Sets `standing` to MaybeCopy if the leader considers this machine a copy.
Result<bool> notify_leader(const accounts::MachineFolder& folder,
                           const accounts::MachineRecord& record, ClusterPosition& standing) {
  if (standing == ClusterPosition::Copy || standing == ClusterPosition::MaybeCopy) return false;
  if (standing == ClusterPosition::OnlyMachine) return true;
  if (standing == ClusterPosition::LastMaster) return refuse(kLastMasterText);
  if (!folder.has("credential.json") || !folder.has("ca.pem")) return false;
  auto master = masters_as_machine(folder, record);
  TRY(master);
  const auto claim = accounts::machine_claim(folder, nullptr);
  TRY(claim);
  const auto left = master->call("/machines/leave", *claim);
  if (std::cmp_equal(master->status(), kCopyStatus)) standing = ClusterPosition::MaybeCopy;
  if (left || standing == ClusterPosition::MaybeCopy) return false;
  if (master->status() != 401) return refuse(left.error().message);
  // Status 401 means that the machine's account was already removed, but its etcd member may
  // remain.
  if (record.has_etcd()) TRY(remove_own_member(folder, record));
  return false;
}

Result<void> stop_foreground(const accounts::MachineFolder& folder) {
  const int pid = std::atoi(folder.read("pid").value_or("").c_str());
  for (int polls = 0; is_locked(folder.file("lock")); ++polls) {
    if (pid <= 1 || polls == kStopPollsMax || (polls == 0 && kill(pid, SIGTERM) != 0))
      return refuse("`meseta init` or `join` is still running in " + folder.path() +
                    "; stop it first");
    std::this_thread::sleep_for(kStopPoll);
  }
  return {};
}

void forget_logins_of(const accounts::MachineFolder& folder) {
  for (const std::string& login : logins_with_authority(folder.read("ca.pem").value_or("")))
    forget_login(login);
}

Result<std::string> leave_cluster(const Flags& flags) {
  const auto folder = machine_folder_in(flags);
  TRY(folder);
  if (!folder->has("machine.json"))
    return refuse(folder->path() +
                  " does not belong to a cluster; specify the right folder with --dir");
  const auto record = folder->record();
  TRY(record);
  ClusterPosition standing = position_of(*folder, *record);
  if (standing == ClusterPosition::LastMaster && !flags.has("force"))
    return refuse(std::string(kLastMasterText) + kForceAdvice);
  if (standing == ClusterPosition::MaybeCopy && record->is_master && !flags.has("force")) {
    return refuse(record->machine.ip +
                  " is not an address of this machine, so the machine may be a copy of " +
                  record->name + "; if it is the original, first run `meseta join --ip ADDRESS`" +
                  kForceAdvice);
  }
  const bool is_last =
      standing == ClusterPosition::LastMaster || standing == ClusterPosition::OnlyMachine;
  TRY(guard_loss("leave", flags, loss_of_leaving(*folder, *record, flags, is_last)));
  const auto ends = notify_leader(*folder, *record, standing);
  if (!ends && !flags.has("force")) return refuse(ends.error().message + kForceAdvice);
  // `sudo meseta init` also logged in the user who ran sudo, so log that user out.
  if (const char* const user = std::getenv("SUDO_USER"); user != nullptr && ends.value_or(false)) {
    static_cast<void>(run_program(
        {.arguments = {own_program(), "logout", "admin@" + record->machine.ip}, .user = user}));
  }
  if (record->has_units) unit_daemons(*folder)->stop();
  TRY(stop_foreground(*folder));
  const bool works_elsewhere = has_own_work_folder(*folder);
  if ((works_elsewhere || folder->has("agent/work")) && folder->has("agent/agent.yaml") &&
      folder->has("agent/agent.pem")) {
    std::vector<std::string> words = command_of_daemon(DaemonKind::Agent, *folder);
    words.emplace_back("--recover=cleanup");
    if (const auto ended = run_program({words}); !ended)
      return refuse("cannot end the tasks: " + ended.error().message);
  }
  const bool deletes = flags.has("delete-data");
  if (deletes && folder->has("agent/work") && remove_tree(folder->file("agent/work")) != 0)
    return refuse("cannot remove all of " + folder->file("agent/work"));
  if (ends.value_or(false)) forget_logins_of(*folder);
  // Keep the master's files only if the cluster has ended, the leader could not be told, or this
  // machine may be a copy. A master that has left normally must not keep the keys of a running
  // cluster.
  const std::string registry = remove_machine_files(
      *folder,
      {.master = (ends.value_or(true) || standing == ClusterPosition::MaybeCopy) && !deletes});
  std::string text =
      record->name + (ends.value_or(false) ? " has left, and the cluster no longer exists.\n"
                                           : " has left the cluster.\n");
  if (standing == ClusterPosition::Copy)
    text = "This copy of " + record->name + " has left. The other machine stays in the cluster.\n";
  if (standing == ClusterPosition::MaybeCopy) {
    text = "This machine has left, but the cluster keeps " + record->name +
           ", because this machine may be a copy of it. If it is not, run `meseta machine remove " +
           record->name + "`.\n";
  }
  if (!ends)
    text += "If the cluster still exists, run `meseta machine remove " + record->name + "`.\n";
  if (folder->has("agent/work"))
    text += "Volumes and sandboxes stay in " + folder->file("agent/work") + ".\n";
  if (works_elsewhere) text += "Volumes and sandboxes stay in the work_dir that you configured.\n";
  if (!registry.empty())
    text += "The registry, its backups and the keys stay in " + registry + ".\n";
  return text;
}

}  // namespace

Command leave_command() {
  static const CommandLine kLine{
      .command = "leave",
      .summary = "Take this machine out of its cluster, and end its tasks.",
      .about =
          "The command undoes `meseta init` or `meseta join`, but keeps the volumes. It first "
          "lists the data on this machine. To move services away before leaving, use `meseta drain "
          "--move-data`.",
      .flags = {
          machine_folder_flag(),
          {.name = "delete-data",
           .help = "Also delete the volumes and sandboxes in --dir, and the registry if this is "
                   "the last master."},
          {.name = "force",
           .help = "Leave even if no master answers, or if this is the last master and other "
                   "machines need it. In a script, --delete-data on the last master also requires "
                   "this flag or --yes."},
          yes_flag("leave")}};
  return {Purpose::Start, &kLine, [](const Flags& flags) {
            const auto text = leave_cluster(flags);
            return text ? print_out(*text, Met) : bad_input(without_controls(text.error().message));
          }};
}

}  // namespace meseta::cli
