#include "backends/linux/services/master/local_subscriptions.hpp"

#include <deque>
#include <utility>

namespace meseta {

// One subscription. It acts both as the HTTP exchange for each of the subscription's calls, and as
// its event stream.
class LocalSubscriptions::Client final : public HttpExchange,
                                         public HttpStream,
                                         public std::enable_shared_from_this<Client> {
 public:
  Client(LocalSubscriptions& all, std::uint64_t number)
      : all_(&all), reactor_(all.reactor_), number_(number) {}

  void send(SubscriptionCall call) {
    calls_.push_back(std::move(call));
    if (!std::exchange(busy_, true)) go_on();
  }

  void answer(HttpResponse response) override {
    if (response.status != 202) end("a call was refused: " + response.body);
  }
  std::shared_ptr<HttpStream> stream(HttpResponse head) override {
    for (auto& header : head.headers) {
      if (same_name(header.first, "Mesos-Stream-Id")) request_.headers.push_back(std::move(header));
    }
    return shared_from_this();
  }
  bool disconnected() override { return all_ == nullptr; }
  void upgrade(std::function<void(std::shared_ptr<FrameStream>)> /*upgraded*/) override { close(); }

  void write(std::string text) override {
    text.erase(0, text.find('\n') + 1);
    if (all_ != nullptr) all_->tell({number_, std::move(text)});
  }
  void when_sent(std::function<void()> sent) override { reactor_.post(std::move(sent)); }
  void on_closed(std::function<void()> closed) override { closed_ = std::move(closed); }
  void close() override { end("the master has ended the subscription"); }
  void cut() override { close(); }

 private:
  void go_on() {
    busy_ = !calls_.empty();
    if (busy_) reactor_.between_turns([self = shared_from_this()] { self->make_call(); });
  }

  void make_call() {
    if (all_ == nullptr) return;
    SubscriptionCall call = std::move(calls_.front());
    calls_.pop_front();
    if (call.kind == SubscriptionCall::Kind::Close) return close();
    request_.body = std::move(call.body);
    all_->endpoint_.handle_namespace(request_, shared_from_this(), all_->drain_delay_);
    if (call.pause == Duration{}) return go_on();
    reactor_.after(call.pause, [self = shared_from_this()] { self->go_on(); });
  }

  void end(std::string why) {
    LocalSubscriptions* const all = std::exchange(all_, nullptr);
    if (all == nullptr) return;
    if (closed_) reactor_.post(std::move(closed_));
    all->tell({number_, std::move(why), true});
    const auto self = shared_from_this();
    all->clients_.erase(number_);
  }

  LocalSubscriptions* all_;  // Null once the subscription has ended.
  Reactor& reactor_;
  std::uint64_t number_;
  HttpRequest request_{.method = "POST",
                       .headers = {{"Content-Type", "application/x-protobuf"},
                                   {"Accept", "application/x-protobuf"}}};
  // The calls that wait to be served. The namespace's CallPacer limits their number.
  std::deque<SubscriptionCall> calls_;
  bool busy_ = false;
  std::function<void()> closed_;
};

LocalSubscriptions::LocalSubscriptions(Reactor& reactor, SchedulerEndpoint& endpoint,
                                       Duration drain_delay, Hear hear)
    : reactor_(reactor),
      endpoint_(endpoint),
      drain_delay_(drain_delay),
      hear_(std::move(hear)),
      events_(std::make_shared<std::vector<SubscriptionEvent>>()) {}

LocalSubscriptions::~LocalSubscriptions() {
  for (const auto& [number, client] : std::exchange(clients_, {})) client->close();
}

void LocalSubscriptions::send(SubscriptionCall call) {
  if (call.kind == SubscriptionCall::Kind::Subscribe) {
    clients_[call.subscription] = std::make_shared<Client>(*this, call.subscription);
  }
  if (const auto found = clients_.find(call.subscription); found != clients_.end()) {
    found->second->send(std::move(call));
  }
}

// Queues an event for the namespaces. All events of one turn are passed on together, so that the
// namespaces' thread is woken only once.
void LocalSubscriptions::tell(SubscriptionEvent event) {
  events_->push_back(std::move(event));
  if (events_->size() > 1) return;
  reactor_.post([this, events = std::weak_ptr(events_)] {
    if (!events.expired()) hear_(std::exchange(*events_, {}));
  });
}

}  // namespace meseta
