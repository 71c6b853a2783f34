#include "backends/linux/daemon/accounts/open_streams.hpp"

#include <utility>
#include <vector>

namespace meseta::accounts {

class OpenStreams::WatchedExchange final : public HttpExchange {
 public:
  WatchedExchange(OpenStreams& all, std::string login, std::shared_ptr<HttpExchange> exchange)
      : all_(all), login_(std::move(login)), exchange_(std::move(exchange)) {}

  void answer(HttpResponse response) override {
    // Add the list of masters only to responses with the status 200. Frameworks receive many
    // responses with the status 202, and do not read this header.
    if (response.status == 200 && !all_.masters_.empty())
      response.headers.emplace_back(kMastersHeader, all_.masters_);
    exchange_->answer(std::move(response));
  }
  std::shared_ptr<HttpStream> stream(HttpResponse head) override {
    if (all_.streams_.size() >= all_.streams_max_) {
      std::erase_if(all_.streams_, [](const auto& one) { return one.second.expired(); });
      all_.streams_max_ = 2 * all_.streams_.size() + kStreamsMin;
    }
    auto opened = exchange_->stream(std::move(head));
    all_.streams_.emplace(login_, opened);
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
  OpenStreams& all_;
  std::string login_;
  std::shared_ptr<HttpExchange> exchange_;
};

std::shared_ptr<HttpExchange> OpenStreams::watched(const std::string& login,
                                                   std::shared_ptr<HttpExchange> exchange) {
  if (login.empty()) return exchange;
  return std::make_shared<WatchedExchange>(*this, login, std::move(exchange));
}

void OpenStreams::close_revoked(const std::function<bool(const std::string& login)>& is_revoked) {
  std::vector<std::shared_ptr<HttpStream>> ending;
  std::erase_if(streams_, [&](const auto& one) {
    if (!is_revoked(one.first)) return false;
    if (auto stream = one.second.lock()) ending.push_back(std::move(stream));
    return true;
  });
  for (const auto& stream : ending) stream->abort();
}

}  // namespace meseta::accounts
