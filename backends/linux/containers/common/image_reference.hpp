// ImageReference is the name of a Docker or OCI image, split into its parts.
//
//     registry.example:5000/team/app:1.2     HOST[:PORT]/REPOSITORY[:TAG][@DIGEST]
//     debian                                 is in the default registry, with the tag `latest`
//
// This file is part of meseta-pull, so it uses only the standard library.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.hpp"

namespace meseta {

// The host name of Docker Hub's registry. The name `docker.io` means the same registry.
inline constexpr const char* kDockerHub = "registry-1.docker.io";

struct ImageReference {
  std::string registry;  // The image registry, as `HOST` or `HOST:PORT`.
  // The image's path in the registry. On Docker Hub, a name without a user gets the prefix
  // `library/`.
  std::string repository;
  std::string tag;
  // The image's digest: `sha256:` and 64 hexadecimal digits. If empty, the tag selects the image.
  std::string digest;

  friend bool operator==(const ImageReference&, const ImageReference&) = default;
};

// Splits the image name `name` into its parts. `registry` is used if the name contains no registry,
// and has the form that parse_registry() returns.
[[nodiscard]] Result<ImageReference> parse_image_reference(std::string_view name,
                                                           const std::string& registry);
[[nodiscard]] std::string to_string(const ImageReference& image);

// RepositoryLocation is the location of a repository on a registry's server. The repository is
// requested at the URL path `ROOT/v2/REPOSITORY`.
struct RepositoryLocation {
  std::string root;  // The part of the URL path before `/v2`. It is empty or begins with a slash.
  std::string repository;
};

// Returns the locations at which the registry may have the image `name`, the most likely location
// first. `name` must be valid. There can be several locations if `name` contains no registry,
// because the default `registry` may be a mirror of Docker Hub, and mirrors differ in their layout.
[[nodiscard]] std::vector<RepositoryLocation> repository_locations(std::string_view name,
                                                                   const std::string& registry);

// Returns true if `text` is `sha256:` followed by 64 lower-case hexadecimal digits.
[[nodiscard]] bool is_image_digest(std::string_view text);

// Returns the registry address `address` in the form `HOST[:PORT][/PATH]`. The address may begin
// with `https://`, or with `http://` if the host is this machine. A `v2` at either end of the path
// is removed.
[[nodiscard]] Result<std::string> parse_registry(std::string_view address);
// Returns true if `registry`, which has the form `HOST[:PORT]`, is a loopback address or
// `localhost`.
[[nodiscard]] bool is_loopback_registry(std::string_view registry);

}  // namespace meseta
