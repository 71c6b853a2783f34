#include "backends/linux/containers/pull/local_image.hpp"

#include <memory>
#include <string_view>
#include <utility>
#include <vector>

#include "backends/linux/containers/common/image_reference.hpp"
#include "backends/linux/containers/fetch/sha256.hpp"
#include "backends/linux/containers/pull/documents.hpp"
#include "backends/linux/containers/pull/image_files.hpp"
#include "backends/linux/containers/pull/limits.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

using Files = std::shared_ptr<const ImageFiles>;

// Wanted describes the requested image.
struct Wanted {
  std::string registry;
  ImageReference image;
  // True if the file is named exactly like the requested image, so that a single image in the file
  // matches regardless of its tag.
  bool exact = false;
};

bool matches_wanted(const std::string& name, const Wanted& wanted) {
  if (!wanted.image.digest.empty()) return name == wanted.image.digest;
  const auto image = parse_image_reference(name, wanted.registry);
  return name == wanted.image.tag || (image && *image == wanted.image);
}

// Returns the index of the requested image, or nothing if no image matches. `names` holds the
// names, tags and digests of each image in the file.
std::optional<std::size_t> choose_by_name(const std::vector<std::vector<std::string>>& names,
                                          const Wanted& wanted) {
  for (std::size_t i = 0; i < names.size(); ++i) {
    for (const std::string& name : names[i]) {
      if (matches_wanted(name, wanted)) return i;
    }
  }
  const bool only = wanted.exact && names.size() == 1 && wanted.image.digest.empty();
  return only ? std::optional<std::size_t>(0) : std::nullopt;
}

std::string path_of(const std::string& digest) {
  return "blobs/sha256/" + digest.substr(digest.find(':') + 1);
}

Result<std::string> read_blob(const Files& files, const std::string& digest) {
  auto text = files->read(path_of(digest), kDocumentMax);
  if (text && digest_of(*text) != digest) {
    return refuse("digest mismatch: expected " + digest + ", got " + digest_of(*text));
  }
  return text;
}

std::vector<FoundLayer> layers_at(const Files& files, const std::vector<std::string>& paths) {
  std::vector<FoundLayer> all;
  all.reserve(paths.size());
  for (const std::string& path : paths) {
    all.push_back({[files, path] { return files->open(path); }});
  }
  return all;
}

Result<std::optional<FoundImage>> find_in_layout(const Files& files, const Wanted& wanted) {
  const auto index = files->read("index.json", kDocumentMax).and_then(parse_json);
  if (!index) return refuse("index.json: " + index.error().message);
  const JsonValue* const manifests = value_at(*index, {"manifests"});
  if (manifests == nullptr) return refuse("index.json: the field 'manifests' is missing");
  std::vector<std::vector<std::string>> names;
  for (const JsonValue& each : manifests->items) {
    names.push_back({text_at(each, {"digest"}),
                     text_at(each, {"annotations", "org.opencontainers.image.ref.name"}),
                     text_at(each, {"annotations", "io.containerd.image.name"})});
  }
  const auto chosen = choose_by_name(names, wanted);
  if (!chosen) return std::nullopt;
  const std::string digest = text_at(manifests->items[*chosen], {"digest"});
  if (!is_image_digest(digest)) return refuse("index.json: a manifest has no SHA-256 digest");
  const auto read = [&files](const std::string& which) { return read_blob(files, which); };
  auto text = read(digest);
  TRY(text);
  const auto manifest = find_manifest(*std::move(text), read);
  TRY(manifest);
  auto config = read(manifest->config);
  TRY(config);
  std::vector<std::string> paths;
  for (const std::string& layer : manifest->layers) paths.push_back(path_of(layer));
  return FoundImage{*std::move(config), layers_at(files, paths)};
}

// Looks for the image in an archive from `docker save`. `list` is the text of the archive's
// manifest.json.
Result<std::optional<FoundImage>> find_saved(const Files& files, const std::string& list,
                                             const Wanted& wanted) {
  const auto images = parse_json(list);
  if (!images) return refuse("manifest.json: " + images.error().message);
  std::vector<std::vector<std::string>> names;
  for (const JsonValue& each : images->items) names.push_back(texts_at(each, {"RepoTags"}));
  const auto chosen = choose_by_name(names, wanted);
  if (!chosen) return std::nullopt;
  const JsonValue& image = images->items[*chosen];
  auto config = files->read(text_at(image, {"Config"}), kDocumentMax);
  TRY(config);
  return FoundImage{*std::move(config), layers_at(files, texts_at(image, {"Layers"}))};
}

Result<std::optional<FoundImage>> find_at(const std::string& path, const Wanted& wanted) {
  const Files files = open_image_files(path);
  if (!files) return std::nullopt;
  const auto saved = files->read("manifest.json", kDocumentMax);
  auto found = saved ? find_saved(files, *saved, wanted) : find_in_layout(files, wanted);
  return found ? std::move(found) : refuse(path + ": " + found.error().message);
}

}  // namespace

Result<std::optional<FoundImage>> find_local_image(const std::string& folder,
                                                   const std::string& name,
                                                   const std::string& registry) {
  auto image = parse_image_reference(name, registry);
  TRY(image);
  // Look for the tag only after the last slash, because an earlier colon belongs to the registry's
  // port.
  const std::size_t slash = name.rfind('/');
  const std::size_t tag = name.find_first_of(":@", slash == std::string::npos ? 0 : slash);
  const bool exact = tag == std::string::npos;
  std::vector<std::pair<std::string, bool>> places{{name, true}};
  if (!exact) places.emplace_back(name.substr(0, tag), false);
  for (const auto& [place, whole] : places) {
    for (const char* const ending : {"", ".tar"}) {
      auto found = find_at(folder + "/" + place + ending, {registry, *image, whole});
      if (!found || *found) return found;
    }
  }
  return std::nullopt;
}

}  // namespace meseta
