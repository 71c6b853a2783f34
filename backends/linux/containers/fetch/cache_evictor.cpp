#include "backends/linux/containers/fetch/cache_evictor.hpp"

#include <fcntl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>

#include "backends/linux/containers/fetch/check_room.hpp"

namespace meseta {

namespace {

CacheEvictor* current_maker = nullptr;

// The main loop of the child process, which frees disk space for each byte count that arrives on
// `line`. It exits when nothing is left to remove, or when the fetcher exits.
[[noreturn]] void serve_space_requests(const DownloadCaches& kept, int sandbox, int line) {
  std::size_t bytes = 0;
  bool found = true;
  const auto enough = [&] { return found = check_free_space(sandbox, bytes).has_value(); };
  while (found && recv(line, &bytes, sizeof bytes, 0) > 0) {
    make_room(kept, sandbox, enough);
    send(line, &bytes, sizeof bytes, MSG_NOSIGNAL);
  }
  _exit(0);
}

}  // namespace

CacheEvictor::CacheEvictor(const DownloadCaches& kept)
    : sandbox_(open(".", O_RDONLY | O_DIRECTORY | O_CLOEXEC)) {
  if (kept.layers.empty() && kept.fetched.empty()) return;
  std::array<int, 2> ends{};
  if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, ends.data()) != 0) return;
  socket_ = Descriptor(ends[0]);
  const Descriptor other(ends[1]);
  child_ = fork();
  if (child_ == 0) {
    socket_ = Descriptor();
    serve_space_requests(kept, sandbox_.get(), other.get());
  }
  current_maker = this;
}

CacheEvictor::~CacheEvictor() {
  current_maker = nullptr;
  socket_ = Descriptor();
  if (child_ > 0) waitpid(child_, nullptr, 0);
}

void CacheEvictor::make_room(std::size_t bytes) {
  if (current_maker == nullptr) return;
  CacheEvictor& self = *current_maker;
  self.unchecked_ -= static_cast<std::int64_t>(bytes);
  if (self.unchecked_ >= 0) return;
  const auto free_bytes = check_free_space(self.sandbox_.get(), bytes);
  self.unchecked_ = free_bytes.value_or(0);
  if (free_bytes || send(self.socket_.get(), &bytes, sizeof bytes, MSG_NOSIGNAL) < 0) return;
  recv(self.socket_.get(), &bytes, sizeof bytes, 0);
}

}  // namespace meseta
