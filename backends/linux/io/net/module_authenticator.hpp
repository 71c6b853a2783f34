// ModuleAuthenticator asks a module which client has sent a request.
//
// It does so in the background, for each request: only the module knows how long an answer is true.
#pragma once

#include <cstddef>
#include <memory>
#include <utility>

#include "backends/linux/io/net/authenticator.hpp"
#include "modules/http_authenticator.hpp"

namespace meseta {

class ModuleAuthenticator {
 public:
  // Requests that wait for the module. Further ones are refused.
  static constexpr std::size_t kWaitingMax = 256;

  // It must outlive the run of the reactor. Without a module no client is identified.
  ModuleAuthenticator(Reactor& reactor, std::shared_ptr<const HttpAuthenticator> its)
      : reactor_(reactor), module_(std::move(its)) {}

  // Calls `identified` once, now or later.
  void identify(const HttpRequest& request, Authenticator::Identified identified);

 private:
  Reactor& reactor_;
  std::shared_ptr<const HttpAuthenticator> module_;
  std::size_t waiting_ = 0;
};

}  // namespace meseta
