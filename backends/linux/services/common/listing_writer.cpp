#include "backends/linux/services/common/listing_writer.hpp"

#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>

#include "backends/linux/io/os/durable_file.hpp"
#include "backends/linux/io/os/spawn.hpp"
#include "backends/linux/services/common/listing_text.hpp"
#include "engine/base/try.hpp"
#include "services/network/address_book.hpp"

namespace meseta {

namespace {

constexpr Duration kReloadTimeout = seconds(30);
constexpr Duration kReloadRetry = seconds(1);

Result<int> start_reload(const services::Listing& listing) {
  Spawn spawn;
  spawn.use_default_signals();
  posix_spawn_file_actions_addchdir_np(spawn.actions(), listing.folder.c_str());
  posix_spawn_file_actions_addclosefrom_np(spawn.actions(), STDERR_FILENO + 1);
  std::vector<std::string> variables;
  for (char** variable = environ; *variable != nullptr; ++variable)
    variables.emplace_back(*variable);
  return spawn.run({"/bin/sh", "-c", listing.reload}, std::move(variables));
}

Result<void> reload_result(int pid) {
  int status = 0;
  waitpid(pid, &status, 0);
  if (status == 0) return {};
  if (!WIFEXITED(status)) return refuse("the reload command was killed, or took more than 30s");
  return refuse("the reload command exited with status " + std::to_string(WEXITSTATUS(status)));
}

}  // namespace

std::function<void()> ListingWriter::guarded(std::function<void()> work) const {
  return [alive = std::weak_ptr(alive_), work = std::move(work)] {
    if (!alive.expired()) work();
  };
}

void ListingWriter::update(const services::State& state) {
  services::Addresses addresses;
  for (const services::Service& service : state.services) {
    if (!state.listings.empty()) addresses[service.name] = services::listed_addresses(service);
  }
  update(state.listings, addresses);
}

void ListingWriter::update(const std::vector<services::Listing>& listings,
                           const services::Addresses& addresses) {
  wanted_.clear();
  template_error_.clear();
  for (services::Listing listing : listings) {
    auto text = filled_text(listing.file.text, addresses);
    if (!text) {
      template_error_ = listing.file.name + ": " + text.error().message;
      continue;
    }
    listing.file.text = *std::move(text);
    wanted_.emplace(listing.file.name, listing);
  }
  const auto is_unwanted = [&](const auto& entry) { return !wanted_.contains(entry.first); };
  std::erase_if(current_, is_unwanted);
  std::erase_if(failures_, is_unwanted);
  write_next();
}

services::Publication ListingWriter::publication() const {
  if (!template_error_.empty()) return services::Publication::Failed;
  if (wanted_ == current_) return services::Publication::Current;
  return failures_.empty() ? services::Publication::Pending : services::Publication::Failed;
}

// Starts to write and reload the next file that is out of date. Files are taken round-robin, so
// that a file that always fails does not block the others.
void ListingWriter::write_next() {
  problem_ = failures_.empty() ? template_error_
                               : failures_.begin()->first + ": " + failures_.begin()->second;
  auto next = wanted_.upper_bound(last_tried_);
  for (std::size_t left = wanted_.size(); left > 0 && !busy_; --left, ++next) {
    if (next == wanted_.end()) next = wanted_.begin();
    const auto current = current_.find(next->first);
    if (current != current_.end() && current->second == next->second) continue;
    busy_ = true;
    last_tried_ = next->first;
    current_.erase(next->first);
    if (const auto begun = begin(next->second); !begun) {
      reactor_.after({}, guarded([this, listing = next->second, begun] { end(listing, begun); }));
    }
  }
}

Result<void> ListingWriter::begin(const services::Listing& listing) {
  TRY(write_durably(listing.file.name, listing.file.text));
  // Make the file readable for everyone, because a proxy that reads it may run as another user.
  chmod(listing.file.name.c_str(), 0644);
  const auto pid = start_reload(listing);
  TRY(pid);
  const auto running = std::make_shared<bool>(true);
  reactor_.after(kReloadTimeout, [running, pid = *pid] {
    if (*running) kill(-pid, SIGKILL);
  });
  reactor_.when_exited(*pid, [this, alive = std::weak_ptr(alive_), running, listing, pid = *pid] {
    *running = false;
    const auto result = reload_result(pid);
    if (!alive.expired()) end(listing, result);
  });
  return {};
}

void ListingWriter::end(const services::Listing& listing, const Result<void>& result) {
  if (result) {
    current_[listing.file.name] = listing;
    failures_.erase(listing.file.name);
  } else {
    failures_[listing.file.name] = result.error().message;
  }
  changed_();
  reactor_.after(result ? Duration{} : kReloadRetry, guarded([this] {
                   busy_ = false;
                   write_next();
                 }));
}

}  // namespace meseta
