#include "backends/linux/pull/registry.hpp"

#include <strings.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <utility>

#include "backends/linux/fetch/sha256.hpp"
#include "backends/linux/os/percent.hpp"
#include "backends/linux/pull/disk_space.hpp"
#include "backends/linux/pull/documents.hpp"
#include "backends/linux/pull/limits.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

// The value in `Bearer realm="https://host/token",service="host"`.
std::string part_of(const std::string& challenge, const std::string& name) {
  const std::size_t found = challenge.find(name + "=\"");
  if (found == std::string::npos) return {};
  const std::size_t begin = found + name.size() + 2;
  return challenge.substr(begin, challenge.find('"', begin) - begin);
}

std::string form_value(const std::string& text) { return percent_encoded(text, ""); }

bool asks_for(const std::string& challenge, const char* scheme) {
  return strncasecmp(challenge.c_str(), scheme, std::strlen(scheme)) == 0;
}

CurlClient::Sink append_to(std::string& text) {
  const auto take = [&text](std::string_view part) -> Result<void> {
    text += part;
    return {};
  };
  const auto clear = [&text]() -> Result<void> {
    text.clear();
    return {};
  };
  return {take, clear};
}

std::string meaning_of(long status) {
  switch (status) {
    case 401:
    case 403:
      return "access denied; does --docker-config have a login for it?";
    case 404:
      return "no such image";
    case 429:
      return "too many requests; a login may allow more";
    default:
      return "the registry answered " + std::to_string(status) + "; expected 200";
  }
}

std::string refusal_of(const CurlClient::Answer& answer) {
  constexpr std::size_t kOwnWordsMax = 200;  // Bytes.
  const auto json = parse_json(answer.error_body);
  const JsonValue* const errors = json ? json->find("errors") : nullptr;
  if (errors == nullptr || errors->items.empty()) return meaning_of(answer.status);
  std::string words = text_at(errors->items.front(), {"message"}).substr(0, kOwnWordsMax);
  std::replace_if(
      words.begin(), words.end(), [](char c) { return c < ' ' || c > '~'; }, '?');
  return meaning_of(answer.status) + (words.empty() ? "" : " (it says: " + words + ")");
}

}  // namespace

Registry::Registry(ImageReference image, RegistryLogin login, long layer_seconds_max)
    : image_(std::move(image)),
      login_(std::move(login)),
      layer_seconds_max_(layer_seconds_max),
      local_(is_loopback_registry(image_.registry)),
      http_({.user_agent = "meseta-pull", .uses_proxy = !local_}),
      base_("https://" + image_.registry) {}

// A token is valid for a few minutes only, so each request may need another.
Result<void> Registry::get(const std::string& path, const Limits& limits,
                           const CurlClient::Sink& sink) {
  for (bool authenticated = false;;) {
    const std::string url = base_ + "/v2/" + image_.repository + path;
    CurlClient::Request request{.url = url,
                                .headers = {std::string("Accept: ") + kManifestTypes},
                                .bytes_max = limits.bytes,
                                .seconds_max = limits.seconds,
                                .immutable = path.starts_with("/blobs/")};
    if (!path.starts_with("/manifests/")) request.headers.clear();
    if (!authorization_.empty()) request.headers.push_back(authorization_);
    const auto answer = http_.send(request, sink);
    TRY(answer);
    if (answer->status == 200) return {};
    if (answer->status == 0) {
      if (!local_ || base_.starts_with("http://"))
        return refuse("no TLS connection with the registry");
      base_ = "http://" + image_.registry;
    } else if (answer->status == 401 && !std::exchange(authenticated, true)) {
      TRY(authenticate(answer->challenge));
    } else {
      return refuse(refusal_of(*answer));
    }
  }
}

Result<void> Registry::authenticate(const std::string& challenge) {
  const std::string basic = login_.basic.empty() ? "" : "Authorization: Basic " + login_.basic;
  authorization_ = basic;
  if (!asks_for(challenge, "bearer")) return {};
  const std::string realm = part_of(challenge, "realm");
  // Otherwise a registry could send this program to any server of this computer.
  const bool plain = base_.starts_with("http://") && realm.starts_with("http://");
  if (!plain && !realm.starts_with("https://")) return refuse("tokens come from '" + realm + "'");
  const std::string scope = part_of(challenge, "scope");
  const std::string query =
      "service=" + form_value(part_of(challenge, "service")) +
      "&scope=" + form_value(scope.empty() ? "repository:" + image_.repository + ":pull" : scope);
  CurlClient::Request request{
      .url = realm, .bytes_max = kDocumentMax, .seconds_max = kDocumentSecondsMax};
  if (login_.token.empty()) {
    request.url += (realm.find('?') == std::string::npos ? "?" : "&") + query;
    if (!basic.empty()) request.headers.push_back(basic);
  } else {
    request.form = query + "&grant_type=refresh_token&client_id=meseta&refresh_token=" +
                   form_value(login_.token);
  }
  std::string body;
  const auto answer = http_.send(request, append_to(body));
  if (!answer) return refuse("token: " + answer.error().message);
  if (answer->status != 200) return refuse("token: " + refusal_of(*answer));
  const auto json = parse_json(body);
  std::string token = json ? text_at(*json, {"token"}) : "";
  if (json && token.empty()) token = text_at(*json, {"access_token"});
  const bool good = !token.empty() && std::all_of(token.begin(), token.end(),
                                                  [](char c) { return '!' <= c && c <= '~'; });
  if (!good) return refuse("token: the answer has none");
  authorization_ = "Authorization: Bearer " + token;
  return {};
}

Result<std::string> Registry::text(const std::string& path, const std::string& digest) {
  std::string text;
  const auto got = get(path, {kDocumentMax, kDocumentSecondsMax}, append_to(text));
  TRY(got);
  if (!digest.empty() && digest_of(text) != digest) {
    return refuse("digest mismatch: expected " + digest + ", got " + digest_of(text));
  }
  return text;
}

Result<std::string> Registry::manifest(const std::string& digest) {
  const std::string& wanted = digest.empty() ? image_.digest : digest;
  return text("/manifests/" + (wanted.empty() ? image_.tag : wanted), wanted);
}

Result<std::string> Registry::config(const std::string& digest) {
  return text("/blobs/" + digest, digest);
}

std::string Registry::source_of(const std::string& digest) const {
  return image_.registry + "/" + image_.repository + "@" + digest;
}

Result<NextBytes> Registry::layer(const std::string& digest, Descriptor file) {
  Sha256 hash;
  DiskSpace space(file.get());
  const Limits limits{kLayerBytesMax, layer_seconds_max_};
  const auto take = [&](std::string_view part) -> Result<void> {
    TRY(space.take(part.size()));
    hash.add(part);
    while (!part.empty()) {
      const ssize_t written = write(file.get(), part.data(), part.size());
      if (written < 0) return refuse(strerror(errno));
      part.remove_prefix(static_cast<std::size_t>(written));
    }
    return {};
  };
  const auto clear = [&]() -> Result<void> {
    hash = Sha256();
    if (ftruncate(file.get(), 0) == 0 && lseek(file.get(), 0, SEEK_SET) == 0) return {};
    return refuse(strerror(errno));
  };
  TRY(get("/blobs/" + digest, limits, {take, clear}));
  if (const std::string actual = hash.digest(); actual != digest) {
    return refuse("digest mismatch: expected " + digest + ", got " + actual);
  }
  lseek(file.get(), 0, SEEK_SET);
  return bytes_of(std::move(file));
}

Result<FoundImage> find_in_registry(const std::shared_ptr<Registry>& registry,
                                    const LayerStore& store) {
  auto text = registry->manifest("");
  TRY(text);
  const auto manifest = find_manifest(
      *std::move(text), [&](const std::string& digest) { return registry->manifest(digest); });
  TRY(manifest);
  auto config = registry->config(manifest->config);
  TRY(config);
  FoundImage image{.config = *std::move(config), .layers = {}};
  for (const std::string& digest : manifest->layers) {
    const auto fetch = [registry, store, digest]() -> Result<NextBytes> {
      auto file = store.new_file();
      TRY(file);
      return registry->layer(digest, *std::move(file));
    };
    image.layers.push_back({fetch, registry->source_of(digest)});
  }
  return image;
}

}  // namespace meseta
