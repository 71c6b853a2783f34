// Tls is a process's certificate, and the certificate authorities by which it verifies others.
//
//     a client    verifies that the server's certificate is for the host that it called
//     a server    shows its certificate, and may require one of the client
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
    std::string certificate;       // A file, with the chain if there is one. Clients need none.
    std::string key;               // The file of its key. It must not be accessible by others.
    std::string authorities;       // A file of certificate authorities; empty: the system's.
    bool verify_server = true;     // Whether to verify the certificates of servers.
    bool require_client = false;   // Whether clients must show a certificate.
    std::string server_name = {};  // That servers must have, in place of the host that was called.
  };

  // When the certificate and all of its chain are valid, in Unix seconds.
  struct Validity {
    std::int64_t begins_at = 0;
    std::int64_t ends_at = 0;

    [[nodiscard]] std::string fault() const;  // Why it is not valid now, or empty.
  };

  // A certificate that is not valid now is no error.
  [[nodiscard]] static Result<std::shared_ptr<const Tls>> load(const Options& options);
  // For a client that shows no certificate. It has the same authorities, also after a reload.
  [[nodiscard]] std::shared_ptr<const Tls> without_certificate() const;

  // The same, but for servers that have the host in their certificate.
  [[nodiscard]] std::shared_ptr<const Tls> without_server_name() const;

  // Reads the files again, for later connections of all that share this object. After an error
  // nothing has changed. A valid certificate is replaced only by a valid one.
  [[nodiscard]] Result<void> reload() const;
  [[nodiscard]] const std::vector<std::string>& files() const;

  // Of the certificate in force; none and false without one.
  [[nodiscard]] std::optional<Validity> validity() const;
  [[nodiscard]] std::optional<std::int64_t> ends_at() const;
  [[nodiscard]] bool has_ended() const;

  [[nodiscard]] const Options& options() const { return options_; }
  // For a new stream, which may outlive it. Streams do not change it, so they can share it.
  [[nodiscard]] std::shared_ptr<boost::asio::ssl::context> context() const;

 private:
  struct Loaded;

  Tls(Options options, std::shared_ptr<Reloadable<Loaded>> loaded)
      : options_(std::move(options)), loaded_(std::move(loaded)) {}

  [[nodiscard]] static Result<Loaded> read(const Options& options, const Loaded* in_force);

  Options options_;
  std::shared_ptr<Reloadable<Loaded>> loaded_;
};

// As in `2026-01-31T12:00:00Z`.
[[nodiscard]] std::string certificate_time(std::int64_t unix_seconds);

}  // namespace meseta
