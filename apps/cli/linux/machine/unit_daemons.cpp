// UnitDaemons runs a machine's daemons with the systemd units that the Meseta package installs. A
// drop-in file gives each unit the command line for this machine.
#include <pwd.h>
#include <unistd.h>

#include <algorithm>
#include <cstring>
#include <filesystem>

#include "backends/linux/io/os/programs.hpp"
#include "cli/linux/machine/machine_daemons.hpp"
#include "engine/base/try.hpp"
#include "text/output_file.hpp"

namespace meseta::cli {

namespace {

constexpr const char* kUnitUser = "meseta";

std::string unit_of(DaemonKind part) { return "meseta-" + daemon_name(part) + ".service"; }

accounts::MachineFolder drop_ins_of(DaemonKind part) {
  return accounts::MachineFolder("/etc/systemd/system/" + unit_of(part) + ".d");
}

Result<std::string> systemctl(std::vector<std::string> words) {
  words.insert(words.begin(), installed_program("systemctl"));
  return run_program({words});
}

class UnitDaemons final : public MachineDaemons {
 public:
  explicit UnitDaemons(accounts::MachineFolder folder) : folder_(std::move(folder)) {}

  Result<void> start(DaemonKind part) override {
    if (part != DaemonKind::Agent) TRY(chown_to_unit_user());
    const std::string text =
        "# Written by `meseta init` or `meseta join`. `meseta leave` removes it.\n"
        "[Service]\nExecStart=\nExecStart=" +
        join_texts(command_of_daemon(part, folder_), " ") + "\n";
    const accounts::MachineFolder drop_ins = drop_ins_of(part);
    TRY(make_folder(drop_ins.path()));
    if (drop_ins.read("machine.conf").value_or("") != text)
      TRY(drop_ins.write("machine.conf", text, true));
    // `systemctl enable` also reloads the unit files, so the drop-in takes effect.
    TRY(systemctl({"enable", "--now", unit_of(part)}));
    return {};
  }

  Result<void> check(DaemonKind part) override {
    const std::string state = last_line_of(
        systemctl({"show", "--value", "--property=SubState", unit_of(part)}).value_or(""));
    if (state != "failed" && state != "auto-restart" && state != "dead") return {};
    const auto log = run_program({{installed_program("journalctl"), "--lines=1", "--output=cat",
                                   "_SYSTEMD_UNIT=" + unit_of(part)}});
    return refuse("the " + daemon_name(part) + " exited: " + last_line_of(log.value_or("")) +
                  "; see " + log_of(part));
  }

  [[nodiscard]] std::string log_of(DaemonKind part) const override {
    return "`journalctl -u " + unit_of(part) + "`";
  }

  void stop() override {
    for (auto part = kDaemonKinds.rbegin(); part != kDaemonKinds.rend(); ++part) {
      const accounts::MachineFolder drop_ins = drop_ins_of(*part);
      if (!drop_ins.has("machine.conf")) continue;
      static_cast<void>(systemctl({"disable", "--now", unit_of(*part)}));
      ::unlink(drop_ins.file("machine.conf").c_str());
      rmdir(drop_ins.path().c_str());
    }
    static_cast<void>(systemctl({"daemon-reload"}));
  }

  void supervise() override {}

 private:
  [[nodiscard]] Result<void> chown_to_unit_user() const {
    const passwd* const user = getpwnam(kUnitUser);
    if (user == nullptr) return refuse("the user meseta is missing; run `systemd-sysusers`");
    const std::string top = folder_.file("master");
    std::vector<std::string> paths{top};
    std::error_code error;
    for (auto entry = std::filesystem::recursive_directory_iterator(top, error);
         entry != std::filesystem::end(entry); entry.increment(error)) {
      paths.push_back(entry->path());
    }
    for (const std::string& path : paths) {
      if (lchown(path.c_str(), user->pw_uid, user->pw_gid) != 0 && errno != ENOENT)
        return refuse(path + ": " + strerror(errno));
    }
    return {};
  }

  const accounts::MachineFolder folder_;
};

}  // namespace

Result<void> check_units(const accounts::MachineFolder& folder) {
  if (access("/run/systemd/system", F_OK) != 0)
    return refuse("systemd is not running here; add --foreground");
  if (geteuid() != 0) return refuse("systemd units need root; use sudo, or add --foreground");
  if (!systemctl({"cat", unit_of(DaemonKind::Etcd)}))
    return refuse(
        "Meseta's systemd units are not installed; install the package, or add --foreground");
  const auto is_plain = [](unsigned char c) { return std::isalnum(c) != 0 || strchr("/._-+", c); };
  if (std::ranges::all_of(folder.path() + own_program(), is_plain)) return {};
  return refuse(
      "--dir: with systemd units, this path and the path of meseta can contain only letters, "
      "digits and /._-+");
}

std::unique_ptr<MachineDaemons> unit_daemons(const accounts::MachineFolder& folder) {
  return std::make_unique<UnitDaemons>(folder);
}

}  // namespace meseta::cli
