// DaemonServices are what the master and the agents of a daemon share.
#pragma once

#include "backends/linux/io/reactor/reactor.hpp"
#include "backends/linux/io/store/batching_store.hpp"
#include "backends/linux/log/event_log.hpp"
#include "backends/linux/transport/session_router.hpp"

namespace meseta {

class Messenger;

struct DaemonServices {
  Reactor& reactor;
  SessionRouter& router;
  BatchingStore& store;
  EventLog& log;
  Messenger* messenger = nullptr;  // Null: the v0 protocol is off.
};

}  // namespace meseta
