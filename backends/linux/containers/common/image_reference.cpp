#include "backends/linux/containers/common/image_reference.hpp"

#include <arpa/inet.h>

#include <algorithm>
#include <cstdint>

namespace meseta {

namespace {

constexpr std::size_t kNameMax = 255;  // The maximum length of a name in bytes, as in Docker.
constexpr std::size_t kTagMax = 128;
constexpr std::string_view kDigestKind = "sha256:";
constexpr std::size_t kDigestDigits = 64;
constexpr std::string_view kLowerCase = "abcdefghijklmnopqrstuvwxyz0123456789";
constexpr std::string_view kLetters =
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";

bool has_only(std::string_view text, std::string_view letters, std::string_view others) {
  return std::all_of(text.begin(), text.end(), [&](char letter) {
    return letters.find(letter) != std::string_view::npos ||
           others.find(letter) != std::string_view::npos;
  });
}

// Returns true if `text` begins and ends with one of `letters`, and otherwise contains only
// `letters` and characters of `between`. Such a word can never be `..`.
bool is_word(std::string_view text, std::string_view letters, std::string_view between) {
  return !text.empty() && letters.find(text.front()) != std::string_view::npos &&
         letters.find(text.back()) != std::string_view::npos && has_only(text, letters, between);
}

bool is_repository(std::string_view path) {
  if (path.empty() || path.size() > kNameMax) return false;
  for (;;) {
    const std::size_t end = std::min(path.find('/'), path.size());
    if (!is_word(path.substr(0, end), kLowerCase, "._-")) return false;
    if (end == path.size()) return true;
    path.remove_prefix(end + 1);
  }
}

bool is_tag(std::string_view tag) {
  return !tag.empty() && tag.size() <= kTagMax && tag.front() != '.' && tag.front() != '-' &&
         has_only(tag, kLetters, "_.-");
}

// Returns true if `text` has the form `HOST`, `HOST:PORT` or `[ADDRESS]:PORT`.
bool is_host(std::string_view text) {
  const std::size_t bracket = text.find(']');
  const std::size_t colon = text.find(':', bracket == std::string_view::npos ? 0 : bracket);
  const std::string_view host = text.substr(0, colon);
  const std::string_view port = colon == std::string_view::npos ? "443" : text.substr(colon + 1);
  const bool address = host.size() > 2 && host.front() == '[' && host.back() == ']' &&
                       has_only(host.substr(1, host.size() - 2), "0123456789abcdefABCDEF", ":.");
  return text.size() <= kNameMax && (address || is_word(host, kLetters, ".-")) && !port.empty() &&
         port.size() <= 5 && has_only(port, "0123456789", "");
}

// Returns true if `part`, the first part of an image name, is the host of a registry. Otherwise it
// is a user name.
bool looks_like_host(std::string_view part) {
  return part.find_first_of(".:") != std::string_view::npos || part == "localhost";
}

bool names_registry(std::string_view name) {
  const std::size_t slash = name.find('/');
  return slash != std::string_view::npos && looks_like_host(name.substr(0, slash));
}

std::string canonical_registry(std::string_view host) {
  const bool hub = host == "docker.io" || host == "index.docker.io";
  return hub ? kDockerHub : std::string(host);
}

}  // namespace

bool is_image_digest(std::string_view text) {
  return text.size() == kDigestKind.size() + kDigestDigits && text.starts_with(kDigestKind) &&
         has_only(text.substr(kDigestKind.size()), "0123456789abcdef", "");
}

Result<ImageReference> parse_image_reference(std::string_view name, const std::string& registry) {
  const auto refuse_name = [&] {
    return refuse("image '" + std::string(name) +
                  "': expected a name such as debian:12 or registry.example/team/app:1.2");
  };
  ImageReference image{.registry = registry, .repository = {}, .tag = "latest", .digest = {}};
  std::string_view rest = name;
  if (const std::size_t at = rest.find('@'); at != std::string_view::npos) {
    image.digest = rest.substr(at + 1);
    if (!is_image_digest(image.digest)) return refuse_name();
    rest = rest.substr(0, at);
  }
  if (names_registry(rest)) {
    const std::size_t slash = rest.find('/');
    image.registry = canonical_registry(rest.substr(0, slash));
    rest.remove_prefix(slash + 1);
  }
  if (const std::size_t colon = rest.find(':'); colon != std::string_view::npos) {
    image.tag = rest.substr(colon + 1);
    rest = rest.substr(0, colon);
  }
  image.repository = rest;
  if (!is_repository(rest) || !is_tag(image.tag)) return refuse_name();
  if (const std::size_t path = image.registry.find('/'); path != std::string::npos) {
    image.repository.insert(0, image.registry.substr(path + 1) + "/");
    image.registry.resize(path);
  }
  if (!is_host(image.registry)) return refuse_name();
  if (image.registry == kDockerHub && image.repository.find('/') == std::string::npos) {
    image.repository.insert(0, "library/");
  }
  return image;
}

std::vector<RepositoryLocation> repository_locations(std::string_view name,
                                                     const std::string& registry) {
  const auto repository_at = [&](const std::string& where) {
    return parse_image_reference(name, where).value_or(ImageReference()).repository;
  };
  const std::string plain = repository_at(registry);
  if (names_registry(name)) return {{"", plain}};
  const std::string path = registry.substr(std::min(registry.find('/'), registry.size()));
  const std::string mirrored = repository_at(kDockerHub);
  std::vector<RepositoryLocation> places{{"", (path + "/" + mirrored).substr(1)}};
  if (plain != places.front().repository) places.push_back({"", plain});
  if (!path.empty()) places.push_back({path, mirrored});
  return places;
}

std::string to_string(const ImageReference& image) {
  std::string text = image.registry + "/" + image.repository + ":" + image.tag;
  if (!image.digest.empty()) text.append("@").append(image.digest);
  return text;
}

Result<std::string> parse_registry(std::string_view address) {
  constexpr std::string_view kPlain = "http://";
  constexpr std::string_view kSecure = "https://";
  std::string_view host = address;
  const bool plain = host.starts_with(kPlain);
  if (plain) host.remove_prefix(kPlain.size());
  if (host.starts_with(kSecure)) host.remove_prefix(kSecure.size());
  if (host.ends_with('/')) host.remove_suffix(1);
  std::string_view path = host.substr(std::min(host.find('/'), host.size()));
  host.remove_suffix(path.size());
  constexpr std::string_view kApi = "/v2";
  if (path.ends_with(kApi)) path.remove_suffix(kApi.size());
  if (path.starts_with("/v2/")) path.remove_prefix(kApi.size());
  if (!is_host(host) || (!path.empty() && !is_repository(path.substr(1)))) {
    return refuse("'" + std::string(address) +
                  "': expected a host such as registry.example:5000 or registry.example/mirror");
  }
  if (plain && !is_loopback_registry(host)) {
    return refuse("'" + std::string(address) +
                  "': expected https; http is allowed only for this machine");
  }
  return canonical_registry(host).append(path);
}

bool is_loopback_registry(std::string_view registry) {
  const std::string host(registry.substr(0, registry.rfind(':')));
  constexpr std::uint32_t kLoopback = 127;
  in_addr address{};
  // Parse the address instead of comparing a prefix, because a host can be named `127.example`.
  const bool number = inet_pton(AF_INET, host.c_str(), &address) == 1;
  return registry == "localhost" || host == "localhost" || host == "[::1]" || registry == "[::1]" ||
         (number && ntohl(address.s_addr) >> 24U == kLoopback);
}

}  // namespace meseta
