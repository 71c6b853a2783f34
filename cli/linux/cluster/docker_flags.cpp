#include "cli/linux/cluster/docker_flags.hpp"

#include <algorithm>
#include <charconv>
#include <string>
#include <vector>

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

// `8080:80`, `8080:80/udp`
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

Result<api::Container::Volume> volume_of(const std::string& text) {
  const auto parts = parts_of(text);
  const bool moded = parts.size() == 3 && (parts[2] == "ro" || parts[2] == "rw");
  if ((parts.size() != 2 && !moded) || parts[0].empty() || parts[1].empty()) {
    return invalid_value("--volume", text, "two paths such as /srv/data:/data, or also :ro");
  }
  return api::Container::Volume{
      .path = parts[0], .target = parts[1], .read_only = moded && parts[2] == "ro"};
}

}  // namespace

Result<std::optional<api::Container>> docker_of(const Flags& flags) {
  const auto image = flags.get("docker-image");
  for (const char* const name : {"volume", "port", "network"}) {
    if (!image && flags.has(name)) {
      return refuse("--" + std::string(name) + " needs --docker-image");
    }
  }
  if (!image) return std::optional<api::Container>();
  api::Container container{.type = api::Container::Type::Docker, .image = *image};
  for (const std::string& text : flags.all("port")) {
    const auto port = port_of(text);
    TRY(port);
    container.docker.ports.push_back(*port);
  }
  for (const std::string& text : flags.all("volume")) {
    auto volume = volume_of(text);
    TRY(volume);
    container.volumes.push_back(*std::move(volume));
  }
  container.docker.network =
      flags.get("network").value_or(container.docker.ports.empty() ? "host" : "bridge");
  return std::optional(std::move(container));
}

}  // namespace meseta::cli
