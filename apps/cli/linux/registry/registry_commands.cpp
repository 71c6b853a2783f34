#include "cli/linux/registry/registry_commands.hpp"

#include <algorithm>
#include <utility>

#include "backends/linux/accounts/account_entries.hpp"
#include "backends/linux/daemon/endpoints/operators/settings_json.hpp"
#include "backends/linux/io/store/backup_file.hpp"
#include "backends/linux/io/store/held_framework.hpp"
#include "backends/linux/io/store/held_maintenance.hpp"
#include "backends/linux/services/master/entry_format.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/linux/cluster/loss_guard.hpp"
#include "cli/linux/options/store_flags.hpp"
#include "cli/linux/registry/registry_place.hpp"
#include "engine/authorizer/acls_json.hpp"
#include "engine/base/try.hpp"
#include "engine/registry/registry.hpp"
#include "text/page_values.hpp"
#include "text/readable.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

namespace {

std::string registry_summary(const RegistryContent& content) {
  Registry registry({});
  for (const Record& record : content.records) registry.apply(record);
  return "the registry" +
         (content.identity.id.valid() ? " of the cluster " + to_string(content.identity.id) : "") +
         " (" + counted(registry.agents().size(), "agent") + ", " +
         counted(registry.frameworks().size(), "framework") + ")";
}

// Fails if the ACLs or the whitelist saved in the registry cannot be parsed, because no master
// could become the leader with such a registry.
Result<void> check_saved_settings(const RegistryPlace& place, const RegistryEntries& entries) {
  for (const auto& [name, text] : entries) {
    const std::size_t end = text.find('\n');
    const std::string value = end == std::string::npos ? "" : text.substr(end + 1);
    if ((name == "acls" && !parse_acls_json(value)) ||
        (name == "whitelist" && !parse_whitelist_json(value))) {
      return refuse(place.name() + ": the saved value of --" + name + " is damaged; set it again");
    }
  }
  return {};
}

Result<RegistryContent> source_content(const RegistryPlace& place, const Flags& flags) {
  auto content = place.read();
  TRY(content);
  if (!content->moved_to.empty() && !flags.has("moved")) {
    return refuse(place.name() + ": the registry has moved to " + content->moved_to +
                  "; use the new location");
  }
  if (content->identity.epoch == Epoch()) {
    return refuse(place.name() +
                  ": there is no registry; expected the --work-dir or --store of the masters");
  }
  if (content->records.empty() && content->entries.empty()) {
    return refuse(place.name() + ": the registry is empty: it has no agent, framework or setting");
  }
  TRY(check_saved_settings(place, content->entries));
  return content;
}

Loss loss_of_place(const RegistryPlace& place, const Result<RegistryContent>& present) {
  Loss loss{.action = "Overwrite the registry in " + place.name(),
            .consequence = "permanently deletes"};
  if (!present)
    loss.other_items.push_back("a registry that cannot be read: " + present.error().message);
  if (present && present->identity.epoch != Epoch() && present->moved_to.empty())
    loss.other_items.push_back(registry_summary(*present));
  return loss;
}

Result<void> fill_target(std::string_view command, RegistryPlace& place, RegistryContent& content,
                         const Flags& flags) {
  TRY(place.check_no_masters());
  const auto present = place.read();
  if (!flags.has("replace")) {
    if (!present)
      return refuse(present.error().message + "; --replace overwrites a damaged registry");
    if (present->identity.epoch != Epoch()) {
      return refuse(place.name() + ": already contains " + registry_summary(*present) +
                    (present->moved_to.empty() ? "" : ", which has moved to " + present->moved_to) +
                    "; --replace overwrites it");
    }
  }
  // Registries of the first release have no cluster id and exist only in folders. The following
  // lines choose a cluster id, and select the current encoding if the target is ZooKeeper or etcd.
  ClusterIdentity known = present ? present->identity : ClusterIdentity();
  if (!known.id.valid() && place.is_folder()) known = read_identity(place.name());
  const auto identity = next_identity(content.identity, false, {.known = known}, place.name());
  TRY(identity);
  content.identity.id = identity->id;
  if (!place.is_folder() && content.encoding < kClusterIdsEncoding) content.encoding = kEncoding;
  TRY(guard_loss(command, flags, loss_of_place(place, present)));
  return place.replace(content);
}

Result<std::string> back_up_registry(const Flags& flags) {
  const std::string& file = flags.command().front();
  if (looks_like_url(file) || file == "-") {
    return refuse("FILE must be a path; expected `meseta registry backup PLACE FILE`");
  }
  const auto places = RegistryPlace::all_of({flags.argument()}, flags);
  TRY(places);
  const auto content = source_content(places->front(), flags);
  TRY(content);
  TRY(write_backup(file, *content));
  return "Saved " + registry_summary(*content) + " to " + file;
}

std::string on_hold_text(const std::set<std::string>& spaces, const HeldMaintenance& held) {
  std::string text;
  if (!spaces.empty()) {
    text += "\nHeld namespaces: " + join_texts({spaces.begin(), spaces.end()}, ", ") +
            ". A held namespace does not start, stop or delete anything, and resumes automatically "
            "only if everything matches the backup. Otherwise check the differences in `meseta "
            "ps`, and use `meseta resume --with running` or `--with stored`. Job runs that were "
            "missed since the backup are skipped.";
  }
  if (!held.drains.empty()) {
    text +=
        "\nThese agents are deactivated instead of drained, because their drains may be out of "
        "date: " +
        join_texts(held.drains, ", ") + ". Use `meseta drain` or `meseta reactivate`.";
  }
  if (!held.machines.empty()) {
    text +=
        "\nThese machines are scheduled for maintenance instead of marked down, because they may "
        "be up again: " +
        join_texts(held.machines, ", ") +
        ". Use `meseta maintenance down` or `meseta maintenance cancel`.";
  }
  return text;
}

std::string accounts_of_backup(const RegistryEntries& entries) {
  std::vector<std::string> people;
  std::size_t machines = 0;
  const auto stored = accounts::accounts_in(entries).value_or(accounts::Accounts());
  for (const auto& [principal, account] : stored.all) {
    if (is_machine(account->rights.role)) ++machines;
    if (!is_machine(account->rights.role)) people.push_back(principal);
  }
  if (stored.all.empty()) return "";
  return "\nAccounts and machines stay as they are if the next leader still has its accounts.json. "
         "Otherwise all secrets in the backup become valid again: those of " +
         counted(machines, "machine") + ", and of " + without_controls(join_texts(people, ", ")) +
         ". In that case, repeat the revocations made since the backup, and run `meseta leave "
         "--force` and `meseta join` on the machines that have joined since.";
}

Result<std::string> restore_registry(const Flags& flags) {
  if (looks_like_url(flags.argument())) {
    return refuse("FILE must be a path; expected `meseta registry restore FILE PLACE`");
  }
  auto content = read_backup(flags.argument());
  TRY(content);
  auto places = RegistryPlace::all_of(flags.command(), flags);
  TRY(places);
  const bool resumes = flags.has("resume");
  const std::set<std::string> spaces = mark_namespaces_restored(content->entries, resumes);
  const std::string rest = !resumes ? on_hold_text(spaces, hold_maintenance(content->records))
                           : spaces.empty()
                               ? ""
                               : "\nThe namespaces return to their state in the backup. Job runs "
                                 "that were missed since the backup are skipped.";
  hold_folder_frameworks(content->records);
  TRY(fill_target("registry restore", places->front(), *content, flags));
  return "Restored " + registry_summary(*content) + " to " + places->front().name() + rest +
         accounts_of_backup(content->entries);
}

// Copies the secrets key from `from` to `to` if services have secrets and both places are folders.
// Returns a message that says what was done, or what the user must do. The registry holds these
// secrets only in encrypted form, and the key is in a separate file.
std::string copy_secrets_key(const RegistryPlace& from, const RegistryPlace& to,
                             const RegistryEntries& entries) {
  const bool has_secrets = std::ranges::any_of(entries, [](const auto& entry) {
    return entry.first.starts_with(kNamespaceEntries) &&
           entry_body(entry.second).value_or(EntryBody()).sealed;
  });
  if (!has_secrets) return "";
  const std::string need = "\nServices have secrets, so the masters need ";
  if (from.key_file().empty()) return need + "the same --secrets-key as before";
  std::string advice = need + "a copy of " + from.key_file() + " as --secrets-key";
  if (!to.is_folder()) return advice;
  const auto copied = to.copy_key_from(from);
  return copied ? "\nCopied the secrets key to " + to.key_file()
                : advice + ", because " + copied.error().message;
}

Result<std::string> copy_registry(const Flags& flags) {
  auto places = RegistryPlace::all_of({flags.argument(), flags.command().front()}, flags);
  TRY(places);
  RegistryPlace& from = places->front();
  RegistryPlace& to = places->back();
  if (from.name() == to.name()) return refuse(from.name() + ": FROM and TO are the same location");
  if (from.is_folder()) {
    // Check the source before it is locked, so that no lock file is created in a wrong folder.
    TRY(source_content(from, flags));
  }
  TRY(from.check_no_masters());
  auto content = source_content(from, flags);
  TRY(content);
  TRY(fill_target("registry copy", to, *content, flags));
  const std::string key = copy_secrets_key(from, to, content->entries);
  if (const auto marked = from.mark_moved(to.name(), content->identity.epoch); !marked) {
    return refuse(marked.error().message +
                  "; the registry was copied, but masters can still use the old location. If the "
                  "two locations differ, copy the registry again with --replace");
  }
  return "Copied " + registry_summary(*content) + " to " + to.name() + key +
         "\nMasters now refuse to use " + from.name();
}

template <Result<std::string> (*Act)(const Flags&)>
Command registry_command(CommandLine line) {
  line.about +=
      " The location of a registry is the masters' --work-dir, or their --store: zk://..., "
      "etcd://..., or file://PATH for a file that contains such a URL.";
  line.flags.push_back({.name = "request-timeout",
                        .value = std::string(kDuration),
                        .help = "How long to keep trying each ZooKeeper or etcd request.",
                        .range = "1s to 10mins",
                        .standard = "10s"});
  static const CommandLine kLine = with_store_flags(std::move(line));
  return {Purpose::Operate, &kLine, [](const Flags& flags) {
            const auto output = Act(flags);
            return output ? print_out(*output + "\n", Met) : bad_input(output.error().message);
          }};
}

int ask_for_registry_verb(const Flags& /*flags*/) {
  return bad_input("missing subcommand; expected `meseta registry backup`, `restore` or `copy`");
}

}  // namespace

std::vector<Command> registry_commands() {
  static const CommandLine kLine{.command = "registry",
                                 .summary = "Back up, restore or move the registry."};
  const Flag replace{.name = "replace",
                     .help = "Overwrite an existing registry, even a damaged one."};
  return {
      {Purpose::Operate, &kLine, ask_for_registry_verb},
      registry_command<back_up_registry>(
          {.command = "registry backup",
           .argument = "PLACE FILE",
           .summary = "Save the registry to a file, even while masters are running.",
           .about = "An earlier backup in FILE is replaced completely.",
           .flags =
               {{.name = "moved",
                 .help =
                     "Back up the old copy that was left behind when the registry was moved."}}}),
      registry_command<restore_registry>(
          {.command = "registry restore",
           .argument = "FILE PLACE",
           .summary = "Restore the registry from a backup.",
           .about =
               "Stop all masters first; tasks keep running. Drains and maintenance in the backup "
               "are put on hold until you resume them, and so are namespaces that have changed.",
           .flags = {replace,
                     {.name = "resume",
                      .help = "Resume drains, maintenance and namespaces immediately, as stored in "
                              "the backup."},
                     yes_flag("registry restore")}}),
      registry_command<copy_registry>(
          {.command = "registry copy",
           .argument = "FROM TO",
           .summary = "Move the registry to another location.",
           .about = "Stop all masters first; tasks keep running. Afterwards masters refuse to use "
                    "FROM, so that the cluster never has two leaders. If FROM and TO are both "
                    "folders, secrets.key is copied too.",
           .flags = {replace, yes_flag("registry copy")}})};
}

}  // namespace meseta::cli
