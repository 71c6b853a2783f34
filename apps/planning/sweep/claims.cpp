#include "planning/sweep/claims.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstring>
#include <fstream>
#include <utility>

namespace meseta::planning {

Claims::Claims(std::string folder, Duration silence_max)
    : folder_(std::move(folder)), silence_max_(silence_max) {
  std::ifstream("/proc/sys/kernel/random/boot_id") >> boot_id_;
}

Claims::~Claims() {
  while (!owned_.empty()) release(std::string(owned_.begin()->first));
}

std::string Claims::path(const std::string& name, unsigned number) const {
  return folder_ + "/" + name + ".claim" + std::to_string(number);
}

Result<bool> Claims::take(const std::string& name) {
  if (owned_.contains(name)) return false;
  for (unsigned number = 0;; ++number) {
    const std::string file = path(name, number);
    const int descriptor = ::open(file.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0666);
    if (descriptor >= 0) {
      // Lock the file before writing to it. Otherwise another process could see a signed but
      // unlocked claim, and conclude that its owner is dead.
      (void)::flock(descriptor, LOCK_EX);
      write_heartbeat(owned_[name] = {descriptor, number});
      return true;
    }
    if (errno != EEXIST) return refuse("cannot write " + file + ": " + std::strerror(errno));
    if (!owner_is_dead(file)) return false;
  }
}

bool Claims::owner_is_dead(const std::string& file) {
  const int descriptor = ::open(file.c_str(), O_RDONLY | O_CLOEXEC);
  // The owner has just finished the piece and removed its claim.
  if (descriptor < 0 && errno == ENOENT) return false;
  std::array<char, 128> buffer{};
  const ssize_t size = descriptor < 0 ? 0 : ::read(descriptor, buffer.data(), buffer.size());
  const std::string text(buffer.data(), size < 0 ? 0 : static_cast<std::size_t>(size));
  // The lock is tested only if the owner ran on this computer, because some file systems do not
  // show locks from other computers.
  const bool ended = !boot_id_.empty() && text.starts_with(boot_id_) &&
                     ::flock(descriptor, LOCK_SH | LOCK_NB) == 0;
  if (descriptor >= 0) ::close(descriptor);
  const Duration now = clock_.elapsed();
  SeenClaim& seen = seen_.try_emplace(file, SeenClaim{text, now}).first->second;
  if (seen.text != text) seen = {text, now};
  return ended || now - seen.since >= silence_max_;
}

// Writes this process's identity and heartbeat count to the claim file. A write error is ignored:
// another process then takes over the piece, which only costs time.
void Claims::write_heartbeat(const OwnedClaim& claim) const {
  const std::string text =
      boot_id_ + " " + std::to_string(::getpid()) + " " + std::to_string(beats_) + "\n";
  [[maybe_unused]] const ssize_t written = ::pwrite(claim.descriptor, text.data(), text.size(), 0);
}

void Claims::beat() {
  if (clock_.elapsed() < next_beat_) return;
  next_beat_ = clock_.elapsed() + kBeat;
  ++beats_;
  for (const auto& [name, claim] : owned_) {
    write_heartbeat(claim);
    // Closing a duplicate of the descriptor makes a network file system send the written data to
    // the server.
    ::close(::dup(claim.descriptor));
  }
}

void Claims::release(const std::string& name) {
  const auto claim = owned_.find(name);
  if (claim == owned_.end()) return;
  for (unsigned number = claim->second.number + 1; number-- > 0;)
    ::unlink(path(name, number).c_str());
  ::close(claim->second.descriptor);
  owned_.erase(claim);
}

}  // namespace meseta::planning
