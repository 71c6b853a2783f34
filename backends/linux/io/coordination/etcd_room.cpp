#include "backends/linux/io/coordination/etcd_room.hpp"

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

std::optional<EtcdRoom> EtcdRoom::in(std::string_view metrics) {
  EtcdRoom room{.bytes = etcd_sample(metrics, "etcd_mvcc_db_total_size_in_bytes"),
                .quota_bytes = etcd_sample(metrics, "etcd_server_quota_backend_bytes")};
  if (room.bytes == 0 || room.quota_bytes == 0) return std::nullopt;
  if (etcd_sample(metrics, "etcd_debugging_mvcc_compact_revision") == 0)
    room.uncompacted_revisions = etcd_sample(metrics, "etcd_debugging_mvcc_current_revision");
  return room;
}

std::optional<EtcdRoom> EtcdRoom::of(const StoreAccess& access) {
  std::optional<EtcdRoom> fullest;
  for (const std::string& server : access.url.servers) {
    const auto page = HttpClient::of(server, {.tls = access.tls}, {.answer = seconds(1)})
                          .and_then([](const HttpClient& client) {
                            return client.ask({.method = "GET", .path = "/metrics"});
                          });
    const auto room = page ? in(page->body) : std::nullopt;
    if (room && (!fullest || room->share() > fullest->share())) fullest = room;
  }
  return fullest;
}

}  // namespace meseta
