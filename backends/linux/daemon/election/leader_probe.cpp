#include "backends/linux/daemon/election/leader_probe.hpp"

#include <utility>

#include "backends/linux/io/net/async_request.hpp"

namespace meseta {

void LeaderProbe::follow(const std::string& address) {
  if (std::exchange(address_, address) == address) return;
  ++followed_;
  answered_ = ended_ = false;
  if (!address.empty()) probe();
}

void LeaderProbe::probe() {
  const AsyncGet request{.address = address_,
                         .target = "/healthz",
                         .caller = caller_,
                         .body_bytes_max = 4'096,
                         .timeout = seconds(2)};
  async_get(reactor_, request, [this, followed = followed_](const ErrorOr<HttpResponse>& answer) {
    if (followed != followed_) return;
    answered_ = answered_ || answer;
    ended_ = answered_ && failed_as(answer, ErrorKind::ConnectionRefused);
    reactor_.after(milliseconds(500), [this, followed] {
      if (followed == followed_) probe();
    });
  });
}

}  // namespace meseta
