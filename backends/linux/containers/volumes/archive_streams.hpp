// Archive streams copy the folder of a volume from or to an HTTP connection.
//
//     folder --> meseta-archive --> send_archive ~~~> fetch_archive   --> meseta-archive --> folder
//                                        client  ~~~> receive_archive -->
//
// None blocks the reactor, and each holds one part at a time, so the slowest step sets the pace.
// Call them in the reactor's thread: the process ends with the thread that has started it.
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

struct ArchiveTerms {
  enum class Use : std::uint8_t {
    Move,
    Client,      // An export or an import.
    LiveClient,  // An export while a task may change the folder.
  };

  std::string program;  // Path of meseta-archive.
  std::string folder;   // It must exist. Unpacking empties it, and a failure leaves a part.
  Use use = Use::Client;
  std::uint64_t bytes_max = 0;  // Of an import, on the disk. 0: no limit.
  bool has_folders = false;
  Duration silence_max = minutes(1);  // Of the peer, while the copy waits for it.
  services::ImportedPart part = {};
  // The folder of the volume that has the folders other than `part.folder`. Empty: none are kept.
  std::string replaced_folder = {};
};

// Destroying it stops the copy and its process, and answers a request that has no answer yet.
// `done` is not called after that. The reactor must outlive it.
class ArchiveCopy {
 public:
  ArchiveCopy() = default;
  ArchiveCopy(const ArchiveCopy&) = delete;
  ArchiveCopy& operator=(const ArchiveCopy&) = delete;
  virtual ~ArchiveCopy() = default;

  [[nodiscard]] virtual std::uint64_t bytes() const = 0;  // Of the archive, so far.
};

struct ArchiveFailure {
  std::string why;
  bool of_network = false;  // A repetition may succeed.
};

// Called once, later, in the reactor's thread, when the process has ended. It may destroy the copy.
using ArchiveDone = std::function<void(std::optional<ArchiveFailure>)>;

// Answers the request with the archive. A failure is a 500 with its reason, or, after the first
// bytes, an answer without its last chunk. Success says that all was sent, not that it has arrived.
[[nodiscard]] std::unique_ptr<ArchiveCopy> send_archive(Reactor& reactor, ArchiveTerms terms,
                                                        std::shared_ptr<HttpExchange> exchange,
                                                        ArchiveDone done);

// Unpacks the body of a request that was admitted as `streamed`, and answers it: 200, or 400 with
// the reason.
[[nodiscard]] std::unique_ptr<ArchiveCopy> receive_archive(Reactor& reactor, ArchiveTerms terms,
                                                           std::shared_ptr<HttpExchange> exchange,
                                                           ArchiveDone done);

// GETs `target` at `address`, and unpacks it. Any status but 200 is a failure of the network, with
// the body as its reason, and leaves the folder as it is.
[[nodiscard]] std::unique_ptr<ArchiveCopy> fetch_archive(Reactor& reactor, ArchiveTerms terms,
                                                         const std::string& address,
                                                         const std::string& target,
                                                         const Caller& caller, ArchiveDone done);

}  // namespace meseta
