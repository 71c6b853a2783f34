// Caller is how a process authenticates as a client, and how it verifies the servers it calls.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "backends/linux/io/net/tls.hpp"

namespace meseta {

struct Caller {
  std::string authorization;       // The Authorization header; empty: not authenticated.
  std::shared_ptr<const Tls> tls;  // Null: plain connections.
  // Takes the place of `authorization` if the credential is in a file.
  std::shared_ptr<Reloadable<std::string>> credential_file;
  // The same for a ticket, which must be renewed. It can block, and is thread-safe.
  std::function<std::string()> ticket = {};

  [[nodiscard]] std::string header() const {
    if (ticket) return ticket();
    return credential_file ? *credential_file->get() : authorization;
  }
};

}  // namespace meseta
