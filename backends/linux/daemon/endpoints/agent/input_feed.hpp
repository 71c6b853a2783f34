// InputFeed passes the body of ATTACH_CONTAINER_INPUT on to a container, while it arrives.
//
//     CONTAINER_ID --> data, window size, heartbeat, ... --> end of the body or of the container:
//     200
//
// It reads the next record when the container has taken the last. Empty data end the container's
// input, unless it has a terminal. The end of the body does not, so another client can go on.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <utility>

#include "backends/linux/containers/launcher/named_container.hpp"
#include "backends/linux/io/net/http_exchange.hpp"

namespace meseta {

class InputFeed : public std::enable_shared_from_this<InputFeed> {
 public:
  // The container that the first record names. An error is the answer to the client.
  using Find = std::function<tl::expected<std::shared_ptr<NamedContainer>, HttpResponse>(
      const api::AgentCall&)>;

  InputFeed(std::shared_ptr<HttpExchange> exchange, api::Encoding encoding, Find find)
      : exchange_(std::move(exchange)), encoding_(encoding), find_(std::move(find)) {}

  // Handles the records that have come, and waits for more.
  void go_on();

 private:
  void receive();
  void attach(const std::string& record);
  void pass_on(const std::string& record);
  void answer(HttpResponse response);

  std::shared_ptr<HttpExchange> exchange_;  // Null once it is answered.
  api::Encoding encoding_;
  Find find_;
  std::shared_ptr<NamedContainer> container_;  // Null before the first record.
  std::string unread_;
  bool complete_ = false;  // The body has ended.
  bool writing_ = false;
};

}  // namespace meseta
