// `meseta execute` runs one task, on this machine or in a cluster, and prints the task's output.
#include <sys/stat.h>

#include <charconv>
#include <csignal>
#include <thread>

#include "api/client_task.hpp"
#include "api/unknown_fields.hpp"
#include "backends/linux/daemon/process/daemon.hpp"
#include "backends/linux/io/coordination/master_finder.hpp"
#include "backends/linux/io/os/machine.hpp"
#include "backends/linux/io/os/owner.hpp"
#include "backends/linux/io/os/temporary_folder.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/flags/init_path.hpp"
#include "cli/flags/json_flag.hpp"
#include "cli/flags/module_flags.hpp"
#include "cli/linux/cluster/cluster.hpp"
#include "cli/linux/cluster/container_flags.hpp"
#include "cli/linux/cluster/single_task.hpp"
#include "cli/linux/options/detected_gpus.hpp"
#include "cli/linux/options/master_flag.hpp"
#include "cli/linux/options/option_flags.hpp"
#include "cli/linux/options/security_flags.hpp"
#include "engine/base/number_text.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/json_value.hpp"
#include "engine/resources/quantity.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

namespace {

constexpr Duration kFailoverTimeout = minutes(1);
constexpr Duration kFailoverTimeoutMax = hours(24 * 7);

const CommandLine kExecuteLine{
    .command = "execute",
    .summary = "Run one task and print its output.",
    .about =
        "Without --master or a login, the task runs in a temporary cluster on this machine, which "
        "stops when the task ends. Ctrl-C kills the task. Otherwise the exit status is the task's "
        "exit status, or 128 plus the number of the signal that ended it, or 75 if it was "
        "preempted.",
    .flags = {
        {.name = "command", .value = "LINE", .help = "Command to run in a shell."},
        {.name = "task",
         .value = std::string(kJson),
         .help = "Task as a Mesos TaskInfo, instead of the flags that describe it, such as "
                 "--command and --env. Ids are optional."},
        {.name = "name", .value = "NAME", .help = "Name of the task.", .standard = "task"},
        {.name = "cpus", .value = "N", .help = "CPUs for the task.", .standard = "0.1"},
        {.name = "mem", .value = "MB", .help = "Memory for the task in MB.", .standard = "32"},
        {.name = "gpus",
         .value = "N",
         .help = "GPUs for the task: whole cards, or a share such as 0.5.",
         .standard = "0"},
        {.name = "env",
         .value = "NAME=VALUE",
         .help = "Environment variable for the task.",
         .repeatable = true},
        {.name = "secret",
         .value = "VARIABLE=SECRET",
         .help = "Environment variable that holds one of the role's secrets. The agent looks up "
                 "the secret by name.",
         .repeatable = true},
        {.name = "secret-file",
         .value = "SECRET:PATH",
         .help = "File that holds one of the role's secrets.",
         .repeatable = true},
        {.name = "persistent-volume",
         .value = "NAME:PATH[:ro]",
         .help = "Persistent volume of the role, and its path in the sandbox or in the container. "
                 "The task runs on the volume's agent.",
         .repeatable = true},
        {.name = "agent",
         .value = "AGENT",
         .help = "Id or hostname of the agent to run on.",
         .standard = "any"},
        {.name = "user",
         .value = "NAME",
         .help = "User that the task runs as.",
         .standard = "the current user"},
        {.name = "docker-image",
         .value = "NAME",
         .help = "Docker image to run the task in. Without --command, the image's default command "
                 "runs."},
        {.name = "image",
         .value = "NAME",
         .help = "Image to run the task in, without a Docker engine."},
        {.name = "volume",
         .value = "HOST:CONTAINER[:ro]",
         .help = "Folder on the agent to mount in the container.",
         .repeatable = true},
        {.name = "port",
         .value = "HOST:CONTAINER",
         .help = "Port on the agent to forward to a port of the Docker container.",
         .repeatable = true},
        {.name = "network",
         .value = "NAME",
         .help = "Network of the Docker container: host, bridge, none, or another Docker network.",
         .standard = "host, or bridge with --port"},
        {.name = "role",
         .value = "ROLE",
         .help = "Role whose resources the task uses.",
         .standard = "*"},
        {.name = "priority",
         .value = "N",
         .help = "Priority of the task. A master with --preemption preempts lower-priority tasks "
                 "to free resources for it.",
         .range = "-1000000000 to 1000000000",
         .standard = "the role's priority"},
        {.name = "checkpoint", .help = "Keep the task running while its agent restarts."},
        {.name = "failover-timeout",
         .value = std::string(kDuration),
         .help = "Time allowed for reconnecting if the connection to the master is lost. After "
                 "that, the task is killed.",
         .range = "0s to 7d",
         .standard = "1m"},
        {.name = "master",
         .value = "HOST:PORT",
         .help = kMasterFlagHelp,
         .standard = "the current login's masters, or a temporary cluster"},
        MasterQuery::timeout_flag()}};

sigset_t termination_signals() {
  sigset_t signals;
  sigemptyset(&signals);
  sigaddset(&signals, SIGINT);
  sigaddset(&signals, SIGTERM);
  return signals;
}

Result<int> run_task(Result<MasterQuery> masters, const api::DescribedTask& task,
                     SingleTask::Options options) {
  TRY(masters);
  options.framework.capabilities.gpu_resources = task.resources.gpus() > Quantity{};
  options.framework.capabilities.revocable_resources = !task.resources.revocable().empty();
  options.framework.capabilities.shared_resources = !task.resources.shared().empty();
  return SingleTask(*std::move(masters), task, std::move(options)).run([] {
    const sigset_t signals = termination_signals();
    constexpr timespec kNoWait{};
    return sigtimedwait(&signals, nullptr, &kNoWait);
  });
}

// Starts a temporary cluster in this process, runs the task in it, and returns the exit status.
Result<int> run_in_own_cluster(const Flags& flags, const api::DescribedTask& task,
                               SingleTask::Options own) {
  Daemon::Options options{.init = path_of_init(), .port = 0, .disk_reserve_bytes = 0};
  TRY(read_options(flags, container_options(), options));
  TRY(add_container_modules(options));
  if (!task.docker) TRY(check_default_container(options));
  if (task.docker && !flags.has("containerizers")) options.containerizers = "docker";
  // Use the same umask as `meseta local`, so that tasks of other users can pass through the agent's
  // folders.
  umask(022);
  // If a volume is mounted over the task's temporary folder, the folders that lead to the sandbox
  // appear inside that volume. The leading dot in the name protects them from commands such as `rm
  // -r *`.
  const auto work = TemporaryFolder::make(".meseta-");
  TRY(work);
  options.work = (*work)->path();
  options.resources =
      machine_resources(options.work, 1) +
      task.resources.filter([](const Resource& one) { return one.kind == ValueKind::Ranges; });
  TRY(add_gpus(false, options));
  auto cluster = Daemon::start(std::move(options));
  TRY(cluster);
  std::thread loop([&] { (*cluster)->run(); });
  own.one_agent = true;
  own.framework.failover_timeout = {};
  const std::string address = "127.0.0.1:" + std::to_string((*cluster)->port());
  Result<int> status = run_task(MasterQuery::at(address), task, std::move(own));
  (*cluster)->stop();
  loop.join();
  return status;
}

Result<double> amount_of(const Flags& flags, const std::string& name, double default_value) {
  const auto text = flags.get(name);
  if (!text) return default_value;
  const auto quantity = parse_quantity(*text);
  if (!quantity) return invalid_value("--" + name, *text, "a number such as 4 or 0.125");
  return static_cast<double>(quantity->milli) / 1000;
}

Result<void> read_priority_flag(const Flags& flags, api::ClientTask& task) {
  const auto text = flags.get("priority");
  if (!text) return {};
  const char* const end = text->data() + text->size();
  const auto [rest, error] = std::from_chars(text->data(), end, task.priority.emplace());
  if (error == std::errc() && rest == end && validate_priority("", task.priority)) return {};
  return invalid_value("--priority", *text, "a whole number from -1000000000 to 1000000000");
}

Result<api::DescribedTask> described_task(const Flags& flags, const api::ClientTask& defaults) {
  for (const char* const name : {"command", "name", "cpus", "mem", "env", "user", "docker-image",
                                 "volume", "port", "network", "image", "gpus", "secret",
                                 "secret-file", "persistent-volume", "agent", "priority"}) {
    if (flags.has(name)) {
      return refuse("--task and --" + std::string(name) + " cannot be combined");
    }
  }
  const auto json = json_of_flag("task", *flags.get("task"));
  TRY(json);
  // Check the syntax with parse_json() first, because it reports the column of an error and
  // read_task() does not.
  if (const auto valid = parse_json(json->text); !valid) {
    return refuse(json->describe(valid.error().message));
  }
  warn_of(*json, api::unknown_task_fields(json->text));
  auto task = api::read_task(json->text, defaults);
  if (!task) return refuse(json->describe(task.error().message));
  return task;
}

Result<api::DescribedTask> task_of(const Flags& flags) {
  const auto cpus = amount_of(flags, "cpus", 0.1);
  TRY(cpus);
  const auto mem = amount_of(flags, "mem", 32);
  TRY(mem);
  const auto gpus = amount_of(flags, "gpus", 0);
  TRY(gpus);
  api::ClientTask task{.name = flags.get("name").value_or("task"),
                       .command = flags.get("command").value_or(""),
                       .cpus = *cpus,
                       .mem = *mem,
                       .user = flags.get("user").value_or(""),
                       .gpus = *gpus};
  for (const std::string& variable : flags.all("env")) {
    const std::size_t end = variable.find('=');
    if (end == 0 || end == std::string::npos) {
      return invalid_value("--env", variable, "NAME=VALUE");
    }
    task.environment.emplace_back(variable.substr(0, end), variable.substr(end + 1));
  }
  if (flags.has("task")) return described_task(flags, task);
  TRY(read_priority_flag(flags, task));
  TRY(read_container_flags(flags, task));
  if (!flags.has("command") && !flags.has("docker-image") && !flags.has("image")) {
    return refuse("missing --command or --task; expected for example --command 'echo hello'");
  }
  TRY(read_placement_flags(flags, task));
  return api::describe(task);
}

// Fails if a flag that configures containers or modules is given. These flags apply only to the
// temporary cluster of `meseta execute`, because the agents of an existing cluster have their own
// settings.
Result<void> check_no_agent_flags(const Flags& flags) {
  std::vector<std::string> names{"modules", "modules-dir"};
  for (const OptionFlag& option : container_options()) names.push_back(option.flag.name);
  for (const std::string& name : names) {
    if (flags.has(name)) {
      return refuse(flags.placed("--master") + " and --" + name +
                    " cannot be combined; set the latter on the agents instead");
    }
  }
  return {};
}

Result<SingleTask::Options> task_options_of(const Flags& flags) {
  Duration timeout = kFailoverTimeout;
  if (const auto text = flags.get("failover-timeout")) {
    const auto ns = parse_duration(*text);
    if (!ns || Duration{*ns} > kFailoverTimeoutMax) {
      return invalid_value("--failover-timeout", *text, "a duration from 0s to 7d");
    }
    timeout = Duration{*ns};
  }
  const std::string role = flags.get("role").value_or("");
  return SingleTask::Options{.framework = {.name = Text("execute"),
                                           .user = Text(own_user()),
                                           .roles = {Text(role.empty() ? "*" : role)},
                                           .failover_timeout = timeout,
                                           .checkpoint = flags.has("checkpoint"),
                                           .partition_aware = false}};
}

// Runs the task in the cluster that --master names. If the address did not come from the command
// line, it first prints which cluster is used.
Result<int> run_in_cluster(const Flags& flags, const api::DescribedTask& task,
                           SingleTask::Options options) {
  TRY(check_no_agent_flags(flags));
  auto masters = MasterQuery::of(flags);
  TRY(masters);
  if (const std::string source = flags.source("master"); !source.empty()) {
    complain("using the cluster at " + masters->finder()->display_text() + ", which is set by " +
             source);
  }
  return run_task(std::move(masters), task, std::move(options));
}

// Warns about flags that have no effect without --master. The temporary cluster needs no credential
// and no TLS, has no other master to wait for, and has no other task to preempt.
void warn_of_unused(const Flags& flags) {
  for (const char* const name : {"credential", "ssl-enabled", "request-timeout", "priority"}) {
    if (flags.has(name) && flags.source(name).empty()) {
      complain("warning: --" + std::string(name) + ": ignored without --master");
    }
  }
}

int execute(const Flags& flags) {
  const auto task = task_of(flags);
  if (!task) return bad_input(without_controls(task.error().message));
  const auto options = task_options_of(flags);
  if (!options) return bad_input(options.error().message);
  const auto master = flags.get("master");
  if (!master) warn_of_unused(flags);

  // Block SIGINT and SIGTERM before any other thread starts, so that only run_task() receives these
  // signals.
  const sigset_t signals = termination_signals();
  sigprocmask(SIG_BLOCK, &signals, nullptr);
  const Result<int> status =
      master ? run_in_cluster(flags, *task, *options) : run_in_own_cluster(flags, *task, *options);
  return status ? *status : bad_input(status.error().message);
}

}  // namespace

Command execute_command() {
  static const CommandLine kWhole = with_module_flags(
      with_options(with_client_security(kExecuteLine), container_options(), {}), "Containers");
  return {Purpose::RunTasks, &kWhole, execute};
}

}  // namespace meseta::cli
