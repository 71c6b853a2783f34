// A MasterStream is an ApiStream for a scheduler that runs in a reactor.
//
// If the master does not accept a call, the subscription ends, because later calls must not
// overtake that call. Events and the end of the subscription are reported on the reactor's thread.
// Nothing is reported after the destructor has run, and the destructor does not wait for the
// network.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "backends/linux/io/client/api_stream.hpp"
#include "backends/linux/io/client/master_link.hpp"
#include "backends/linux/io/reactor/reactor.hpp"

namespace meseta {

class MasterStream final : public MasterLink {
 public:
  using Opened = ApiStream::Opened;
  struct Callbacks {
    // Sends the SUBSCRIBE request and returns the opened stream. It runs on another thread, so it
    // must own everything that it uses.
    std::function<Result<Opened>(const HttpRequest&)> open;
    std::function<void(const std::string& record)> received;
    // Called once, when the subscription ends. No callback follows it.
    std::function<void(const std::string& why)> ended;
  };

  // Starts the subscription. `subscribe` and all later calls are encoded in protobuf. The stream
  // waits for `pause` after each call. `failover_timeout` must be the failover timeout that
  // `subscribe` contains.
  MasterStream(Reactor& reactor, std::string subscribe, Callbacks callbacks, Duration pause,
               Duration failover_timeout);
  ~MasterStream() override;
  MasterStream(const MasterStream&) = delete;
  MasterStream& operator=(const MasterStream&) = delete;

  void send(std::string call) override;
  [[nodiscard]] bool idle() const override;
  [[nodiscard]] const api::PreemptionNotice& preemption() const override;

 private:
  struct Shared;
  std::shared_ptr<Shared> shared_;
};

}  // namespace meseta
