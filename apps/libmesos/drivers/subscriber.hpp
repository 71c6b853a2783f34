// A Subscriber finds the leading master and opens the next subscription for a scheduler driver.
//
// A v1 SUBSCRIBE call always replaces the framework's current scheduler, but a v0 driver that
// reconnects must not replace a scheduler that has taken over from it. So the Subscriber first
// sends a call that has no effect, with the id of its last stream. If the leader has a different
// stream for the framework, another scheduler has taken over.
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
  // Records that the latest stream has delivered the SUBSCRIBED event with this framework id.
  void confirm(const std::string& framework_id);

  // Returns the reason if open() has failed permanently, and std::nullopt if it may be retried.
  [[nodiscard]] const std::optional<std::string>& refusal() const { return refusal_; }
  // Returns the address of the master that the latest stream was opened to.
  [[nodiscard]] const std::string& address() const { return address_; }

 private:
  [[nodiscard]] Result<ApiStream::Opened> open_at(const std::string& leader,
                                                  const HttpRequest& subscribe);
  [[nodiscard]] Result<void> check_not_replaced(const HttpClient& master,
                                                const HttpRequest& subscribe);
  [[nodiscard]] bool is_replaced(const HttpRequest& subscribe, const std::string& address);
  [[nodiscard]] HttpRequest call_without_effect(HttpRequest request) const;

  std::shared_ptr<MasterFinder> finder_;
  const DriverLife& life_;
  std::optional<std::string> refusal_;
  std::string address_;
  std::string stream_id_;
  std::string framework_id_;
  // True if `stream_id_` is known to be this driver's latest stream, so that no master can have a
  // newer stream from this driver.
  bool confirmed_ = false;
};

// Returns the first line of the response body, or the HTTP status if that line is empty.
[[nodiscard]] std::string reason_in(const HttpResponse& answer);
// Returns true if the error in `answer` was caused by the call itself, and not by the subscription
// that the call belongs to.
[[nodiscard]] bool blames_call(const HttpResponse& answer);

}  // namespace meseta::libmesos
