// Documents are the JSON texts that describe an image, of Docker and of the OCI.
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

// The types of manifests that can be read, as an Accept header has them.
inline constexpr const char* kManifestTypes =
    "application/vnd.oci.image.index.v1+json, application/vnd.oci.image.manifest.v1+json, "
    "application/vnd.docker.distribution.manifest.list.v2+json, "
    "application/vnd.docker.distribution.manifest.v2+json";

struct ImageManifest {
  std::string config;               // Its digest.
  std::vector<std::string> layers;  // Their digests, the lowest first.
};

struct ImageConfig {
  std::vector<std::string> layers;  // Digests of their content without compression, in that order.
  ContainerPlan::Image program;     // `owner` is the user as the image writes it.
  Platform platform = {};
};

using ReadDocument = std::function<Result<std::string>(const std::string& digest)>;

// `text`: a manifest, or an index with one for each kind of computer. `read` is asked for others.
[[nodiscard]] Result<ImageManifest> find_manifest(std::string text, const ReadDocument& read);
[[nodiscard]] Result<ImageConfig> parse_image_config(std::string_view text);

// The value at that path of names. Null: there is none.
[[nodiscard]] const JsonValue* value_at(const JsonValue& from,
                                        std::initializer_list<std::string_view> names);
// The string there; empty: there is none.
[[nodiscard]] std::string text_at(const JsonValue& from,
                                  std::initializer_list<std::string_view> names);
// The strings of the array there.
[[nodiscard]] std::vector<std::string> texts_at(const JsonValue& from,
                                                std::initializer_list<std::string_view> names);

}  // namespace meseta
