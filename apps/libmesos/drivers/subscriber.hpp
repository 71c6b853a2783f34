// A Subscriber is how a driver gets its next subscription from the leader.
//
// A v1 SUBSCRIBE always replaces the present scheduler of a framework, but a v0 driver that comes
// back must yield to its successor. So it first sends a call without effect in the name of its last
// stream. If the leader knows another stream, there is a successor.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "backends/linux/io/client/api_stream.hpp"
#include "backends/linux/io/coordination/master_finder.hpp"
#include "libmesos/drivers/driver_life.hpp"

namespace meseta::libmesos {

class Subscriber {
 public:
  Subscriber(MasterFinder::Options access, const DriverLife& life);

  [[nodiscard]] Result<ApiStream::Opened> open(const HttpRequest& subscribe);
  // The latest stream has brought SUBSCRIBED.
  void confirm(const std::string& framework_id);

  // Set if open() has failed for good.
  [[nodiscard]] const std::optional<std::string>& refusal() const { return refusal_; }
  // Of the latest stream.
  [[nodiscard]] const std::string& address() const { return address_; }

 private:
  [[nodiscard]] Result<ApiStream::Opened> open_at(const std::string& leader,
                                                  const HttpRequest& subscribe);
  [[nodiscard]] Result<void> check_succession(const HttpClient& master,
                                              const HttpRequest& subscribe);
  [[nodiscard]] bool is_replaced(const HttpRequest& subscribe, const std::string& address);
  [[nodiscard]] HttpRequest call_without_effect(HttpRequest request) const;

  std::shared_ptr<MasterFinder> finder_;
  const DriverLife& life_;
  std::optional<std::string> refusal_;
  std::string address_;
  std::string stream_id_;
  std::string framework_id_;
  bool confirmed_ = false;  // No master can have a later stream of this driver than stream_id_.
};

// The first line of the body, or the status.
[[nodiscard]] std::string reason_in(const HttpResponse& answer);
// Whether the master has found fault with a call itself, and not with its subscription.
[[nodiscard]] bool blames_call(const HttpResponse& answer);

}  // namespace meseta::libmesos
