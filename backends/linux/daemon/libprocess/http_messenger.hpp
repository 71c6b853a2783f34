// HttpMessenger implements Messenger for a daemon, and receives messages on the port of the
// daemon's HTTP server.
//
//     head  -->  admit(): is the protocol on, and is the claim allowed?  -->  body  -->  handle()
//
// Drivers ignore HTTP responses, so each refusal is also logged.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>

#include "backends/linux/daemon/libprocess/address_claims.hpp"
#include "backends/linux/daemon/libprocess/link_pool.hpp"
#include "backends/linux/daemon/libprocess/message_head.hpp"
#include "backends/linux/daemon/libprocess/messenger.hpp"
#include "backends/linux/io/net/http_server.hpp"

namespace meseta {

class HttpMessenger final : public Messenger {
 public:
  // The maximum size in bytes of a message whose sender has not registered.
  static constexpr std::size_t kUnregisteredBodyMax = 1U << 20U;

  // If `tls` is not null, outgoing connections use TLS.
  HttpMessenger(Reactor& reactor, EventLog& log, const V0Options& options,
                std::shared_ptr<const Tls> tls);

  void set_address(const OwnAddress& own) { own_ = own; }
  // Decides whether to accept a v0 message, before its body is read. `head` must have been parsed
  // from `request`.
  [[nodiscard]] HttpServer::Admission admit(const MessageHead& head, const HttpRequest& request);
  // Delivers the message to its receiver and answers the request. admit() must have accepted the
  // request.
  void handle(const MessageHead& head, const HttpRequest& request,
              const std::shared_ptr<HttpExchange>& exchange);
  void write_metrics(MetricWriter& out) const;

  void receive_at(std::string id, Receiver receiver) override;
  [[nodiscard]] Result<void> may_claim(const Incoming& message, const Pid& pid) const override;
  [[nodiscard]] std::unique_ptr<Link> link(const Pid& from, const Pid& to, Broken broken) override;
  [[nodiscard]] std::unique_ptr<Link> link_untrusted(const Pid& from, const Pid& to,
                                                     Broken broken) override;
  void send(const Pid& from, const Pid& to, const api::v0::Message& message) override;
  void trust(const Incoming& message) override;
  [[nodiscard]] std::shared_ptr<void> keep_open(const Incoming& message) override;
  void drop(const Incoming& message, const std::string& why) override;

 private:
  [[nodiscard]] HttpResponse refuse_while_off(const MessageHead& head, const HttpRequest& request);
  [[nodiscard]] Pid receiver_of(const MessageHead& head, const HttpRequest& request) const;
  void record_drop(const MessageHead& head, std::uint32_t peer_ip, const std::string& why);

  const Clock& clock_;
  EventLog& log_;
  bool enabled_;
  OwnAddress own_;
  AddressClaims claims_;
  LinkPool links_;
  // The receivers, keyed by process id, such as `master`.
  std::map<std::string, Receiver, std::less<>> receivers_;
  std::uint64_t received_ = 0;
  std::uint64_t dropped_ = 0;
  LineLimit drop_lines_{100, seconds(1)};
  LineLimit off_lines_{5, minutes(1)};
};

}  // namespace meseta
