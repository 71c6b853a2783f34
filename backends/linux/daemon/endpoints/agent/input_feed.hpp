// InputFeed streams the request body of ATTACH_CONTAINER_INPUT to a container as the body arrives.
//
// The first record has the CONTAINER_ID. Later records carry data, a window size or a heartbeat.
// The client gets status 200 when the body ends or the container ends.
//
// The next record is read only after the container has accepted the previous one. A record with
// empty data closes the container's standard input, unless the container has a terminal. The end of
// the body does not close the input, so another client can attach and continue.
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
  // A function that returns the container that the first record names, or the error response for
  // the client.
  using Find = std::function<std::expected<std::shared_ptr<NamedContainer>, HttpResponse>(
      const api::AgentCall&)>;

  InputFeed(std::shared_ptr<HttpExchange> exchange, api::Encoding encoding, Find find)
      : exchange_(std::move(exchange)), encoding_(encoding), find_(std::move(find)) {}

  // Handles the records that have been received so far, and then waits for more of the body.
  void process_records();

 private:
  void receive();
  void attach(const std::string& record);
  void forward(const std::string& record);
  void answer(HttpResponse response);

  // The client's request. Null after it has been answered.
  std::shared_ptr<HttpExchange> exchange_;
  api::Encoding encoding_;
  Find find_;
  // The container that receives the input. Null until the first record has named it.
  std::shared_ptr<NamedContainer> container_;
  std::string unread_;
  bool complete_ = false;  // True once the whole request body has been received.
  bool writing_ = false;
};

}  // namespace meseta
