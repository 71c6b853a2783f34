// An async request is one request of a daemon to a server, which never blocks the reactor.
//
// It follows no redirect, and uses a connection of its own.
#pragma once

#include <cstddef>
#include <functional>
#include <string>

#include "backends/linux/io/net/caller.hpp"
#include "backends/linux/io/net/http_message.hpp"
#include "backends/linux/io/reactor/reactor.hpp"
#include "engine/base/error.hpp"
#include "engine/base/time.hpp"

namespace meseta {

struct AsyncGet {
  std::string address;  // HOST:PORT or unix://PATH.
  std::string target;   // The path and the query.
  Caller caller;
  std::size_t body_bytes_max = 0;  // Of the answer.
  Duration timeout;                // From the connection to the end of the answer.
};

// Calls `done` once, later, with the status and the body. Errors are those of the network and of
// the limits. Their kinds are ConnectionRefused, TimedOut and Other.
void async_get(Reactor& reactor, const AsyncGet& request,
               std::function<void(ErrorOr<HttpResponse>)> done);
void async_post(Reactor& reactor, const AsyncGet& request, HttpHeaders headers, std::string body,
                std::function<void(ErrorOr<HttpResponse>)> done);

}  // namespace meseta
