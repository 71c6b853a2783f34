// This file implements `meseta init` and `meseta join`. If the first setup of a machine fails, its
// changes are undone where that is safe.
#include <sys/stat.h>
#include <unistd.h>

#include <csignal>

#include "backends/linux/io/net/address.hpp"
#include "backends/linux/io/os/file_lock.hpp"
#include "backends/linux/io/os/folder_tree.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/linux/machine/first_registry.hpp"
#include "cli/linux/machine/machine_files.hpp"
#include "cli/linux/machine/machine_plan.hpp"
#include "cli/linux/machine/machine_set_up.hpp"
#include "cli/linux/machine/machine_start.hpp"
#include "cli/linux/machine/private_range.hpp"
#include "cli/linux/machine/welcome.hpp"
#include "cli/linux/options/store_flags.hpp"
#include "engine/base/try.hpp"
#include "text/output_file.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

namespace {

class MachineSetUp {
 public:
  MachineSetUp(const Flags& flags, accounts::MachineFolder folder, bool is_init)
      : flags_(flags), folder_(std::move(folder)), is_init_(is_init) {}

  [[nodiscard]] Result<void> run() {
    TRY(read_token());
    TRY(folder_.has("machine.json") ? take_record() : plan());
    TRY(check_same_range(flags_, folder_));
    if (!record_.complete) TRY(fit_to_cluster());
    if (record_.has_units) TRY(check_units(folder_));
    TRY(make_folder(folder_.path()));
    const auto lock = try_lock(folder_.file("lock"));
    TRY(lock);
    daemons_ = record_.has_units ? unit_daemons(folder_) : child_daemons(folder_);
    const bool runs_elsewhere = *lock == nullptr;
    if (runs_elsewhere &&
        (!record_.complete || flags_.has("recover") || changes_ip() || has_master_flag()))
      return refuse("another `meseta init` or `join` is running in " + folder_.path() +
                    "; stop it first");
    if (!runs_elsewhere && !record_.has_units) {
      TRY(check_free_ports(record_));
      TRY(write_file(folder_.file("pid"), std::to_string(getpid()) + "\n"));
    }
    const auto text = record_.complete ? resume(runs_elsewhere) : complete();
    if (text) static_cast<void>(print_out(*text, Met));
    if (text && !runs_elsewhere) daemons_->supervise();
    if (!record_.has_units) daemons_->stop();
    TRY(text);
    return {};
  }

 private:
  [[nodiscard]] MachineStart steps() { return {flags_, folder_, record_, *daemons_}; }

  [[nodiscard]] bool changes_ip() const {
    return flags_.get("ip").value_or(record_.machine.ip) != record_.machine.ip;
  }

  [[nodiscard]] bool has_master_flag() const {
    return flags_.argument().empty() && flags_.has("master");
  }

  [[nodiscard]] Result<void> read_token() {
    if (has_master_flag() && !is_address(flags_.get("master").value_or("")))
      return invalid_value("--master", flags_.get("master").value_or(""), "HOST:PORT");
    if (flags_.argument().empty()) return {};
    const auto token = token_in(flags_);
    TRY(token);
    if (token->kind == accounts::Token::Kind::Login)
      return refuse("this token is for an account; use it with `meseta login`");
    token_ = *token;
    return {};
  }

  [[nodiscard]] Result<void> plan() {
    if (flags_.has("recover")) return refuse("--recover: " + folder_.path() + " has no master");
    if (!is_init_ && !token_) return refuse("missing TOKEN; `meseta machine token` prints one");
    if (folder_.has("master") || folder_.has("ca.pem"))
      return refuse("--dir: " + folder_.path() + " contains other files; choose an empty folder");
    if (!flags_.has("store")) TRY(store_access(flags_, {}));
    if (token_) {
      auto contact = contact_cluster(*token_);
      TRY(contact);
      invited_ = JoinTarget{*token_, *std::move(contact)};
    }
    auto planned = plan_machine(flags_, invited_);
    TRY(planned);
    record_ = *std::move(planned);
    TRY(check_first_registry(flags_));
    return check_free_ports(record_);
  }

  // Checks the installed etcd version against the cluster's, and determines the address range of
  // the private network. This also runs when an interrupted setup resumes, in which case the
  // cluster may not have been contacted yet.
  [[nodiscard]] Result<void> fit_to_cluster() {
    FirstContact contact = invited_ ? invited_->contact : FirstContact();
    if (!invited_ && token_) contact = contact_cluster(*token_).value_or(contact);
    if (record_.has_etcd()) TRY(check_installed_etcd(contact.etcd_version));
    const auto range = is_init_ ? plan_private_range(flags_, record_) : contact.private_range;
    return range.transform([&](const std::string& text) { range_ = text; });
  }

  [[nodiscard]] Result<void> take_record() {
    auto stored = folder_.record();
    TRY(stored);
    record_ = *std::move(stored);
    const auto own = folder_.read("ca.pem").and_then(accounts::fingerprint_of);
    const bool is_other = token_ && (own ? *own != token_->fingerprint : record_.is_first);
    const bool is_wrong_command =
        record_.complete ? is_init_ && !record_.is_master : is_init_ != record_.is_first;
    if (is_other || is_wrong_command) {
      return refuse(folder_.path() + " already belongs to " + (is_other ? "another" : "a") +
                    " cluster; run `meseta leave` first");
    }
    if (token_ && token_->kind == accounts::Token::Kind::Master && !record_.is_master)
      return refuse("this machine has joined as an agent; run `meseta leave` first");
    if (flags_.has("from") && record_.complete && !folder_.has("master/first.backup"))
      return refuse("--from is for a new cluster; for this cluster, use `meseta registry restore`");
    if (flags_.has("recover") && (!record_.has_etcd() || !record_.complete))
      return refuse("--recover applies only to a master that runs its own etcd");
    if (!record_.has_units && !flags_.has("foreground") && !is_locked(folder_.file("lock")))
      return refuse(folder_.path() + " was set up with --foreground; add that flag");
    if (is_clone_of_master(folder_, record_)) return refuse(clone_error(record_));
    TRY(check_same_machine(flags_, folder_, record_));
    if (own || record_.is_first) return {};
    if (!token_)
      return refuse("missing TOKEN, which is needed because the previous join was interrupted");
    return contact_cluster(*token_).transform(
        [&](const FirstContact& contact) { invited_ = {*token_, contact}; });
  }

  [[nodiscard]] Result<std::string> first_start() {
    TRY(folder_.save(record_));
    TRY(make_machine_folders(folder_, record_));
    if (invited_) TRY(folder_.write("ca.pem", invited_->contact.authority, true));
    TRY(is_init_ ? steps().create_cluster(range_)
                 : steps().join_cluster(token_ ? token_->secret : "", range_));
    std::string text = machine_report(folder_, record_) + overlap_report(range_, record_);
    if (is_init_) {
      const auto login = log_admin_in(folder_, record_);
      TRY(login);
      const auto next = next_commands(folder_, record_);
      TRY(next);
      text += *login + *next;
    }
    record_.complete = true;
    TRY(folder_.save(record_));
    return text;
  }

  [[nodiscard]] Result<std::string> complete() {
    const bool had_work = folder_.has("agent/work");
    const bool had_settings = folder_.has("agent/agent.yaml");
    auto text = first_start();
    if (text) return text;
    // Do not roll back, because that would kill the tasks that the agent was running before it
    // joined.
    if (has_own_work_folder(folder_))
      return refuse(text.error().message +
                    "; the tasks in its work_dir are still running, so run this command again");
    // Do not roll back, because that would delete the keys. Nobody could then use the registry in
    // the store, and no other cluster could use its path.
    if (is_init_ && record_.store == accounts::StoreKind::External && folder_.has("master/work"))
      return refuse(text.error().message +
                    "; the store already holds the cluster's registry, so run this command again");
    // A machine has a certificate only if it has joined, and must then leave the cluster. A voting
    // etcd member has to leave before it stops.
    if (!is_init_ && folder_.has("agent/agent.pem")) {
      auto master = masters_as_machine(folder_, record_);
      if (master && !master->call("/machines/leave") && master->status() != 401) {
        return refuse(
            text.error().message +
            "; the machine has only partly joined: run this command again, or `meseta leave`");
      }
    }
    daemons_->stop();
    if (!had_work) remove_tree(folder_.file("agent/work"));
    remove_machine_files(folder_, {.agent_settings = had_settings});
    return text;
  }

  [[nodiscard]] Result<void> use_master(const std::string& address) {
    const auto fingerprint = folder_.read("ca.pem").and_then(accounts::fingerprint_of);
    TRY(fingerprint);
    TRY(contact_master(address, *fingerprint));
    daemons_->stop();
    return folder_.add_master(record_, address);
  }

  [[nodiscard]] Result<std::string> resume(bool runs_elsewhere) {
    std::string text;
    // Replace CA certificates that are not valid at the current time. They may have been created
    // with a wrong clock that has since been corrected.
    if (!runs_elsewhere) {
      const auto repaired = repair_authorities(folder_, [&] { daemons_->stop(); });
      TRY(repaired);
      text = *repaired;
    }
    if (record_.is_master && runs_elsewhere)
      TRY(folder_.renew_master(record_, accounts::unix_now()));
    if (has_master_flag()) TRY(use_master(flags_.get("master").value_or("")));
    const bool has_moved = changes_ip() && record_.is_master;
    if (changes_ip()) {
      TRY(steps().change_address());
      if (record_.is_master) add_master_to_logins(folder_, record_);
    }
    if (flags_.has("recover")) {
      const auto others = steps().recover();
      TRY(others);
      text += "This is now the only master. Removed: " +
              (others->empty() ? "none" : join_texts(*others, ", ")) +
              ". Run `meseta leave --force` on each removed machine before Meseta starts there "
              "again.\n";
    } else if (!runs_elsewhere) {
      TRY(steps().start_again());
    }
    if (has_moved) text += moved_master_report(folder_, record_);
    auto login = steps().await_ready().and_then(
        [&] { return is_init_ ? log_admin_in(folder_, record_) : Result<std::string>(); });
    if (login) return text + machine_report(folder_, record_) + *login;
    if (record_.has_units || runs_elsewhere) return login;
    // Keep the daemons running despite the error. This machine may be waiting for other machines
    // that in turn need this machine.
    complain(without_controls("warning: " + login.error().message));
    return text;
  }

  const Flags& flags_;
  const accounts::MachineFolder folder_;
  const bool is_init_;
  std::optional<accounts::Token> token_;
  std::optional<JoinTarget> invited_;
  accounts::MachineRecord record_;
  // The address range of the private network, used during the first setup. It is empty if the range
  // is unknown.
  std::string range_;
  std::unique_ptr<MachineDaemons> daemons_;
};

template <bool IsInit>
int set_up_machine(const Flags& flags) {
  umask(022);
  std::signal(SIGPIPE, SIG_IGN);
  const auto done = machine_folder_in(flags).and_then([&](const accounts::MachineFolder& folder) {
    return MachineSetUp(flags, folder, IsInit).run();
  });
  return done ? Met : bad_input(without_controls(done.error().message));
}

CommandLine init_line() {
  CommandLine line = with_store_flags(
      {.command = "init",
       .summary = "Create a secure cluster with this machine as its first member.",
       .about = "The command creates the certificate authority, certificates and secrets, starts a "
                "master and an agent, logs you in as admin, and prints the commands for other "
                "machines. With etcd installed, more masters can join. Running it again keeps the "
                "cluster, starts stopped daemons, and logs you in again if your login is lost.",
       .flags = machine_plan_flags()});
  std::erase_if(line.flags, [](const Flag& flag) { return flag.name == "store-tls"; });
  line.flags.push_back({.name = "store",
                        .value = "URL",
                        .help = "Existing ZooKeeper or etcd to use, as for `meseta master`.",
                        .standard = "etcd on each master if it is installed, else SQLite"});
  line.flags.push_back({.name = "from",
                        .value = "BACKUP",
                        .help = "Start with the registry in this backup, without its accounts.",
                        .standard = "an empty registry"});
  line.flags.push_back(
      {.name = "secrets-key",
       .value = "FILE",
       .help = "Key that encrypts service secrets, such as the key that belongs to the backup.",
       .standard = "a new key"});
  line.flags.push_back(private_range_flag());
  line.flags.push_back({.name = "recover",
                        .help = "If most masters are permanently lost, continue with this master "
                                "alone, and remove the machines of the other masters."});
  return line;
}

CommandLine join_line() {
  CommandLine line{.command = "join",
                   .argument = "TOKEN",
                   .argument_optional = true,
                   .summary = "Add this machine to a cluster, as an agent or as a master.",
                   .about =
                       "The token determines the machine's role. `meseta init` and `meseta machine "
                       "token` print tokens; `-` reads the token from standard input. A machine "
                       "that has already joined needs no token to start again.",
                   .flags = machine_plan_flags()};
  line.flags.push_back(token_master_flag());
  return line;
}

}  // namespace

Command init_command() {
  static const CommandLine kLine = init_line();
  return {Purpose::Start, &kLine, set_up_machine<true>};
}

Command join_command() {
  static const CommandLine kLine = join_line();
  return {Purpose::Start, &kLine, set_up_machine<false>};
}

}  // namespace meseta::cli
