// Caller holds the settings with which a process authenticates as a client and verifies the servers
// that it calls.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "backends/linux/io/net/tls.hpp"

namespace meseta {

struct Caller {
  // The value of the Authorization header. Empty if the client does not authenticate.
  std::string authorization;
  std::shared_ptr<const Tls> tls;  // The TLS settings. Null for plain connections.
  // If set, it provides the Authorization header from a credential file, and `authorization` is
  // ignored.
  std::shared_ptr<Reloadable<std::string>> credential_file;
  // If set, it provides the Authorization header from a ticket, a short-lived credential that must
  // be renewed. It overrides `authorization` and `credential_file`. The function may block, and
  // must be thread-safe.
  std::function<std::string()> ticket = {};

  [[nodiscard]] std::string header() const {
    if (ticket) return ticket();
    return credential_file ? *credential_file->get() : authorization;
  }
};

}  // namespace meseta
