#include "backends/linux/containers/secrets/secret_reader.hpp"

#include <algorithm>

#include "engine/base/try.hpp"
#include "engine/resources/text_cursor.hpp"
#include "text/text_encoding.hpp"

namespace meseta {

namespace {

constexpr std::size_t kSecretsMax = 256;
constexpr std::size_t kSecretNameBytesMax = 1'024;
// The kernel limits an environment variable to 128 KiB.
constexpr std::size_t kSecretTextBytesMax = 100'000;
// All secret files of a container together may be this many times as large as the limit for one
// file. The same factor applies to all secret variables together.
constexpr std::size_t kLargestSecretsMax = 4;

bool is_secret_name(const std::string& name) {
  return name.size() <= kSecretNameBytesMax &&
         std::none_of(name.begin(), name.end(),
                      [](unsigned char c) { return c < ' ' || c == 0x7f; });
}

}  // namespace

Result<std::string> SecretReader::resolve(const api::Secret& reference, bool as_text) const {
  if (reference.name.empty()) return refuse("secret.reference.name is empty");
  if (!is_secret_name(reference.name) || !is_secret_name(reference.key)) {
    return refuse("secret.reference: expected a name and a key of at most " +
                  std::to_string(kSecretNameBytesMax) + " bytes, without control characters");
  }
  if (resolver_ == nullptr)
    return refuse("secret.reference needs --secrets-dir or --secret-resolver on this agent");
  if (role_.empty()) {
    return refuse(
        "secret.reference: the container has no role, because it is standalone or its executor "
        "started before the agent had a secret store; pass a value instead of a reference");
  }
  auto value = resolver_->resolve(
      {.role = role_, .name = reference.name, .key = reference.key, .as_text = as_text});
  if (value) return value;
  const std::string key = reference.key.empty() ? "" : "key " + quote_input(reference.key) + " of ";
  return refuse(key + "secret " + quote_input(reference.name) + " of role " + quote_input(role_) +
                ": " + value.error().message);
}

Result<std::string> SecretReader::read(const api::Secret& secret, bool as_text) {
  if (++count_ > kSecretsMax)
    return refuse("a container can have at most " + std::to_string(kSecretsMax) + " secrets");
  if (secret.kind != api::Secret::Kind::Value && secret.kind != api::Secret::Kind::Reference) {
    return refuse("secret: expected either one value or a reference, matching the secret's type");
  }
  auto value = secret.kind == api::Secret::Kind::Value ? Result<std::string>(secret.value)
                                                       : resolve(secret, as_text);
  TRY(value);
  const std::size_t most = as_text ? kSecretTextBytesMax : kSecretBytesMax;
  if (value->size() > most)
    return refuse("the secret is too large; expected at most " + std::to_string(most) + " bytes");
  std::size_t& all = as_text ? text_bytes_ : file_bytes_;
  all += value->size();
  if (all <= most * kLargestSecretsMax) return value;
  return refuse("the secrets are too large; expected at most " +
                std::to_string(most * kLargestSecretsMax) + " bytes in total across all " +
                (as_text ? "variables" : "files"));
}

Result<std::string> SecretReader::text(const api::Secret& secret) {
  auto value = read(secret, true);
  TRY(value);
  if (value->find('\0') == std::string::npos && find_non_utf8(*value) == std::string::npos)
    return value;
  return refuse(
      "expected a secret in UTF-8 without NUL bytes; only a secret volume can hold binary data");
}

Result<void> SecretReader::add_variables(const api::SecretVariables& secrets,
                                         std::vector<std::string>& environment) {
  for (const auto& [name, secret] : secrets) {
    const std::string field = "variable " + quote_input(name) + ": ";
    if (name.empty() || !is_secret_name(name) || name.find('=') != std::string::npos) {
      return refuse(field + "expected a name such as DB_PASSWORD");
    }
    const std::string start = name + "=";
    const auto same = [&](const std::string& other) { return other.starts_with(start); };
    if (std::any_of(environment.begin(), environment.end(), same)) continue;
    const auto value = text(secret);
    if (!value) return refuse(field + value.error().message);
    environment.push_back(start + *value);
  }
  return {};
}

}  // namespace meseta
