#include "backends/linux/daemon/transport/leader_search.hpp"

#include <algorithm>
#include <utility>

#include "backends/linux/io/net/address.hpp"

namespace meseta {

namespace {

constexpr Duration kProbePauseMin = milliseconds(50);
constexpr Duration kProbePauseMax = seconds(1);
constexpr Duration kSlowProbePauseMax = seconds(3);
// The pause after a probe that was denied. It is long because each denial writes a line to the
// master's log.
constexpr Duration kDeniedProbePause = seconds(30);
constexpr Duration kProbeTimeout = seconds(10);
// A connection is reused for this many times the duration of its first probe, up to
// kProbeConnectionAgeMax.
constexpr std::int64_t kConnectionAgeFactor = 30;
constexpr Duration kProbeConnectionAgeMax = minutes(1);
constexpr std::size_t kProbedMastersMax = 4 * kAddressesMax;

}  // namespace

LeaderSearch::LeaderSearch(Reactor& reactor, Options options)
    : reactor_(reactor), options_(std::move(options)) {}

void LeaderSearch::add(const std::string& address) {
  if (address.empty() || masters_.size() == kProbedMastersMax) return;
  if (masters_.insert(address).second) probe(address, kProbePauseMin, {});
}

void LeaderSearch::probe(const std::string& address, Duration pause, KeptConnection kept) {
  if (options_.is_awaited(address)) return probe_after(address, pause, {});
  const Time begun = reactor_.clock().now();
  if (begun >= kept.until) kept = {};
  probe_master(
      reactor_.io(),
      {address, options_.caller, options_.query, kProbeTimeout, options_.caller.tls != nullptr,
       kept.connection},
      [weak = weak_from_this(), address, pause, begun, kept](const ProbeAnswer& answer) {
        const auto self = weak.lock();
        if (!self) return;
        // The master may have closed the idle connection, so retry immediately on a new one.
        if (kept.connection && answer.status == 0) return self->probe(address, pause, {});
        const Duration took = self->reactor_.clock().now() - begun;
        const bool denied = answer.status == 401 || answer.status == 403;
        const Time until =
            kept.connection ? kept.until
                            : begun + std::min(took * kConnectionAgeFactor, kProbeConnectionAgeMax);
        self->probe_after(address,
                          denied ? kDeniedProbePause : std::clamp(took, pause, kSlowProbePauseMax),
                          {denied || answer.leads() ? nullptr : answer.connection, until});
        self->add(answer.redirect);
        self->options_.answered(address, answer);
      });
}

void LeaderSearch::probe_after(const std::string& address, Duration pause, KeptConnection kept) {
  if (reactor_.clock().now() + pause >= kept.until) kept = {};
  reactor_.after(pause, [weak = weak_from_this(), address, pause, kept] {
    if (const auto self = weak.lock())
      self->probe(address, std::min(pause + pause / 2, kProbePauseMax), kept);
  });
}

}  // namespace meseta
