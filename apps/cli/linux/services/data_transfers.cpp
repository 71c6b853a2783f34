// `meseta data move`, `export` and `import`: copy the files of one volume.
#include <fcntl.h>
#include <unistd.h>

#include <cstring>
#include <filesystem>
#include <thread>

#include "backends/linux/accounts/accounts.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/percent.hpp"
#include "backends/linux/io/os/secret.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/linux/cluster/known_agent.hpp"
#include "cli/linux/cluster/master_command.hpp"
#include "cli/linux/cluster/use_cells.hpp"
#include "cli/linux/options/option_flags.hpp"
#include "cli/linux/services/archive_source.hpp"
#include "cli/linux/services/follow_change.hpp"
#include "cli/linux/services/import_plan.hpp"
#include "cli/linux/services/interruption.hpp"
#include "cli/linux/services/progress_lines.hpp"
#include "cli/linux/services/scheduler_choice.hpp"
#include "cli/linux/services/services.hpp"
#include "engine/base/try.hpp"
#include "planning/run/stopwatch.hpp"
#include "text/readable.hpp"
#include "text/screen.hpp"

namespace meseta::cli {
namespace {

using TransferKind = services::Change::Kind;

constexpr const char* kTransferWait = "1d";
constexpr std::chrono::milliseconds kProbePause{100};
constexpr Duration kExportEndPatience = seconds(10);

bool is_in_place(const services::VolumeStatus& volume) {
  return volume.state == "used" || volume.state == "kept";
}

// Prints how many bytes have passed, now and then.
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

// One transfer, from its request to its end. What it says goes to `out`.
class FollowedTransfer {
 public:
  // Finds the scheduler and the service. It changes nothing.
  [[nodiscard]] static Result<FollowedTransfer> find(const Flags& flags, TransferKind kind,
                                                     std::FILE* out) {
    FollowedTransfer made;
    made.out_ = out;
    made.kind_ = kind;
    const auto wait = duration_in(flags, "wait", kTransferWait,
                                  {kind == TransferKind::MoveData ? "0s" : "1s", "7d"});
    TRY(wait);
    made.wait_ = *wait;
    made.name_ = flags.argument();
    if (const auto text = flags.get("index")) {
      const auto index = parse_number("--index", *text, 0, services::kInstancesMax - 1);
      TRY(index);
      made.index_ = static_cast<std::uint32_t>(*index);
    }
    const bool may_name_volume = kind == TransferKind::ImportData && !flags.has("volume");
    auto link = chosen_scheduler(flags, {.services = {made.name_}, .changes = true});
    if (!link && may_name_volume) {
      if (auto other = chosen_scheduler(flags, {.changes = true})) link.swap(other);
    }
    TRY(link);
    made.link_ = *std::move(link);
    if (made.link_->own_masters() == nullptr)
      return refuse(
          "only a namespace copies data; name one with --namespace, or see `meseta handover`");
    if (may_name_volume) {
      const auto all = made.link_->look(Detail::Brief, "");
      TRY(all);
      const auto keeper = keeper_of_volume(all->services, made.name_);
      TRY(keeper);
      if (!keeper->empty()) made.volume_name_ = std::exchange(made.name_, *keeper);
    }
    TRY(made.look_before());
    return made;
  }

  // In a pipe the export can end a moment after its last byte, and would be in the import's way.
  [[nodiscard]] Result<void> await_export() {
    const planning::Stopwatch watch;
    TRY(look_before());
    while (service_.transfers && watch.elapsed() < kExportEndPatience) {
      std::this_thread::sleep_for(kProbePause);
      TRY(look_before());
    }
    return {};
  }

  // `facts` need only what is known of the archive and of the flags.
  [[nodiscard]] Result<ImportPlan> plan(ImportFacts facts) {
    TRY(look_before());
    const auto is_other = [&](const services::VolumeStatus& one) {
      return is_in_place(one) && one.index != before_.index && !index_;
    };
    // The master says why there is no volume to replace.
    if (before_.id.empty() || std::ranges::any_of(service_.volumes, is_other)) return ImportPlan();
    if (facts.volume_name.empty()) facts.volume_name = volume_name_;
    facts.volume = before_;
    if (service_.folders.size() > 1) facts.used_bytes = used_bytes();
    return plan_import(service_, facts);
  }

  // Asks the scheduler for the transfer. `subject` needs only what is special to its kind.
  [[nodiscard]] Result<void> begin(services::Change::Subject subject) {
    subject.name = name_;
    subject.index = index_;
    subject.to = hostname_in(subject.to);
    const std::string& old_copy = subject.archive.old_copy;
    if (!old_copy.empty()) {
      const auto found = std::ranges::find(service_.volumes, old_copy, &services::VolumeStatus::id);
      before_ = found == service_.volumes.end() ? services::VolumeStatus() : *found;
    }
    const bool moves = kind_ == TransferKind::MoveData;
    // A move can also follow or call off a transfer that is under way.
    if (!moves || (!service_.transfers && subject.to != before_.hostname))
      TRY(check_agent_is_there());
    if (!moves) subject.key = accounts::hash_of(secret_ = new_secret());
    replaces_ = kind_ != TransferKind::ExportData && subject.to != before_.hostname;
    watch_ = {};
    const auto answer = link_->submit({{.kind = kind_, .subjects = {subject}}});
    TRY(answer);
    say(*answer);
    to_ = subject.to;
    live_ = subject.live || !old_copy.empty();
    joins_ = service_.transfers && answer->find(" already") != std::string::npos;
    return {};
  }

  // Returns the agent, as soon as it waits for the request. Without one the transfer has ended, or
  // is called off, so that it does not stop the instance for a client that has left.
  [[nodiscard]] Result<std::optional<HttpClient>> await_agent() {
    for (;; std::this_thread::sleep_for(kProbePause)) {
      MasterQuery& masters = *link_->own_masters();
      MasterQuery reader = masters.copy();
      const auto page = page_of_agents(reader, before_.hostname);
      for (const KnownAgent& known :
           page ? agents_named(*page, before_.hostname) : std::vector<KnownAgent>()) {
        if (!is_connected(known.entry)) continue;
        const auto client = client_of(masters, known);
        if (!client) {
          say(link_->submit({calling_off()}).value_or(""));
          return refuse("cannot reach the agent on " + before_.hostname + ": " +
                        client.error().message);
        }
        const auto answer =
            client->ask({.method = "GET", .path = "/data/archive", .query = "probe=true"});
        if (answer && answer->status == 204) return std::optional(*client);
        unreachable_ = answer ? "" : answer.error().message;
      }
      TRY(look(false));
      if (!status_.transfers) return std::optional<HttpClient>();
      if (watch_.elapsed() < wait_) continue;
      say(link_->submit({calling_off()}).value_or(""));
      return std::optional<HttpClient>();
    }
  }

  // Returns the exit status. `broken`: why the client's part has failed, or empty.
  [[nodiscard]] Result<int> await_end(const std::string& broken = "") {
    if (wait_ == Duration{}) return Met;
    const auto is_over = [&] {
      const bool starts_no_more =
          status_.state == "failing" || status_.state == "paused" || status_.state == "canary";
      return !status_.transfers &&
             (status_.settled || starts_no_more || live_ || status_.healthy >= healthy_before_ ||
              (!status_.transfer_failure.empty() && !check_agent_is_there()));
    };
    TRY(look(false));
    while (!is_over() && watch_.elapsed() < wait_) TRY(look(true));
    say(lines_.next({&status_}, watch_.elapsed(), true));
    const auto is_new = [&](const auto& one) {
      return is_in_place(one) && one.index == before_.index && one.id != before_.id;
    };
    const bool is_replaced = std::ranges::any_of(status_.volumes, is_new);
    // A move that was under way may have replaced the volume before this command has looked.
    const bool has_failed = !status_.transfers && replaces_ && !is_replaced &&
                            !(joins_ && to_.empty() && status_.transfer_failure.empty());
    if (!broken.empty()) return missed(broken);
    if (kind_ == TransferKind::ExportData) return Met;
    if (has_failed) return missed(failure());
    if (!replaces_ && is_replaced) return missed("it was too late to call the move off");
    if (!is_over())
      return missed("not complete within --wait; the scheduler goes on, see `meseta ps`");
    if (replaces_)
      complain(without_controls("the old copy stays on " + before_.hostname +
                                " until `meseta data delete " + name_ + " --old`"));
    return status_.state == "failing"
               ? missed(name_ + " does not start; see `meseta ps " + name_ + "`")
               : Met;
  }

  // So that the instance need not wait until the scheduler has missed the client. It has a link of
  // its own.
  [[nodiscard]] std::function<void()> call_off(const Flags& flags) const {
    return [&flags, change = calling_off()] {
      const auto link =
          chosen_scheduler(flags, {.services = {change.subjects.front().name}, .changes = true});
      if (link) std::fputs((*link)->submit({change}).value_or("").c_str(), stderr);
    };
  }

  [[nodiscard]] std::string failure() const {
    if (!unreachable_.empty())
      return "cannot reach the agent on " + before_.hostname + ": " + unreachable_;
    if (status_.transfers) return "not begun on " + before_.hostname + " within --wait";
    return status_.transfer_failure.empty() ? "it has failed; see `meseta ps " + name_ + "`"
                                            : status_.transfer_failure;
  }

  static int missed(const std::string& why) {
    complain(without_controls(why));
    return Missed;
  }

 private:
  // Reads the state of the service before the transfer.
  Result<void> look_before() {
    const auto view = link_->look(Detail::Brief, name_);
    TRY(view);
    for (const services::ServiceStatus& service : view->services) {
      service_ = service;
      healthy_before_ = service.settled || service.transfers ? UINT32_MAX : service.healthy;
      for (const services::VolumeStatus& one : service.volumes) {
        if (is_in_place(one) && index_.value_or(one.index) == one.index) before_ = one;
      }
    }
    space_ = view->space;
    return {};
  }

  // A move to the agent that has the volume calls any transfer off.
  [[nodiscard]] services::Change calling_off() const {
    const auto own = std::ranges::find_if(service_.volumes, [&](const auto& one) {
      return is_in_place(one) && one.index == before_.index;
    });
    const std::string& hostname = (own == service_.volumes.end() ? before_ : *own).hostname;
    return {.kind = TransferKind::MoveData,
            .subjects = {{.name = name_, .index = before_.index, .to = hostname}}};
  }

  // The scheduler waits a while for an agent that is only disconnected, or that a new leader
  // expects.
  [[nodiscard]] Result<void> check_agent_is_there() const {
    if (before_.hostname.empty()) return {};
    MasterQuery masters = link_->own_masters()->copy();
    const auto page = page_of_agents(masters, before_.hostname);
    if (!page) return {};
    for (const char* const list : {"slaves", "recovered_slaves"}) {
      for (const Json one : list_in(*page, list)) {
        if (text_in(one, "hostname") == before_.hostname) return {};
      }
    }
    return refuse("the volume " + before_.id + " is on " + before_.hostname +
                  ", which is away; try again when `meseta agents` lists it as active");
  }

  // Returns 0 if the volume is not measured.
  [[nodiscard]] std::uint64_t used_bytes() const {
    MasterQuery masters = link_->own_masters()->copy();
    const auto all = ask_for_use(masters, "instances=false&namespace=" + percent_encoded(space_) +
                                              "&service=" + percent_encoded(name_));
    for (const ServiceUse& use : all.value_or(std::vector<ServiceUse>())) {
      for (const VolumeUse& one : use.volumes) {
        if (one.id == before_.id && one.hostname == before_.hostname) return one.used;
      }
    }
    return 0;
  }

  // It can be the id of an agent.
  [[nodiscard]] std::string hostname_in(const std::string& name) const {
    MasterQuery masters = link_->own_masters()->copy();
    if (name.empty()) return name;
    const auto agent = find_agent(masters, name);
    return agent ? agent->hostname : name;
  }

  // It has the secret of the transfer in place of the user's.
  [[nodiscard]] Result<HttpClient> client_of(MasterQuery& masters, const KnownAgent& agent) const {
    auto client = masters.agent_in(agent.entry);
    if (client)
      client->call_as({.authorization = "Bearer " + secret_, .tls = client->caller().tls});
    return client;
  }

  Result<void> look(bool waits) {
    const auto view = waits ? link_->watch() : link_->look(Detail::Brief, name_);
    if (!view && !waits) return {};  // The next leader goes on with it.
    TRY(view);
    if (view->silent) return {};
    const services::ServiceStatus* const service = view->find(name_);
    if (service == nullptr) return refuse("'" + name_ + "' is gone; see `meseta ps`");
    status_ = *service;
    say(lines_.next({&status_}, watch_.elapsed(), false));
    return {};
  }

  void say(const std::string& text) const {
    std::fputs(text.c_str(), out_);
    std::fflush(out_);
  }

  std::unique_ptr<SchedulerLink> link_;
  std::FILE* out_ = stdout;
  TransferKind kind_ = TransferKind::MoveData;
  std::string space_;
  std::string name_;
  std::string volume_name_;  // The argument of the command, if that is not the name of the service.
  std::optional<std::uint32_t> index_;
  std::string secret_;
  services::ServiceStatus service_;  // As it was before the transfer.
  services::VolumeStatus before_;
  std::uint32_t healthy_before_ = UINT32_MAX;  // If it was not settled anyway.
  std::string to_;
  bool replaces_ = false;
  bool live_ = false;
  bool joins_ = false;
  services::ServiceStatus status_{.transfers = true};
  std::string unreachable_;
  Duration wait_;
  planning::Stopwatch watch_;
  ProgressLines lines_;
};

Result<int> move_data(const Flags& flags) {
  auto transfer = FollowedTransfer::find(flags, TransferKind::MoveData, stdout);
  TRY(transfer);
  TRY(transfer->begin({.to = flags.get("to").value_or("")}));
  return transfer->await_end();
}

// Returns why it has failed, or nothing.
std::string download_archive(const HttpClient& agent, int file) {
  ByteCount count;
  const auto take = [&](std::string_view part) -> Result<void> {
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

// A file gets its name when it is complete.
Result<int> export_data(const Flags& flags) {
  std::string path = flags.get("file").value_or("");
  if (path.empty() && isatty(STDOUT_FILENO) != 0)
    return refuse("expected --file, or an output that is no terminal");
  const std::string old_copy = flags.get("copy").value_or("");
  if (flags.has("copy") && old_copy.empty())
    return refuse("--copy: expected the id of an old copy, as in `meseta data list`");
  std::error_code ignored;
  const bool is_file = std::filesystem::is_regular_file(path, ignored);
  if (is_file) path = std::filesystem::canonical(path, ignored);  // A link stays one.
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
    interruption.on_signal([remove_draft, call_off = transfer->call_off(flags)] {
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
    // The reader of a pipe sees the end now, as the instance may wait for it.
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

// All that can be known in advance is checked before the instance is stopped.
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
    TRY(source->store());
    auto contents = source->survey();
    if (!contents) return FollowedTransfer::missed(contents.error().message);
    facts->contents = *std::move(contents);
    if (source->is_pipe()) TRY(transfer->await_export());
  }
  const auto plan = transfer->plan(*facts);
  TRY(plan);
  TRY(transfer->begin({.archive = plan->archive}));
  interruption.on_signal(transfer->call_off(flags));
  for (const std::string& note : plan->notes) complain(without_controls(note));
  const auto agent = transfer->await_agent();
  TRY(agent);
  if (!*agent) return transfer->await_end(transfer->failure());
  ByteCount count;
  const auto answer = (*agent)->upload({.method = "POST", .path = "/data/archive"}, [&] {
    auto part = source->next_part();
    // An end of the body would tell the agent that the archive is whole.
    if (!part) std::_Exit(bad_input(without_controls(part.error().message)));
    count.add(part->size());
    return *std::move(part);
  });
  interruption.on_signal({});
  // Without an answer the scheduler tells whether it has succeeded.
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
                        .help = "Time to wait until the instance runs again.",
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
       .about = "The instance is stopped, and starts there when the copy is verified. If the move "
                "fails, it starts where it was. "
                "The old copy stays until it is deleted.",
       .flags = {{.name = "to",
                  .value = "AGENT",
                  .help = "Hostname or id of the agent. The present one calls a move off.",
                  .standard = "any other one with room"}}});
}

Command data_export_command() {
  return transfer_command<export_data>(
      {.command = "data export",
       .summary = "Write the data of an instance as a tar archive.",
       .about = "The instance is stopped meanwhile.",
       .flags = {{.name = "file",
                  .value = "FILE",
                  .help = "File for the archive.",
                  .standard = "the standard output"},
                 {.name = "live",
                  .help = "Let the instance run on. Files that it changes meanwhile may not fit "
                          "together."},
                 {.name = "copy",
                  .value = "ID",
                  .help = "Export the old copy with this id, as in `meseta data list`. The "
                          "instance runs on."}}});
}

Command data_import_command() {
  return transfer_command<import_data>(
      {.command = "data import",
       .summary = "Replace the data of an instance by a tar archive.",
       .about = "The archive is checked and measured first, and a pipe is kept in TMPDIR for that. "
                "Then the instance is stopped, and the archive fills a new volume on its agent, "
                "which is larger if it must be. The volume before stays as an old copy. In place "
                "of SERVICE you can name a volume of a Compose file, as with --volume.",
       .flags = {
           {.name = "file",
            .value = "FILE",
            .help = "The archive. It can be compressed.",
            .standard = "the standard input"},
           {.name = "volume",
            .value = "NAME",
            .help = "Replace only this volume of a Compose file, or this one of `data.folders`.",
            .standard = "all that the archive is for"},
           {.name = "unpacked-size",
            .value = std::string(kBytes),
            .help = "Space that the files need, such as 20GB. The archive is then sent at once, "
                    "without a check.",
            .standard = "it is measured"}}});
}

}  // namespace meseta::cli
