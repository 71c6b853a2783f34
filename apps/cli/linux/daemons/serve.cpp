// `meseta master`, `meseta agent` and `meseta local` all start the same Daemon, with a master, an
// agent, or both.
#include "cli/linux/daemons/serve.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <csignal>
#include <string>

#include "backends/linux/containers/launcher/agent_cleanup.hpp"
#include "backends/linux/daemon/process/daemon.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/flags/init_path.hpp"
#include "cli/flags/json_flag.hpp"
#include "cli/flags/module_flags.hpp"
#include "cli/linux/daemons/detected_resources.hpp"
#include "cli/linux/daemons/log_folder.hpp"
#include "cli/linux/daemons/module_failures.hpp"
#include "cli/linux/options/flag_needs.hpp"
#include "cli/linux/options/machine_flags.hpp"
#include "cli/linux/options/master_flag.hpp"
#include "cli/linux/options/option_flags.hpp"
#include "cli/linux/options/security_flags.hpp"
#include "cli/linux/options/store_flags.hpp"
#include "cli/linux/options/team_flags.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/text_form.hpp"
#include "modules/loader/modules.hpp"
#include "text/output_file.hpp"

namespace meseta::cli {

namespace {

constexpr std::uint64_t kAgentsMax = 1'000;
constexpr std::uint16_t kAgentPort = 5'051;

const Flag kConfig{.name = "config",
                   .value = "FILE",
                   .help = "YAML file that sets flags.",
                   .standard = "none",
                   .group = "General"};
const Flag kAgents{
    .name = "agents",
    .value = "N",
    .help = "Number of agents. Detected resources and all ports are divided among them.",
    .range = "1 to 1000",
    .standard = "1",
    .group = "General"};
const Flag kMaster{.name = "master",
                   .value = "HOST:PORT,...",
                   .help = std::string(kMasterFlagHelp) + " Required.",
                   .group = "General"};
const Flag kRecover{.name = "recover",
                    .value = "HOW",
                    .help =
                        "What to do with tasks that an earlier agent left in --work-dir. "
                        "reconnect: keep them running. cleanup: kill them and exit; the next agent "
                        "started in that folder registers as a new agent.",
                    .standard = "reconnect",
                    .group = "General"};
const Flag kStandby{.name = "standby",
                    .help =
                        "Wait as a standby while another master in the same --work-dir is the "
                        "leader, and redirect clients to it.",
                    .group = "General"};

// Kind holds what differs between `master`, `agent` and `local`: the flags that the subcommand
// accepts, and the default values of its options.
struct Kind {
  OptionFlags table;
  Daemon::Options options;
};

const Kind& local_kind() {
  static const Kind kKind{joined({daemon_options(), master_options(), agent_options()}),
                          {.work = "meseta-local",
                           .agent = {.reports_transitions = true},
                           .log_level = LogLevel::Info}};
  return kKind;
}

const Kind& master_kind() {
  static const Kind kKind{joined({daemon_options(), master_options(), store_options()}),
                          {.work = "meseta-master", .agents = 0, .log_level = LogLevel::Info}};
  return kKind;
}

const Kind& agent_kind() {
  static const Kind kKind{joined({daemon_options(), agent_options()}),
                          {.work = "meseta-agent",
                           .port = kAgentPort,
                           .agent = {.reports_transitions = true},
                           .log_level = LogLevel::Info}};
  return kKind;
}

const CommandLine& local_line() {
  static const CommandLine kLine = with_container_access(with_master_security(with_options(
      with_authorizer_flag(
          {.command = "local",
           .summary = "Run a master and agents in one process on this machine.",
           .about =
               "Frameworks subscribe at http://IP:PORT/api/v1/scheduler. Ctrl-C stops the cluster. "
               "If it is started again with the same --work-dir, it resumes where it left off.",
           .flags = {kConfig, kAgents, log_dir_flag()},
           .configurable = true},
          "Modules"),
      local_kind().table, local_kind().options)));
  return kLine;
}

const CommandLine& master_line() {
  static const CommandLine kLine = with_store_flags(with_master_security(with_options(
      with_authorizer_flag(
          {.command = "master",
           .summary = "Run a master.",
           .about = "Agents and frameworks connect to the same port. Ctrl-C stops the master. If "
                    "it is started again with the same --work-dir, it resumes where it left off.",
           .flags = {kConfig, machine_dir_flag(), teams_flag(), kStandby, log_dir_flag()},
           .configurable = true},
          "Modules"),
      master_kind().table, master_kind().options)));
  return kLine;
}

const CommandLine& agent_line() {
  static const CommandLine kLine =
      with_store_flags(with_container_access(with_agent_security(with_options(
          with_authorizer_flag(
              {.command = "agent",
               .summary = "Run an agent, which runs tasks on this machine.",
               .about =
                   "Ctrl-C stops the agent. Checkpointed tasks keep running, and an agent that is "
                   "started again with the same --work-dir recovers them.",
               .flags = {kConfig, machine_dir_flag(), teams_flag(), kMaster, kRecover,
                         log_dir_flag()},
               .configurable = true},
              "Modules"),
          agent_kind().table, agent_kind().options))));
  return kLine;
}

// Builds the daemon's options from the flags. It is shared by `master`, `agent` and `local`.
Result<Daemon::Options> options_of(const Flags& flags, const Kind& kind, const CommandLine& line) {
  reload_on_sighup();
  Daemon::Options options = kind.options;
  options.init = path_of_init();
  options.java_library = shipped_java_library();
  if (const std::string given = flags.get("master").value_or(""); !given.empty()) {
    const auto masters = parse_master_flag(given);
    TRY(masters);
    options.flags["master"] = options.master = masters->shown;
    options.store.url = masters->store;
  }
  TRY(read_options(flags, kind.table, options));
  TRY(add_container_modules(options));
  TRY(check_default_container(options));
  options.policy.authorization_policy = process_modules().authorizer();
  TRY(read_security(flags, options));
  const auto access = store_access(flags, options.store.url);
  TRY(access);
  options.store.tls = access->tls;
  TRY(open_log_in(flags, line));
  show_other_flags(line, flags, options);
  return options;
}

int refused_flag(const Flags& flags, const Refusal& refusal) {
  return bad_input(flags.placed(refusal.message));
}

// Starts the daemon, prints its address, and runs it until it stops. Returns the exit status.
int serve(const Flags& flags, const std::string& what, Daemon::Options options) {
  std::signal(SIGPIPE, SIG_IGN);  // Keep running if the process that reads the log exits.
  // Tasks of other users must be able to pass through the agent's folders. Private files are given
  // stricter modes explicitly.
  umask(022);
  if (const auto created = make_folder(options.work); !created) {
    return bad_input("--work-dir: " + created.error().message);
  }
  if (const auto added = add_detected(flags, options); !added) {
    return refused_flag(flags, added.error());
  }
  for (const IneffectiveFlag& idle :
       ineffective_flags(flags, options.containerizers, options.isolation)) {
    EventLog(options.log_level)
        .write(LogLevel::Warning, "flag_without_effect",
               {{"flag", "--" + idle.flag}, {"why", "it needs " + idle.needs}});
  }
  log_module_failures(options.log_level);
  const auto anonymous = process_modules().start_anonymous();
  if (!anonymous) return bad_input("cannot start the " + what + ": " + anonymous.error().message);
  const auto daemon = Daemon::start(options);
  if (!daemon && daemon.error().message.starts_with("--"))
    return refused_flag(flags, daemon.error());
  if (!daemon) return bad_input("cannot start the " + what + ": " + daemon.error().message);
  const std::string scheme = options.security.caller.tls ? " at https://" : " at http://";
  std::string text = what + scheme + options.ip + ":" + std::to_string((*daemon)->port());
  if (options.agents > 0) text += ", " + to_string((*daemon)->resources());
  const int printed = print_out(text + ", files in " + options.work + "\n", Met);
  if (printed != Met) return printed;
  (*daemon)->stop_on_signal();
  (*daemon)->run();
  // Exit with a nonzero status to request a restart, because systemd and --foreground restart a
  // daemon only in that case.
  return (*daemon)->needs_restart() ? Missed : Met;
}

void warn_of_root(const Flags& flags, const Daemon::Options& options) {
  for (const char* const decided :
       {"authenticate-frameworks", "ssl-require-client-cert", "acls", "authorizer", "insecure"}) {
    if (flags.has(decided)) return;
  }
  if (geteuid() != 0) return;
  const std::string why =
      "any user of this machine can run tasks as root; start it as another user, or add "
      "--authenticate-frameworks";
  EventLog(options.log_level).write(LogLevel::Warning, "open_to_local_users", {{"why", why}});
}

int local(const Flags& flags) {
  auto options = options_of(flags, local_kind(), local_line());
  if (!options) return refused_flag(flags, options.error());
  const auto agents = parse_number("--agents", flags.get("agents").value_or("1"), 1, kAgentsMax);
  if (!agents) return refused_flag(flags, agents.error());
  options->agents = static_cast<std::uint32_t>(*agents);
  warn_of_root(flags, *options);
  return serve(flags,
               "master and " + std::to_string(*agents) + (*agents == 1 ? " agent" : " agents"),
               *std::move(options));
}

int master(const Flags& flags) {
  auto options = options_of(flags, master_kind(), master_line());
  if (!options) return refused_flag(flags, options.error());
  options->standby = flags.has("standby");
  authorize_by_accounts(*options);
  if (const auto added = add_teams(flags, accounts::Server::Master, *options); !added)
    return refused_flag(flags, added.error());
  if (const auto fits = check_store_choice(flags, *options); !fits)
    return refused_flag(flags, fits.error());
  return serve(flags, "master", *std::move(options));
}

int clean_up(const Daemon::Options& options) {
  const auto ended = clean_up_agents(options.work, options.containers);
  if (!ended) return bad_input(ended.error().message);
  return print_out(std::to_string(*ended) + (*ended == 1 ? " task" : " tasks") + " ended\n", Met);
}

int agent(const Flags& flags) {
  auto options = options_of(flags, agent_kind(), agent_line());
  if (!options) return refused_flag(flags, options.error());
  if (const auto added = add_teams(flags, accounts::Server::Agent, *options); !added)
    return refused_flag(flags, added.error());
  const std::string recover = flags.get("recover").value_or("reconnect");
  if (recover == "cleanup") return clean_up(*options);
  if (recover != "reconnect") {
    return refused_flag(flags, invalid_value("--recover", recover, "reconnect or cleanup").error());
  }
  if (options->master.empty()) {
    return bad_input("missing --master; expected HOST:PORT, such as --master 127.0.0.1:5050");
  }
  return serve(flags, "agent", *std::move(options));
}

template <accounts::Server Server, int (*Run)(const Flags&)>
int run_with_machine_flags(const Flags& given) {
  const auto flags = with_machine_flags(given, Server);
  return flags ? Run(*flags) : refused_flag(given, flags.error());
}

}  // namespace

Command local_command() { return {Purpose::Start, &local_line(), local}; }

Command master_command() {
  return {Purpose::Start, &master_line(), run_with_machine_flags<accounts::Server::Master, master>};
}

Command agent_command() {
  return {Purpose::Start, &agent_line(), run_with_machine_flags<accounts::Server::Agent, agent>};
}

}  // namespace meseta::cli
