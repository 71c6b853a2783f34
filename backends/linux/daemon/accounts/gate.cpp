#include "backends/linux/daemon/accounts/gate.hpp"

#include <utility>
#include <vector>

namespace meseta::accounts {

class Gate::WatchedExchange final : public HttpExchange {
 public:
  WatchedExchange(Gate& gate, std::string login, std::shared_ptr<HttpExchange> exchange)
      : gate_(gate), login_(std::move(login)), exchange_(std::move(exchange)) {}

  void answer(HttpResponse response) override {
    // Frameworks get many answers with 202, and do not read the header.
    if (response.status == 200 && !gate_.masters_.empty())
      response.headers.emplace_back(kMastersHeader, gate_.masters_);
    exchange_->answer(std::move(response));
  }
  std::shared_ptr<HttpStream> stream(HttpResponse head) override {
    if (gate_.streams_.size() >= gate_.streams_max_) {
      std::erase_if(gate_.streams_, [](const auto& one) { return one.second.expired(); });
      gate_.streams_max_ = 2 * gate_.streams_.size() + kStreamsMin;
    }
    auto opened = exchange_->stream(std::move(head));
    gate_.streams_.emplace(login_, opened);
    return opened;
  }
  void receive(std::optional<Duration> timeout, const Received& received) override {
    exchange_->receive(timeout, received);
  }
  bool disconnected() override { return exchange_->disconnected(); }
  void upgrade(std::function<void(std::shared_ptr<FrameStream>)> upgraded) override {
    exchange_->upgrade(std::move(upgraded));
  }
  void set_useful() override { exchange_->set_useful(); }
  std::shared_ptr<void> keep_open() override { return exchange_->keep_open(); }

 private:
  Gate& gate_;
  std::string login_;
  std::shared_ptr<HttpExchange> exchange_;
};

std::shared_ptr<HttpExchange> Gate::watched(const HttpRequest& request,
                                            std::shared_ptr<HttpExchange> exchange) {
  if (request.login.empty()) return exchange;
  return std::make_shared<WatchedExchange>(*this, request.login, std::move(exchange));
}

std::optional<HttpResponse> Gate::refusal(Server server, std::string_view path,
                                          std::optional<Role> role,
                                          const std::string& why_unknown) {
  if (admits(server, path, role)) return std::nullopt;
  if (role) {
    return refused(403, "Not authorized: an account of the role " + std::string(name_of(*role)) +
                            " may not use this route");
  }
  HttpResponse response = refused(401, why_unknown);
  response.headers.emplace_back("WWW-Authenticate", kChallenge);
  return response;
}

void Gate::cut_streams(const std::function<bool(const std::string& login)>& is_revoked) {
  std::vector<std::shared_ptr<HttpStream>> ending;
  std::erase_if(streams_, [&](const auto& one) {
    if (!is_revoked(one.first)) return false;
    if (auto stream = one.second.lock()) ending.push_back(std::move(stream));
    return true;
  });
  for (const auto& stream : ending) stream->cut();
}

}  // namespace meseta::accounts
