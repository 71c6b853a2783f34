// These functions let a daemon send one HTTP request to a server without blocking the reactor.
//
// Each request uses its own connection, and redirects are not followed.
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
  std::string address;  // The server's address, as HOST:PORT or unix://PATH.
  std::string target;   // The path of the request, with its query.
  Caller caller;
  std::size_t body_bytes_max = 0;  // The maximum size of the response body.
  // The time limit from the moment the connection is established until the end of the response.
  Duration timeout;
};

// Sends a GET request, and later calls `done` once with the status and the body of the response.
// Only network failures and exceeded limits are errors. Their kind is ConnectionRefused, TimedOut
// or Other.
void async_get(Reactor& reactor, const AsyncGet& request,
               std::function<void(ErrorOr<HttpResponse>)> done);
void async_post(Reactor& reactor, const AsyncGet& request, HttpHeaders headers, std::string body,
                std::function<void(ErrorOr<HttpResponse>)> done);

}  // namespace meseta
