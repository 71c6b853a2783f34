#include "harness/front/agent_port.hpp"

#include <utility>

#include "backends/linux/accounts/routes.hpp"
#include "backends/linux/io/os/machine.hpp"

namespace meseta::harness {

// The server may use a quarter of the process's file descriptors for connections, because the
// masters may use half of them.
AgentPort::AgentPort(std::function<void()> wake)
    : wake_(std::move(wake)),
      reactor_({.loop = no_events_, .clock = clock_, .turn = [] { return hours(1); }}),
      http_(
          reactor_,
          [this](const HttpRequest& request, const std::shared_ptr<HttpExchange>& exchange) {
            waiting_.emplace(++exchanges_, exchange);
            add({exchanges_, request});
          },
          {.connections = file_limit() / 4},
          [this](HttpRequest& head, const std::function<void(HttpServer::Admission)>& decided) {
            decided(admit(head));
          }) {}

AgentPort::~AgentPort() {
  if (!thread_.joinable()) return;
  reactor_.post([this] { reactor_.stop(); });
  thread_.join();
}

void AgentPort::start(KnownSites sites) {
  sites_ = std::move(sites);
  thread_ = std::thread([this] { reactor_.run(); });
}

HttpServer::Admission AgentPort::admit(HttpRequest& head) const {
  if (head.path.find('%') != std::string::npos) head.path = accounts::decode_path(head.path);
  if (auto refusal = sites_.refusal(head)) return {.refusal = std::move(refusal)};
  head.from_known_page = sites_.knows_page(head);
  if (accounts::canonical_path(head.path) == "/api/v1/executor") return {};
  return {.body_bytes_max = accounts::kShortBodyMax};
}

void AgentPort::add(ExchangeUpdate update) {
  {
    const std::lock_guard lock(mutex_);
    updates_.push_back(std::move(update));
  }
  wake_();
}

std::vector<AgentPort::ExchangeUpdate> AgentPort::take_updates() {
  const std::lock_guard lock(mutex_);
  return std::exchange(updates_, {});
}

void AgentPort::answer(Exchange exchange, HttpResponse response) {
  reactor_.post([this, exchange, response = std::move(response)]() mutable {
    waiting_.extract(exchange).mapped()->answer(std::move(response));
  });
}

void AgentPort::begin_stream(Exchange exchange, HttpResponse head) {
  reactor_.post([this, exchange, head = std::move(head)]() mutable {
    const auto stream = waiting_.extract(exchange).mapped()->stream(std::move(head));
    streams_.emplace(exchange, stream);
    stream->on_closed([this, exchange] {
      streams_.erase(exchange);
      add({exchange, std::nullopt});
    });
  });
}

void AgentPort::write(Exchange stream, std::string text) {
  reactor_.post([this, stream, text = std::move(text)]() mutable {
    if (streams_.contains(stream)) streams_.at(stream)->write(std::move(text));
  });
}

void AgentPort::close(Exchange exchange) {
  reactor_.post([this, exchange] {
    waiting_.erase(exchange);
    if (streams_.contains(exchange)) streams_.at(exchange)->close();
  });
}

}  // namespace meseta::harness
