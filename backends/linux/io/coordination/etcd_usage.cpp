#include "backends/linux/io/coordination/etcd_usage.hpp"

#include <cstdlib>
#include <string>

#include "backends/linux/io/net/http_client.hpp"

namespace meseta {

namespace {

// Returns the value of the metric `name`, or 0 if it is missing or out of range. The value is
// parsed as a double, because large values are written with an exponent.
std::uint64_t etcd_sample(std::string_view metrics, const std::string& name) {
  constexpr std::size_t kDigitsMax = 32;
  constexpr double kValueMax = 1e18;
  const std::size_t at = metrics.find("\n" + name + " ");
  if (at == std::string_view::npos) return 0;
  const std::string rest(metrics.substr(at + name.size() + 2, kDigitsMax));
  const double value = std::strtod(rest.c_str(), nullptr);
  return value > 0 && value < kValueMax ? static_cast<std::uint64_t>(value) : 0;
}

}  // namespace

std::optional<EtcdUsage> EtcdUsage::parse(std::string_view metrics) {
  EtcdUsage usage{.bytes = etcd_sample(metrics, "etcd_mvcc_db_total_size_in_bytes"),
                  .quota_bytes = etcd_sample(metrics, "etcd_server_quota_backend_bytes")};
  if (usage.bytes == 0 || usage.quota_bytes == 0) return std::nullopt;
  if (etcd_sample(metrics, "etcd_debugging_mvcc_compact_revision") == 0)
    usage.uncompacted_revisions = etcd_sample(metrics, "etcd_debugging_mvcc_current_revision");
  return usage;
}

std::optional<EtcdUsage> EtcdUsage::query(const StoreAccess& access) {
  std::optional<EtcdUsage> fullest;
  for (const std::string& server : access.url.servers) {
    const auto page = HttpClient::create(server, {.tls = access.tls}, {.answer = seconds(1)})
                          .and_then([](const HttpClient& client) -> Result<HttpResponse> {
                            return client.ask({.method = "GET", .path = "/metrics"});
                          });
    const auto usage = page ? parse(page->body) : std::nullopt;
    if (usage && (!fullest || usage->used_fraction() > fullest->used_fraction())) fullest = usage;
  }
  return fullest;
}

}  // namespace meseta
