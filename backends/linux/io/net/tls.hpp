// Tls holds a process's own certificate, and the certificate authorities that it uses to verify its
// peers.
//
//     a client    verifies that the server's certificate is for the host that it connected to
//     a server    presents its certificate, and may require a certificate from the client
//
// Connections use TLS 1.2 or later. Files are in PEM format. Any thread may call any function.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "backends/linux/io/net/reloadable.hpp"
#include "engine/base/result.hpp"

namespace boost::asio::ssl {
class context;
}

namespace meseta {

class Tls {
 public:
  struct Options {
    // The path of the certificate file, which may include the chain. It is optional for clients.
    std::string certificate;
    // The path of the certificate's private key. The file must not be accessible by other users.
    std::string key;
    // The path of a file with the trusted certificate authorities. If empty, the system's
    // authorities are used.
    std::string authorities;
    bool verify_server = true;    // Whether to verify the certificates of servers.
    bool require_client = false;  // Whether clients must present a certificate.
    // If set, a server's certificate must be for this name instead of the host that the client
    // connected to.
    std::string server_name = {};
  };

  // The period in which the certificate and its whole chain are valid, in Unix seconds.
  struct Validity {
    std::int64_t begins_at = 0;
    std::int64_t ends_at = 0;

    // Returns the reason why the certificate is not valid at present, or an empty string if it is
    // valid.
    [[nodiscard]] std::string problem() const;
  };

  // Loads the files that `options` names. A certificate that has expired or is not yet valid is not
  // an error.
  [[nodiscard]] static Result<std::shared_ptr<const Tls>> load(const Options& options);
  // Returns settings for a client that presents no certificate. They share this object's
  // certificate authorities, even after a reload.
  [[nodiscard]] std::shared_ptr<const Tls> without_certificate() const;

  // Returns a copy of these settings without Options::server_name, so that a server's certificate
  // must be for the host that the client connects to. The copy shares this object's files, even
  // after a reload.
  [[nodiscard]] std::shared_ptr<const Tls> without_server_name() const;

  // Reads the files again. The new content applies to all later connections that use this object or
  // a copy derived from it. After an error, nothing changes. It is an error to replace a valid
  // certificate with an invalid certificate.
  [[nodiscard]] Result<void> reload() const;
  [[nodiscard]] const std::vector<std::string>& files() const;

  // These three functions describe the certificate that is currently in use. If there is no
  // certificate, they return nothing or false.
  [[nodiscard]] std::optional<Validity> validity() const;
  [[nodiscard]] std::optional<std::int64_t> ends_at() const;
  [[nodiscard]] bool has_expired() const;

  [[nodiscard]] const Options& options() const { return options_; }
  // Returns the OpenSSL context for a new stream. The stream may outlive the returned pointer.
  // Streams never modify the context, so they can share it.
  [[nodiscard]] std::shared_ptr<boost::asio::ssl::context> context() const;

 private:
  struct Loaded;

  Tls(Options options, std::shared_ptr<Reloadable<Loaded>> loaded)
      : options_(std::move(options)), loaded_(std::move(loaded)) {}

  [[nodiscard]] static Result<Loaded> read(const Options& options, const Loaded* in_force);

  Options options_;
  std::shared_ptr<Reloadable<Loaded>> loaded_;
};

// Formats a Unix time in UTC, as in `2026-01-31T12:00:00Z`.
[[nodiscard]] std::string certificate_time(std::int64_t unix_seconds);

}  // namespace meseta
