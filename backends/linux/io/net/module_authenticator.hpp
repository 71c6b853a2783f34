// ModuleAuthenticator asks an authentication module to identify the client that has sent a request.
//
// The module is called in the background for every request. Results are not cached, because only
// the module knows how long they stay valid.
#pragma once

#include <cstddef>
#include <memory>
#include <utility>

#include "backends/linux/io/net/authenticator.hpp"
#include "modules/http_authenticator.hpp"

namespace meseta {

class ModuleAuthenticator {
 public:
  // The maximum number of requests that may wait for the module. Further requests are refused.
  static constexpr std::size_t kWaitingMax = 256;

  // The authenticator must stay alive as long as the reactor runs. If the module is null, no client
  // is identified.
  ModuleAuthenticator(Reactor& reactor, std::shared_ptr<const HttpAuthenticator> authenticator)
      : reactor_(reactor), module_(std::move(authenticator)) {}

  // Authenticates `request`, and calls `identified` exactly once, either immediately or later.
  void identify(const HttpRequest& request, Authenticator::Identified identified);

 private:
  Reactor& reactor_;
  std::shared_ptr<const HttpAuthenticator> module_;
  std::size_t waiting_ = 0;
};

}  // namespace meseta
