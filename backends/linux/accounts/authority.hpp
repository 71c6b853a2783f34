// An Authority is a certificate authority of a cluster: a certificate with its key, both in PEM.
//
// All keys are P-256. Times are Unix seconds.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "backends/linux/accounts/rights.hpp"

namespace meseta::accounts {

// Only the certificates of masters have this name, and clients ask for it in place of a host.
inline constexpr const char* kMasterCertificateName = "master.meseta.internal";
inline constexpr std::int64_t kCertificateSeconds = 30 * 86'400;

struct CertifiedNames {
  Names ips;
  Names hosts;
};

struct Authority {
  std::string certificate;
  std::string key;

  // `purpose` becomes a part of its name. Its certificate is valid at all times, so it does not
  // depend on the clock of the first machine, and needs no renewal.
  [[nodiscard]] static Authority make(const std::string& purpose);
  // Makes a new certificate for an existing key. What the key has signed stays valid.
  [[nodiscard]] static Result<Authority> with_key(const std::string& purpose,
                                                  const std::string& private_key);

  // For a server, and for a client as etcd's gateway needs it.
  [[nodiscard]] Result<std::string> issue(const std::string& public_key,
                                          const CertifiedNames& names, std::int64_t now) const;
  [[nodiscard]] Result<std::string> sign(std::string_view text) const;
};

[[nodiscard]] std::string new_private_key();
[[nodiscard]] Result<std::string> public_key_of(const std::string& private_key);

// The SHA-256 of the certificate, in hexadecimal digits.
[[nodiscard]] Result<std::string> fingerprint_of(const std::string& certificate);
// The certificate alone, without anything that follows it in the text.
[[nodiscard]] Result<std::string> first_certificate(const std::string& text);
[[nodiscard]] bool is_signed(const std::string& certificate, std::string_view text,
                             std::string_view signature);
[[nodiscard]] bool is_valid_at(const std::string& certificate, std::int64_t time);
// Whether it cannot be read, is not valid yet, or has had a third of its time.
[[nodiscard]] bool needs_renewal(const std::string& certificate, std::int64_t now);

}  // namespace meseta::accounts
