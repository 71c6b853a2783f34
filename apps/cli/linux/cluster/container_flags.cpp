#include "cli/linux/cluster/container_flags.hpp"

#include <algorithm>
#include <charconv>
#include <string>
#include <vector>

#include "cli/linux/cluster/agent_resources.hpp"
#include "engine/base/try.hpp"

namespace meseta::cli {

namespace {

std::vector<std::string> parts_of(const std::string& text) {
  std::vector<std::string> parts;
  std::size_t begin = 0;
  for (std::size_t end = 0; end != std::string::npos; begin = end + 1) {
    end = text.find(':', begin);
    parts.push_back(text.substr(begin, end - begin));
  }
  return parts;
}

std::optional<std::uint32_t> port_in(const std::string& text) {
  std::uint16_t port = 0;
  const char* const end = text.data() + text.size();
  const auto [rest, error] = std::from_chars(text.data(), end, port);
  return error == std::errc() && rest == end && port > 0 ? std::optional(port) : std::nullopt;
}

// Parses a value of --port, such as `8080:80` or `8080:80/udp`.
Result<api::Container::Docker::Port> port_of(const std::string& text) {
  const std::size_t slash = std::min(text.find('/'), text.size());
  const std::string protocol = slash == text.size() ? "tcp" : text.substr(slash + 1);
  const auto parts = parts_of(text.substr(0, slash));
  const auto host = port_in(parts.front());
  const auto inside = parts.size() == 2 ? port_in(parts.back()) : std::nullopt;
  if (!host || !inside || (protocol != "tcp" && protocol != "udp" && protocol != "sctp")) {
    return invalid_value("--port", text, "two ports such as 8080:80 or 5353:53/udp");
  }
  return api::Container::Docker::Port{*host, *inside, protocol};
}

Result<api::Container::Volume> volume_of(const std::string& flag, const std::string& text,
                                         const std::string& expected) {
  const auto parts = parts_of(text);
  const bool moded = parts.size() == 3 && (parts[2] == "ro" || parts[2] == "rw");
  if ((parts.size() != 2 && !moded) || parts[0].empty() || parts[1].empty()) {
    return invalid_value(flag, text, expected);
  }
  return api::Container::Volume{
      .path = parts[0], .target = parts[1], .read_only = moded && parts[2] == "ro"};
}

Result<void> read_secret_flags(const Flags& flags, api::Container& container,
                               api::ClientTask& task) {
  for (const std::string& text : flags.all("secret")) {
    const std::size_t end = text.find('=');
    if (end == 0 || end == std::string::npos || end + 1 == text.size()) {
      return refuse(
          "--secret: expected a variable and the name of a secret, as in PASSWORD=db-password");
    }
    task.secrets.emplace_back(text.substr(0, end), text.substr(end + 1));
  }
  for (const std::string& text : flags.all("secret-file")) {
    const auto parts = parts_of(text);
    if (parts.size() != 2 || parts[0].empty() || parts[1].empty()) {
      return invalid_value("--secret-file", text,
                           "a name and a path, such as db-password:/run/secrets/password");
    }
    container.volumes.push_back({.from = api::Container::Volume::From::Secret,
                                 .path = parts[0],
                                 .target = parts[1],
                                 .read_only = true});
  }
  return {};
}

}  // namespace

Result<void> read_container_flags(const Flags& flags, api::ClientTask& task) {
  const bool docker = flags.has("docker-image");
  if (docker && flags.has("image")) return refuse("--image and --docker-image cannot be combined");
  for (const char* const name : {"port", "network"}) {
    if (!docker && flags.has(name))
      return refuse("--" + std::string(name) + " needs --docker-image");
  }
  if (flags.get("image") == "") return invalid_value("--image", "", "a name such as postgres:17");
  api::Container container{
      .type = docker ? api::Container::Type::Docker : api::Container::Type::Mesos,
      .image = flags.get(docker ? "docker-image" : "image").value_or("")};
  for (const std::string& text : flags.all("port")) {
    const auto port = port_of(text);
    TRY(port);
    container.docker.ports.push_back(*port);
  }
  for (const std::string& text : flags.all("volume")) {
    auto volume = volume_of("--volume", text,
                            "two paths such as /srv/data:/data, optionally followed by :ro");
    TRY(volume);
    container.volumes.push_back(*std::move(volume));
  }
  TRY(read_secret_flags(flags, container, task));
  container.docker.network =
      flags.get("network").value_or(container.docker.ports.empty() ? "host" : "bridge");
  if (docker || flags.has("image") || !container.volumes.empty())
    task.container = std::move(container);
  return {};
}

Result<void> read_placement_flags(const Flags& flags, api::ClientTask& task) {
  if (!flags.has("agent") && !flags.has("persistent-volume")) return {};
  if (!flags.has("master")) {
    return refuse(std::string(flags.has("agent") ? "--agent" : "--persistent-volume") +
                  " needs --master");
  }
  auto master = MasterQuery::of(flags);
  TRY(master);
  if (const auto name = flags.get("agent")) {
    const auto agent = find_agent(*master, *name);
    TRY(agent);
    task.agent = agent->id;
  }
  for (const std::string& text : flags.all("persistent-volume")) {
    const auto named = volume_of("--persistent-volume", text,
                                 "a name and a path such as db:data, optionally followed by :ro");
    TRY(named);
    if (!flags.has("role"))
      return refuse("--persistent-volume needs --role, set to the volume's role");
    const auto volume = find_volume(*master, flags, named->path);
    TRY(volume);
    if (!task.agent.empty() && task.agent != volume->agent.id) {
      return refuse("--persistent-volume: the " + volume->title() +
                    " is not on the same agent as the previous volume");
    }
    const auto same = [&](const auto& other) { return other.volume == volume->resource; };
    if (std::any_of(task.persistent.begin(), task.persistent.end(), same)) {
      return refuse("--persistent-volume: '" + named->path + "' is given twice");
    }
    task.agent = volume->agent.id;
    task.persistent.push_back({volume->resource, named->target, named->read_only});
  }
  return {};
}

}  // namespace meseta::cli
