#include "backends/linux/pull/documents.hpp"

#include <sys/utsname.h>

#include <algorithm>
#include <array>
#include <utility>

#include "backends/linux/container/image_reference.hpp"
#include "backends/linux/pull/limits.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

constexpr int kIndexesMax = 4;  // One inside the other.

// How images call this computer's processor.
std::string architecture() {
  constexpr std::array<std::pair<std::string_view, std::string_view>, 5> kNames{
      {{"x86_64", "amd64"},
       {"aarch64", "arm64"},
       {"i686", "386"},
       {"armv7l", "arm"},
       {"loongarch64", "loong64"}}};
  utsname about{};
  uname(&about);
  for (const auto& [machine, name] : kNames) {
    if (machine == about.machine) return std::string(name);
  }
  return about.machine;
}

// The digest of the manifest for this computer.
Result<std::string> choose(const JsonValue& manifests) {
  const std::string processor = architecture();
  for (const JsonValue& each : manifests.items) {
    const bool any = each.find("platform") == nullptr;
    const bool fits = text_at(each, {"platform", "os"}) == "linux" &&
                      text_at(each, {"platform", "architecture"}) == processor;
    if (any || fits) return text_at(each, {"digest"});
  }
  return refuse("the image is not for linux on " + processor);
}

Result<ImageManifest> parse_manifest(const JsonValue& json) {
  ImageManifest manifest{.config = text_at(json, {"config", "digest"}), .layers = {}};
  const JsonValue* const layers = json.find("layers");
  if (layers == nullptr || !is_image_digest(manifest.config)) {
    return refuse("the manifest is older than version 2, or none of an image");
  }
  if (layers->items.size() > kLayersMax) {
    return refuse("more than " + std::to_string(kLayersMax) + " layers");
  }
  for (const JsonValue& layer : layers->items) {
    manifest.layers.push_back(text_at(layer, {"digest"}));
    if (!is_image_digest(manifest.layers.back())) return refuse("a layer has no SHA-256");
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
    if (!is_image_digest(*digest)) return refuse("a manifest has no SHA-256");
    auto next = read(*digest);
    TRY(next);
    text = *std::move(next);
  }
  return refuse("the index leads to other indexes");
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
    return refuse("configuration: a layer has no SHA-256");
  }
  std::string& folder = config.program.folder;
  if (!folder.empty() && folder.front() != '/') folder.insert(0, "/");
  return config;
}

}  // namespace meseta
