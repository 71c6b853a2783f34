// `meseta up`: gives a services file to the scheduler, and becomes the scheduler if none runs.
#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <cstring>

#include "backends/linux/os/try.hpp"
#include "backends/linux/services/services_scheduler.hpp"
#include "cli/cluster/master_command.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/services/scheduler_client.hpp"
#include "cli/services/services.hpp"
#include "cli/services/stack_file.hpp"
#include "cli/terminal/screen.hpp"

namespace meseta::cli {

namespace {

constexpr const char* kUsualLease = "10s";

const CommandLine kUpLine{
    .command = "up",
    .argument = "FILE",
    .argument_optional = true,
    .summary = "Run the services and jobs of a file, and keep them running.",
    .about =
        "The first `up` is the scheduler, and runs until `meseta down` or Ctrl-C. Services run on "
        "after Ctrl-C, and `meseta up` without a file continues to watch them. While a scheduler "
        "runs, `up` gives it the file and follows the update. The exit status is 1 if that fails. "
        "docs/services.md has an example.",
    .flags = {
        {.name = "detach",
         .help = "Start the scheduler in the background, with its log in the state folder.",
         .letter = "d"},
        {.name = "standby",
         .help = "Start another scheduler, which takes over when the leading one ends or hangs."},
        {.name = "set",
         .value = "PATH=VALUE",
         .help = "Change a value of the file, as in services.web.image=nginx:1.27.",
         .repeatable = true},
        {.name = "leader-timeout",
         .value = std::string(kDuration),
         .help = "Lease of the leading scheduler. One that hangs is replaced after a little more "
                 "than twice this time.",
         .range = "1s to 20s",
         .standard = kUsualLease}}};

Result<ServicesScheduler::Options> scheduler_options(const Flags& flags) {
  const auto name = framework_name_in(flags);
  TRY(name);
  const auto lease = duration_in(flags, "leader-timeout", kUsualLease, {"1s", "20s"});
  TRY(lease);
  const auto query = MasterQuery::of(flags);
  TRY(query);
  ServicesScheduler::Options options{.name = *name,
                                     .principal = query->principal(),
                                     .standby = flags.has("standby"),
                                     .lease = *lease};
  for (const auto& [address, client] : query->masters()) {
    options.addresses += (options.addresses.empty() ? "" : ",") + address;
    options.masters.push_back(client);
  }
  return options;
}

// Threads may still wait for a master, so the process ends without destroying what they use.
[[noreturn]] void be_scheduler(const StateFolder& folder, ServicesScheduler::Options options) {
  ServicesScheduler scheduler(folder, std::move(options));
  const auto ran = scheduler.run();
  const int status = ran ? Met : bad_input(without_controls(ran.error().message));
  if (ran && !folder.report().value_or(ServicesReport()).services.empty()) {
    complain("the services run on; `meseta up` continues to watch them");
  }
  std::fflush(nullptr);
  std::_Exit(status);
}

// The process has no threads yet.
Result<void> detach_scheduler(const StateFolder& folder, ServicesScheduler::Options options) {
  const std::string path = folder.path() + "/log";
  const int log = open(path.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_NOFOLLOW, 0600);
  if (log < 0) return refuse(path + ": " + strerror(errno));
  const pid_t child = fork();
  if (child < 0) return refuse(std::string("cannot start the scheduler: ") + strerror(errno));
  if (child > 0) {
    close(log);
    complain("the scheduler is process " + std::to_string(child) + ", and logs to " + path);
    return {};
  }
  setsid();
  dup2(open("/dev/null", O_RDONLY), STDIN_FILENO);
  dup2(log, STDOUT_FILENO);
  dup2(log, STDERR_FILENO);
  closefrom(STDERR_FILENO + 1);
  be_scheduler(folder, std::move(options));
}

// A file must not reach another cluster than the one that the user has named.
Result<void> check_same_cluster(const StateFolder& folder, const Flags& flags,
                                const std::string& addresses) {
  const std::string known = folder.report().value_or(ServicesReport()).masters;
  if (!flags.has("master") || known.empty()) return {};
  for (const std::string& address : listed_names(addresses).value_or(std::vector<std::string>())) {
    if (("," + known + ",").find("," + address + ",") != std::string::npos) return {};
  }
  return refuse("the scheduler of " + folder.path() + " uses the master " + known + ", not " +
                addresses + "; choose another --framework or --state-dir for another cluster");
}

Result<int> up_with_file(const Flags& flags, const std::string& path,
                         ServicesScheduler::Options options) {
  if (options.standby) {
    return refuse("--standby takes no file, as the services may have changed when it takes over");
  }
  const auto wait = wait_in(flags);
  TRY(wait);
  auto stack = read_stack(flags.argument(), flags.all("set"));
  TRY(stack);
  const services::Change change{.stack = *std::move(stack)};
  const auto folder = StateFolder::create(path);
  TRY(folder);
  const bool is_first = !folder->has_scheduler();
  TRY(is_first ? folder->load().map([](const StoredServices&) {})
               : check_same_cluster(*folder, flags, options.addresses));
  const auto request = folder->submit(change);
  TRY(request);
  options.own_request = *request;
  if (is_first && !flags.has("detach")) be_scheduler(*folder, std::move(options));
  if (is_first) TRY(detach_scheduler(*folder, std::move(options)));
  return follow_request(*folder, *request, change, *wait);
}

Result<int> up_without_file(const Flags& flags, const std::string& path,
                            ServicesScheduler::Options options) {
  if (flags.has("set")) return refuse("--set needs a file");
  const auto folder = options.standby ? StateFolder::create(path) : StateFolder::open(path);
  TRY(folder);
  const auto stored = folder->load();
  TRY(stored);
  if (!options.standby && folder->has_scheduler()) {
    return refuse("a scheduler runs in " + path + " already; give it a file, or add --standby");
  }
  if (!options.standby && stored->state.services.empty() && stored->framework.empty()) {
    return refuse("there are no services in " + path + "; start some with `meseta up FILE`");
  }
  if (!flags.has("detach")) be_scheduler(*folder, std::move(options));
  TRY(detach_scheduler(*folder, std::move(options)));
  return Met;
}

int up(const Flags& flags) {
  const auto path = state_path_in(flags);
  if (!path) return bad_input(path.error().message);
  auto options = scheduler_options(flags);
  if (!options) return bad_input(options.error().message);
  const auto status = flags.argument().empty() ? up_without_file(flags, *path, *std::move(options))
                                               : up_with_file(flags, *path, *std::move(options));
  return status ? *status : bad_input(status.error().message);
}

}  // namespace

Command up_command() {
  static const CommandLine kLine = MasterQuery::connected(with_wait(kUpLine));
  return {Purpose::Services, &kLine, up};
}

}  // namespace meseta::cli
