// Registry is a client that pulls one image from a server that speaks Docker's registry protocol.
//
// It uses HTTPS, and falls back to HTTP only for a registry on this machine that does not support
// TLS.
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
    // The repositories in which to look for the image, in order. There must be at least one.
    std::vector<RepositoryLocation> places;
    RegistryLogin login;
    // The reason why a credential helper failed to provide a login, or empty if no helper failed.
    std::string login_failure;
    long layer_seconds_max = 0;  // The time limit for downloading one layer.
    // If true, a request is retried when the server cannot be reached. See CurlClient::Options.
    bool waits_for_server = true;
  };

  explicit Registry(Options options);

  // Returns the digest that the image's name currently has. It uses a HEAD request, which
  // registries do not count against their rate limits. Returns an empty string if the registry does
  // not report the digest, in which case the caller must use manifest().
  [[nodiscard]] Result<std::string> current_digest();
  // Fetches the manifest or index with this digest. If `digest` is empty, fetches the document that
  // the image's name refers to.
  [[nodiscard]] Result<std::string> manifest(const std::string& digest);
  [[nodiscard]] Result<std::string> config(const std::string& digest);
  // Returns a text that identifies where the layer `digest` is downloaded from, for
  // LayerStore::lock_source().
  [[nodiscard]] std::string source_of(const std::string& digest) const;
  // Downloads a layer into the empty `file`, verifies its digest, and returns a reader for its
  // content.
  [[nodiscard]] Result<NextBytes> layer(const std::string& digest, Descriptor file);

  // Returns true if the latest request failed because the registry requires a different login.
  [[nodiscard]] bool has_denied() const { return denied_; }
  [[nodiscard]] bool has_private_login() const { return login_.is_private; }

 private:
  [[nodiscard]] std::string record_refusal(const CurlClient::Answer& answer);
  // Sends `request` to one repository, and authenticates if the registry asks for it. `request.url`
  // is a path relative to the repository. The answer can have any status.
  [[nodiscard]] Result<CurlClient::Answer> send(const RepositoryLocation& place,
                                                CurlClient::Request request,
                                                const CurlClient::Sink& sink);
  // Sends `request` to each candidate repository until one has the image. Later requests go only to
  // that repository.
  [[nodiscard]] Result<CurlClient::Answer> search(const CurlClient::Request& request,
                                                  const CurlClient::Sink& sink);
  [[nodiscard]] Result<void> get(const CurlClient::Request& request, const CurlClient::Sink& sink);
  [[nodiscard]] Result<std::string> text(const std::string& path, const std::string& digest);
  // Obtains the authorization to pull from `repository` in the way that `challenge` requests.
  // Returns the token server's answer, or status 200 if no token is needed.
  [[nodiscard]] Result<CurlClient::Answer> authenticate(const std::string& challenge,
                                                        const std::string& repository);

  ImageReference image_;
  std::vector<RepositoryLocation> places_;
  RegistryLogin login_;
  std::string login_failure_;
  bool denied_ = false;
  long layer_seconds_max_;
  bool local_;
  CurlClient http_;
  std::string base_;  // The scheme and host of the registry, such as `https://HOST`.
  // The Authorization header for requests, or empty if none has been needed yet.
  std::string authorization_;
};

// Fetches the image's manifest and configuration. Each layer of the result is downloaded only when
// it is opened.
[[nodiscard]] Result<FoundImage> find_in_registry(const std::shared_ptr<Registry>& registry,
                                                  const LayerStore& store);

}  // namespace meseta
