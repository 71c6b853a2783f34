#include "backends/linux/daemon/endpoints/agent/output_feed.hpp"

#include <utility>

#include "api/record_io.hpp"
#include "backends/linux/io/net/media_types.hpp"

namespace meseta {

// Older clients put the media type of the individual records into the Accept header, instead of
// application/recordio. They get the same stream with different headers.
std::expected<StreamFormat, HttpResponse> stream_format(const HttpRequest& request) {
  const std::string accept = request.header_list("Accept");
  const bool framed = accept.find(api::kRecordIoType) != std::string_view::npos;
  const auto encoding = accepted_encoding(framed ? request.header_list("Message-Accept") : accept);
  if (!encoding) {
    return std::unexpected(
        refused(406,
                "The answer is a stream: expected Accept: application/recordio, and "
                "Message-Accept: application/json or application/x-protobuf"));
  }
  const std::string type(media_type(*encoding));
  if (!framed) return StreamFormat{*encoding, {{"Content-Type", type}}};
  return StreamFormat{*encoding,
                      {{"Content-Type", api::kRecordIoType}, {"Message-Content-Type", type}}};
}

OutputFeed::OutputFeed(Reactor& reactor, const std::shared_ptr<NamedContainer>& container)
    : reactor_(reactor),
      sources_{take_output(reactor, container, STDOUT_FILENO),
               take_output(reactor, container, STDERR_FILENO)} {}

void OutputFeed::add(HttpExchange& exchange, const StreamFormat& format,
                     std::function<void()> left) {
  if (clients_.size() == kClientsMax) {
    return exchange.answer(
        refused(503, "Too many clients are reading the output of this container; the limit is " +
                         std::to_string(kClientsMax)));
  }
  HttpResponse head{.headers = format.headers};
  // Without this header, the client would send its next call on this connection.
  head.headers.emplace_back("Connection", "close");
  const std::shared_ptr<HttpStream> stream = exchange.stream(std::move(head));
  if (open_ == 0) return stream->close();
  clients_.push_back({stream, format.encoding});
  stream->on_closed([self = shared_from_this(), closed = stream.get(), left = std::move(left)] {
    std::erase_if(self->clients_, [&](const Client& one) { return one.stream.get() == closed; });
    if (left && self->open_ > 0) left();
  });
  if (std::exchange(begun_, true)) return;
  for (std::size_t source = 0; source < sources_.size(); ++source) read(source);
  schedule_heartbeat();
}

void OutputFeed::read(std::size_t source) {
  sources_.at(source)([weak = weak_from_this(), source](std::optional<std::string> data) {
    if (const auto self = weak.lock()) self->forward(source, std::move(data));
  });
}

void OutputFeed::forward(std::size_t source, std::optional<std::string> data) {
  using Type = api::ProcessIo::Type;
  if (!data) {
    if (--open_ > 0) return;
    for (const Client& client : clients_) client.stream->close();
    return;
  }
  if (data->empty()) return read(source);
  send({.type = source == 0 ? Type::Stdout : Type::Stderr, .data = *std::move(data)});
  const auto awaited = std::make_shared<std::size_t>(clients_.size());
  for (const Client& client : clients_) {
    client.stream->when_sent([weak = weak_from_this(), source, awaited] {
      if (const auto self = weak.lock(); self && --*awaited == 0) self->read(source);
    });
  }
}

void OutputFeed::send(const api::ProcessIo& io) {
  for (const Client& client : clients_)
    client.stream->write(api::with_size_line(api::output_record(io, client.encoding)));
}

void OutputFeed::schedule_heartbeat() {
  reactor_.after(api::kProcessIoHeartbeat, [weak = weak_from_this()] {
    const auto self = weak.lock();
    if (!self) return;
    self->send({});
    self->schedule_heartbeat();
  });
}

}  // namespace meseta
