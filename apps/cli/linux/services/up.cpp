// `meseta up` submits a services file to a namespace, or to the scheduler of a state folder. If
// that folder has no running scheduler, the command becomes the scheduler.
#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <cstring>

#include "backends/linux/io/os/owner.hpp"
#include "backends/linux/io/os/percent.hpp"
#include "backends/linux/services/folder/services_scheduler.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/linux/cluster/loss_guard.hpp"
#include "cli/linux/cluster/master_command.hpp"
#include "cli/linux/convert/foreign_file.hpp"
#include "cli/linux/services/dry_run.hpp"
#include "cli/linux/services/earlier_reading.hpp"
#include "cli/linux/services/follow_change.hpp"
#include "cli/linux/services/found_namespace.hpp"
#include "cli/linux/services/handover_mark.hpp"
#include "cli/linux/services/image_choices.hpp"
#include "cli/linux/services/other_scheduler.hpp"
#include "cli/linux/services/project_choice.hpp"
#include "cli/linux/services/scheduler_choice.hpp"
#include "cli/linux/services/scheduler_client.hpp"
#include "cli/linux/services/services.hpp"
#include "cli/linux/services/stack_file.hpp"
#include "cli/linux/services/user_logins.hpp"
#include "engine/base/try.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

namespace {

constexpr const char* kDefaultLease = "10s";

const CommandLine kUpLine{
    .command = "up",
    .argument = "FILE",
    .argument_optional = true,
    .summary = "Run the services and jobs in a file, and keep them running.",
    .about =
        "With a namespace, the cluster manages the services, and `up` follows the change until it "
        "is complete. The exit status is 1 if the change fails. Without a namespace or a login, "
        "the first `up` becomes the scheduler, and runs until `meseta down` or Ctrl-C; with "
        "--detach, it runs in the background. Services keep running after Ctrl-C, and `meseta up` "
        "without a file resumes managing them. If there are no such services, it uses the Compose "
        "file in the current folder. A Compose file is merged with its override files and "
        "converted first. docs/services/README.md has an example.",
    .flags = {
        {.name = "dry-run",
         .help = "Print and simulate the changes that the file would make, without applying them."},
        {.name = "take-over",
         .help = "Let a Compose file replace the services of another project, and use that "
                 "project's data."},
        {.name = "detach",
         .help = "Start the scheduler in the background, with its log in the state folder.",
         .letter = "d"},
        {.name = "standby",
         .help = "Start another scheduler, which takes over when the leading one ends or hangs."},
        {.name = "set",
         .value = "PATH=VALUE",
         .help = "Change a value in the file, as in services.web.image=nginx:1.27.",
         .repeatable = true},
        {.name = "leader-timeout",
         .value = std::string(kDuration),
         .help = "Lease of the leading scheduler. A scheduler that hangs is replaced after a "
                 "little more than twice this time.",
         .range = "1s to 20s",
         .standard = kDefaultLease}}};

// Fails unless `masters` belong to the cluster in which the folder's services already run.
Result<void> check_same_cluster(const StateFolder& folder, const FrameworkRegistration& known,
                                MasterQuery& masters) {
  const std::string given = masters.finder()->display_text();
  if (share_a_master(known.masters, given)) return {};
  const std::string other =
      "the services of " + folder.path() + " use the master " + known.masters + ", not " + given;
  const std::string advice = "; use a separate --state-dir for each cluster";
  if (!is_store_url(known.masters) && !is_store_url(given)) {
    return refuse(other + advice +
                  ", or also list one of the old addresses if the masters have moved");
  }
  const auto page =
      masters.get("/frameworks", "task_limit=0&framework_id=" + percent_encoded(known.id));
  if (!page) return refuse(other + "; " + page.error().message);
  for (const Json framework : list_in(*page, "frameworks")) {
    if (text_in(framework, "id") == known.id) return {};
  }
  return refuse(other + ", whose leader does not know these services" + advice);
}

Result<void> check_name_is_free(const MasterQuery& masters, const std::string& name) {
  const std::string other = other_scheduler(masters, name);
  if (other.empty()) return {};
  return refuse(other + ". For separate services, choose another --namespace or --framework");
}

bool is_unused(const StoredServices& stored) {
  return stored.framework.id.empty() && stored.state.services.empty();
}

// Returns the options for the folder's scheduler. If the folder is in use, its stored framework
// name and masters are the defaults for --framework and --master.
Result<ServicesScheduler::Options> scheduler_options(Flags flags, const StateFolder& folder,
                                                     bool has_file) {
  const auto stored = folder.load();
  TRY(stored);
  const FrameworkRegistration& known = stored->framework;
  const bool is_bound = !known.masters.empty() && (!known.id.empty() || folder.has_scheduler());
  if (is_bound || !stored->state.services.empty()) {
    TRY(flags.add({.name = "framework", .value = "NAME"}, known.name, folder.path()));
    TRY(flags.add({.name = "master", .value = "HOST:PORT"}, known.masters, folder.path()));
  }
  const auto name = framework_name_in(flags);
  TRY(name);
  const auto lease = duration_in(flags, "leader-timeout", kDefaultLease, {"1s", "20s"});
  TRY(lease);
  auto query = MasterQuery::of(flags);
  TRY(query);
  ServicesScheduler::Options options{.name = *name,
                                     .user = own_user(),
                                     .principal = query->principal(),
                                     .masters = query->finder(),
                                     .standby = flags.has("standby"),
                                     .lease = *lease};
  if (is_bound) TRY(check_same_cluster(folder, known, *query));
  if (!has_file || !is_unused(*stored)) return options;
  // If the name is taken, read the folder again. The framework may be this folder's own, created by
  // a concurrent `meseta up`.
  const auto is_free = check_name_is_free(*query, *name);
  if (!is_free && is_unused(folder.load().value_or(StoredServices()))) TRY(is_free);
  return options;
}

// Runs the scheduler in this process, and then exits. It skips destructors, because other threads
// may still be waiting for a master.
[[noreturn]] void run_scheduler(const StateFolder& folder, ServicesScheduler::Options options) {
  reload_on_sighup();
  ServicesScheduler scheduler(folder, std::move(options));
  const auto ran = scheduler.run();
  const int status = ran ? Met : bad_input(without_controls(ran.error().message));
  if (ran && !folder.report().value_or(ServicesReport()).services.empty()) {
    complain("the services keep running; run `meseta up` to resume managing them");
  }
  std::fflush(nullptr);
  std::_Exit(status);
}

// Forks a background process that runs the scheduler. It must be called before any thread is
// started.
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
  run_scheduler(folder, std::move(options));
}

void mention_own_scheduler(const Flags& flags, const StateFolder& folder) {
  complain(without_controls(std::string("the file has no namespace, so this command ") +
                            (flags.has("detach") ? "starts a" : "becomes the") +
                            " scheduler, with its state in " + folder.path() +
                            ". To have the cluster manage the services, put `namespace: NAME` in " +
                            "the file from the start, or move them with `meseta handover`"));
}

// Returns a link for a dry run on a state folder that does not exist. The folder is not created.
Result<std::unique_ptr<SchedulerLink>> link_to_new_folder(const Flags& flags) {
  const auto masters = MasterQuery::of(flags);
  TRY(masters);
  TRY(check_name_is_free(*masters, flags.get("framework").value_or(services::kFrameworkName)));
  return folder_link(state_folder_in(flags));
}

Result<std::unique_ptr<SchedulerLink>> link_for_up(const Flags& flags, const std::string& of_file) {
  auto client = chosen_namespace(flags, of_file);
  TRY(client);
  if (std::optional<NamespaceClient>& space = *client) return namespace_link(*std::move(space));
  TRY(check_no_login_flags(flags));
  const auto path = state_path_in(flags);
  TRY(path);
  if (flags.has("dry-run") && access(path->c_str(), F_OK) != 0) return link_to_new_folder(flags);
  const auto folder = state_folder_in(flags, !flags.has("dry-run"));
  TRY(folder);
  auto options = scheduler_options(flags, *folder, true);
  TRY(options);
  return folder_link(folder, [=](const std::string& request) mutable {
    options->own_request = request;
    mention_own_scheduler(flags, *folder);
    if (flags.has("detach")) return detach_scheduler(*folder, *std::move(options));
    if (flags.has("wait"))
      complain(
          "warning: this `up` becomes the scheduler, so it does not exit after --wait; add -d to "
          "run the scheduler in the background");
    run_scheduler(*folder, *std::move(options));
  });
}

// Before the change is made, lists the data that the services would lose access to, and asks for
// confirmation if necessary.
Result<void> announce_data(const Flags& flags, SchedulerLink& link, const StackFile& file,
                           const RequestedChange& asked) {
  const auto has_data = [](const services::ServiceSpec& one) {
    return !one.task.data.empty() || !one.task.container.data_owner.empty();
  };
  if (file.curable_problems.empty() && std::ranges::none_of(file.stack.services, has_data))
    return {};
  auto preview = link.preview(asked);
  TRY(preview);
  for (std::string& line : data_under_other_names(link, file.stack, *preview))
    preview->left_behind.push_back(std::move(line));
  TRY(check_problems_resolved(file, preview->after));
  if (!flags.has("dry-run")) {
    return guard_loss("up", flags,
                      {.action = "Deploy the file",
                       .consequence = "leaves data behind",
                       .data = preview->left_behind});
  }
  for (const std::string& line : preview->left_behind)
    complain(without_controls("warning: " + line));
  return {};
}

void warn_of_risks(const services::Stack& stack, bool in_namespace) {
  for (const services::ServiceSpec& spec : stack.services) {
    if (spec.terms.at_least > 0 && !in_namespace) {
      complain("warning: " + spec.name + ": without a namespace, at_least applies only to updates");
    }
    if (spec.terms.job || spec.terms.everywhere || !spec.task.data.empty() ||
        spec.terms.update.order != services::UpdateTerms::Order::Usual)
      continue;
    const auto& volumes = spec.task.volumes;
    const auto writable = std::find_if(volumes.begin(), volumes.end(),
                                       [](const auto& one) { return !one.read_only; });
    if (writable == volumes.end()) continue;
    complain(without_controls(
        "warning: " + spec.name + ": during an update, two instances write to " + writable->host +
        "; set `update: {order: stop_first}`, or " + "`start_first` if that is safe"));
  }
}

Result<int> up_with_file(const Flags& flags, const std::string& path) {
  if (flags.has("standby")) {
    return refuse(
        "--standby takes no file, because the services may have changed by the time it takes over");
  }
  const auto wait = wait_in(flags);
  TRY(wait);
  const auto space = default_namespace(flags);
  TRY(space);
  auto read = read_file_to_deploy(
      flags, {.name = path, .overrides = flags.all("set"), .default_namespace = *space});
  TRY(read);
  const auto fitted = fit_to_cluster(flags, *read);
  // Report problems in the file first, even if the failure was that no master answered.
  if (!fitted) TRY(check_problems_resolved(*read, std::nullopt));
  for (const std::string& note : read->notes) complain(note);
  TRY(fitted);
  const auto link = link_for_up(flags, read->stack.space);
  TRY(link);
  warn_of_risks(read->stack, !read->stack.space.empty());
  RequestedChange asked = change_of_file(*read);
  TRY(announce_data(flags, **link, *read, asked));
  TRY(choose_logins(flags, **link, asked));
  TRY(choose_images(flags, **link, asked));
  return flags.has("dry-run") ? dry_run(flags, **link, asked) : follow_change(**link, asked, *wait);
}

// Handles `meseta up` without a file when the command refers to a namespace. For a state folder
// that was handed over it exits successfully, because systemd would otherwise restart the
// scheduler's unit.
Result<int> up_without_scheduler(const Flags& flags, const std::string& space) {
  const std::string source = namespace_in(flags).value_or(NamedNamespace()).source;
  if (!source.empty()) return refuse("`up` needs a file, as " + source + " names a namespace");
  complain("the folder was handed over, and needs no scheduler: the masters run the namespace " +
           space);
  return Met;
}

// Returns true if `meseta up` without a file should run the scheduler of a state folder. Otherwise
// it looks for a Compose file in the current folder, as Docker Compose does. A state folder that is
// in use takes precedence.
bool resumes_folder(const Flags& flags) {
  if (flags.has("standby") || flags.has("state-dir") || flags.has("framework")) return true;
  if (!namespace_in(flags).value_or(NamedNamespace()).name.empty()) return false;
  const auto folder = state_path_in(flags);
  if (!folder || access(folder->c_str(), F_OK) != 0) return false;
  const auto mark = read_handover_mark(*folder);
  return !mark || mark->has_value() || !default_folder_is_unused(flags);
}

Result<int> up_without_file(const Flags& flags) {
  if (!resumes_folder(flags)) {
    const auto path = convert::default_compose_file(foreign_file("-", "", "-"));
    TRY(path);
    if (!path->empty()) return up_with_file(flags, *path);
  }
  for (const std::string name : {"set", "pull", "docker-registry", "dry-run", "take-over",
                                 "with-registry-auth", "forget-registry-auth"}) {
    if (flags.has(name)) return refuse("--" + name + " needs a file");
  }
  const auto client = chosen_namespace(flags, "");
  TRY(client);
  if (const auto& space = *client) return up_without_scheduler(flags, space->space());
  if (flags.has("wait")) complain("warning: --wait needs a file; there is no change to wait for");
  const auto folder = state_folder_in(flags, flags.has("standby"));
  TRY(folder);
  auto options = scheduler_options(flags, *folder, false);
  TRY(options);
  if (!options->standby && folder->has_scheduler()) {
    return refuse("a scheduler is already running in " + folder->path() +
                  "; pass a file to `meseta up`, or add --standby");
  }
  const StoredServices stored = folder->load().value_or(StoredServices());
  if (!options->standby && is_unused(stored)) {
    return refuse("there are no services in " + folder->path() +
                  "; start some with `meseta up FILE`");
  }
  if (!flags.has("detach")) run_scheduler(*folder, *std::move(options));
  TRY(detach_scheduler(*folder, *std::move(options)));
  return Met;
}

CommandLine with_yes(CommandLine line) {
  line.flags.push_back(yes_flag("up"));
  return line;
}

int up(const Flags& flags) {
  if (const auto valid = check_dry_run_flags(flags); !valid)
    return bad_input(valid.error().message);
  const auto status =
      flags.argument().empty() ? up_without_file(flags) : up_with_file(flags, flags.argument());
  return status ? *status : bad_input(status.error().message);
}

}  // namespace

Command up_command() {
  static const CommandLine kLine = with_scheduler_choice(
      with_wait(with_image_flags(with_login_flags(with_dry_run_flags(with_yes(kUpLine))))));
  return {Purpose::Services, &kLine, up};
}

}  // namespace meseta::cli
