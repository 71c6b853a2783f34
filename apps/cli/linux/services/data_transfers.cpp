// `meseta data move`, `meseta data export` and `meseta data import` copy the files of one volume.
#include <fcntl.h>
#include <unistd.h>

#include <cstring>
#include <filesystem>

#include "backends/linux/io/os/descriptor.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/linux/cluster/master_command.hpp"
#include "cli/linux/options/option_flags.hpp"
#include "cli/linux/services/archive_source.hpp"
#include "cli/linux/services/follow_change.hpp"
#include "cli/linux/services/followed_transfer.hpp"
#include "cli/linux/services/import_plan.hpp"
#include "cli/linux/services/interruption.hpp"
#include "cli/linux/services/scheduler_choice.hpp"
#include "cli/linux/services/services.hpp"
#include "engine/base/try.hpp"
#include "planning/run/stopwatch.hpp"
#include "text/readable.hpp"
#include "text/screen.hpp"

namespace meseta::cli {
namespace {

// ByteCount counts transferred bytes and prints the total to stderr at growing intervals of up to
// 30 seconds.
class ByteCount {
 public:
  void add(std::size_t bytes) {
    bytes_ += bytes;
    if (watch_.elapsed() < due_) return;
    due_ = watch_.elapsed() + std::min(watch_.elapsed(), seconds(30));
    std::fputs(report_line(readable_bytes(static_cast<double>(bytes_)) + " so far").c_str(),
               stderr);
  }

 private:
  planning::Stopwatch watch_;
  Duration due_ = seconds(2);
  std::uint64_t bytes_ = 0;
};

Result<int> move_data(const Flags& flags) {
  auto transfer = FollowedTransfer::find(flags, TransferKind::MoveData, stdout);
  TRY(transfer);
  TRY(transfer->begin({.to = flags.get("to").value_or("")}));
  return transfer->await_end();
}

// Downloads the archive from the agent and writes it to `file`. Returns the reason for a failure,
// or an empty string on success.
std::string download_archive(const HttpClient& agent, int file) {
  ByteCount count;
  const auto take = [&](std::string_view part) -> ErrorOr<void> {
    count.add(part.size());
    while (!part.empty()) {
      const ssize_t size = ::write(file, part.data(), part.size());
      if (size < 0) return refuse(strerror(errno));
      part.remove_prefix(static_cast<std::size_t>(size));
    }
    return {};
  };
  const auto answer = agent.download({.method = "GET", .path = "/data/archive"}, take);
  if (!answer) return "the archive is not complete: " + answer.error().message;
  return answer->status == 200 ? "" : answer->body.substr(0, answer->body.find('\n'));
}

// Exports a volume as a tar archive. A regular file is written under a temporary name, and is
// renamed only when the archive is complete.
Result<int> export_data(const Flags& flags) {
  std::string path = flags.get("file").value_or("");
  if (path.empty() && isatty(STDOUT_FILENO) != 0)
    return refuse("standard output is a terminal; use --file, or redirect the output");
  const std::string old_copy = flags.get("copy").value_or("");
  if (flags.has("copy") && old_copy.empty())
    return refuse("--copy: expected the id of an old copy, as in `meseta data list`");
  std::error_code ignored;
  const bool is_file = std::filesystem::is_regular_file(path, ignored);
  // Resolve symbolic links, so that the rename replaces the target and not the link.
  if (is_file) path = std::filesystem::canonical(path, ignored);
  const bool replaces = is_file || (!path.empty() && !std::filesystem::exists(path, ignored));
  std::string draft = path + ".XXXXXX";
  Interruption interruption;
  Descriptor file(path.empty() ? dup(STDOUT_FILENO)
                  : replaces   ? mkostemp(draft.data(), O_CLOEXEC)
                               : open(path.c_str(), O_WRONLY | O_CLOEXEC));
  if (file.get() < 0) return refuse(path + ": " + strerror(errno));
  const auto remove_draft = [replaces, draft] {
    if (replaces) ::unlink(draft.c_str());
  };
  interruption.on_signal(remove_draft);
  const auto write = [&]() -> Result<int> {
    auto transfer = FollowedTransfer::find(flags, TransferKind::ExportData, stderr);
    TRY(transfer);
    TRY(transfer->begin({.live = flags.has("live"), .archive = {.old_copy = old_copy}}));
    interruption.on_signal([remove_draft, call_off = transfer->canceller(flags)] {
      remove_draft();
      call_off();
    });
    const auto agent = transfer->await_agent();
    TRY(agent);
    std::string failure = *agent ? download_archive(**agent, file.get()) : transfer->failure();
    if (failure.empty() && replaces &&
        (fsync(file.get()) != 0 || rename(draft.c_str(), path.c_str()) != 0))
      failure = path + ": " + strerror(errno);
    interruption.on_signal(remove_draft);
    // Close the output now, so that the reader of a pipe sees the end of the archive. The
    // instance's restart may be waiting for that reader.
    file = Descriptor(open("/dev/null", O_WRONLY | O_CLOEXEC));
    dup2(file.get(), STDOUT_FILENO);
    return transfer->await_end(failure);
  };
  Result<int> status = write();
  remove_draft();
  return status;
}

Result<ImportFacts> import_facts_in(const Flags& flags) {
  constexpr std::uint64_t kBytesMax = std::uint64_t{UINT32_MAX} << 20U;
  ImportFacts facts{.volume_name = flags.get("volume").value_or("")};
  if (flags.has("volume") && facts.volume_name.empty())
    return refuse("--volume: expected the name of a volume");
  const auto text = flags.get("unpacked-size");
  if (!text) return facts;
  const auto bytes = parse_bytes(*text, kBytesMax);
  if (!bytes) return refuse("--unpacked-size: '" + *text + "': expected a size, such as 20GB");
  facts.stated_bytes = *bytes;
  return facts;
}

// Imports a tar archive into a volume. Everything that can be checked in advance is checked before
// the instance is stopped.
Result<int> import_data(const Flags& flags) {
  auto facts = import_facts_in(flags);
  TRY(facts);
  auto source = ArchiveSource::open(flags.get("file").value_or(""));
  TRY(source);
  TRY(source->await_start());
  Interruption interruption;
  auto transfer = FollowedTransfer::find(flags, TransferKind::ImportData, stdout);
  TRY(transfer);
  if (!flags.has("unpacked-size")) {
    TRY(source->spool());
    auto contents = source->scan();
    if (!contents) return FollowedTransfer::report_failure(contents.error().message);
    facts->contents = *std::move(contents);
    if (source->is_pipe()) TRY(transfer->await_export());
  }
  const auto plan = transfer->plan(*facts);
  TRY(plan);
  TRY(transfer->begin({.archive = plan->archive}));
  interruption.on_signal(transfer->canceller(flags));
  for (const std::string& note : plan->notes) complain(without_controls(note));
  const auto agent = transfer->await_agent();
  TRY(agent);
  if (!*agent) return transfer->await_end(transfer->failure());
  ByteCount count;
  const auto answer = (*agent)->upload({.method = "POST", .path = "/data/archive"}, [&] {
    auto part = source->next_part();
    // Exit immediately on a read error. Ending the request body normally would tell the agent that
    // the archive is complete.
    if (!part) std::_Exit(bad_input(without_controls(part.error().message)));
    count.add(part->size());
    return *std::move(part);
  });
  interruption.on_signal({});
  // If the agent did not answer, the scheduler's status decides whether the import succeeded.
  return transfer->await_end(
      answer && answer->status != 200 ? answer->body.substr(0, answer->body.find('\n')) : "");
}

template <Result<int> (*Run)(const Flags&)>
Command transfer_command(CommandLine line) {
  line.argument = "SERVICE";
  line.flags.push_back({.name = "index",
                        .value = "N",
                        .help = "Number of the volume, as in `meseta data list`.",
                        .standard = "the only one"});
  line.flags.push_back({.name = "wait",
                        .value = std::string(kDuration),
                        .help = "How long to wait for the instance to be running again.",
                        .range = Run == move_data ? "0s to 7d" : "1s to 7d",
                        .standard = kTransferWait});
  static const CommandLine kLine = with_scheduler_choice(std::move(line));
  return {Purpose::Services, &kLine, [](const Flags& flags) {
            const auto status = Run(flags);
            return status ? *status : bad_input(without_controls(status.error().message));
          }};
}

}  // namespace

Command data_move_command() {
  return transfer_command<move_data>(
      {.command = "data move",
       .summary = "Move the data of an instance to another agent.",
       .about =
           "The instance is stopped, and starts on the new agent once the copy is verified. If the "
           "move fails, it starts on the old agent. The old copy stays until it is deleted.",
       .flags = {
           {.name = "to",
            .value = "AGENT",
            .help = "Hostname or id of the target agent. Naming the current agent cancels a move.",
            .standard = "any other agent with free capacity"}}});
}

Command data_export_command() {
  return transfer_command<export_data>(
      {.command = "data export",
       .summary = "Write the data of an instance as a tar archive.",
       .about = "The instance is stopped during the export.",
       .flags = {{.name = "file",
                  .value = "FILE",
                  .help = "File for the archive.",
                  .standard = "the standard output"},
                 {.name = "live",
                  .help = "Keep the instance running. Files that it changes during the export may "
                          "be inconsistent."},
                 {.name = "copy",
                  .value = "ID",
                  .help = "Export the old copy with this id, as in `meseta data list`. The "
                          "instance keeps running."}}});
}

Command data_import_command() {
  return transfer_command<import_data>(
      {.command = "data import",
       .summary = "Replace the data of an instance with a tar archive.",
       .about =
           "The archive is checked and measured first, so piped input is stored in TMPDIR. Then "
           "the instance is stopped, and the archive is unpacked into a new volume on its agent, "
           "which is made larger if necessary. The previous volume is kept as an old copy. Instead "
           "of SERVICE, you can name a volume from a Compose file, as with --volume.",
       .flags = {{.name = "file",
                  .value = "FILE",
                  .help = "Archive to import, which may be compressed.",
                  .standard = "the standard input"},
                 {.name = "volume",
                  .value = "NAME",
                  .help = "Replace only this Compose volume, or this entry of `data.folders`.",
                  .standard = "everything that the archive covers"},
                 {.name = "unpacked-size",
                  .value = std::string(kBytes),
                  .help = "Space that the files need, such as 20GB. The archive is then sent "
                          "immediately, without being checked first.",
                  .standard = "measured from the archive"}}});
}

}  // namespace meseta::cli
