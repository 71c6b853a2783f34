#include "backends/linux/containers/pull/registry.hpp"

#include <strings.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <utility>

#include "backends/linux/containers/fetch/sha256.hpp"
#include "backends/linux/containers/fetch/shown_text.hpp"
#include "backends/linux/containers/pull/disk_space.hpp"
#include "backends/linux/containers/pull/documents.hpp"
#include "backends/linux/containers/pull/limits.hpp"
#include "backends/linux/io/os/percent.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

// Returns the value of the parameter `name` in a challenge such as `Bearer
// realm="https://host/token",service="host"`.
std::string challenge_parameter(const std::string& challenge, const std::string& name) {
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

std::string describe_status(long status) {
  switch (status) {
    case 401:
    case 403:
      return "access denied";
    case 404:
      return "no such image";
    case 429:
      return "too many requests; logging in may raise the limit";
    default:
      return "the registry answered " + std::to_string(status) + "; expected 200";
  }
}

// Extracts the server's own error message from a response body. Registries put it in the JSON field
// `errors`, and token servers in `details`. Proxies send a line of text, or a web page, which is
// ignored.
std::string server_message_in(const std::string& body) {
  const auto json = parse_json(body);
  if (!json)
    return body.find_first_of("<{") == std::string::npos
               ? body.substr(0, body.find_first_of("\r\n"))
               : "";
  const JsonValue* const errors = value_at(*json, {"errors"});
  const JsonValue& error =
      errors == nullptr || errors->items.empty() ? *json : errors->items.front();
  for (const char* const name : {"message", "details", "error_description", "error", "code"}) {
    if (std::string words = text_at(error, {name}); !words.empty()) return words;
  }
  return {};
}

std::string refusal_of(const CurlClient::Answer& answer) {
  // The most bytes of the server's own message that are shown.
  constexpr std::size_t kOwnWordsMax = 200;
  if (answer.status == 0)
    return "cannot establish a TLS connection to the registry: " + answer.tls_error;
  const std::string words = shown_line(server_message_in(answer.error_body), kOwnWordsMax);
  return describe_status(answer.status) +
         (words.empty() ? "" : " (server message: " + words + ")") + answer.attempts_text;
}

// Returns true if `status` may mean that the image is in another repository. Many registries answer
// "access denied" for a repository that does not exist.
bool may_be_elsewhere(long status) {
  return status == 400 || status == 401 || status == 403 || status == 404;
}

CurlClient::Request document_at(const std::string& path) {
  return {.url = path, .bytes_max = kDocumentMax, .seconds_max = kDocumentSecondsMax};
}

}  // namespace

Registry::Registry(Options options)
    : image_(std::move(options.image)),
      places_(std::move(options.places)),
      login_(std::move(options.login)),
      login_failure_(std::move(options.login_failure)),
      layer_seconds_max_(options.layer_seconds_max),
      local_(is_loopback_registry(image_.registry)),
      http_({.user_agent = "meseta-pull",
             .uses_proxy = !local_,
             .waits_for_server = options.waits_for_server}),
      base_("https://" + image_.registry) {}

std::string Registry::record_refusal(const CurlClient::Answer& answer) {
  denied_ = answer.status == 401 || answer.status == 403;
  if (!denied_ || login_.is_private) return refusal_of(answer);
  return refusal_of(answer) + "; " +
         (login_failure_.empty() ? "--docker-config has no valid login for it" : login_failure_);
}

// A token is valid for only a few minutes, so any request may have to authenticate again.
Result<CurlClient::Answer> Registry::send(const RepositoryLocation& place,
                                          CurlClient::Request request,
                                          const CurlClient::Sink& sink) {
  const std::string path = place.root + "/v2/" + place.repository + request.url;
  request.immutable = request.url.starts_with("/blobs/");
  for (bool authenticated = false;;) {
    request.url = base_ + path;
    request.headers.clear();
    if (!request.immutable) request.headers.push_back(std::string("Accept: ") + kManifestTypes);
    if (!authorization_.empty()) request.headers.push_back(authorization_);
    auto answer = http_.send(request, sink);
    TRY(answer);
    if (answer->status == 0 && local_ && base_.starts_with("https://")) {
      base_ = "http://" + image_.registry;
    } else if (answer->status == 401 && !std::exchange(authenticated, true)) {
      auto token = authenticate(answer->challenge, place.repository);
      if (!token || token->status != 200) return token;
    } else {
      return answer;
    }
  }
}

Result<CurlClient::Answer> Registry::search(const CurlClient::Request& request,
                                            const CurlClient::Sink& sink) {
  CurlClient::Answer first;
  denied_ = false;
  for (const RepositoryLocation& place : places_) {
    if (places_.size() > 1) authorization_.clear();  // A token is valid for only one repository.
    auto answer = send(place, request, sink);
    if (answer && answer->status == 200) places_ = std::vector{place};
    if (!answer || !may_be_elsewhere(answer->status)) return answer;
    if (first.status == 0) first = *std::move(answer);
  }
  return first;
}

Result<void> Registry::get(const CurlClient::Request& request, const CurlClient::Sink& sink) {
  const auto answer = search(request, sink);
  TRY(answer);
  return answer->status == 200 ? Result<void>() : refuse(record_refusal(*answer));
}

Result<CurlClient::Answer> Registry::authenticate(const std::string& challenge,
                                                  const std::string& repository) {
  const std::string basic = login_.basic.empty() ? "" : "Authorization: Basic " + login_.basic;
  authorization_ = basic;
  if (!asks_for(challenge, "bearer")) return CurlClient::Answer{.status = 200};
  const std::string realm = challenge_parameter(challenge, "realm");
  // Allow a token server without TLS only if the registry itself uses plain HTTP. Otherwise a
  // remote registry could direct this program to any server on this machine.
  const bool plain = base_.starts_with("http://") && realm.starts_with("http://");
  if (!plain && !realm.starts_with("https://"))
    return refuse("the token server '" + realm + "' does not use HTTPS");
  const std::string scope = challenge_parameter(challenge, "scope");
  const std::string query =
      "service=" + form_value(challenge_parameter(challenge, "service")) +
      "&scope=" + form_value(scope.empty() ? "repository:" + repository + ":pull" : scope);
  CurlClient::Request request = document_at(realm);
  if (login_.token.empty()) {
    request.url += (realm.find('?') == std::string::npos ? "?" : "&") + query;
    if (!basic.empty()) request.headers.push_back(basic);
  } else {
    request.form = query + "&grant_type=refresh_token&client_id=meseta&refresh_token=" +
                   form_value(login_.token);
  }
  std::string body;
  auto answer = http_.send(request, append_to(body));
  if (!answer) return refuse("token: " + answer.error().message);
  if (places_.size() > 1 && may_be_elsewhere(answer->status)) return answer;
  if (answer->status != 200) return refuse("token: " + record_refusal(*answer));
  const auto json = parse_json(body);
  std::string token = json ? text_at(*json, {"token"}) : "";
  if (json && token.empty()) token = text_at(*json, {"access_token"});
  const bool good = !token.empty() && std::all_of(token.begin(), token.end(),
                                                  [](char c) { return '!' <= c && c <= '~'; });
  if (!good) return refuse("token: the answer contains no valid token");
  authorization_ = "Authorization: Bearer " + token;
  return answer;
}

Result<std::string> Registry::text(const std::string& path, const std::string& digest) {
  std::string text;
  const auto got = get(document_at(path), append_to(text));
  TRY(got);
  if (!digest.empty() && digest_of(text) != digest) {
    return refuse("digest mismatch: expected " + digest + ", got " + digest_of(text));
  }
  return text;
}

Result<std::string> Registry::current_digest() {
  auto request = document_at("/manifests/" + (image_.digest.empty() ? image_.tag : image_.digest));
  request.head = true;
  std::string none;
  const auto answer = search(request, append_to(none));
  TRY(answer);
  if (answer->status == 200 && !image_.digest.empty()) return image_.digest;
  return is_image_digest(answer->digest) ? answer->digest : "";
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
  const auto take = [&](std::string_view part) -> Result<void> {
    TRY(space.reserve(part.size()));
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
  TRY(get(
      {.url = "/blobs/" + digest, .bytes_max = kLayerBytesMax, .seconds_max = layer_seconds_max_},
      {take, clear}));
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
  const auto manifest =
      find_manifest(*text, [&](const std::string& digest) { return registry->manifest(digest); });
  TRY(manifest);
  auto config = registry->config(manifest->config);
  if (!config) return refuse("configuration: " + config.error().message);
  FoundImage image{.config = *std::move(config), .layers = {}, .digest = digest_of(*text)};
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
