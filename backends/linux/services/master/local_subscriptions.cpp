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
      : owner_(&all), reactor_(all.reactor_), number_(number) {}

  void send(SubscriptionCall call) {
    calls_.push_back(std::move(call));
    if (!std::exchange(busy_, true)) schedule_next_call();
  }

  void answer(HttpResponse response) override {
    if (response.status != 202) end("a call was refused: " + response.body);
  }
  std::shared_ptr<HttpStream> stream(HttpResponse head) override {
    for (auto& header : head.headers) {
      if (equals_ignoring_case(header.first, "Mesos-Stream-Id"))
        request_.headers.push_back(std::move(header));
    }
    return shared_from_this();
  }
  bool disconnected() override { return owner_ == nullptr; }
  void upgrade(std::function<void(std::shared_ptr<FrameStream>)> /*upgraded*/) override { close(); }

  void write(std::string text) override {
    text.erase(0, text.find('\n') + 1);
    if (owner_ != nullptr) owner_->queue_event({number_, std::move(text)});
  }
  void when_sent(std::function<void()> sent) override { reactor_.post(std::move(sent)); }
  void on_closed(std::function<void()> closed) override { closed_ = std::move(closed); }
  void close() override { end("the master has ended the subscription"); }
  void abort() override { close(); }

 private:
  void schedule_next_call() {
    busy_ = !calls_.empty();
    if (busy_) reactor_.between_turns([self = shared_from_this()] { self->make_call(); });
  }

  void make_call() {
    if (owner_ == nullptr) return;
    SubscriptionCall call = std::move(calls_.front());
    calls_.pop_front();
    if (call.kind == SubscriptionCall::Kind::Close) return close();
    request_.body = std::move(call.body);
    owner_->endpoint_.handle_namespace(request_, shared_from_this(), owner_->drain_delay_);
    if (call.pause == Duration{}) return schedule_next_call();
    reactor_.after(call.pause, [self = shared_from_this()] { self->schedule_next_call(); });
  }

  void end(std::string why) {
    LocalSubscriptions* const all = std::exchange(owner_, nullptr);
    if (all == nullptr) return;
    if (closed_) reactor_.post(std::move(closed_));
    all->queue_event({number_, std::move(why), true});
    const auto self = shared_from_this();
    all->clients_.erase(number_);
  }

  LocalSubscriptions* owner_;  // Null once the subscription has ended.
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
                                       Duration drain_delay, Listener listener)
    : reactor_(reactor),
      endpoint_(endpoint),
      drain_delay_(drain_delay),
      listener_(std::move(listener)),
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
void LocalSubscriptions::queue_event(SubscriptionEvent event) {
  events_->push_back(std::move(event));
  if (events_->size() > 1) return;
  reactor_.post([this, events = std::weak_ptr(events_)] {
    if (!events.expired()) listener_(std::exchange(*events_, {}));
  });
}

}  // namespace meseta
