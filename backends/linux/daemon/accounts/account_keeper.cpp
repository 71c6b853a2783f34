#include "backends/linux/daemon/accounts/account_keeper.hpp"

#include <algorithm>
#include <utility>

#include "backends/linux/accounts/account_entries.hpp"
#include "backends/linux/accounts/ticket.hpp"
#include "backends/linux/io/net/async_request.hpp"
#include "engine/base/try.hpp"
#include "text/utc_time.hpp"

namespace meseta::accounts {

namespace {

constexpr const char* kAccountsCopy = "master/accounts.json";
constexpr const char* kNewerCopy = "master/accounts.newer.json";
constexpr Duration kFollowInterval = seconds(1);
constexpr Duration kCopyTimeout = seconds(10);
constexpr std::size_t kCopyBytesMax = 128U << 20U;

}  // namespace

AccountKeeper::AccountKeeper(Options options)
    : options_(std::move(options)), accounts_(options_.policy.get()) {
  if (options_.folder.has(kAccountsCopy)) {
    auto copy = options_.folder.read(kAccountsCopy).and_then(read_accounts_copy);
    if (copy) {
      saved_revision_ = copy->revision;
      options_.policy.set(accounts_ = std::make_shared<const Accounts>(*std::move(copy)));
    } else {
      options_.log.write(LogLevel::Error, "accounts_not_copied", {{"why", copy.error().message}});
    }
  }
  options_.reactor.after(kFollowInterval, [this] { poll_leader(); });
}

Result<void> AccountKeeper::become_leader(const RegistryEntries& entries, Put put) {
  auto stored = accounts_in(entries);
  TRY(stored);
  stored_ = *std::move(stored);
  put_ = std::move(put);
  if (stored_.revision >= accounts_->revision) return publish(stored_), Result<void>();
  options_.log.write(LogLevel::Warning, "accounts_newer_than_registry",
                     {{"file", options_.folder.file(kAccountsCopy)}});
  change([](Accounts&) { return ErrorOr<void>(); }, [](const ErrorOr<void>&) {});
  return {};
}

void AccountKeeper::change(Edit edit, Done done) {
  if (waiting_.size() == kWaitingMax)
    return done(refuse_as(ErrorKind::Unavailable, "Too many changes are pending; try again later"));
  waiting_.emplace_back(std::move(edit), std::move(done));
  change_next();
}

void AccountKeeper::change_next() {
  while (!writing_ && !waiting_.empty()) {
    const auto [edit, done] = std::move(waiting_.front());
    waiting_.pop_front();
    const auto next = std::make_shared<Accounts>(*accounts_);
    const ErrorOr<void> edited =
        put_ ? edit(*next) : refuse_as(ErrorKind::Unavailable, "This master is not the leader");
    next->revision = std::max(next->revision + 1, utc_now() / 1'000);
    auto changes = edited ? entry_changes(stored_, *next) : std::vector<EntryChange>();
    if (changes.empty()) {
      done(edited);
      continue;
    }
    writing_ = true;
    const auto written = std::make_shared<Result<void>>();
    options_.reactor.run_in_background(
        Reactor::BackgroundQueue::Ordered,
        [written, put = put_, changes = std::move(changes)] { *written = put(changes); },
        [this, written, next, answer = done] {
          writing_ = false;
          if (*written && next->revision > accounts_->revision) publish(stored_ = *next);
          options_.wrote(written->has_value());
          answer(*written ? ErrorOr<void>()
                          : refuse_as(ErrorKind::Unavailable, written->error().message));
          change_next();
        });
  }
}

void AccountKeeper::publish(Accounts accounts) {
  const auto before =
      std::exchange(accounts_, std::make_shared<const Accounts>(std::move(accounts)));
  options_.policy.set(accounts_);
  options_.changed(*before);
  save_copy();
}

// Writes the accounts to the copy in the master's folder, in the background. Changes that arrive
// during a write are saved together by the next write.
void AccountKeeper::save_copy() {
  if (saving_ || saved_revision_ == accounts_->revision) return;
  saving_ = true;
  const auto written = std::make_shared<Result<void>>();
  options_.reactor.run_in_background(
      Reactor::BackgroundQueue::General,
      [written, folder = options_.folder, accounts = accounts_] {
        *written = folder.write(kAccountsCopy, accounts_copy(*accounts));
      },
      [this, written, revision = accounts_->revision] {
        saving_ = false;
        saved_revision_ = revision;
        if (!*written) {
          options_.log.write(LogLevel::Error, "accounts_not_copied",
                             {{"why", written->error().message}});
        }
        save_copy();
      });
}

void AccountKeeper::poll_leader() {
  const auto again = [this] { options_.reactor.after(kFollowInterval, [this] { poll_leader(); }); };
  const std::string leader = put_ ? "" : options_.other_leader();
  if (leader.empty()) return again();
  async_get(
      options_.reactor,
      {.address = leader,
       .target = "/accounts/copy?revision=" + std::to_string(accounts_->revision),
       .caller = {authority_header(options_.authority, unix_now()).value_or(""), options_.tls},
       .body_bytes_max = kCopyBytesMax,
       .timeout = kCopyTimeout},
      [this, again](const ErrorOr<HttpResponse>& answer) {
        again();
        if (!answer || answer->status != 200 || put_) return;
        auto copy = read_accounts_copy(answer->body);
        if (!copy) return;
        // The leader's accounts can be older than ours if the leader missed changes and the
        // registry was restored to a time before those changes. Save our newer accounts for the
        // operator.
        if (copy->revision < accounts_->revision && !entry_changes(*copy, *accounts_).empty()) {
          const auto kept = options_.folder.write(kNewerCopy, accounts_copy(*accounts_));
          options_.log.write(LogLevel::Error, "accounts_went_back",
                             {{"file", kept ? options_.folder.file(kNewerCopy) : ""}});
        }
        publish(*std::move(copy));
      });
}

}  // namespace meseta::accounts
