// A probe is a request that asks a master whether it leads. It changes nothing and needs no right,
// so it can go to several masters at once. It never blocks.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "backends/linux/io/net/caller.hpp"
#include "engine/base/time.hpp"

namespace boost::asio {
class io_context;
}

namespace meseta {

class ClientConnection;

// The time that the likely leader has to answer, before the others are asked.
inline constexpr Duration kLeaderHeadStart = milliseconds(250);

struct MasterProbe {
  std::string address;
  Caller caller;
  std::string query;  // By which an agent names itself. Empty for others.
  Duration timeout;   // From the connection to the answer.
  bool keeps_connection = false;
  std::shared_ptr<ClientConnection> connection = {};  // Of an earlier answer. Null: a new one.
};

struct ProbeAnswer {
  unsigned status = 0;   // 0: there is no answer.
  std::string redirect;  // The HOST:PORT of the leader, if a standby knows it.
  std::string why;       // The error of the network, or the first line of the answer.
  std::shared_ptr<ClientConnection> connection = {};  // If it was to be kept, and is still open.

  // A leader of an earlier release knows no probes, and refuses them as malformed.
  [[nodiscard]] bool leads() const { return status == 204 || status == 400; }
};

// Calls `done` once, later.
void probe_master(boost::asio::io_context& io, const MasterProbe& probe,
                  std::function<void(const ProbeAnswer&)> done);

}  // namespace meseta
