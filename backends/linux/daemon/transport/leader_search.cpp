#include "backends/linux/daemon/transport/leader_search.hpp"

#include <algorithm>
#include <utility>

#include "backends/linux/io/net/address.hpp"

namespace meseta {

namespace {

constexpr Duration kProbePauseMin = milliseconds(50);
constexpr Duration kProbePauseMax = seconds(1);
constexpr Duration kSlowProbePauseMax = seconds(3);
constexpr Duration kDeniedProbePause = seconds(30);  // Each one is a line in the log of a master.
constexpr Duration kProbeTimeout = seconds(10);
constexpr std::size_t kProbedMastersMax = 4 * kAddressesMax;

}  // namespace

LeaderSearch::LeaderSearch(Reactor& reactor, Options options)
    : reactor_(reactor), options_(std::move(options)) {}

void LeaderSearch::add(const std::string& address) {
  if (address.empty() || masters_.size() == kProbedMastersMax) return;
  if (masters_.insert(address).second) probe(address, kProbePauseMin);
}

void LeaderSearch::probe(const std::string& address, Duration pause) {
  if (options_.is_awaited(address)) return probe_after(address, pause);
  probe_master(reactor_.io(), {address, options_.caller, options_.query, kProbeTimeout},
               [weak = weak_from_this(), address, pause,
                begun = reactor_.clock().now()](const ProbeAnswer& answer) {
                 const auto self = weak.lock();
                 if (!self) return;
                 const Duration took = self->reactor_.clock().now() - begun;
                 const bool denied = answer.status == 401 || answer.status == 403;
                 self->probe_after(address, denied ? kDeniedProbePause
                                                   : std::clamp(took, pause, kSlowProbePauseMax));
                 self->add(answer.redirect);
                 self->options_.heard(address, answer);
               });
}

void LeaderSearch::probe_after(const std::string& address, Duration pause) {
  reactor_.after(pause, [weak = weak_from_this(), address, pause] {
    if (const auto self = weak.lock())
      self->probe(address, std::min(pause + pause / 2, kProbePauseMax));
  });
}

}  // namespace meseta
