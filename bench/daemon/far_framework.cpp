#include "bench/daemon/far_framework.hpp"

#include <chrono>

#include "backends/linux/io/os/owner.hpp"
#include "engine/base/check.hpp"
#include "engine/base/try.hpp"
#include "engine/event/messages.hpp"

namespace meseta::bench {

void FarFramework::Inbox::add(Event event) {
  const std::lock_guard lock(mutex_);
  events_.push_back(std::move(event));
  added_.notify_one();
}

std::deque<FarFramework::Inbox::Event> FarFramework::Inbox::take() {
  std::unique_lock lock(mutex_);
  added_.wait_for(lock, std::chrono::milliseconds(1), [this] { return !events_.empty(); });
  return std::exchange(events_, {});
}

FarFramework::FarFramework(HttpClient masters, Inbox& inbox, const std::string& name)
    : masters_(std::move(masters)),
      inbox_(inbox),
      info_(make_ref(FrameworkInfo{.name = Text(name),
                                   .user = Text(own_user()),
                                   .roles = {Text(name)},
                                   .failover_timeout = days(1),
                                   .checkpoint = true,
                                   .capabilities = {.reservation_refinement = true}})) {
  subscribe();
}

void FarFramework::subscribe() {
  end();
  codec_ = api::FrameworkCodec(codec_.framework());
  stream_ = std::make_unique<ApiStream>(ApiStream::Options());
  const auto open = [this](const HttpRequest& request) -> Result<ApiStream::Opened> {
    auto events = masters_.subscribe(request);
    if (!events) std::this_thread::sleep_for(std::chrono::milliseconds(200));
    TRY(events);
    const auto leader =
        HttpClient::create((*events)->address(), masters_.caller(), masters_.timeouts());
    TRY(leader);
    return ApiStream::Opened{*std::move(events), *leader};
  };
  receiver_ =
      std::thread([this, open, call = codec_.write(bodies_.make(Subscribe{.info = info_}))] {
        const auto received = [this](std::string record) { inbox_.add({this, std::move(record)}); };
        stream_->run(call, {.open = open, .received = received});
        inbox_.add({this, std::nullopt});
      });
}

api::FrameworkCodec::Message FarFramework::read(const std::string& record) {
  auto message = codec_.read(record);
  CHECK(message.has_value());
  return *std::move(message);
}

void FarFramework::end() {
  if (!stream_) return;
  stream_->close();
  receiver_.join();
}

}  // namespace meseta::bench
