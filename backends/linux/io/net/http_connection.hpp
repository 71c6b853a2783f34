// An HTTP connection reads requests from a socket and writes their responses, one request at a
// time.
//
// This header does not include Boost.Beast, which compiles slowly.
#pragma once

#include <memory>

#include "backends/linux/io/net/http_server.hpp"

namespace meseta {

class Socket;
struct SharedLimits;

// The handlers and limits that all connections of a server share.
struct HttpService {
  HttpServer::Handler handler;
  // Decides whether a request is admitted. If empty, all requests are admitted.
  HttpServer::Admit admit;
  HttpServer::Limits limits;
  std::shared_ptr<SharedLimits> shared;
};

// Serves HTTP requests on `socket` until it is closed. `reactor` and `service` must outlive the
// connection.
void serve_http(Reactor& reactor, std::shared_ptr<Socket> socket, const HttpService& service);

}  // namespace meseta
