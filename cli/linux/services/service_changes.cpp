// `meseta scale`, `restart`, `rollback` and `down`: changes of services that run.
#include <algorithm>

#include "cli/flags/exit_status.hpp"
#include "cli/linux/cluster/master_command.hpp"
#include "cli/linux/services/image_choices.hpp"
#include "cli/linux/services/scheduler_client.hpp"
#include "cli/linux/services/services.hpp"
#include "engine/base/try.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

namespace {

using ChangeKind = services::Change::Kind;

Result<services::Change> change_in(const std::string& argument, ChangeKind kind) {
  services::Change change{.kind = kind};
  if (argument.empty() && kind == ChangeKind::Down) return change;
  const auto names = listed_names(argument);
  if (!names) return refuse("'" + argument + "': expected services separated by commas");
  for (const std::string& name : *names) {
    if (kind != ChangeKind::Scale) {
      change.subjects.push_back({.name = name});
      continue;
    }
    const std::size_t equals = name.find('=');
    if (equals == std::string::npos) return refuse("'" + name + "': expected for example web=20");
    const std::string service = name.substr(0, equals);
    const auto count = parse_number(service, name.substr(equals + 1), 0, services::kInstancesMax);
    TRY(count);
    const auto differs = [&](const auto& other) {
      return other.name == service && other.instances != *count;
    };
    if (std::any_of(change.subjects.begin(), change.subjects.end(), differs)) {
      return refuse("'" + service + "' has two numbers; expected one");
    }
    change.subjects.push_back({.name = service, .instances = static_cast<std::uint32_t>(*count)});
  }
  return change;
}

Result<void> confirm_removal_of_all(const StateFolder& folder) {
  if (!can_ask()) return {};
  const auto report = folder.report();
  TRY(report);
  if (report->services.empty()) return {};
  const std::string question = "Remove all services and jobs (" +
                               std::to_string(report->services.size()) + ") of the cluster at " +
                               report->framework.masters + "?";
  if (agrees(question)) return {};
  return refuse("nothing was removed");
}

Result<int> request_change(const Flags& flags, ChangeKind kind) {
  const auto change = change_in(flags.argument(), kind);
  TRY(change);
  const auto wait = wait_in(flags);
  TRY(wait);
  const auto folder = state_folder_in(flags);
  TRY(folder);
  if (!folder->has_scheduler()) {
    return refuse("no scheduler runs in " + folder->path() + "; start it with `meseta up -d`");
  }
  warn_of_other_master(flags, *folder);
  if (change->subjects.empty() && !flags.has("yes")) TRY(confirm_removal_of_all(*folder));
  ChangeRequest asked{.change = *change};
  if (kind == ChangeKind::Restart) {
    auto images = choose_images(flags, *folder, *change);
    TRY(images);
    asked.facts.images = *std::move(images);
  }
  const auto request = folder->submit(asked);
  TRY(request);
  return follow_request(*folder, *request, *change, *wait);
}

template <ChangeKind Kind>
Command change_command(CommandLine line) {
  static const CommandLine kLine = with_wait(std::move(line));
  return {Purpose::Services, &kLine, [](const Flags& flags) {
            const auto status = request_change(flags, Kind);
            return status ? *status : bad_input(without_controls(status.error().message));
          }};
}

}  // namespace

std::vector<Command> service_change_commands() {
  return {
      change_command<ChangeKind::Scale>(
          {.command = "scale",
           .argument = "SERVICE=N",
           .summary = "Change the number of instances of a service.",
           .about = "Several are separated by commas. The next `meseta up FILE` sets the "
                    "number of the file again."}),
      change_command<ChangeKind::Restart>(
          with_image_flags({.command = "restart",
                            .argument = "SERVICE",
                            .summary = "Replace the instances of a service, or run a job now.",
                            .about = "Several are separated by commas. Instances are replaced as "
                                     "in an update, and get the present image of their tag."})),
      change_command<ChangeKind::Rollback>(
          {.command = "rollback",
           .argument = "SERVICE",
           .summary = "Return a service to its last good version.",
           .about = "After a complete update, that is the version before it."}),
      change_command<ChangeKind::Down>(
          {.command = "down",
           .argument = "SERVICE",
           .argument_optional = true,
           .summary = "Stop and remove services and jobs.",
           .about = "Several are separated by commas. Without a name all are removed, after a "
                    "question if this is a terminal. The "
                    "scheduler ends with the last one, unless it has --standby.",
           .flags = {{.name = "yes", .help = "Remove all without a question.", .letter = "y"}}})};
}

}  // namespace meseta::cli
