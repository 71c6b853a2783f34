// `meseta data move`, `export` and `import`: copy the files of one volume.
#include <fcntl.h>
#include <unistd.h>

#include <cstring>
#include <filesystem>
#include <thread>

#include "backends/linux/accounts/accounts.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/secret.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/linux/cluster/known_agent.hpp"
#include "cli/linux/cluster/master_command.hpp"
#include "cli/linux/services/follow_change.hpp"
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
constexpr std::size_t kArchivePartBytes = 256U << 10U;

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
  [[nodiscard]] static Result<FollowedTransfer> begin(const Flags& flags, TransferKind kind,
                                                      std::FILE* out) {
    FollowedTransfer made;
    made.out_ = out;
    const auto wait = duration_in(flags, "wait", kTransferWait,
                                  {kind == TransferKind::MoveData ? "0s" : "1s", "7d"});
    TRY(wait);
    made.wait_ = *wait;
    services::Change::Subject subject{.name = made.name_ = flags.argument()};
    if (const auto text = flags.get("index")) {
      const auto index = parse_number("--index", *text, 0, services::kInstancesMax - 1);
      TRY(index);
      subject.index = static_cast<std::uint32_t>(*index);
    }
    auto link = chosen_scheduler(flags, {.services = {subject.name}, .changes = true});
    TRY(link);
    made.link_ = *std::move(link);
    if (made.link_->own_masters() == nullptr)
      return refuse(
          "only a namespace copies data; name one with --namespace, or see `meseta handover`");
    const auto view = made.link_->look(Detail::Brief, subject.name);
    TRY(view);
    for (const services::ServiceStatus& service : view->services) {
      made.healthy_before_ = service.settled || service.transfers ? UINT32_MAX : service.healthy;
      made.joins_ = service.transfers;
      for (const services::VolumeStatus& one : service.volumes) {
        if (is_in_place(one) && subject.index.value_or(one.index) == one.index) made.before_ = one;
      }
    }
    if (kind == TransferKind::MoveData) subject.to = made.hostname_in(flags.get("to").value_or(""));
    if (kind != TransferKind::MoveData)
      subject.key = accounts::hash_of(made.secret_ = new_secret());
    subject.live = kind == TransferKind::ExportData && flags.has("live");
    made.replaces_ = kind != TransferKind::ExportData && subject.to != made.before_.hostname;
    const auto answer = made.link_->submit({{.kind = kind, .subjects = {subject}}});
    TRY(answer);
    made.say(*answer);
    made.to_ = subject.to;
    made.exports_ = kind == TransferKind::ExportData;
    made.live_ = subject.live;
    made.joins_ = made.joins_ && answer->find(" already") != std::string::npos;
    return made;
  }

  // The agent, as soon as it waits for the request. Nothing: the transfer has ended before that.
  [[nodiscard]] Result<std::optional<HttpClient>> await_agent() {
    for (;; std::this_thread::sleep_for(kProbePause)) {
      MasterQuery& masters = *link_->own_masters();
      MasterQuery reader = masters.copy();
      const auto page = page_of_agents(reader, before_.hostname);
      for (const KnownAgent& known :
           page ? agents_named(*page, before_.hostname) : std::vector<KnownAgent>()) {
        const auto client = client_of(masters, known);
        TRY(client);
        const auto answer =
            client->ask({.method = "GET", .path = "/data/archive", .query = "probe=true"});
        if (answer && answer->status == 204) return std::optional(*client);
        unreachable_ = answer ? "" : answer.error().message;
      }
      TRY(look(false));
      if (!status_.transfers || watch_.elapsed() >= wait_) return std::optional<HttpClient>();
    }
  }

  // Returns the exit status. `broken`: why the client's part has failed, or empty.
  [[nodiscard]] Result<int> await_end(const std::string& broken = "") {
    if (wait_ == Duration{}) return Met;
    const auto is_over = [&] {
      const bool starts_no_more =
          status_.state == "failing" || status_.state == "paused" || status_.state == "canary";
      return !status_.transfers &&
             (status_.settled || starts_no_more || live_ || status_.healthy >= healthy_before_);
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
    if (exports_) return Met;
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
    const services::Change change{
        .kind = TransferKind::MoveData,
        .subjects = {{.name = name_, .index = before_.index, .to = before_.hostname}}};
    return [&flags, change] {
      const auto link =
          chosen_scheduler(flags, {.services = {change.subjects.front().name}, .changes = true});
      if (link) std::fputs((*link)->submit({change}).value_or("").c_str(), stderr);
    };
  }

  [[nodiscard]] std::string failure() const {
    if (!unreachable_.empty()) return "cannot reach the agent: " + unreachable_;
    if (status_.transfers) return "not begun within --wait";
    return status_.transfer_failure.empty() ? "it has failed; see `meseta ps " + name_ + "`"
                                            : status_.transfer_failure;
  }

 private:
  static int missed(const std::string& why) {
    complain(without_controls(why));
    return Missed;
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
  std::string name_;
  std::string secret_;
  services::VolumeStatus before_;
  std::uint32_t healthy_before_ = UINT32_MAX;  // If it was not settled anyway.
  std::string to_;
  bool replaces_ = false;
  bool exports_ = false;
  bool live_ = false;
  bool joins_ = false;
  services::ServiceStatus status_{.transfers = true};
  std::string unreachable_;
  Duration wait_;
  planning::Stopwatch watch_;
  ProgressLines lines_;
};

Result<int> move_data(const Flags& flags) {
  auto transfer = FollowedTransfer::begin(flags, TransferKind::MoveData, stdout);
  TRY(transfer);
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
    auto transfer = FollowedTransfer::begin(flags, TransferKind::ExportData, stderr);
    TRY(transfer);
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

Result<int> import_data(const Flags& flags) {
  const std::string path = flags.get("file").value_or("");
  if (path.empty() && isatty(STDIN_FILENO) != 0)
    return refuse("expected --file, or an input that is no terminal");
  const Descriptor file(path.empty() ? dup(STDIN_FILENO)
                                     : open(path.c_str(), O_RDONLY | O_CLOEXEC));
  if (file.get() < 0) return refuse(path + ": " + strerror(errno));
  std::string failure;
  const auto next_part = [&] {
    std::string part(kArchivePartBytes, '\0');
    const ssize_t size = read(file.get(), part.data(), part.size());
    if (size < 0) failure = (path.empty() ? "the input" : path) + ": " + strerror(errno);
    part.resize(static_cast<std::size_t>(std::max<ssize_t>(size, 0)));
    return part;
  };
  std::string first = next_part();  // Before the instance is stopped for it.
  if (first.empty()) return refuse(failure.empty() ? "the archive is empty" : failure);
  Interruption interruption;
  auto transfer = FollowedTransfer::begin(flags, TransferKind::ImportData, stdout);
  TRY(transfer);
  interruption.on_signal(transfer->call_off(flags));
  const auto agent = transfer->await_agent();
  TRY(agent);
  if (!*agent) return transfer->await_end(transfer->failure());
  ByteCount count;
  const auto answer = (*agent)->upload({.method = "POST", .path = "/data/archive"}, [&] {
    std::string part = first.empty() ? next_part() : std::exchange(first, {});
    // An end of the body would tell the agent that the archive is whole.
    if (!failure.empty()) std::_Exit(bad_input(without_controls(failure)));
    count.add(part.size());
    return part;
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
                          "together."}}});
}

Command data_import_command() {
  return transfer_command<import_data>(
      {.command = "data import",
       .summary = "Replace the data of an instance by a tar archive.",
       .about = "The instance is stopped meanwhile. The archive fills a new volume on its agent, "
                "and the one before stays as an old copy.",
       .flags = {{.name = "file",
                  .value = "FILE",
                  .help = "The archive. It can be compressed.",
                  .standard = "the standard input"}}});
}

}  // namespace meseta::cli
