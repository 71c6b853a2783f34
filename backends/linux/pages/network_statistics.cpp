#include "backends/linux/pages/network_statistics.hpp"

#include <vector>

#include "backends/linux/isolators/network/network_meter.hpp"

namespace meseta {

namespace {

void write_direction(const std::string& prefix, const netlink::Link::Counters& counters,
                     const std::optional<NetworkUsage::Limit>& limit, JsonWriter& json) {
  json.key(prefix + "packets").number(counters.packets);
  json.key(prefix + "bytes").number(counters.bytes);
  json.key(prefix + "errors").number(counters.errors);
  json.key(prefix + "dropped").number(counters.dropped);
  if (!limit) return;
  json.key(prefix + "rate_limit").number(limit->rate.rate);
  json.key(prefix + "burst_size").number(limit->rate.burst);
}

void write_traffic(const std::string& prefix, const NetworkUsage& usage, JsonWriter& json) {
  write_direction(prefix + "rx_", usage.received, usage.ingress, json);
  write_direction(prefix + "tx_", usage.sent, usage.egress, json);
  json.key(prefix + "tcp_active_connections").number(usage.tcp_active);
  json.key(prefix + "tcp_time_wait_connections").number(usage.tcp_time_wait);
  for (std::size_t i = 0; usage.round_trip_us && i < usage.round_trip_us->size(); ++i) {
    json.key(prefix + "tcp_rtt_microsecs_p" + std::to_string(NetworkUsage::kPercentiles[i]))
        .number((*usage.round_trip_us)[i]);
  }
}

// With the ids of Mesos.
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

void write_qdisc(const std::string& prefix, const netlink::QdiscState& state, JsonWriter& json) {
  json.key(prefix + "backlog").number(state.waiting_bytes);
  json.key(prefix + "bytes").number(state.bytes);
  json.key(prefix + "drops").number(state.drops);
  json.key(prefix + "overlimits").number(state.overlimits);
  json.key(prefix + "packets").number(state.packets);
  json.key(prefix + "qlen").number(state.waiting_packets);
  json.key(prefix + "requeues").number(state.requeues);
}

// Of about eighty SNMP counters, those that show trouble. All would make the metrics too large.
bool shows_trouble(std::string_view counter) {
  return counter == "RetransSegs" || counter == "AttemptFails" || counter == "EstabResets" ||
         counter == "InErrs" || counter == "InErrors" || counter == "RcvbufErrors";
}

}  // namespace

void write_network_statistics(const NetworkUsage& usage, JsonWriter& json) {
  write_traffic("net_", usage, json);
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
      write_qdisc("", state, json);
      json.close();
    }
    json.close();
  }
  json.key("net_snmp_statistics").open_object();
  for (const NetworkUsage::Protocol& protocol : usage.protocols) {
    json.key(protocol.name + "_stats").open_object(JsonWriter::Shape::Flat);
    for (const auto& [name, value] : protocol.counters) json.key(name).fixed(value, 0);
    json.close();
  }
  json.close();
}

void write_network_metrics(const std::map<std::string, std::string>& networks, JsonWriter& json) {
  std::vector<std::string> paths;
  paths.reserve(networks.size());
  for (const auto& [container, path] : networks) paths.push_back(path);
  auto container = networks.begin();
  for (const Result<NetworkUsage>& usage : measure_networks(paths)) {
    const std::string prefix = "containers/" + (container++)->first + "/net_";
    if (!usage) continue;
    write_traffic(prefix, *usage, json);
    for (const auto& [id, state] : qdiscs_of(*usage)) write_qdisc(prefix + id + "_", state, json);
    for (const NetworkUsage::Protocol& protocol : usage->protocols) {
      for (const auto& [name, value] : protocol.counters) {
        if (shows_trouble(name)) json.key(prefix + protocol.name + "_" + name).fixed(value, 0);
      }
    }
  }
}

}  // namespace meseta
