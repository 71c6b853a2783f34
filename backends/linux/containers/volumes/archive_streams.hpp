// These functions copy the folder of a volume to or from an HTTP connection, as a tar archive.
//
//     folder --> meseta-archive --> send_archive ~~~> fetch_archive   --> meseta-archive --> folder
//                                        client  ~~~> receive_archive -->
//
// The functions never block the reactor. Each copy holds only one part of the archive at a time, so
// the slowest step determines the speed. Call them in the reactor's thread, because meseta-archive
// is killed when the thread that started it ends.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "backends/linux/io/net/caller.hpp"
#include "backends/linux/io/net/http_exchange.hpp"
#include "backends/linux/io/reactor/reactor.hpp"
#include "engine/base/time.hpp"
#include "services/data_transfer.hpp"

namespace meseta {

struct ArchiveOptions {
  enum class Use : std::uint8_t {
    Move,
    Client,      // An export or an import by a client.
    LiveClient,  // An export while a task may be changing the folder.
  };

  std::string program;  // The path of meseta-archive.
  // The folder to pack or to unpack into, which must exist. Unpacking empties it first, and leaves
  // partial data after a failure.
  std::string folder;
  Use use = Use::Client;
  std::uint64_t bytes_max = 0;  // The most disk space that an import may take. 0 means no limit.
  bool has_folders = false;
  // The longest time that the copy waits for the peer to send or accept data.
  Duration idle_timeout = minutes(1);
  services::ImportedPart part = {};
  // The path of the old volume, whose folders other than `part.folder` are copied into the new
  // volume. If empty, no folders are copied.
  std::string replaced_folder = {};
};

// An ArchiveCopy is a handle to a running copy. Destroying it stops the copy and its process, and
// answers the request if that has not happened yet. The callback `done` is not called after that.
// The reactor must outlive the handle.
class ArchiveCopy {
 public:
  ArchiveCopy() = default;
  ArchiveCopy(const ArchiveCopy&) = delete;
  ArchiveCopy& operator=(const ArchiveCopy&) = delete;
  virtual ~ArchiveCopy() = default;

  // Returns the number of bytes of the archive that have been transferred so far.
  [[nodiscard]] virtual std::uint64_t bytes() const = 0;
};

struct ArchiveFailure {
  std::string why;
  // True if the network or the peer caused the failure, so that a retry may succeed.
  bool is_network_error = false;
};

// The callback for the end of a copy, which gets the failure or nothing on success. It is called
// once, asynchronously in the reactor's thread, after the process has exited. It may destroy the
// ArchiveCopy.
using ArchiveDone = std::function<void(std::optional<ArchiveFailure>)>;

// Answers the request with an archive of the folder. A failure before the first bytes gives status
// 500 with the reason. A later failure cuts off the response before its last chunk. Success means
// that everything was sent, not that it has arrived.
[[nodiscard]] std::unique_ptr<ArchiveCopy> send_archive(Reactor& reactor, ArchiveOptions options,
                                                        std::shared_ptr<HttpExchange> exchange,
                                                        ArchiveDone done);

// Unpacks the body of a request that was admitted as `streamed`. Answers the request with status
// 200, or with status 400 and the reason for the failure.
[[nodiscard]] std::unique_ptr<ArchiveCopy> receive_archive(Reactor& reactor, ArchiveOptions options,
                                                           std::shared_ptr<HttpExchange> exchange,
                                                           ArchiveDone done);

// Downloads `target` from `address` with a GET, and unpacks it. Any status other than 200 counts as
// a network failure, with the response body as the reason, and leaves the folder unchanged.
[[nodiscard]] std::unique_ptr<ArchiveCopy> fetch_archive(Reactor& reactor, ArchiveOptions options,
                                                         const std::string& address,
                                                         const std::string& target,
                                                         const Caller& caller, ArchiveDone done);

}  // namespace meseta
