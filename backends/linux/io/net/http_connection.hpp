// An HTTP connection reads requests from a socket and writes their answers, one after the other.
//
// This header does not include Boost.Beast, which compiles slowly.
#pragma once

#include <memory>

#include "backends/linux/io/net/http_server.hpp"

namespace meseta {

class Socket;
struct SharedLimits;

// What the connections of a server have in common.
struct HttpService {
  HttpServer::Handler handler;
  HttpServer::Admit admit;  // May be empty.
  HttpServer::Limits limits;
  std::shared_ptr<SharedLimits> shared;
};

// Serves the connection until it is closed. The other arguments must outlive it.
void serve_http(Reactor& reactor, std::shared_ptr<Socket> socket, const HttpService& service);

}  // namespace meseta
