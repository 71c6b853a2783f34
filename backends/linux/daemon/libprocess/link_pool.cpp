#include "backends/linux/daemon/libprocess/link_pool.hpp"

#include <algorithm>
#include <utility>

#include "backends/linux/daemon/libprocess/message_head.hpp"
#include "backends/linux/daemon/metrics/metric_writer.hpp"
#include "backends/linux/io/net/one_way_stream.hpp"
#include "backends/linux/io/os/machine.hpp"

namespace meseta {

struct LinkPool::Channel {
  Channel(const Pid& from, const Pid& receiver) : to(receiver), head(from, receiver) {}

  // Returns the key under which connections are counted. All loopback addresses count as one host.
  [[nodiscard]] std::uint32_t host() const { return is_loopback_ipv4(to.ip) ? 0 : to.ip; }

  Pid to;
  HeadTemplate head;
  LinkPool* pool = nullptr;  // The pool that owns the channel. Null once the channel has ended.
  Channels::iterator place;
  bool linked = false;
  bool known = false;  // True if the channel is counted in `links_to_`.
  Messenger::Broken broken;
  std::shared_ptr<OneWayStream> stream;  // The connection. Null until the first message is sent.
  std::size_t unsent_bytes = 0;
};

class LinkPool::Handle final : public Messenger::Link {
 public:
  explicit Handle(std::shared_ptr<Channel> channel) : channel_(std::move(channel)) {}
  ~Handle() override {
    channel_->broken = nullptr;
    if (channel_->pool != nullptr) channel_->pool->close(*channel_);
  }

  void send(const api::v0::Message& message) override {
    if (channel_->pool != nullptr) channel_->pool->write(*channel_, message);
  }

 private:
  std::shared_ptr<Channel> channel_;
};

LinkPool::LinkPool(Reactor& reactor, EventLog& log, V0Options options,
                   std::shared_ptr<const Tls> tls)
    : reactor_(reactor), log_(log), options_(std::move(options)), tls_(std::move(tls)) {
  // Use at most a quarter of the file descriptors. Incoming connections can take half of them, and
  // the tasks and the store also need some.
  options_.connections_max =
      static_cast<std::uint32_t>(std::min<std::size_t>(options_.connections_max, file_limit() / 4));
}

LinkPool::~LinkPool() {
  for (const auto& channel : channels_) {
    channel->pool = nullptr;
    if (channel->stream) std::exchange(channel->stream, nullptr)->abort();
  }
}

std::unique_ptr<Messenger::Link> LinkPool::link(const Pid& from, const Pid& to, Peer peer,
                                                Messenger::Broken broken) {
  auto channel = add(from, to);
  channel->linked = true;
  channel->broken = std::move(broken);
  channel->known = peer == Peer::Known;
  if (channel->known) ++links_to_[to];
  return std::make_unique<Handle>(std::move(channel));
}

void LinkPool::send(const Pid& from, const Pid& to, const api::v0::Message& message) {
  Handle(add(from, to)).send(message);
}

std::shared_ptr<LinkPool::Channel> LinkPool::add(const Pid& from, const Pid& to) {
  auto channel = std::make_shared<Channel>(from, to);
  channel->pool = this;
  channel->place = channels_.insert(channels_.end(), channel);
  return channel;
}

void LinkPool::write(Channel& channel, const api::v0::Message& message) {
  const std::string length = std::to_string(message.body.size());
  const std::initializer_list<std::string_view> texts{channel.head.before_name,   message.name,
                                                      channel.head.before_length, length,
                                                      HeadTemplate::kEnd,         message.body};
  for (const std::string_view text : texts) {
    channel.unsent_bytes += text.size();
    unsent_bytes_ += text.size();
  }
  if (std::cmp_greater(channel.unsent_bytes, options_.queue_bytes_max)) {
    return end(channel, "more than " + std::to_string(options_.queue_bytes_max) +
                            " bytes are unsent; see --v0-queue-size-max");
  }
  if (!channel.stream) {
    if (const auto begun = connect(channel); !begun) return end(channel, begun.error().message);
  }
  // Ending one channel is enough to get back under the total limit, because the longest queue is at
  // least as long as this message.
  if (std::cmp_greater(unsent_bytes_, options_.queues_bytes_max)) {
    const auto shorter = [](const auto& a, const auto& b) {
      return a->unsent_bytes < b->unsent_bytes;
    };
    end(**std::max_element(channels_.begin(), channels_.end(), shorter),
        "its queue is the longest, and all queues together hold more than " +
            std::to_string(options_.queues_bytes_max) + " bytes; see --v0-queue-total-max");
    if (channel.pool == nullptr) return;
  }
  ++messages_;
  channel.stream->write(texts);
}

Result<void> LinkPool::connect(Channel& channel) {
  const auto there = connections_to_.find(channel.host());
  if (there != connections_to_.end() && there->second >= options_.address_connections_max &&
      !make_room(channel, true)) {
    return refuse("there are already " + std::to_string(options_.address_connections_max) +
                  " connections to this address; see --v0-address-connections-max");
  }
  if (connections_ >= options_.connections_max && !make_room(channel, false)) {
    return refuse("there are already " + std::to_string(connections_) +
                  " connections; see --v0-connections-max");
  }
  ++connections_;
  ++connections_to_[channel.host()];
  const auto sent = [this, &channel](std::size_t bytes) {
    channel.unsent_bytes -= bytes;
    unsent_bytes_ -= bytes;
  };
  channel.stream = std::make_shared<OneWayStream>(
      reactor_, OneWayStream::Options{
                    .ip = channel.to.ip,
                    .port = channel.to.port,
                    .tls = tls_,
                    .timeout = options_.connect_timeout,
                    .sent = sent,
                    .ended = [this, &channel](const std::string& why) { end(channel, why); }});
  channel.stream->connect();
  return {};
}

bool LinkPool::make_room(const Channel& channel, bool at_its_address) {
  if (!channel.linked) return false;
  const auto spare = std::find_if(channels_.begin(), channels_.end(), [&](const auto& other) {
    return !other->linked && (!at_its_address || other->host() == channel.host());
  });
  if (spare == channels_.end()) return false;
  end(**spare,
      "there are too many connections, so this temporary connection was closed in favor of a "
      "persistent one");
  return true;
}

void LinkPool::unlink(Channel& channel) {
  channel.linked = false;
  if (std::exchange(channel.known, false) && --links_to_[channel.to] == 0)
    links_to_.erase(channel.to);
}

void LinkPool::close(Channel& channel) {
  unlink(channel);
  if (!channel.stream) return end(channel, {});
  channel.stream->close();
}

void LinkPool::end(Channel& channel, const std::string& why) {
  const std::shared_ptr<Channel> kept = *channel.place;
  channels_.erase(channel.place);
  channel.pool = nullptr;
  unsent_bytes_ -= channel.unsent_bytes;
  if (channel.stream) {
    std::exchange(channel.stream, nullptr)->abort();
    --connections_;
    if (--connections_to_[channel.host()] == 0) connections_to_.erase(channel.host());
  }
  if (!channel.linked && channel.unsent_bytes == 0) return;
  unlink(channel);
  ++broken_;
  log_end(channel, why);
  reactor_.post([kept, why] {
    if (kept->broken) std::exchange(kept->broken, nullptr)(why);
  });
}

void LinkPool::log_end(const Channel& channel, const std::string& why) {
  if (!lines_.allows(reactor_.clock().now())) return;
  // No data was lost. This also happens when a driver exits normally.
  if (channel.unsent_bytes == 0) {
    log_.write(LogLevel::Info, "v0_link_closed",
               {{"to", channel.to.str()}, {"why", why}, {"skipped", lines_.take_skipped()}});
  } else {
    log_.write(LogLevel::Warning, "v0_link_broken",
               {{"to", channel.to.str()}, {"why", why}, {"skipped", lines_.take_skipped()}});
  }
}

void LinkPool::write_metrics(MetricWriter& out) const {
  out.add(
      {"v0/messages_sent", "v0_messages_sent_total", "Messages that were queued for v0 drivers."},
      {}, messages_);
  out.add({"v0/connections", "v0_connections", "Outgoing connections to v0 drivers."}, {},
          connections_);
  out.add({"v0/unsent_bytes", "v0_unsent_bytes", "Bytes waiting to be sent to v0 drivers."}, {},
          unsent_bytes_);
  out.add({"v0/links_broken", "v0_links_broken_total",
           "Connections to v0 drivers that failed, reached a limit, or were closed by the driver."},
          {}, broken_);
}

}  // namespace meseta
