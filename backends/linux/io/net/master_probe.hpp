// A probe is a request that asks a master whether it is the leader. It changes nothing and needs no
// permission, so it can be sent to several masters at once. Sending a probe never blocks.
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

// How long the likely leader has to answer before the other masters are also probed.
inline constexpr Duration kLeaderHeadStart = milliseconds(250);

struct MasterProbe {
  std::string address;
  Caller caller;
  // Query parameters with which an agent identifies itself. Empty for other clients.
  std::string query;
  // The time limit from the moment the connection is established until the answer arrives.
  Duration timeout;
  bool keeps_connection = false;
  // The connection from an earlier ProbeAnswer, to be reused. If null, a new connection is made.
  std::shared_ptr<ClientConnection> connection = {};
};

struct ProbeAnswer {
  unsigned status = 0;  // The HTTP status of the answer, or 0 if there was no answer.
  // The HOST:PORT of the leader, if the master is a standby that knows it. Otherwise empty.
  std::string redirect;
  std::string why;  // The network error, or the first line of the answer.
  // The connection, if MasterProbe::keeps_connection was set and it is still open. Otherwise null.
  std::shared_ptr<ClientConnection> connection = {};

  // Returns true if the master is the leader. Status 400 also counts, because a leader of an
  // earlier release does not know probes and refuses them as malformed.
  [[nodiscard]] bool leads() const { return status == 204 || status == 400; }
};

// Sends the probe, and later calls `done` exactly once with the answer.
void probe_master(boost::asio::io_context& io, const MasterProbe& probe,
                  std::function<void(const ProbeAnswer&)> done);

}  // namespace meseta
