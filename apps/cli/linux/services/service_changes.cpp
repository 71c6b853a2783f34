// This file implements the commands that change deployed services: `meseta scale`, `restart`,
// `rollback`, `promote`, `down`, `resume`, `data delete` and `data forget`.
#include <algorithm>

#include "cli/flags/exit_status.hpp"
#include "cli/linux/cluster/held_data.hpp"
#include "cli/linux/cluster/known_agent.hpp"
#include "cli/linux/cluster/loss_guard.hpp"
#include "cli/linux/cluster/master_command.hpp"
#include "cli/linux/services/earlier_reading.hpp"
#include "cli/linux/services/follow_change.hpp"
#include "cli/linux/services/image_choices.hpp"
#include "cli/linux/services/project_choice.hpp"
#include "cli/linux/services/scheduler_choice.hpp"
#include "cli/linux/services/services.hpp"
#include "cli/linux/services/stack_file.hpp"
#include "engine/base/try.hpp"
#include "text/file.hpp"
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
    if (equals == std::string::npos)
      return refuse("'" + name + "': expected SERVICE=N, such as web=20");
    const std::string service = name.substr(0, equals);
    const auto count = parse_number(service, name.substr(equals + 1), 0, services::kInstancesMax);
    TRY(count);
    const auto differs = [&](const auto& other) {
      return other.name == service && other.instances != *count;
    };
    if (std::any_of(change.subjects.begin(), change.subjects.end(), differs)) {
      return refuse("'" + service + "' is given two different counts; expected one");
    }
    change.subjects.push_back({.name = service, .instances = static_cast<std::uint32_t>(*count)});
  }
  return change;
}

// Adds the value of --to (for a rollback) or --index (for other changes) to the change's only
// subject.
Result<void> add_number(const Flags& flags, services::Change& change) {
  const bool of_version = change.kind == ChangeKind::Rollback;
  const std::string name = of_version ? "to" : "index";
  const auto text = flags.get(name);
  if (!text) return {};
  if (change.subjects.size() != 1)
    return refuse("--" + name + " can be used with only one service at a time");
  const auto number = parse_number("--" + name, *text, of_version ? 1 : 0, UINT32_MAX);
  TRY(number);
  services::Change::Subject& subject = change.subjects.front();
  (of_version ? subject.version : subject.index.emplace()) = static_cast<std::uint32_t>(*number);
  return {};
}

Result<void> guard_removal_of_all(const Flags& flags, SchedulerLink& link) {
  const auto view = link.fetch_view(Detail::Brief, "");
  TRY(view);
  if (view->abandoned) return {};
  Loss loss{.action = "Remove all services and jobs (" + std::to_string(view->services.size()) +
                      ") of " + link.description(),
            .consequence = "ends"};
  for (const services::ServiceStatus& service : view->services)
    loss.other_items.push_back(service.name +
                               (service.volumes.empty() ? "" : ", whose data is kept"));
  return guard_loss("down", flags, loss);
}

Result<void> guard_data(const Flags& flags, SchedulerLink& link, const services::Change& change) {
  const auto view = link.fetch_view(Detail::Brief, "");
  TRY(view);
  const auto index = flags.get("index");
  const bool deletes = change.kind == ChangeKind::DeleteData;
  Loss loss{.action = (deletes ? "Permanently delete " : "Permanently abandon ") +
                      std::string(flags.has("old") ? "the old copies of " : "") +
                      (index ? "volume " + *index : "all volumes") + " of " + flags.argument() +
                      " in " + link.description(),
            .consequence = deletes ? "permanently deletes" : "abandons"};
  std::vector<HeldData> held;
  for (const services::ServiceStatus& service : view->services)
    std::ranges::move(volumes_of(view->space, service), std::back_inserter(held));
  if (!deletes && link.own_masters() != nullptr) {
    std::ranges::copy_if(data_of_namespaces(*link.own_masters()).value_or(std::vector<HeldData>()),
                         std::back_inserter(held), [&](const HeldData& one) {
                           return one.is_folder() && one.space == view->space;
                         });
  }
  for (const services::Change::Subject& subject : change.subjects) {
    for (const HeldData& one : held) {
      if (one.service != subject.name) continue;
      // `data delete` also deletes the old copies, but `data forget` keeps them unless --old is
      // given.
      const bool is_meant = one.volume.state == "old" ? subject.old || deletes : !subject.old;
      if (is_meant && subject.index.value_or(one.volume.index) == one.volume.index)
        loss.data.push_back(one.line());
    }
  }
  return guard_loss(deletes ? "data delete" : "data forget", flags, loss);
}

// Fails if an old copy to be deleted is on an agent that is not active. A volume can be destroyed
// only through an offer, so the deletion would wait indefinitely.
Result<void> check_old_copies_are_offered(SchedulerLink& link,
                                          const services::Change::Subject& subject) {
  const auto view = link.fetch_view(Detail::Brief, subject.name);
  TRY(view);
  MasterQuery masters = link.own_masters()->copy();
  const auto page = masters.summary("slaves", "/slaves");
  const services::ServiceStatus* const service = view->find(subject.name);
  if (!page || service == nullptr) return {};
  const auto is_active = [](const KnownAgent& one) {
    return state_of_agent(one.entry) == "active";
  };
  for (const services::VolumeStatus& one : service->volumes) {
    if (one.state != "old" || subject.index.value_or(one.index) != one.index) continue;
    const std::vector<KnownAgent> agents = agents_named(*page, one.hostname);
    if (std::ranges::any_of(agents, is_active)) continue;
    return refuse(without_controls(
        "an old copy is on " + one.hostname + ", which is " +
        (agents.empty() ? "not registered" : state_of_agent(agents.front().entry)) +
        "; make that agent active, or abandon the copy with `meseta data forget " + subject.name +
        " --old`"));
  }
  return {};
}

// Returns true if `argument` is a file name and not the name of a service or an instance. Service
// names contain no slash or dot, and an instance name has only digits after its dot.
bool names_services_file(const std::string& argument) {
  if (argument.find('/') != std::string::npos) return true;
  const std::size_t dot = argument.find('.');
  return dot != std::string::npos && argument.find(',') == std::string::npos &&
         argument.find_first_not_of("0123456789", dot + 1) != std::string::npos;
}

Result<int> take_file_down(const Flags& flags, Duration wait) {
  const auto space = default_namespace(flags);
  TRY(space);
  const auto stack = read_file_to_take_down(
      flags,
      {.name = flags.argument(), .overrides = flags.all("set"), .default_namespace = *space});
  TRY(stack);
  const auto deployed = namespace_to_take_down(flags, *stack);
  TRY(deployed);
  const auto link = chosen_scheduler(
      flags, {.file_namespace = *deployed, .changes = true, .removes = true, .may_be_empty = true});
  TRY(link);
  const auto view = (*link)->fetch_view(Detail::Brief, "");
  TRY(view);
  TRY(check_own_project(*stack, *view));
  services::Change change{.kind = ChangeKind::Down};
  for (const services::ServiceSpec& spec : stack->services) {
    if (view->find(spec.name) != nullptr) change.subjects.push_back({.name = spec.name});
  }
  if (!change.subjects.empty()) return follow_change(**link, {change}, wait);
  for (const std::string& problem : view->problems) complain(without_controls(problem));
  return print_out(
      report_line("found no services from " + flags.argument() + " in " + (*link)->description()),
      Met);
}

Result<int> request_change(const Flags& flags, ChangeKind kind) {
  const auto wait = wait_in(flags);
  TRY(wait);
  if (kind == ChangeKind::Down && names_services_file(flags.argument()))
    return take_file_down(flags, *wait);
  if (flags.has("set")) return refuse("--set needs a file");
  auto change = change_in(flags.argument(), kind);
  TRY(change);
  TRY(add_number(flags, *change));
  const bool of_data = kind == ChangeKind::DeleteData || kind == ChangeKind::ForgetData;
  SoughtScheduler sought{.changes = true, .removes = of_data || kind == ChangeKind::Down};
  for (const auto& subject : change->subjects) {
    sought.services.push_back(subject.name);
    if (kind == ChangeKind::Scale && subject.instances == 0) sought.removes = true;
  }
  const auto link = chosen_scheduler(flags, sought);
  TRY(link);
  for (auto& subject : change->subjects) subject.old = of_data && flags.has("old");
  if (of_data && flags.has("old") && (*link)->own_masters() == nullptr)
    return refuse("only a namespace has old copies; name one with --namespace");
  for (const auto& subject : change->subjects) {
    if (subject.old && kind == ChangeKind::DeleteData)
      TRY(check_old_copies_are_offered(**link, subject));
  }
  if (of_data) TRY(guard_data(flags, **link, *change));
  if (change->subjects.empty()) TRY(guard_removal_of_all(flags, **link));
  RequestedChange asked{*std::move(change)};
  if (kind == ChangeKind::Restart) TRY(choose_images(flags, **link, asked));
  return follow_change(**link, asked, *wait);
}

Result<int> resume_namespace(const Flags& flags) {
  const std::string with = flags.get("with").value_or("");
  if (with.empty()) return refuse("expected --with running or --with stored; see `meseta ps`");
  if (with != "running" && with != "stored")
    return invalid_value("--with", with, "running or stored");
  const auto link = chosen_scheduler(flags, {.changes = true});
  TRY(link);
  const auto view = (*link)->fetch_view(Detail::Brief, "");
  TRY(view);
  if (view->space.empty()) return refuse("only a namespace can be held; name one with --namespace");
  const ChangeKind kind = with == "running" ? ChangeKind::ResumeRunning : ChangeKind::ResumeStored;
  return follow_change(**link, {{.kind = kind}}, Duration{});
}

Command resume_command() {
  static const CommandLine kLine = with_scheduler_choice(
      {.command = "resume",
       .summary = "Resume a namespace that was put on hold by a restore.",
       .about = "`meseta ps` shows what differs from the backup. Job runs that were missed since "
                "the backup are skipped.",
       .flags = {{.name = "with",
                  .value = "WHAT",
                  .help = "Required. running: keep the running instances and their count. stored: "
                          "return to the versions and instance counts in the backup."}}});
  return {Purpose::Services, &kLine, [](const Flags& flags) {
            const auto status = resume_namespace(flags);
            return status ? *status : bad_input(without_controls(status.error().message));
          }};
}

std::vector<Flag> data_change_flags(std::string_view command) {
  return {{.name = "index",
           .value = "N",
           .help = "Number of the volume, as in `meseta data list`.",
           .standard = "all volumes of the service"},
          {.name = "old", .help = "Apply only to the old copies left by moves and imports."},
          yes_flag(command)};
}

template <ChangeKind Kind>
Command change_command(CommandLine line) {
  static const CommandLine kLine = with_scheduler_choice(with_wait(std::move(line)));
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
           .about = "Separate several services with commas. The next `meseta up FILE` restores the "
                    "file's count, if the file sets `instances`."}),
      change_command<ChangeKind::Restart>(with_image_flags(
          {.command = "restart",
           .argument = "SERVICE",
           .summary = "Replace the instances of a service, or run a job now.",
           .about = "Separate several services with commas. Instances are replaced as in an "
                    "update. --pull decides which image they get."})),
      change_command<ChangeKind::Promote>(
          {.command = "promote",
           .argument = "SERVICE",
           .summary = "Update all instances of a service to the version of its canary.",
           .about = "Separate several services with commas. `meseta rollback` removes the canary "
                    "instead."}),
      history_command(),
      change_command<ChangeKind::Rollback>(
          {.command = "rollback",
           .argument = "SERVICE",
           .summary = "Return a service to its last good version.",
           .about = "After a completed update, the last good version is the previous one, so a "
                    "second rollback undoes the first.",
           .flags = {{.name = "to",
                      .value = "N",
                      .help = "Version to return to, as in `meseta history`.",
                      .standard = "the last good one"}}}),
      change_command<ChangeKind::Down>(
          {.command = "down",
           .argument = "SERVICE",
           .argument_optional = true,
           .summary = "Stop and remove services and jobs.",
           .about = "Their data is kept. Separate several services with commas. SERVICE can also "
                    "be a services file, or an unknown instance that `meseta ps` lists. Without a "
                    "name, all services and jobs are removed; on a terminal, you are asked to "
                    "confirm. A state folder's scheduler exits when the last one is removed, "
                    "unless it runs with --standby.",
           .flags = {yes_flag("down"),
                     {.name = "set",
                      .value = "PATH=VALUE",
                      .help = "Change a value in the file, as for `meseta up`.",
                      .repeatable = true}}}),
      resume_command(),
      data_command(),
      data_move_command(),
      data_export_command(),
      data_import_command(),
      change_command<ChangeKind::DeleteData>(
          {.command = "data delete",
           .argument = "SERVICE",
           .summary = "Permanently delete a service's data.",
           .about = "Stop its instances first, with `meseta down` or `meseta scale`. With --old "
                    "they can keep running.",
           .flags = data_change_flags("data delete")}),
      change_command<ChangeKind::ForgetData>(
          {.command = "data forget",
           .argument = "SERVICE",
           .summary = "Abandon a service's data on a lost agent.",
           .about = "The instance starts again with an empty volume, or with a folder on another "
                    "agent. Nothing is deleted on the lost agent.",
           .flags = data_change_flags("data forget")})};
}

}  // namespace meseta::cli
