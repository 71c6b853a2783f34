// Credentials are the principals and secrets of clients.
//
//     {"credentials": [{"principal": "alice", "secret": "wonderland"},
//                      {"principal": "bob", "secret": "$6$..."}]}
//
// The format is that of Mesos. A secret can be a hash of crypt(3), as `mkpasswd` prints it.
// Comparing takes the same time wherever two secrets differ.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.hpp"

namespace meseta {

struct Credential {
  std::string principal;
  std::string secret;
};

class Credentials {
 public:
  [[nodiscard]] static Result<Credentials> parse(std::string_view json);

  [[nodiscard]] bool empty() const { return secrets_.empty(); }
  // With hashes it takes milliseconds, and as long for an unknown principal.
  [[nodiscard]] bool matches(const Credential& given) const;
  [[nodiscard]] bool has_hashes() const { return !a_hash_.empty(); }
  // The secret or its hash, as the file has it. None: the principal is unknown.
  [[nodiscard]] std::optional<std::string> stored_secret(const std::string& principal) const;
  [[nodiscard]] std::vector<std::string> principals() const;

 private:
  std::map<std::string, std::string> secrets_;  // By principal.
  std::string a_hash_;                          // One of the secrets. Empty: none is a hash.
};

// The credential of basic authentication (RFC 7617), encoded as in the `Authorization` header.
[[nodiscard]] std::optional<Credential> basic_credential(std::string_view encoded);

// The `Authorization` header for one credential: {"principal": ..., "secret": ...}.
[[nodiscard]] Result<std::string> authorization_of(std::string_view json);

}  // namespace meseta
