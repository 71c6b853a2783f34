// `meseta handover` moves the services of a state folder into a namespace of the cluster, without
// stopping them.
#include "backends/linux/io/coordination/master_finder.hpp"
#include "backends/linux/services/master/handed_state.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/linux/services/handover_folder.hpp"
#include "cli/linux/services/namespace_client.hpp"
#include "cli/linux/services/scheduler_client.hpp"
#include "cli/linux/services/services.hpp"
#include "engine/base/try.hpp"
#include "engine/event/encoder.hpp"
#include "model/reader/services_file.hpp"
#include "services/state_encoding.hpp"
#include "text/base64.hpp"
#include "text/json_writer.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

namespace {

constexpr const char* kDefaultHandoverWait = "10s";

const CommandLine kHandoverLine{
    .command = "handover",
    .summary = "Hand the services of a state folder over to the cluster.",
    .about =
        "The folder's schedulers exit, and the leading master takes over their framework as a "
        "namespace. No instance is restarted. Afterwards, commands that refer to the folder use "
        "the namespace. If the handover is interrupted, run the command again. "
        "docs/reference/state_folders.md has the details.",
    .flags = {{.name = "namespace",
               .value = "NAME",
               .help = "Name of the new namespace.",
               .letter = "n",
               .standard = "the name of the framework"},
              {.name = "wait",
               .value = std::string(kDuration),
               .help = "How long to wait for the folder's schedulers to exit. A scheduler that "
                       "keeps running cannot change anything.",
               .range = "0s to 7d",
               .standard = kDefaultHandoverWait},
              {.name = "undo",
               .help = "Cancel an unfinished handover, so that `meseta up` can use the folder "
                       "again. Refused if the cluster has already taken over the services."}}};

// Sends the folder's state to the master, and returns the namespace that has taken over the
// framework. With `dry_run` the result is empty, unless the framework was already handed over.
Result<std::string> offer_services(NamespaceClient& masters, const StoredServices& stored,
                                   bool dry_run) {
  std::string body;
  JsonWriter json(body);
  json.open_object();
  json.key("framework_id").text(stored.framework.id);
  json.key("framework_name").text(stored.framework.name);
  json.key("encoding").number(services::oldest_encoding_of(stored.state));
  json.key("state").text(to_base64(handed_state_bytes(stored.state)));
  json.key("dry_run").boolean(dry_run);
  json.close();
  return masters.post("handover", body).transform([](Json page) {
    return text_in(page, "namespace");
  });
}

Result<std::string> undo_handover(const HandoverFolder& folder, const Result<std::string>& trial,
                                  int status) {
  if (!folder.begun()) return refuse("no handover of " + folder.path() + " has been started");
  // Among the errors, only the statuses 400 and 409 prove that the cluster has not taken over the
  // services.
  if (!trial && status != 400 && status != 409) return trial;
  if (trial && !trial->empty()) {
    return refuse("the namespace '" + *trial +
                  "' has already taken over the services; run `meseta handover`");
  }
  TRY(folder.thaw());
  return folder.path() + " manages its services again; start its scheduler with `meseta up -d`\n";
}

Result<std::string> move_services(const HandoverFolder& folder, NamespaceClient& masters,
                                  Duration wait) {
  TRY(folder.freeze());
  if (!folder.end_schedulers(wait)) {
    complain("warning: a scheduler of " + folder.path() + " has not exited; stop its process");
  }
  TRY(folder.seal());
  const auto stored = folder.load();
  TRY(stored);
  const auto space = offer_services(masters, *stored, false);
  TRY(space);
  TRY(folder.finish({*space, masters.master().finder()->display_text()}));
  std::string lines =
      "the cluster runs the services of " + folder.path() + " as the namespace '" + *space + "'\n";
  for (const services::Listing& listing : stored->state.listings) {
    lines += listing.file.name +
             " is not updated until you run `meseta listings FILE --namespace " + *space + "`\n";
  }
  return lines +
         "earlier registry backups do not contain these services; see `meseta registry backup`\n";
}

Result<std::string> hand_over(Flags flags) {
  const auto wait = duration_in(flags, "wait", kDefaultHandoverWait, {"0s", "7d"});
  TRY(wait);
  const auto folder = state_folder_in(flags).and_then(HandoverFolder::lock);
  TRY(folder);
  if (const auto mark = read_handover_mark(folder->path()).value_or(std::nullopt)) {
    TRY(folder->finish(*mark));
    const std::string done =
        folder->path() + " was already handed over to the namespace '" + mark->space + "'";
    const bool same = flags.get("namespace").value_or(mark->space) == mark->space;
    return same && !flags.has("undo") ? Result<std::string>(done + "\n") : refuse(done);
  }
  const auto stored = folder->load();
  TRY(stored);
  if (!folder->begun() && (stored->state.services.empty() || stored->framework.id.empty())) {
    return refuse("no services are running from " + folder->path() +
                  "; start them with `meseta up FILE --namespace NAME`");
  }
  const std::string space = flags.get("namespace").value_or(stored->framework.name);
  if (const auto valid = check_namespace(space); !valid) {
    return refuse(valid.error().message + "; choose a name with --namespace");
  }
  TRY(flags.add({.name = "master", .value = "HOST:PORT"}, stored->framework.masters,
                folder->path()));
  auto masters = MasterQuery::of(flags);
  TRY(masters);
  NamespaceClient client(*std::move(masters), space);
  const auto trial = offer_services(client, *stored, true);
  if (flags.has("undo")) return undo_handover(*folder, trial, client.master().status());
  auto lines = trial ? move_services(*folder, client, *wait) : trial;
  if (lines || !folder->begun()) return lines;
  return refuse(lines.error().message +
                "; the instances keep running without a scheduler, so run `meseta handover` again, "
                "or cancel it with --undo");
}

int handover(const Flags& flags) {
  const auto lines = hand_over(flags);
  return lines ? print_out(*lines, Met) : bad_input(without_controls(lines.error().message));
}

}  // namespace

Command handover_command() {
  static const CommandLine kLine =
      MasterQuery::with_connection_flags(with_state_folder(kHandoverLine));
  return {Purpose::Services, &kLine, handover};
}

}  // namespace meseta::cli
