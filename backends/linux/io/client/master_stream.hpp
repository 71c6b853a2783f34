// A MasterStream is an ApiStream for a scheduler that runs in a reactor.
//
// A call that is not accepted ends the subscription: later calls must not overtake it. Events and
// the end are reported in the reactor's thread, and none follows the destructor, which does not
// wait for the network.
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
    // Sends SUBSCRIBE. It runs in another thread, and so must own all that it uses.
    std::function<Result<Opened>(const HttpRequest&)> open;
    std::function<void(const std::string& record)> received;
    std::function<void(const std::string& why)> ended;  // Once. Nothing follows it.
  };

  // `subscribe` and all calls are protobuf. `pause` follows each call. `failover_timeout` is that
  // in `subscribe`.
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
