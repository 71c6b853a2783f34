// Credentials holds the principals and secrets with which clients may authenticate. It is read from
// JSON:
//
//     {"credentials": [{"principal": "alice", "secret": "wonderland"},
//                      {"principal": "bob", "secret": "$6$..."}]}
//
// This is the format that Mesos uses. A secret can also be a crypt(3) hash, as printed by
// `mkpasswd`. The time of a comparison does not depend on where two secrets differ.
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
  // Returns true if `given` has a known principal and the correct secret. With hashed secrets this
  // takes milliseconds, and equally long for an unknown principal.
  [[nodiscard]] bool matches(const Credential& given) const;
  [[nodiscard]] bool has_hashes() const { return !decoy_hash_.empty(); }
  // Returns the secret or hash of `principal` as it is written in the file, or nothing if the
  // principal is unknown.
  [[nodiscard]] std::optional<std::string> stored_secret(const std::string& principal) const;
  [[nodiscard]] std::vector<std::string> principals() const;

 private:
  std::map<std::string, std::string> secrets_;  // Maps each principal to its secret or hash.
  // Any one of the hashed secrets, which matches() verifies to make failures take equally long.
  // Empty if no secret is a hash.
  std::string decoy_hash_;
};

// Decodes the base64 credential of a basic authentication `Authorization` header (RFC 7617).
// Returns nothing if it is malformed.
[[nodiscard]] std::optional<Credential> basic_credential(std::string_view encoded);

// Returns the value of the `Authorization` header for a credential in the JSON form {"principal":
// ..., "secret": ...}.
[[nodiscard]] Result<std::string> authorization_of(std::string_view json);

}  // namespace meseta
