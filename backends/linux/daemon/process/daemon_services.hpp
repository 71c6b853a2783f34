// DaemonServices refers to the components that the master and the agents of a daemon share.
#pragma once

#include "backends/linux/daemon/log/event_log.hpp"
#include "backends/linux/daemon/transport/session_router.hpp"
#include "backends/linux/daemon/transport/side_messages.hpp"
#include "backends/linux/io/reactor/reactor.hpp"
#include "backends/linux/io/store/batching_store.hpp"

namespace meseta {

class Messenger;

struct DaemonServices {
  Reactor& reactor;
  SessionRouter& router;
  BatchingStore& store;
  EventLog& log;
  Messenger* messenger = nullptr;  // Null if the v0 protocol is off.
  SideMessages& side;
};

}  // namespace meseta
