#include "model/convert/compose_ports.hpp"

#include "engine/resources/text_cursor.hpp"
#include "model/convert/compose_table.hpp"
#include "model/convert/compose_values.hpp"

namespace meseta::convert {

namespace {

constexpr std::uint64_t kPortRangeSizeMax = 100;

ServiceDraft::Port compose_port(const ForeignValue& from) {
  if (!from.is_text()) {
    for (const char* const mode : {"host", "ingress"}) from["mode"].skip_if(mode);
    return {.inner = from["target"].text(),
            .host = from["published"].text(),
            .name = from["name"].given() ? to_valid_name(from["name"].text()) : "",
            .protocol = lower_case(from["protocol"].text("tcp"))};
  }
  const std::vector<std::string> halves = split_text('/', from.text());
  const std::vector<std::string> parts = split_text(':', halves.front());
  if (parts.size() > 2 && parts.front() != "0.0.0.0")
    from.note("is open on all addresses of its agent");
  return {.inner = parts.back(),
          .host = parts.size() > 1 ? parts[parts.size() - 2] : "",
          .protocol = halves.size() > 1 ? lower_case(halves.back()) : "tcp"};
}

void add_ports_of_agent(const ForeignValue& from, ServiceDraft& to) {
  std::set<std::string> known;
  for (const bool exposed : {false, true}) {
    for (const ForeignValue& item : from[exposed ? "expose" : "ports"].items()) {
      ServiceDraft::Port port = compose_port(item);
      const std::vector<std::string> range = split_text('-', port.inner);
      const auto first = read_number(range.front());
      const auto last = read_number(range.back());
      if (!first || !last || *last < *first || *last - *first >= kPortRangeSizeMax) {
        item.leave_out("expected a port, or a range of at most 100 ports");
        continue;
      }
      for (std::uint64_t i = 0; i <= *last - *first; ++i) {
        port.inner = std::to_string(*first + i);
        if (!known.insert(port.inner + port.protocol).second && exposed) continue;
        if (!to.add_port(port, item)) break;
        if (exposed) from["expose"].note("gets ports on its agent, which other machines can reach");
      }
    }
  }
  if (!to.has("network") && !to.has("ports") && !to.is_job())
    from.note("has no ports, so it shares the network of its agent; add `ports` if it listens");
}

// Adds one item of Compose's `ports` to the service's `publish` key. `known` holds the ports that
// were already added. As in Compose, a port that is listed twice is added only once.
void publish_compose_port(const ForeignValue& from, ServiceDraft& to,
                          std::set<std::string>& known) {
  const std::vector<std::string> halves = split_text('/', from.text());
  const std::vector<std::string> parts = split_text(':', halves.front());
  const std::string protocol =
      lower_case(from["protocol"].text(halves.size() > 1 ? halves.back() : "tcp"));
  const std::string ip = from["host_ip"].text(parts.size() > 2 ? parts.front() : "0.0.0.0");
  const auto inner = split_text('-', from["target"].text(parts.back()));
  const auto outer =
      split_text('-', from["published"].text(parts.size() > 1 ? parts[parts.size() - 2] : ""));
  from["mode"].skip_if("ingress");
  const bool keeps_client = from["mode"].is("host");
  from["name"].skip();
  const std::uint64_t first = read_number(inner.front()).value_or(0);
  const std::uint64_t more = read_number(inner.back()).value_or(0) - first;
  const std::uint64_t port = read_number(outer.front()).value_or(0);
  if (port == 0) return report(ComposeCase::PortIsNotPublished, from);
  if (ip != "0.0.0.0" && ip != "127.0.0.1") return report(ComposeCase::PortAddress, from);
  if (more >= kPortRangeSizeMax) return report(ComposeCase::PortRange, from);
  for (std::uint64_t i = 0; i <= more; ++i) {
    const std::string text = (ip == "0.0.0.0" ? "" : ip + ":") + std::to_string(port + i) + ":" +
                             std::to_string(first + i) + (protocol == "tcp" ? "" : "/" + protocol);
    const YamlNode in_full = map_node({{"port", std::to_string(port + i)},
                                       {"to", std::to_string(first + i)},
                                       {"protocol", protocol},
                                       {"loopback", ip == "0.0.0.0" ? "" : "true"},
                                       {"keep_client_address", "true"}});
    if (!known.insert(text).second) continue;
    if (!to.append("publish", keeps_client ? in_full : text_node(text), from)) return;
  }
}

}  // namespace

void convert_compose_ports(const ForeignValue& service, bool is_closed, ServiceDraft& to) {
  const ForeignValue mode = service["network_mode"];
  if (mode.is("host")) {
    to.copy("network", mode);
  } else if (mode.given() && !mode.is("bridge")) {
    report(ComposeCase::SharedNetworkStack, mode);
  }
  if (!to.is_private()) return add_ports_of_agent(service, to);
  if (is_closed && !service["ports"].is_empty())
    return service["ports"].leave_out("as in Compose, internal networks publish no ports");
  std::set<std::string> known;
  for (const ForeignValue& item : service["ports"].items()) publish_compose_port(item, to, known);
}

}  // namespace meseta::convert
