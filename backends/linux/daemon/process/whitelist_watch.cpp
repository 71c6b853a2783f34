#include "backends/linux/daemon/process/whitelist_watch.hpp"

#include <memory>
#include <utility>

namespace meseta {

WhitelistWatch::WhitelistWatch(Reactor& reactor, EventLog& log, Changed changed, Options options)
    : reactor_(reactor), log_(log), changed_(std::move(changed)), options_(std::move(options)) {
  read_later();
}

void WhitelistWatch::read_later() {
  reactor_.after(options_.interval, [this] {
    const auto result = std::make_shared<Result<std::vector<Text>>>();
    reactor_.run_in_background(
        Reactor::BackgroundQueue::General, [result, read = options_.read] { *result = read(); },
        [this, result] {
          update(std::move(*result));
          read_later();
        });
  });
}

void WhitelistWatch::update(Result<std::vector<Text>> read) {
  const std::string error = read ? "" : read.error().message;
  if (std::exchange(latest_error_, error) != error && !read) {
    log_.write(LogLevel::Warning, "whitelist_not_read", {{"why", error}});
  }
  if (!read || *read == options_.known) return;
  options_.known = *std::move(read);
  log_.write(LogLevel::Info, "whitelist_changed",
             {{"hostnames", std::to_string(options_.known.size())}});
  changed_(options_.known);
}

}  // namespace meseta
