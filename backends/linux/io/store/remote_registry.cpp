#include "backends/linux/io/store/remote_registry.hpp"

#include <zlib.h>

#include <algorithm>
#include <chrono>
#include <thread>
#include <utility>

#include "backends/linux/io/os/secret.hpp"
#include "backends/linux/io/store/registry_bytes.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

constexpr auto kStoreCallPause = std::chrono::milliseconds(50);
constexpr int kRegistryReadsMax = 5;
// The fixed cost of a part, expressed in bytes: loading one more part takes about as long as
// loading this many more bytes.
constexpr std::size_t kPartCostBytes = 4U << 10U;

// Returns the name of a part. The number is padded with zeros, so that the names sort in numerical
// order.
std::string part_name(std::uint64_t number) {
  constexpr std::size_t kDigits = 20;
  const std::string digits = std::to_string(number);
  return std::string(kDigits - digits.size(), '0') + digits;
}

std::uint32_t continued_checksum(std::uint32_t checksum, std::string_view bytes) {
  return static_cast<std::uint32_t>(
      crc32_z(checksum, reinterpret_cast<const Bytef*>(bytes.data()), bytes.size()));
}

}  // namespace

RemoteRegistry::RemoteRegistry(std::shared_ptr<Coordinator> store, Options options)
    : store_(std::move(store)), options_(std::move(options)), writer_(new_secret()) {}

template <class Call>
auto RemoteRegistry::with_retries(const Call& call) const -> decltype(call()) {
  const auto end =
      std::chrono::steady_clock::now() + std::chrono::nanoseconds(options_.retry_timeout.ns);
  while (!abandoned_) {
    auto result = call();
    if (result || std::chrono::steady_clock::now() >= end) return result;
    std::this_thread::sleep_for(kStoreCallPause);
  }
  return refuse("this master is no longer the leader");
}

Result<void> RemoteRegistry::read_head() {
  const auto stored = with_retries([&] { return store_->head(); });
  TRY(stored);
  version_ = stored->version;
  head_ = {};
  if (!version_) return {};
  auto head = parse_registry_head(stored->text);
  TRY(head);
  head_ = *std::move(head);
  return {};
}

Result<RegistryContent> RemoteRegistry::load() {
  std::vector<std::string> names;
  for (std::uint64_t n = head_.first; n < head_.end; ++n) names.push_back(part_name(n));
  const auto parts = with_retries([&] { return store_->read(names); });
  TRY(parts);
  if (!*parts || continued_checksum(0, **parts) != head_.checksum) {
    return refuse(std::string("a part of the registry is ") + (*parts ? "damaged" : "missing") +
                  "; see `meseta registry restore`");
  }
  bytes_ = (*parts)->size();
  RegistryContent content{
      .identity = head_.identity, .encoding = head_.encoding, .moved_to = head_.moved_to};
  TRY(read_registry_bytes(**parts, content));
  return content;
}

// The leader may compact the registry during the read, and remove the parts that are being read. In
// that case the read is retried with the new head.
Result<RegistryContent> RemoteRegistry::read() {
  RemoteRegistry reader(store_, options_);
  TRY(reader.read_head());
  for (int reads = 1;; ++reads) {
    auto content = reader.load();
    if (content || reads == kRegistryReadsMax) return content;
    const std::uint64_t first = reader.head_.first;
    TRY(reader.read_head());
    if (reader.head_.first == first) return content;
  }
}

Result<void> RemoteRegistry::commit(RegistryHead next, Coordinator::Change change) {
  using Commit = Coordinator::Outcome;
  TRY(writable_);
  next.writer = writer_;
  next.commits = ++commits_;
  change.head = {to_string(next), version_};
  change.election_entry = options_.election_entry;
  bool may_be_applied = false;
  const auto known = with_retries([&]() -> Result<Commit> {
    Commit outcome = store_->commit(change);
    if (outcome.kind == Commit::Kind::Unknown) {
      may_be_applied = true;
      return refuse(outcome.why);
    }
    if (outcome.kind == Commit::Kind::Done || !may_be_applied) return outcome;
    const auto stored = store_->head();
    TRY(stored);
    if (!stored->version || stored->text != change.head.text) return outcome;
    return Commit{.kind = Commit::Kind::Done, .version = *stored->version};
  });
  if (!known) return writable_ = refuse(known.error().message);
  if (known->kind == Commit::Kind::Refused) return writable_ = refuse(known->why);
  if (known->kind == Commit::Kind::Conflict) {
    return writable_ = refuse("the session has ended, or another process has claimed the registry");
  }
  head_ = std::move(next);
  version_ = known->version;
  return {};
}

Result<void> RemoteRegistry::write(std::string_view bytes, RegistryHead next) {
  next.checksum = continued_checksum(next.checksum, bytes);
  do {
    const std::string_view part = bytes.substr(0, Coordinator::kPartBytesMax);
    bytes.remove_prefix(part.size());
    Coordinator::Change change{.created = {{part_name(next.end++), std::string(part)}}};
    TRY(commit(bytes.empty() ? next : head_, std::move(change)));
  } while (!bytes.empty());
  return {};
}

Result<void> RemoteRegistry::remove_other_parts() {
  auto names = with_retries([&] { return store_->part_names(); });
  TRY(names);
  std::erase_if(*names, [first = part_name(head_.first), end = part_name(head_.end)](
                            const std::string& name) { return first <= name && name < end; });
  for (std::span rest(*names); !rest.empty();) {
    const auto some = rest.first(std::min(rest.size(), Coordinator::kRemovalsMax));
    TRY(commit(head_, {.removed = {some.begin(), some.end()}}));
    rest = rest.subspan(some.size());
  }
  return {};
}

Result<void> RemoteRegistry::rewrite(const RegistryContent& content) {
  const std::string bytes = registry_bytes(content);
  TRY(write(bytes, {.encoding = content.encoding,
                    .identity = {content.identity.id, head_.identity.epoch},
                    .first = head_.end,
                    .end = head_.end}));
  bytes_ = bytes.size();
  compacted_cost_ = load_cost();
  return remove_other_parts();
}

std::size_t RemoteRegistry::load_cost() const {
  return bytes_ + (head_.end - head_.first) * kPartCostBytes;
}

// The content is loaded after the claim is committed. So a late write of the previous leader is
// either included in the content or fails.
Result<RegistryContent> RemoteRegistry::claim(const Claimant& claimant) {
  TRY(read_head());
  if (!head_.moved_to.empty()) return refuse(moved_registry_text(head_.moved_to));
  lost_ = !version_ && claimant.known.id.valid();
  const auto identity = next_identity(head_.identity, head_.first == head_.end, claimant, path());
  TRY(identity);
  RegistryHead next = head_;
  next.identity = *identity;
  writable_ = {};
  TRY(commit(next));
  auto content = load();
  TRY(content);
  TRY(remove_other_parts());
  content->records = compacted_registry(content->records, options_.limits);
  compacted_cost_ = registry_bytes(*content).size();
  if (options_.convert && std::exchange(content->encoding, kEncoding) != kEncoding) {
    TRY(rewrite(*content));
  }
  encoding_ = content->encoding;
  return content;
}

Result<void> RemoteRegistry::replace(const RegistryContent& content) {
  if (auto known = read_head(); !known && !version_) return known;
  RegistryHead next = head_;
  // Store an invalid checksum, so that no master mistakes the store for an empty registry if this
  // process exits before it has finished.
  if (!next.identity.id.valid()) next.checksum = 1;
  next.identity.epoch = {std::max(next.identity.epoch, content.identity.epoch).value + 1};
  writable_ = {};
  TRY(commit(next));
  TRY(remove_other_parts());
  return rewrite(content);
}

Result<void> RemoteRegistry::mark_moved(const std::string& to, Epoch epoch) {
  TRY(read_head());
  if (head_.identity.epoch != epoch) return refuse("another process has claimed the registry");
  RegistryHead next = head_;
  next.moved_to = to;
  writable_ = {};
  return commit(next);
}

// Appends `bytes`, and compacts the registry if it has grown enough. Once the bytes are stored, the
// call succeeds even if the compaction fails.
Result<void> RemoteRegistry::add(const std::string& bytes) {
  const std::lock_guard lock(mutex_);
  TRY(write(bytes, head_));
  bytes_ += bytes.size();
  if (load_cost() < 2 * compacted_cost_ + options_.growth_bytes_min) return {};
  auto content = load();
  if (!content) {
    writable_ = refuse(content.error().message);
    return {};
  }
  content->records = compacted_registry(content->records, options_.limits);
  static_cast<void>(rewrite(*content));
  return {};
}

// The epoch is not checked, because each commit compares the version of the head, which is a
// stricter check.
Result<void> RemoteRegistry::append(std::span<const std::string> records, Epoch /*epoch*/) {
  return add(registry_bytes(records));
}

Result<void> RemoteRegistry::put(std::span<const EntryChange> changes) {
  return add(registry_bytes(changes));
}

}  // namespace meseta
