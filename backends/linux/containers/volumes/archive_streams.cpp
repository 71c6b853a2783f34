#include "backends/linux/containers/volumes/archive_streams.hpp"

#include <utility>

#include "backends/linux/containers/volumes/archive_process.hpp"
#include "backends/linux/io/net/async_download.hpp"
#include "backends/linux/io/os/fault_point.hpp"

namespace meseta {

namespace {

// The base class of the three kinds of copy. It manages the process, records the first failure, and
// calls `done` exactly once.
class ArchiveStream : public ArchiveCopy {
 public:
  ArchiveStream(Reactor& reactor, ArchiveOptions options, ArchiveDone done)
      : reactor_(reactor), options_(std::move(options)), done_(std::move(done)) {}

  [[nodiscard]] std::uint64_t bytes() const final { return bytes_; }

 protected:
  // Wraps `callback` so that it does nothing once the copy has failed, has finished, or has been
  // destroyed.
  template <class Callback>
  auto while_active(Callback callback) {
    return [going = std::weak_ptr(active_), callback](auto&&... values) {
      if (!going.expired()) callback(std::forward<decltype(values)>(values)...);
    };
  }

  void start(ArchiveProcess::Job job) {
    process_running_ = true;
    process_.emplace(reactor_, options_, job, [this](const Result<void>& outcome) {
      process_running_ = false;
      if (!outcome && !failure_) failure_ = {.why = outcome.error().message};
      failure_ ? finish() : process_succeeded();
    });
  }

  void abort_copy(const std::string& why) {
    failure_ = {.why = why, .is_network_error = true};
    active_ = nullptr;
    process_running_ ? process_->kill() : finish();
  }

  // Ends the copy and calls `done`. The caller must not use this object afterwards, because `done`
  // may destroy it.
  void finish() {
    active_ = nullptr;
    process_.reset();
    end_connection(failure_);
    std::exchange(done_, nullptr)(std::move(failure_));
  }

  virtual void process_succeeded() = 0;
  virtual void end_connection(const std::optional<ArchiveFailure>& failure) = 0;

  Reactor& reactor_;
  ArchiveOptions options_;
  std::optional<ArchiveProcess> process_;
  bool process_running_ = false;
  std::uint64_t bytes_ = 0;

 private:
  ArchiveDone done_;
  std::optional<ArchiveFailure> failure_;
  std::shared_ptr<bool> active_ = std::make_shared<bool>();
};

class ArchiveSending final : public ArchiveStream {
 public:
  ArchiveSending(Reactor& reactor, ArchiveOptions options, std::shared_ptr<HttpExchange> exchange,
                 ArchiveDone done)
      : ArchiveStream(reactor, std::move(options), std::move(done)),
        exchange_(std::move(exchange)) {
    start(ArchiveProcess::Job::Pack);
    fault_point("send: process started");
    send_next();
    watch();
  }
  ~ArchiveSending() override { end_connection(ArchiveFailure{.why = "The copy was stopped"}); }

 private:
  static constexpr int kIdleChecks = 4;

  void send_next() {
    process_->read([this](std::optional<std::string> part) {
      if (!part) {
        all_sent_ = true;
        if (!process_running_) process_succeeded();
        return;
      }
      if (!stream_) begin_answer();
      bytes_ += part->size();
      stream_->write(*std::move(part));
      idle_checks_ = 0;
      stream_->when_sent(while_active([this] {
        idle_checks_.reset();
        fault_point("send: part sent");
        send_next();
      }));
    });
  }

  // Starts the response. It is called only when the first bytes are ready, so that an earlier
  // failure can still be answered with a status and a reason.
  void begin_answer() {
    stream_ = std::exchange(exchange_, nullptr)
                  ->stream({.headers = {{"Content-Type", "application/x-tar"}}});
    stream_->on_closed(while_active([this] { abort_copy("the receiver has disconnected"); }));
  }

  // Checks periodically whether the receiver has stalled. It counts checks instead of measuring
  // time, so that a pause of this process is not mistaken for a pause of the peer.
  void watch() {
    reactor_.after(Duration{options_.idle_timeout.ns / kIdleChecks}, while_active([this] {
                     if (idle_checks_ && ++*idle_checks_ > kIdleChecks)
                       return abort_copy("the receiver stopped accepting data: timed out");
                     watch();
                   }));
  }

  void process_succeeded() override {
    if (!all_sent_) return;
    fault_point("send: all sent");
    finish();
  }

  void end_connection(const std::optional<ArchiveFailure>& failure) override {
    if (const auto stream = std::exchange(stream_, nullptr))
      failure ? stream->abort() : stream->close();
    if (const auto exchange = std::exchange(exchange_, nullptr))
      exchange->answer(refused(500, failure ? failure->why : "The archive is empty"));
  }

  // The unanswered request. It is null once the response stream has begun.
  std::shared_ptr<HttpExchange> exchange_;
  std::shared_ptr<HttpStream> stream_;
  // The number of checks during which the current part has been waiting for the peer. It is unset
  // if no part is waiting.
  std::optional<int> idle_checks_;
  bool all_sent_ = false;
};

// The base class of the copies that unpack. The silence timeout runs only while the next part is
// awaited, so a slow disk, the sync and the verification are never mistaken for a silent peer.
class ArchiveUnpacking : public ArchiveStream {
 public:
  using ArchiveStream::ArchiveStream;

 protected:
  void begin_unpacking() {
    start(ArchiveProcess::Job::Unpack);
    fault_point("unpack: process started");
  }

  void unpack(std::string part, bool is_last) {
    bytes_ += part.size();
    process_->write(std::move(part), [this, is_last] {
      fault_point("unpack: part received");
      if (!is_last) return receive_next();
      process_->end_input();
      fault_point("unpack: all received");
    });
  }

  virtual void receive_next() = 0;

 private:
  void process_succeeded() final {
    fault_point("unpack: durable");
    finish();
  }
};

class ArchiveReceiving final : public ArchiveUnpacking {
 public:
  ArchiveReceiving(Reactor& reactor, ArchiveOptions options, std::shared_ptr<HttpExchange> exchange,
                   ArchiveDone done)
      : ArchiveUnpacking(reactor, std::move(options), std::move(done)),
        exchange_(std::move(exchange)) {
    begin_unpacking();
    reactor.post(while_active([this] { receive_next(); }));
  }
  ~ArchiveReceiving() override {
    if (exchange_) exchange_->answer(refused(503, "The copy was stopped"));
  }

 private:
  void receive_next() override {
    exchange_->receive(
        options_.idle_timeout, while_active([this](const std::string& text, HttpPart part) {
          if (part == HttpPart::Broken)
            return abort_copy(
                "the archive is truncated: the sender disconnected or stopped sending");
          unpack(text, part == HttpPart::Last);
        }));
  }

  void end_connection(const std::optional<ArchiveFailure>& failure) override {
    std::exchange(exchange_, nullptr)
        ->answer(failure ? refused(400, failure->why) : HttpResponse());
  }

  std::shared_ptr<HttpExchange> exchange_;
};

class ArchiveFetching final : public ArchiveUnpacking {
 public:
  ArchiveFetching(Reactor& reactor, ArchiveOptions options, const std::string& address,
                  const std::string& target, const Caller& caller, ArchiveDone done)
      : ArchiveUnpacking(reactor, std::move(options), std::move(done)),
        address_(address),
        download_(std::in_place, reactor, caller, options_.idle_timeout) {
    download_->begin(address, target, [this](const Result<unsigned>& status) {
      if (!status) return abort_copy(address_ + ": " + status.error().message);
      if (*status != 200) return read_refusal(*status, "");
      begin_unpacking();
      receive_next();
    });
  }

 private:
  static constexpr std::size_t kRefusalBytesMax = 2'000;

  void read_refusal(unsigned status, const std::string& begun) {
    download_->read([this, status, begun](const Result<std::string>& part) {
      std::string text = (begun + part.value_or("")).substr(0, kRefusalBytesMax);
      if (part && !download_->is_complete() && text.size() < kRefusalBytesMax)
        return read_refusal(status, text);
      while (text.ends_with('\n')) text.pop_back();
      abort_copy(text.empty() ? address_ + ": status " + std::to_string(status) : text);
    });
  }

  void receive_next() override {
    download_->read([this](Result<std::string> part) {
      if (!part) return abort_copy(address_ + ": " + part.error().message);
      unpack(*std::move(part), download_->is_complete());
    });
  }

  void end_connection(const std::optional<ArchiveFailure>& /*failure*/) override {
    download_.reset();
  }

  std::string address_;
  std::optional<AsyncDownload> download_;
};

}  // namespace

std::unique_ptr<ArchiveCopy> send_archive(Reactor& reactor, ArchiveOptions options,
                                          std::shared_ptr<HttpExchange> exchange,
                                          ArchiveDone done) {
  return std::make_unique<ArchiveSending>(reactor, std::move(options), std::move(exchange),
                                          std::move(done));
}

std::unique_ptr<ArchiveCopy> receive_archive(Reactor& reactor, ArchiveOptions options,
                                             std::shared_ptr<HttpExchange> exchange,
                                             ArchiveDone done) {
  return std::make_unique<ArchiveReceiving>(reactor, std::move(options), std::move(exchange),
                                            std::move(done));
}

std::unique_ptr<ArchiveCopy> fetch_archive(Reactor& reactor, ArchiveOptions options,
                                           const std::string& address, const std::string& target,
                                           const Caller& caller, ArchiveDone done) {
  return std::make_unique<ArchiveFetching>(reactor, std::move(options), address, target, caller,
                                           std::move(done));
}

}  // namespace meseta
