#include "model/convert/compose_service.hpp"

#include <algorithm>
#include <utility>

#include "engine/resources/text_cursor.hpp"
#include "model/reader/resource_texts.hpp"
#include "text/shell_word.hpp"

namespace meseta::convert {

namespace {

constexpr std::uint64_t kPortRangeSizeMax = 100;

// Compose splits a text at blanks outside quotes, and no shell sees it.
std::vector<std::string> compose_words(const ForeignValue& from) {
  std::vector<std::string> words = from.texts();
  const std::string text = from.text();
  char quote = 0;
  bool in_word = false;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    const bool blank = quote == 0 && (c == ' ' || c == '\t' || c == '\n' || c == '\r');
    if (!blank && !in_word) words.emplace_back();
    in_word = !blank;
    if (c == '\\' && quote != '\'' && i + 1 < text.size()) {
      words.back() += text[++i];
    } else if (quote == 0 ? c == '"' || c == '\'' : c == quote) {
      quote = quote == 0 ? c : '\0';
    } else if (!blank) {
      words.back() += c;
    }
  }
  if (quote != 0) from.note("a quote is not closed");
  return words;
}

// An empty entry point only removes that of the image.
void convert_compose_command(const ForeignValue& from, ServiceDraft& to) {
  std::vector<std::string> words = compose_words(from["command"]);
  std::vector<std::string> first = compose_words(from["entrypoint"]);
  if (from["entrypoint"].given() && (first.empty() || first.front().empty()))
    first = std::exchange(words, {});
  if (!words.empty()) to.set("command", list_node(words), from["command"]);
  if (!first.empty()) to.set("entrypoint", list_node(first), from["entrypoint"]);
}

// `/run:size=64m,mode=755` becomes `/run:64m`.
void convert_compose_tmpfs(const ForeignValue& from, ServiceDraft& to) {
  const std::vector<std::string> parts = parts_between(':', from.text());
  std::string size;
  for (const std::string& option : parts_between(',', parts.size() > 1 ? parts[1] : "")) {
    if (option.starts_with("size=")) {
      size = ":" + compose_size(option.substr(5));
    } else if (!option.empty() && option != "rw" && option != "exec" && option != "mode=1777") {
      from.note("the option " + quote_input(option) + " is left out");
    }
  }
  to.append("tmpfs", text_node(parts.front() + size), from);
}

void convert_compose_container(const ForeignValue& from, ServiceDraft& to) {
  to.copy("working_dir", from["working_dir"]);
  to.copy("image_user", from["user"]);
  if (const ForeignValue size = from["shm_size"]; size.is_text())
    to.set("shm_size", text_node(compose_size(size.text())), size);
  if (from["read_only"].is_true()) to.set("read_only", text_node("true"), from["read_only"]);
  if (from["tmpfs"].is_text()) convert_compose_tmpfs(from["tmpfs"], to);
  for (const ForeignValue& item : from["tmpfs"].items()) convert_compose_tmpfs(item, to);
  for (const ForeignValue& one : from["ulimits"].entries()) {
    const std::string both = one["soft"].text() + ":" + one["hard"].text();
    to.set("rlimits." + one.key(), text_node(one.text(both)), one);
  }
  for (const ForeignValue& item : from["cap_add"].items())
    to.append("capabilities", text_node(item.text()), item);
  for (const ForeignValue& item : from["devices"].items()) {
    const std::vector<std::string> parts = parts_between(':', item.text());
    const bool moves = parts.size() > 1 && parts[1].starts_with('/');
    to.append("devices", text_node(parts[0] + (moves ? ":" + parts[1] : "")), item);
    if (parts.size() > (moves ? 2U : 1U) && !parts.back().starts_with("rw"))
      item.note("the permissions are left out, so the device can be read and written");
  }
  if (from["privileged"].is_true())
    from["privileged"].obstruct("there is no such key; name what it needs in cap_add and devices");
}

ServiceDraft::Port compose_port(const ForeignValue& from) {
  if (!from.is_text()) {
    from["mode"].skip_if("host");
    return {.inner = from["target"].text(),
            .host = from["published"].text(),
            .name = from["name"].given() ? label_like(from["name"].text()) : "",
            .protocol = from["protocol"].text("tcp")};
  }
  const std::vector<std::string> halves = parts_between('/', from.text());
  const std::vector<std::string> parts = parts_between(':', halves.front());
  if (parts.size() > 2 && parts.front() != "0.0.0.0")
    from.note("is open on all addresses of its agent");
  return {.inner = parts.back(),
          .host = parts.size() > 1 ? parts[parts.size() - 2] : "",
          .protocol = halves.size() > 1 ? halves.back() : "tcp"};
}

void convert_compose_ports(const ForeignValue& from, ServiceDraft& to) {
  std::set<std::string> known;
  for (const bool exposed : {false, true}) {
    for (const ForeignValue& item : from[exposed ? "expose" : "ports"].items()) {
      ServiceDraft::Port port = compose_port(item);
      const std::vector<std::string> range = parts_between('-', port.inner);
      const auto first = read_number(range.front());
      const auto last = read_number(range.back());
      if (!first || !last || *last < *first || *last - *first >= kPortRangeSizeMax) {
        item.leave_out("expected a port, or a range of at most 100");
        continue;
      }
      for (std::uint64_t i = 0; i <= *last - *first; ++i) {
        port.inner = std::to_string(*first + i);
        if (!known.insert(port.inner + port.protocol).second && exposed) continue;
        if (!to.add_port(port, item)) break;
        if (exposed) from["expose"].note("gets ports of its agent, which other machines can reach");
      }
    }
  }
  if (!to.has("network") && !to.has("ports") && !to.is_job())
    from.note("has no ports, so it shares the network of its agent; add `ports` if it listens");
}

void publish_compose_port(const ForeignValue& from, ServiceDraft& to) {
  const std::vector<std::string> halves = parts_between('/', from.text());
  const std::vector<std::string> parts = parts_between(':', halves.front());
  const std::string protocol = from["protocol"].text(halves.size() > 1 ? halves.back() : "tcp");
  const std::string ip = from["host_ip"].text(parts.size() > 2 ? parts.front() : "0.0.0.0");
  const auto inner = parts_between('-', from["target"].text(parts.back()));
  const auto outer =
      parts_between('-', from["published"].text(parts.size() > 1 ? parts[parts.size() - 2] : ""));
  from["mode"].skip_if("ingress");
  const bool keeps_client = from["mode"].is("host");
  from["name"].skip();
  const std::uint64_t first = read_number(inner.front()).value_or(0);
  const std::uint64_t more = read_number(inner.back()).value_or(0) - first;
  const std::uint64_t port = read_number(outer.front()).value_or(0);
  if (port == 0) return from.note("is not published, as it names no port of the machine");
  if (ip != "0.0.0.0" && ip != "127.0.0.1")
    return from.obstruct("a port is open on all addresses, or on 127.0.0.1; choose one of these");
  if (more >= kPortRangeSizeMax) return from.obstruct("expected a range of at most 100 ports");
  for (std::uint64_t i = 0; i <= more; ++i) {
    const std::string text = (ip == "0.0.0.0" ? "" : ip + ":") + std::to_string(port + i) + ":" +
                             std::to_string(first + i) + (protocol == "tcp" ? "" : "/" + protocol);
    const YamlNode in_full = map_node({{"port", std::to_string(port + i)},
                                       {"to", std::to_string(first + i)},
                                       {"protocol", protocol},
                                       {"loopback", ip == "0.0.0.0" ? "" : "true"},
                                       {"keep_client_address", "true"}});
    if (!to.append("publish", keeps_client ? in_full : text_node(text), from)) return;
  }
}

void convert_compose_network(const ForeignValue& from, ServiceDraft& to) {
  const ForeignValue mode = from["network_mode"];
  if (mode.is("host")) {
    to.copy("network", mode);
  } else if (mode.given() && !mode.is("bridge")) {
    mode.obstruct("expected host or bridge; programs that share a network can be `sidecars`");
  }
  if (!to.is_private()) return convert_compose_ports(from, to);
  from["expose"].skip();  // All ports are open to the other services.
  for (const ForeignValue& item : from["ports"].items()) publish_compose_port(item, to);
}

void convert_compose_health(const ForeignValue& from, ServiceDraft& to) {
  if (!from.given()) return;
  std::vector<std::string> words = from["test"].texts();
  if (from["test"].is_text()) words = {"CMD-SHELL", from["test"].text()};
  if (from["disable"].is_true() || (!words.empty() && words.front() == "NONE")) return from.skip();
  if (words.size() < 2 || (words.front() != "CMD" && words.front() != "CMD-SHELL")) {
    return from.leave_out("expected a test with CMD or CMD-SHELL");
  }
  std::string line;
  for (std::size_t i = 1; i < words.size(); ++i) {
    line += (i == 1 ? "" : " ") + (words.front() == "CMD" ? shell_word(words[i]) : words[i]);
  }
  const YamlNode as_in_docker =
      map_node({{"command", line}, {"interval", "30s"}, {"timeout", "30s"}, {"failures", "3"}});
  if (!to.set("health", as_in_docker, from)) return from.skip();
  to.copy("health.interval", from["interval"]);
  to.copy("health.timeout", from["timeout"]);
  to.copy("health.grace", from["start_period"]);
  to.copy("health.failures", from["retries"]);
}

void convert_compose_resources(const ForeignValue& from, ServiceDraft& to) {
  const ForeignValue limits = from["deploy"]["resources"]["limits"];
  const ForeignValue reserved = from["deploy"]["resources"]["reservations"];
  to.copy("resources.cpus", reserved["cpus"].otherwise(limits["cpus"]).otherwise(from["cpus"]));
  const ForeignValue most = limits["memory"].otherwise(from["mem_limit"]);
  const ForeignValue least = reserved["memory"].otherwise(from["mem_reservation"]).otherwise(most);
  const std::string request = compose_size(least.text("128m"));
  const std::string limit = most.is_text() ? compose_size(most.text()) : "none";
  to.set("resources.mem", text_node(request), least);
  if (limit != request) to.set("memory_limit", text_node(limit), most);
  for (const ForeignValue& device : reserved["devices"].items()) {
    const std::vector<ForeignValue> wanted = device["capabilities"].items();
    if (!read_number(device["count"].peek()) ||
        std::none_of(wanted.begin(), wanted.end(), [](const auto& one) { return one.is("gpu"); }))
      continue;
    device["driver"].skip_if("nvidia");
    to.copy("resources.gpus", device["count"]);
  }
}

// `node.labels.disk == ssd` becomes `disk == ssd`. Empty if agents have no such property.
std::string of_agent(const ForeignValue& from) {
  if (from.peek().starts_with("node.labels.")) return from.text().substr(sizeof("node.labels"));
  return from.peek().starts_with("node.hostname") ? from.text().substr(sizeof("node")) : "";
}

void convert_compose_placement(const ForeignValue& from, ServiceDraft& to) {
  for (const ForeignValue& item : from["constraints"].items()) {
    if (const std::string text = of_agent(item); !text.empty())
      to.append("constraints", text_node(text), item);
  }
  if (const ForeignValue most = from["max_replicas_per_node"]; most.is_text()) {
    to.set("spread", map_node({{"by", "hostname"}, {"max", most.text()}}), most);
  }
  for (const ForeignValue& item : from["preferences"].items()) {
    if (to.has("spread")) return;
    if (const std::string by = of_agent(item["spread"]); !by.empty())
      to.set("spread", text_node(by), item);
  }
}

void convert_compose_update(const ForeignValue& from, ServiceDraft& to) {
  to.copy("update.at_once", from["parallelism"]);
  to.copy("update.healthy_for", from["monitor"].otherwise(from["delay"]));
  to.copy("update.on_failure", from["failure_action"]);
  from["order"].skip_if("start-first");
  // Compose stops first unless it is told otherwise.
  if (!to.is_job() && !from["order"].is("start-first"))
    to.set("update.order", text_node("stop_first"), from["order"]);
}

void convert_compose_restart(const ForeignValue& from, ServiceDraft& to) {
  const ForeignValue policy = from["deploy"]["restart_policy"];
  const ForeignValue when = policy["condition"].otherwise(from["restart"]);
  to.copy("backoff", policy["delay"]);
  if (to.is_job()) {
    when.skip_if("no");
    when.skip_if("none");
    to.copy("retries", policy["max_attempts"]);
  } else if (when.given() && !when.is("always") && !when.is("unless-stopped") && !when.is("any")) {
    when.leave_out("a service always starts again; move it to `jobs` if it is meant to end");
  }
}

}  // namespace

std::string compose_size(const std::string& text) {
  const auto megabytes = parse_megabytes(text + (read_number(text) ? "b" : ""));
  return megabytes ? std::to_string(*megabytes) + "MB" : text;
}

void convert_compose_service(const ForeignValue& from, ServiceDraft& to) {
  convert_compose_command(from, to);
  const ForeignValue deploy = from["deploy"];
  deploy["mode"].skip_if("replicated");
  if (deploy["mode"].is("global")) {
    to.set("instances", text_node("all"), deploy["mode"]);
  } else {
    to.copy("instances", deploy["replicas"].otherwise(from["scale"]));
  }
  convert_compose_resources(from, to);
  convert_compose_container(from, to);
  convert_compose_network(from, to);
  convert_compose_health(from["healthcheck"], to);
  convert_compose_placement(deploy["placement"], to);
  convert_compose_update(deploy["update_config"], to);
  convert_compose_restart(from, to);
  to.copy("stop_grace", from["stop_grace_period"]);
}

}  // namespace meseta::convert
