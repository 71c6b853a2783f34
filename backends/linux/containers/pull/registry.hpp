// Registry is a server from which an image is pulled, by the protocol of Docker's registries.
//
// It is asked by HTTPS. A registry on this computer that does not speak TLS is asked by HTTP.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "backends/linux/containers/common/image_reference.hpp"
#include "backends/linux/containers/common/registry_login.hpp"
#include "backends/linux/containers/fetch/curl_client.hpp"
#include "backends/linux/containers/pull/found_image.hpp"
#include "backends/linux/containers/pull/layer_store.hpp"
#include "engine/base/result.hpp"

namespace meseta {

class Registry {
 public:
  struct Options {
    ImageReference image;
    std::vector<RepositoryPlace> places;  // At least one.
    RegistryLogin login;
    std::string login_failure;   // Why a credential helper gave no login. Empty if none has failed.
    long layer_seconds_max = 0;  // For fetching one layer.
    bool waits_for_server = true;  // See CurlClient.
  };

  explicit Registry(Options options);

  // The digest that the image's name leads to, by a request that registries do not count. Empty:
  // the registry does not tell it, and manifest() has to find out.
  [[nodiscard]] Result<std::string> present_digest();
  // `digest`: of a manifest; empty: that which the image's name leads to.
  [[nodiscard]] Result<std::string> manifest(const std::string& digest);
  [[nodiscard]] Result<std::string> config(const std::string& digest);
  // Stands for where the layer is fetched from.
  [[nodiscard]] std::string source_of(const std::string& digest) const;
  // Fetches a layer into an empty file, and returns its content.
  [[nodiscard]] Result<NextBytes> layer(const std::string& digest, Descriptor file);

  // Returns true if the latest request has failed because the registry wants another login.
  [[nodiscard]] bool has_denied() const { return denied_; }
  [[nodiscard]] bool has_private_login() const { return login_.is_private; }

 private:
  [[nodiscard]] std::string note_refusal(const CurlClient::Answer& answer);
  // `request` has the path below the repository for a URL. The answer can have any status.
  [[nodiscard]] Result<CurlClient::Answer> send(const RepositoryPlace& place,
                                                CurlClient::Request request,
                                                const CurlClient::Sink& sink);
  // The same at each place, until one has the image. Only that one is asked from then on.
  [[nodiscard]] Result<CurlClient::Answer> search(const CurlClient::Request& request,
                                                  const CurlClient::Sink& sink);
  [[nodiscard]] Result<void> get(const CurlClient::Request& request, const CurlClient::Sink& sink);
  [[nodiscard]] Result<std::string> text(const std::string& path, const std::string& digest);
  // Gets the right to pull, as the registry's challenge says. Returns the answer about the token.
  [[nodiscard]] Result<CurlClient::Answer> authenticate(const std::string& challenge,
                                                        const std::string& repository);

  ImageReference image_;
  std::vector<RepositoryPlace> places_;
  RegistryLogin login_;
  std::string login_failure_;
  bool denied_ = false;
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
