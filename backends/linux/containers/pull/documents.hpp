// These functions parse the JSON documents that describe a Docker or OCI image. The documents refer
// to each other as follows:
//
//     index --> manifest --> configuration (by digest)
//                       \--> layers        (by digest)
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/pull/platform.hpp"
#include "engine/base/result.hpp"
#include "engine/resources/json_value.hpp"

namespace meseta {

// The manifest types that can be parsed, formatted for an Accept header.
inline constexpr const char* kManifestTypes =
    "application/vnd.oci.image.index.v1+json, application/vnd.oci.image.manifest.v1+json, "
    "application/vnd.docker.distribution.manifest.list.v2+json, "
    "application/vnd.docker.distribution.manifest.v2+json";

struct ImageManifest {
  std::string config;               // The digest of the image's configuration.
  std::vector<std::string> layers;  // The digests of the layers, starting with the bottom layer.
};

struct ImageConfig {
  // The digests of the uncompressed layers, starting with the bottom layer.
  std::vector<std::string> layers;
  // The image's settings for its program. `owner` holds the user as the image names it, not yet
  // resolved to ids.
  ContainerPlan::Image program;
  Platform platform = {};
};

using ReadDocument = std::function<Result<std::string>(const std::string& digest)>;

// Returns the image's manifest for this machine. `text` is either that manifest, or an index that
// lists a manifest for each platform. `read` fetches the documents that an index refers to.
[[nodiscard]] Result<ImageManifest> find_manifest(std::string text, const ReadDocument& read);
[[nodiscard]] Result<ImageConfig> parse_image_config(std::string_view text);

// Returns the value that is reached from `from` by following the field `names`, or null if there is
// none.
[[nodiscard]] const JsonValue* value_at(const JsonValue& from,
                                        std::initializer_list<std::string_view> names);
// Returns the string that is reached from `from` by following the field `names`, or an empty string
// if there is none.
[[nodiscard]] std::string text_at(const JsonValue& from,
                                  std::initializer_list<std::string_view> names);
// Returns the strings in the array that is reached from `from` by following the field `names`, or
// an empty list if there is no such array.
[[nodiscard]] std::vector<std::string> texts_at(const JsonValue& from,
                                                std::initializer_list<std::string_view> names);

}  // namespace meseta
