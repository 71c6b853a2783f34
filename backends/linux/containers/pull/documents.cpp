#include "backends/linux/containers/pull/documents.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "backends/linux/containers/common/health_words.hpp"
#include "backends/linux/containers/common/image_reference.hpp"
#include "backends/linux/containers/fetch/shown_text.hpp"
#include "backends/linux/containers/pull/limits.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

constexpr int kIndexesMax = 4;  // The limit on how deeply indexes can be nested.

Platform platform_in(const JsonValue* json) {
  if (json == nullptr) return {};
  const auto part = [&](const char* name) { return shown_line(text_at(*json, {name}), 32); };
  return {part("os"), part("architecture"), part("variant")};
}

// Returns the digest of the manifest that best suits this machine. Among equally good manifests,
// the first wins.
Result<std::string> choose(const JsonValue& manifests) {
  std::optional<int> best;
  std::string digest;
  std::string offered;
  for (const JsonValue& each : manifests.items) {
    const Platform platform = platform_in(value_at(each, {"platform"}));
    // An entry whose OS is "unknown" is an attestation and not an image, so the error does not list
    // it.
    if (platform.os != "unknown") offered += " " + to_string(platform);
    if (const auto rank = rank_of(platform); rank > best) {
      best = rank;
      digest = text_at(each, {"digest"});
    }
  }
  if (best) return digest;
  const Platform& own = own_platform();
  return refuse("the image is not available for linux on " +
                to_string(own).substr(own.os.size() + 1) +
                (offered.empty() ? "" : "; it is available for" + shown_line(offered, 200)));
}

Result<ImageManifest> parse_manifest(const JsonValue& json) {
  ImageManifest manifest{.config = text_at(json, {"config", "digest"}), .layers = {}};
  const JsonValue* const layers = json.find("layers");
  if (layers == nullptr || !is_image_digest(manifest.config)) {
    return refuse("the manifest is older than version 2, or does not describe an image");
  }
  if (layers->items.size() > kLayersMax) {
    return refuse("more than " + std::to_string(kLayersMax) + " layers");
  }
  for (const JsonValue& layer : layers->items) {
    manifest.layers.push_back(text_at(layer, {"digest"}));
    if (!is_image_digest(manifest.layers.back())) return refuse("a layer has no SHA-256 digest");
  }
  return manifest;
}

}  // namespace

const JsonValue* value_at(const JsonValue& from, std::initializer_list<std::string_view> names) {
  const JsonValue* value = &from;
  for (const std::string_view name : names) {
    if (value == nullptr || value->kind != JsonValue::Kind::Object) return nullptr;
    value = value->find(name);
  }
  return value;
}

std::string text_at(const JsonValue& from, std::initializer_list<std::string_view> names) {
  const JsonValue* const value = value_at(from, names);
  return value != nullptr && value->kind == JsonValue::Kind::String ? value->text : "";
}

std::vector<std::string> texts_at(const JsonValue& from,
                                  std::initializer_list<std::string_view> names) {
  std::vector<std::string> texts;
  const JsonValue* const list = value_at(from, names);
  if (list == nullptr || list->kind != JsonValue::Kind::Array) return texts;
  texts.reserve(list->items.size());
  for (const JsonValue& item : list->items) texts.push_back(item.text);
  return texts;
}

Result<ImageManifest> find_manifest(std::string text, const ReadDocument& read) {
  for (int i = 0; i < kIndexesMax; ++i) {
    const auto json = parse_json(text);
    if (!json) return refuse("manifest: " + json.error().message);
    const JsonValue* const manifests = value_at(*json, {"manifests"});
    if (manifests == nullptr) return parse_manifest(*json);
    const auto digest = choose(*manifests);
    TRY(digest);
    if (!is_image_digest(*digest)) return refuse("a manifest has no SHA-256 digest");
    auto next = read(*digest);
    TRY(next);
    text = *std::move(next);
  }
  return refuse("the image's indexes are nested too deeply");
}

Result<ImageConfig> parse_image_config(std::string_view text) {
  const auto json = parse_json(text);
  if (!json) return refuse("configuration: " + json.error().message);
  ImageConfig config{.layers = texts_at(*json, {"rootfs", "diff_ids"}),
                     .program = {.owner = text_at(*json, {"config", "User"}),
                                 .entrypoint = texts_at(*json, {"config", "Entrypoint"}),
                                 .command = texts_at(*json, {"config", "Cmd"}),
                                 .variables = texts_at(*json, {"config", "Env"}),
                                 .folder = text_at(*json, {"config", "WorkingDir"})}};
  if (config.layers.empty() || config.layers.size() > kLayersMax) {
    return refuse("expected 1 to " + std::to_string(kLayersMax) + " layers");
  }
  if (!std::all_of(config.layers.begin(), config.layers.end(), is_image_digest)) {
    return refuse("configuration: a layer has no SHA-256 digest");
  }
  config.program.stop_signal = text_at(*json, {"config", "StopSignal"});
  if (const JsonValue* const volumes = value_at(*json, {"config", "Volumes"})) {
    config.program.volumes = volumes->keys;
  }
  if (const JsonValue* const all = value_at(*json, {"config"}))
    config.program.health = health_words_of(*all);
  std::string& folder = config.program.folder;
  if (!folder.empty() && folder.front() != '/') folder.insert(0, "/");
  config.platform = platform_in(&*json);
  return config;
}

}  // namespace meseta
