#include "model/convert/marathon_app.hpp"

#include <algorithm>

#include "engine/base/number_text.hpp"
#include "engine/resources/text_cursor.hpp"

namespace meseta::convert {

namespace {

bool convert_app_program(const ForeignValue& from, ServiceDraft& to) {
  const ForeignValue container = from["container"];
  to.copy("image", container["docker"]["image"]);
  to.copy("command", from["cmd"]);
  if (!to.has("command") && !from["args"].items().empty()) {
    to.set("command", list_node(from["args"].texts()), from["args"]);
  }
  if (!to.has("image") && !to.has("command")) {
    from.leave_out(from["containers"].given() ? "it is a pod; write a service with `sidecars`"
                                              : "it has no cmd, args or image");
    return false;
  }
  container["type"].skip_if("DOCKER");
  if (container["type"].is("MESOS") && to.has("image"))
    to.set("containerizer", text_node("mesos"), container);
  for (const std::string name : {"HOST", "PORTS", "PORT_", "MARATHON_"}) {
    const std::string line = from["cmd"].peek() + " ";
    for (const std::string& use : {"$" + name, "${" + name}) {
      const std::size_t at = line.find(use);
      if (at == std::string::npos || line.compare(at + use.size(), 4, "NAME") == 0) continue;
      from["cmd"].note(name + (name.ends_with('_') ? "*" : "") +
                       " is not set; the available variables are SERVICE_HOST, SERVICE_NAME, "
                       "PORT0, PORT1 and so on");
    }
  }
  return true;
}

void convert_app_resources(const ForeignValue& from, ServiceDraft& to) {
  // These are Marathon's default resources.
  to.set("resources", map_node({{"cpus", "1"}, {"mem", "128"}}), from);
  for (const std::string name : {"cpus", "mem", "disk", "gpus"}) {
    if (parse_thousandths(from[name].text()) != 0 || name == "cpus")
      to.copy("resources." + name, from[name]);
  }
  if (!from["role"].is("*")) to.copy("role", from["role"]);
  for (const ForeignValue& role : from["acceptedResourceRoles"].items()) {
    if (role.is("*") || role.is(from["role"].text("*")) || to.has("role")) continue;
    to.copy("role", role);
    role.note("becomes the service's role; the service can also use unreserved resources");
  }
}

// Converts the network settings of the app. Returns true if the app has its own network, and false
// if it uses the network of its agent.
bool convert_app_network(const ForeignValue& from, ServiceDraft& to) {
  const std::vector<ForeignValue> networks = from["networks"].items();
  const ForeignValue mode =
      networks.empty() ? from["container"]["docker"]["network"] : networks[0]["mode"];
  to.copy("network", networks.empty() ? from["ipAddress"]["networkName"] : networks[0]["name"]);
  if (to.has("network")) mode.skip();
  if (to.has("network") || mode.is("BRIDGE") || mode.is("container/bridge")) return true;
  if (mode.given() && !mode.is("HOST") && !mode.is("host")) return true;
  if (to.has("image")) to.set("network", text_node("host"), mode);
  return false;
}

// Reports that the variable PORT<index> has a different meaning after the conversion. In Marathon
// it holds the agent's port, which apps pass on to their clients, but in Meseta it holds the
// container's port. This is an obstacle if `cmd` uses the variable.
void note_port_variable(const ForeignValue& app, const ForeignValue& mapping, std::size_t index) {
  const std::string name = "PORT" + std::to_string(index);
  const std::string line = app["cmd"].peek();
  const bool is_used =
      line.find("$" + name) != std::string::npos || line.find("${" + name) != std::string::npos;
  const std::string what =
      name + " holds the container's port, not the agent's port as in Marathon";
  if (!is_used) return mapping["containerPort"].note(what);
  app["cmd"].add_problem(what + "; use containerPort 0, which makes the two ports the same");
}

// Converts the network and the ports of the app. Returns the names of the ports in order, so that
// health checks can look up a port by its index.
std::vector<std::string> convert_app_ports(const ForeignValue& from, ServiceDraft& to) {
  const ForeignValue container = from["container"];
  const ForeignValue mappings =
      container["portMappings"].otherwise(container["docker"]["portMappings"]);
  const bool mapped = convert_app_network(from, to) && mappings.given();
  const ForeignValue list = mapped ? mappings : from["portDefinitions"].otherwise(from["ports"]);
  // In this case, Marathon only repeats the service ports in `ports`.
  if (list.key() != "ports") from["ports"].skip();
  const bool required = from["requirePorts"].is_true();
  std::vector<std::string> names;
  if (!list.given() && to.add_port({.inner = "0"}, from)) names.emplace_back();
  for (const ForeignValue& item : list.items()) {
    const ForeignValue outer = item.is_text() ? item : item[mapped ? "servicePort" : "port"];
    ServiceDraft::Port port{.inner = item["containerPort"].text("0"),
                            .protocol = item["protocol"].text("tcp")};
    port.host = mapped || !required ? item["hostPort"].text() : outer.text();
    if ((mapped || !required) && outer.text("0") != "0") {
      outer.leave_out("there are no service ports; a proxy finds the instances through a template");
    }
    if (port.protocol == "udp,tcp" || port.protocol == "tcp,udp") {
      port.protocol = "tcp";
      item["protocol"].note("only tcp is used");
    }
    if (item["name"].given() || !names.empty())
      port.name = to_valid_name(item["name"].text("port" + std::to_string(names.size())));
    // Stop at the first port that is refused, because the later ports would get different indexes.
    if (!to.add_port(port, item)) break;
    if (port.inner != "0") note_port_variable(from, item, names.size());
    names.push_back(port.name);
  }
  return names;
}

void convert_app_health(const ForeignValue& from, const std::vector<std::string>& ports,
                        ServiceDraft& to) {
  if (to.has("health")) return from.leave_out("a service can have only one health check");
  const std::string protocol = from["protocol"].text("HTTP");
  std::vector<std::pair<std::string, std::string>> keys;
  if (protocol == "COMMAND") {
    keys = {{"command", from["command"]["value"].text()}};
  } else if (protocol.ends_with("HTTP")) {
    const std::string path = from["path"].text();
    keys = {{"http", path.starts_with('/') ? path : "/" + path}};
  } else if (protocol.ends_with("TCP") || protocol.ends_with("HTTPS")) {
    keys = {{"tcp", "true"}};
    if (protocol.ends_with("HTTPS")) from["protocol"].note("only the TCP connection is checked");
  } else {
    return from.leave_out("unknown protocol " + quote_input(protocol));
  }
  const std::uint64_t index = read_number(from["portIndex"].text("0")).value_or(UINT64_MAX);
  if (protocol != "COMMAND") {
    if (index >= ports.size()) return from.leave_out("the app has no such port");
    keys.emplace_back("port", from["port"].text(ports[index]));
  }
  // Start with Marathon's defaults for health checks.
  keys.insert(keys.end(),
              {{"interval", "60s"}, {"timeout", "20s"}, {"grace", "300s"}, {"failures", "3"}});
  if (!to.set("health", map_node(keys), from)) return from.skip();
  to.copy("health.interval", from["intervalSeconds"], "s");
  to.copy("health.timeout", from["timeoutSeconds"], "s");
  to.copy("health.grace", from["gracePeriodSeconds"], "s");
  to.copy("health.failures", from["maxConsecutiveFailures"]);
  from["ipProtocol"].skip_if("IPv4");
}

void convert_app_constraint(const ForeignValue& from, ServiceDraft& to) {
  std::vector<std::string> words = from.texts();
  words.resize(3);
  const std::string field = words[0].substr(words[0].starts_with('@') ? 1 : 0);
  const std::string& kind = words[1];
  const std::map<std::string, std::string> signs{
      {"CLUSTER", " == "}, {"IS", " == "}, {"LIKE", " =~ "}, {"UNLIKE", " !~ "}};
  const std::map<std::string, std::string> limits{
      {"UNIQUE", "1"}, {"MAX_PER", words[2]}, {"GROUP_BY", ""}};
  if (signs.contains(kind) && !words[2].empty()) {
    to.append("constraints", text_node(field + signs.at(kind) + words[2]), from);
  } else if (!limits.contains(kind)) {
    from.leave_out(
        "expected UNIQUE or GROUP_BY, or one of these with a value: MAX_PER, CLUSTER, IS, LIKE, "
        "UNLIKE");
  } else if (to.has("spread")) {
    from.leave_out("a service can be spread by only one property");
  } else {
    to.set("spread", map_node({{"by", field}, {"max", limits.at(kind)}}), from);
  }
}

// Converts the volumes of the app. In Marathon, a persistent volume is in the sandbox, and a second
// volume can mount it at another path of the container.
void convert_app_volumes(const std::vector<ForeignValue>& volumes, ServiceDraft& to) {
  std::string kept;
  for (const ForeignValue& one : volumes) {
    if (!one["persistent"].given()) continue;
    const std::string path = one["containerPath"].text();
    if (to.has("data")) {
      one.leave_out("a service can have only one data volume, so " + path +
                    " is lost whenever an instance is replaced");
    } else if (to.set("data",
                      map_node({{"path", path}, {"size", one["persistent"]["size"].text() + "MB"}}),
                      one)) {
      kept = path;
      one.note("each instance gets a new, empty volume");
    }
    one["mode"].skip_if("RW");
    one["persistent"]["type"].skip_if("root");
  }
  for (const ForeignValue& one : volumes) {
    const std::string host = one["hostPath"].text();
    if (host.empty()) continue;
    one["mode"].skip_if("RW");
    if (host == kept) {
      to.copy("data.path", one["containerPath"]);
      kept.clear();
    } else if (host.starts_with('/')) {
      to.append(
          "volumes",
          text_node(host + ":" + one["containerPath"].text() + (one["mode"].is("RO") ? ":ro" : "")),
          one);
    } else {
      one.leave_out("expected an absolute hostPath, or the path of the persistent volume");
    }
  }
}

void convert_app_inputs(const ForeignValue& from, ServiceDraft& to) {
  for (const ForeignValue& one : from["env"].entries()) {
    if (one.is_text()) to.set_variable(one.key(), one.text(), one);
    const std::string source = from["secrets"][one["secret"].peek()]["source"].text();
    if (source.empty()) continue;
    const std::string name = source.substr(source.starts_with('/') ? 1 : 0);
    one.skip();
    if (to.set("agent_secrets." + one.key(), text_node(name), one))
      one.note("the agents need the secret " + name);
  }
  std::set<std::string> known;
  for (const char* const key : {"fetch", "uris"}) {
    for (const ForeignValue& one : from[key].items()) {
      const std::string uri = one.text(one["uri"].text());
      if (!uri.empty() && known.insert(uri).second) to.append("uris", text_node(uri), one);
      if (one["extract"].text() == "false")
        one["extract"].leave_out("archives are always unpacked");
    }
  }
}

// Converts `upgradeStrategy`. Marathon specifies fractions of the instances, whereas Meseta's
// `update` key takes numbers of instances.
void convert_app_update(const ForeignValue& from, ServiceDraft& to) {
  const auto instances = static_cast<std::int64_t>(
      std::min<std::uint64_t>(read_number(from["instances"].peek()).value_or(1), 10'000));
  const ForeignValue strategy = from["upgradeStrategy"];
  const auto share = [&](const char* key) -> std::int64_t {
    const auto milli = parse_thousandths(strategy[key].peek());
    if (!milli || *milli > 1000) return 1000;
    strategy[key].skip();
    return *milli;
  };
  const std::int64_t missing = instances * (1000 - share("minimumHealthCapacity")) / 1000;
  const std::int64_t more = instances * share("maximumOverCapacity") / 1000;
  if (strategy.given() && more > 1)
    to.set("update.at_once", text_node(std::to_string(more)), strategy);
  if (missing > 0) to.set("update.unavailable", text_node(std::to_string(missing)), strategy);
  if (more == 0 && instances > 0 && !to.has("data")) {
    strategy["maximumOverCapacity"].note("an update can run one extra instance");
  }
}

}  // namespace

bool convert_marathon_app(const ForeignValue& from, ServiceDraft& to) {
  if (!convert_app_program(from, to)) return false;
  to.copy("instances", from["instances"]);
  convert_app_resources(from, to);
  to.copy("user", from["user"]);
  const std::vector<std::string> ports = convert_app_ports(from, to);
  for (const ForeignValue& check : from["healthChecks"].items())
    convert_app_health(check, ports, to);
  for (const ForeignValue& one : from["constraints"].items()) convert_app_constraint(one, to);
  convert_app_volumes(from["container"]["volumes"].items(), to);
  convert_app_inputs(from, to);
  convert_app_update(from, to);
  to.copy("backoff", from["backoffSeconds"], "s");
  to.copy("backoff_max", from["maxLaunchDelaySeconds"], "s");
  to.copy("stop_grace", from["taskKillGracePeriodSeconds"], "s");
  from["executor"].skip_if("//cmd");
  from["residency"]["taskLostBehavior"].skip_if("WAIT_FOREVER");
  // These keys are status that Marathon reports, not settings of the user, so they need no note.
  for (const char* const key :
       {"versionInfo", "deployments", "tasks", "tasksStaged", "tasksRunning", "tasksHealthy",
        "tasksUnhealthy", "taskStats", "lastTaskFailure", "readinessCheckResults"}) {
    from[key].skip();
  }
  return true;
}

}  // namespace meseta::convert
