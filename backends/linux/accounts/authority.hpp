// An Authority is a certificate authority (CA) of a cluster. It consists of a certificate and its
// private key, both in PEM format.
//
// All keys are P-256. Times are Unix seconds.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "backends/linux/accounts/rights.hpp"

namespace meseta::accounts {

// The DNS name that only the certificates of masters contain. Clients verify this name instead of
// the hostname that they connect to.
inline constexpr const char* kMasterCertificateName = "master.meseta.internal";
inline constexpr std::int64_t kCertificateSeconds = 30 * 86'400;

struct CertifiedNames {
  Names ips;
  Names hosts;
};

struct Authority {
  std::string certificate;
  std::string key;

  // Creates a CA with a new key. `purpose` becomes part of the CA's name. The CA's certificate is
  // valid at all times, so it does not depend on the clock of the first machine and never needs
  // renewal.
  [[nodiscard]] static Authority make(const std::string& purpose);
  // Creates a CA with a new certificate for an existing key. Everything that the key has signed
  // stays valid.
  [[nodiscard]] static Result<Authority> with_key(const std::string& purpose,
                                                  const std::string& private_key);

  // Issues a certificate for `public_key` and `names`, and returns it in PEM format. The
  // certificate is valid for both server and client authentication, because etcd's gateway needs
  // both.
  [[nodiscard]] Result<std::string> issue(const std::string& public_key,
                                          const CertifiedNames& names, std::int64_t now) const;
  [[nodiscard]] Result<std::string> sign(std::string_view text) const;
};

[[nodiscard]] std::string new_private_key();
[[nodiscard]] Result<std::string> public_key_of(const std::string& private_key);

// Returns the SHA-256 of the certificate in hexadecimal.
[[nodiscard]] Result<std::string> fingerprint_of(const std::string& certificate);
// Returns the first PEM certificate in `text`, without anything that follows it.
[[nodiscard]] Result<std::string> first_certificate(const std::string& text);
[[nodiscard]] bool is_signed(const std::string& certificate, std::string_view text,
                             std::string_view signature);
[[nodiscard]] bool is_valid_at(const std::string& certificate, std::int64_t time);
// Returns true if the certificate cannot be parsed, is not valid at `now`, or has used up a third
// of its lifetime.
[[nodiscard]] bool needs_renewal(const std::string& certificate, std::int64_t now);

}  // namespace meseta::accounts
