#include "backends/linux/containers/isolators/network/port_mapping/rate_history.hpp"

#include <algorithm>
#include <utility>
#include <vector>

namespace meseta::port_mapping {

namespace {

constexpr std::array kRateNames{"rx_rate", "rx_packet_rate", "rx_drop_rate", "rx_error_rate",
                                "tx_rate", "tx_packet_rate", "tx_drop_rate", "tx_error_rate"};

NetworkUsage::Rates::Figures figures_of_rates(std::vector<std::uint64_t> rates) {
  constexpr std::pair<const char*, std::size_t> kTenThousandths[]{
      {"p50", 5'000}, {"p90", 9'000},  {"p95", 9'500},
      {"p99", 9'900}, {"p999", 9'990}, {"p9999", 9'999}};
  std::sort(rates.begin(), rates.end());
  NetworkUsage::Rates::Figures figures{{"min", rates.front()}, {"max", rates.back()}};
  for (const auto& [name, part] : kTenThousandths)
    figures.emplace_back(name, rates[(rates.size() * part - 1) / 10'000]);
  figures.emplace_back("samples", rates.size());
  return figures;
}

}  // namespace

void RateHistory::add(Time now, const netlink::Link& veth) {
  const netlink::Link::Counters& in = veth.sent;
  const netlink::Link::Counters& out = veth.received;
  const Sample counters{now,
                        {in.bytes, in.packets, in.dropped, in.errors, out.bytes, out.packets,
                         out.dropped, out.errors}};
  const std::optional<Sample> before = std::exchange(counters_, counters);
  if (!before || now <= before->time) return;
  const double per_second = 1e9 / static_cast<double>((now - before->time).ns);
  Sample& rates = rates_.emplace_back(Sample{now, {}});
  for (std::size_t i = 0; i < rates.values.size(); ++i) {
    const std::uint64_t more = counters.values[i] - std::min(before->values[i], counters.values[i]);
    rates.values[i] = static_cast<std::uint64_t>(static_cast<double>(more) * per_second);
  }
  while (!rates_.empty() &&
         (std::ssize(rates_) > window_ / interval_ || now - rates_.front().time >= window_))
    rates_.pop_front();
}

NetworkUsage::Rates RateHistory::percentiles() const {
  NetworkUsage::Rates all{.window = window_, .interval = interval_};
  for (std::size_t i = 0; i < kRateNames.size() && !rates_.empty(); ++i) {
    std::vector<std::uint64_t> rates;
    rates.reserve(rates_.size());
    for (const Sample& sample : rates_) rates.push_back(sample.values[i]);
    all.series.emplace_back(kRateNames[i], figures_of_rates(std::move(rates)));
  }
  return all;
}

}  // namespace meseta::port_mapping
