// ImageReference is the name of a Docker or OCI image, in its parts.
//
//     registry.example:5000/team/app:1.2     HOST[:PORT]/REPOSITORY[:TAG][@DIGEST]
//     debian                                 of the default registry, with the tag `latest`
//
// Part of meseta-pull: standard library only.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.hpp"

namespace meseta {

// The registry of Docker. `docker.io` means it, too.
inline constexpr const char* kDockerHub = "registry-1.docker.io";

struct ImageReference {
  std::string registry;    // `HOST` or `HOST:PORT`.
  std::string repository;  // In Docker's own registry, names without a user begin with `library/`.
  std::string tag;
  std::string digest;  // `sha256:` and 64 digits. Empty: the tag decides which image it is.

  friend bool operator==(const ImageReference&, const ImageReference&) = default;
};

// `registry`: that of names without one, as from parse_registry().
[[nodiscard]] Result<ImageReference> parse_image_reference(std::string_view name,
                                                           const std::string& registry);
[[nodiscard]] std::string to_string(const ImageReference& image);

// A repository is asked for at `ROOT/v2/REPOSITORY`.
struct RepositoryPlace {
  std::string root;  // Empty, or a path that begins with a slash.
  std::string repository;
};

// Where its registry may have the image of a valid `name`, the most likely place first. There are
// several if `registry` is used for it: that may be a mirror of Docker's, of one kind or another.
[[nodiscard]] std::vector<RepositoryPlace> repository_places(std::string_view name,
                                                             const std::string& registry);

// Whether the text is `sha256:` and 64 lower-case hexadecimal digits.
[[nodiscard]] bool is_image_digest(std::string_view text);

// `HOST[:PORT][/PATH]` of an address that can begin with `https://`, or with `http://` for this
// computer. `v2` at either end of the path is left out.
[[nodiscard]] Result<std::string> parse_registry(std::string_view address);
// Whether `HOST[:PORT]` is this computer.
[[nodiscard]] bool is_loopback_registry(std::string_view registry);

}  // namespace meseta
