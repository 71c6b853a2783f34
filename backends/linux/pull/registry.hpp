// Registry is a server from which an image is pulled, by the protocol of Docker's registries.
//
// It is asked by HTTPS. A registry on this computer that does not speak TLS is asked by HTTP.
#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "backends/linux/container/image_reference.hpp"
#include "backends/linux/container/registry_login.hpp"
#include "backends/linux/fetch/curl_client.hpp"
#include "backends/linux/pull/found_image.hpp"
#include "backends/linux/pull/layer_store.hpp"
#include "engine/base/result.hpp"

namespace meseta {

class Registry {
 public:
  // `layer_seconds_max`: for fetching one layer.
  Registry(ImageReference image, RegistryLogin login, long layer_seconds_max);

  // `digest`: of a manifest; empty: that which the image's name leads to.
  [[nodiscard]] Result<std::string> manifest(const std::string& digest);
  [[nodiscard]] Result<std::string> config(const std::string& digest);
  // Stands for where the layer is fetched from.
  [[nodiscard]] std::string source_of(const std::string& digest) const;
  // Fetches a layer into an empty file, and returns its content.
  [[nodiscard]] Result<NextBytes> layer(const std::string& digest, Descriptor file);

 private:
  struct Limits {
    std::int64_t bytes;
    long seconds;
  };

  [[nodiscard]] Result<void> get(const std::string& path, const Limits& limits,
                                 const CurlClient::Sink& sink);
  [[nodiscard]] Result<std::string> text(const std::string& path, const std::string& digest);
  // Gets the right to pull, as the registry's challenge says.
  [[nodiscard]] Result<void> authenticate(const std::string& challenge);

  ImageReference image_;
  RegistryLogin login_;
  long layer_seconds_max_;
  bool local_;
  CurlClient http_;
  std::string base_;           // `https://HOST`.
  std::string authorization_;  // A header; empty: none is needed yet.
};

// The image with all that is needed to read its layers, which are fetched one by one.
[[nodiscard]] Result<FoundImage> find_in_registry(const std::shared_ptr<Registry>& registry,
                                                  const LayerStore& store);

}  // namespace meseta
