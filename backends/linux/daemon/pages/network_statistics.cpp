#include "backends/linux/daemon/pages/network_statistics.hpp"

#include <vector>

#include "backends/linux/containers/isolators/network/network_meter.hpp"

namespace meseta {

namespace {

// Calls `put(metric, label, value)` for each statistic of one traffic direction. The metrics' keys
// and names lack their prefixes, which `put` adds.
template <class Put>
void put_direction(const char* direction, const netlink::Link::Counters& counters,
                   const std::optional<NetworkUsage::Limit>& limit, const Put& put) {
  put({"{direction}_packets", "packets_total", "Packets received (rx) or sent (tx)."}, direction,
      counters.packets);
  put({"{direction}_bytes", "bytes_total", "Bytes received (rx) or sent (tx)."}, direction,
      counters.bytes);
  put({"{direction}_errors", "errors_total", "Packets with errors."}, direction, counters.errors);
  put({"{direction}_dropped", "dropped_total", "Packets that the link dropped."}, direction,
      counters.dropped);
  if (!limit) return;
  put({"{direction}_rate_limit", "rate_limit_bytes", "Rate limit in bytes per second."}, direction,
      limit->rate.rate);
  put({"{direction}_burst_size", "burst_bytes", "Largest burst above the rate limit."}, direction,
      limit->rate.burst);
}

template <class Put>
void put_traffic(const NetworkUsage& usage, const Put& put) {
  put_direction("rx", usage.received, usage.ingress, put);
  put_direction("tx", usage.sent, usage.egress, put);
  constexpr Metric kConnections{"tcp_{state}_connections", "tcp_connections", "TCP sockets."};
  put(kConnections, "active", usage.tcp_active);
  put(kConnections, "time_wait", usage.tcp_time_wait);
}

// Calls `put(percentile, microseconds)` for each measured percentile of the TCP round-trip time.
template <class Put>
void put_round_trips(const NetworkUsage& usage, const Put& put) {
  for (std::size_t i = 0; usage.round_trip_us && i < usage.round_trip_us->size(); ++i) {
    put(std::to_string(NetworkUsage::kPercentiles[i]), (*usage.round_trip_us)[i]);
  }
}

// Returns the state of the container's queueing disciplines (qdiscs), each with the id that Mesos
// uses for it.
std::vector<std::pair<const char*, netlink::QdiscState>> qdiscs_of(const NetworkUsage& usage) {
  std::vector<std::pair<const char*, netlink::QdiscState>> all;
  if (usage.egress) {
    all.emplace_back("bw_limit", usage.egress->shaper);
    all.emplace_back("bloat_reduction", usage.egress->queue);
  }
  if (usage.ingress) {
    all.emplace_back("ingress_bw_limit", usage.ingress->shaper);
    all.emplace_back("ingress_bloat_reduction", usage.ingress->queue);
  }
  return all;
}

template <class Put>
void put_qdisc(const netlink::QdiscState& state, const Put& put) {
  put({"backlog", "queue_waiting_bytes", "Bytes waiting in the queue."}, state.waiting_bytes);
  put({"bytes", "queue_bytes_total", "Bytes that have passed through the queue."}, state.bytes);
  put({"drops", "queue_drops_total", "Packets that the queue dropped."}, state.drops);
  put({"overlimits", "queue_overlimits_total", "Times a packet was over the limit."},
      state.overlimits);
  put({"packets", "queue_packets_total", "Packets that have passed through the queue."},
      state.packets);
  put({"qlen", "queue_waiting_packets", "Packets waiting in the queue."}, state.waiting_packets);
  put({"requeues", "queue_requeues_total", "Packets that were queued again."}, state.requeues);
}

// Returns true for the few SNMP counters that indicate network problems. Exporting all of the
// roughly eighty counters would make the metrics too large.
bool is_error_counter(std::string_view counter) {
  return counter == "RetransSegs" || counter == "AttemptFails" || counter == "EstabResets" ||
         counter == "InErrs" || counter == "InErrors" || counter == "RcvbufErrors";
}

void write_container_network_metrics(const std::string& id, const NetworkUsage& usage,
                                     MetricWriter& out) {
  const std::string key = "containers/{container_id}/net_";
  const std::string name = "container_network_";
  const auto put = [&](const Metric& metric, std::string_view label, std::uint64_t value) {
    out.add({key + std::string(metric.key), name + std::string(metric.name), metric.help},
            {id, label}, value);
  };
  put_traffic(usage, put);
  put_round_trips(usage, [&](const std::string& percentile, std::uint64_t us) {
    out.add({key + "tcp_rtt_microsecs_p{percentile}", name + "tcp_round_trip_seconds",
             "Round-trip time of TCP connections."},
            {id, percentile}, microseconds(static_cast<std::int64_t>(us)), microseconds(1));
  });
  for (const auto& qdisc : qdiscs_of(usage)) {
    put_qdisc(qdisc.second, [&](const Metric& metric, std::uint64_t value) {
      put({"{queue}_" + std::string(metric.key), metric.name, metric.help}, qdisc.first, value);
    });
  }
  for (const NetworkUsage::Protocol& protocol : usage.protocols) {
    for (const auto& [event, value] : protocol.counters) {
      if (!is_error_counter(event)) continue;
      out.add({key + "{protocol}_{event}", name + "protocol_errors_total",
               "SNMP counters that indicate problems."},
              {id, protocol.name, event}, static_cast<std::uint64_t>(value));
    }
  }
}

void write_rate_statistics(const NetworkUsage::Rates& rates, JsonWriter& json) {
  json.key("net_rate_statistics").open_object();
  for (const auto& [rate, figures] : rates.series) {
    json.key(rate).open_object(JsonWriter::Shape::Flat);
    for (const auto& [name, value] : figures) json.key(name).number(value);
    json.close();
  }
  json.key("sampling_window_secs").fixed(rates.window / microseconds(1), 6);
  json.key("sampling_interval_secs").fixed(rates.interval / microseconds(1), 6);
  json.close();
}

}  // namespace

void write_network_statistics(const NetworkUsage& usage, JsonWriter& json) {
  put_traffic(usage, [&](const Metric& metric, std::string_view label, std::uint64_t value) {
    json.key("net_" + filled_key(metric.key, {label})).number(value);
  });
  put_round_trips(usage, [&](const std::string& percentile, std::uint64_t us) {
    json.key("net_tcp_rtt_microsecs_p" + percentile).number(us);
  });
  if (usage.ephemeral_ports) {
    json.key("net_ephemeral_ports").open_object(JsonWriter::Shape::Flat);
    json.key("begin").number(usage.ephemeral_ports->begin);
    json.key("end").number(usage.ephemeral_ports->end);
    json.close();
  }
  if (const auto qdiscs = qdiscs_of(usage); !qdiscs.empty()) {
    json.key("net_traffic_control_statistics").open_array();
    for (const auto& [id, state] : qdiscs) {
      json.open_object(JsonWriter::Shape::Flat);
      json.key("id").text(id);
      put_qdisc(state, [&](const Metric& metric, std::uint64_t value) {
        json.key(metric.key).number(value);
      });
      json.close();
    }
    json.close();
  }
  if (usage.rates) write_rate_statistics(*usage.rates, json);
  json.key("net_snmp_statistics").open_object();
  for (const NetworkUsage::Protocol& protocol : usage.protocols) {
    json.key(protocol.name + "_stats").open_object(JsonWriter::Shape::Flat);
    for (const auto& [name, value] : protocol.counters) json.key(name).fixed(value, 0);
    json.close();
  }
  json.close();
}

void write_network_metrics(const std::map<std::string, std::string>& networks, MetricWriter& out) {
  std::vector<std::string> paths;
  paths.reserve(networks.size());
  for (const auto& [container, path] : networks) paths.push_back(path);
  auto container = networks.begin();
  for (const Result<NetworkUsage>& usage : measure_networks(paths)) {
    const std::string& id = (container++)->first;
    if (usage) write_container_network_metrics(id, *usage, out);
  }
}

}  // namespace meseta
