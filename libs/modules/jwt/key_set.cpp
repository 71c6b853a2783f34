#include "modules/jwt/key_set.hpp"

#include <openssl/core_names.h>
#include <openssl/err.h>
#include <openssl/param_build.h>
#include <openssl/pem.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <memory>
#include <utility>

#include "engine/base/try.hpp"
#include "engine/resources/json_value.hpp"
#include "modules/jwt/base64url.hpp"

namespace meseta::jwt {

namespace {

constexpr std::size_t kKeysMax = 100;
constexpr int kRsaBitsMin = 2'048;
constexpr int kRsaBitsMax = 16'384;

struct Curve {
  const char* name;
  jwt_alg_t algorithm;
  std::size_t coordinate_bytes;
};
constexpr std::array<Curve, 3> kCurves{
    {{"P-256", JWT_ALG_ES256, 32}, {"P-384", JWT_ALG_ES384, 48}, {"P-521", JWT_ALG_ES512, 66}}};

template <class T>
using Owned = std::unique_ptr<T, void (*)(T*)>;

std::string member(const JsonValue& key, std::string_view name) {
  const JsonValue* const value = key.find(name);
  return value == nullptr ? "" : value->text;
}

Owned<BIGNUM> number_in(const JsonValue& key, std::string_view name) {
  const std::string bytes = from_base64url(member(key, name));
  return {BN_bin2bn(reinterpret_cast<const unsigned char*>(bytes.data()),
                    static_cast<int>(bytes.size()), nullptr),
          BN_free};
}

// Builds a public key from its numbers and returns it in PEM, the only format in which libjwt
// accepts public keys.
Result<Key> public_key(const char* type, OSSL_PARAM_BLD& parts, std::vector<jwt_alg_t> algorithms) {
  const Owned<OSSL_PARAM> parameters(OSSL_PARAM_BLD_to_param(&parts), OSSL_PARAM_free);
  const Owned<EVP_PKEY_CTX> context(EVP_PKEY_CTX_new_from_name(nullptr, type, nullptr),
                                    EVP_PKEY_CTX_free);
  EVP_PKEY* raw_key = nullptr;
  const bool valid =
      parameters && context && EVP_PKEY_fromdata_init(context.get()) == 1 &&
      EVP_PKEY_fromdata(context.get(), &raw_key, EVP_PKEY_PUBLIC_KEY, parameters.get()) == 1;
  const Owned<EVP_PKEY> key(raw_key, EVP_PKEY_free);
  const Owned<BIO> text(BIO_new(BIO_s_mem()), BIO_free_all);
  if (!valid || !text || PEM_write_bio_PUBKEY(text.get(), key.get()) != 1) {
    ERR_clear_error();
    return refuse("its parameters do not form a valid public key");
  }
  std::string pem(BIO_ctrl_pending(text.get()), '\0');
  BIO_read(text.get(), pem.data(), static_cast<int>(pem.size()));
  return Key{.algorithms = std::move(algorithms), .bytes = std::move(pem)};
}

Result<Key> rsa_key(const JsonValue& key, OSSL_PARAM_BLD& parts) {
  const auto modulus = number_in(key, "n");
  const auto exponent = number_in(key, "e");
  const int bits = modulus ? BN_num_bits(modulus.get()) : 0;
  if (bits < kRsaBitsMin || bits > kRsaBitsMax) return refuse("expected n with 2048 to 16384 bits");
  if (!exponent || BN_is_odd(exponent.get()) == 0 || BN_is_one(exponent.get()) == 1) {
    return refuse("expected e to be an odd number above 1");
  }
  OSSL_PARAM_BLD_push_BN(&parts, OSSL_PKEY_PARAM_RSA_N, modulus.get());
  OSSL_PARAM_BLD_push_BN(&parts, OSSL_PKEY_PARAM_RSA_E, exponent.get());
  return public_key("RSA", parts, {JWT_ALG_RS256, JWT_ALG_RS384, JWT_ALG_RS512});
}

Result<Key> curve_key(const JsonValue& key, OSSL_PARAM_BLD& parts) {
  const auto* const curve = std::find_if(kCurves.begin(), kCurves.end(), [&](const Curve& one) {
    return member(key, "crv") == one.name;
  });
  if (curve == kCurves.end()) return refuse("expected crv P-256, P-384 or P-521");
  const std::size_t size = curve->coordinate_bytes;
  std::vector<unsigned char> point(1 + 2 * size);
  point.front() = POINT_CONVERSION_UNCOMPRESSED;
  // The coordinates are padded to the curve's size, because some libraries omit leading zero bytes
  // and others add one.
  const auto put = [&](const char* name, std::size_t at) {
    const auto number = number_in(key, name);
    return number && BN_bn2binpad(number.get(), &point[at], static_cast<int>(size)) > 0;
  };
  if (!put("x", 1) || !put("y", 1 + size)) return refuse("x or y is too large for its curve");
  OSSL_PARAM_BLD_push_utf8_string(&parts, OSSL_PKEY_PARAM_GROUP_NAME, curve->name, 0);
  OSSL_PARAM_BLD_push_octet_string(&parts, OSSL_PKEY_PARAM_PUB_KEY, point.data(), point.size());
  return public_key("EC", parts, {curve->algorithm});
}

Result<Key> parse_by_key_type(const JsonValue& key, bool allows_secrets) {
  const std::string type = member(key, "kty");
  const Owned<OSSL_PARAM_BLD> parts(OSSL_PARAM_BLD_new(), OSSL_PARAM_BLD_free);
  if (!parts) return refuse("out of memory");
  if (type == "RSA") return rsa_key(key, *parts);
  if (type == "EC") return curve_key(key, *parts);
  if (type != "oct") return refuse("expected kty RSA, EC or oct");
  // A key set is usually public, so a secret key in it is used only if the operator has named an
  // algorithm explicitly.
  if (!allows_secrets)
    return refuse("a secret key requires the 'algorithm' parameter, such as HS256");
  std::string secret = from_base64url(member(key, "k"));
  if (secret.size() < kSecretBytesMin) return refuse("expected k with at least 32 bytes");
  return Key{.algorithms = {JWT_ALG_HS256, JWT_ALG_HS384, JWT_ALG_HS512},
             .bytes = std::move(secret)};
}

bool is_for_signatures(const JsonValue& key) {
  const JsonValue* const operations = key.find("key_ops");
  const auto verifies = [](const JsonValue& one) { return one.text == "verify"; };
  return (key.find("use") == nullptr || member(key, "use") == "sig") &&
         (operations == nullptr ||
          std::any_of(operations->items.begin(), operations->items.end(), verifies));
}

Result<Key> usable_key(const JsonValue& from, std::optional<jwt_alg_t> only) {
  if (!is_for_signatures(from))
    return refuse("expected 'use' to be sig, and 'key_ops' to include verify");
  auto key = parse_by_key_type(from, only.has_value());
  TRY(key);
  const std::string own = member(from, "alg");
  std::erase_if(key->algorithms, [&](jwt_alg_t one) {
    return one != only.value_or(one) || (!own.empty() && own != jwt_alg_str(one));
  });
  if (key->algorithms.empty()) {
    return refuse(std::string("expected a key for ") +
                  (only ? jwt_alg_str(*only) : "RS or ES with 256, 384 or 512"));
  }
  if (from.find("kid") != nullptr) key->id = member(from, "kid");
  return key;
}

}  // namespace

Result<Keys> parse_key_set(std::string_view text, std::optional<jwt_alg_t> algorithm) {
  if (text.starts_with("\xEF\xBB\xBF")) text.remove_prefix(3);
  if (text.find('\0') != std::string_view::npos)
    return refuse("it contains null bytes; expected UTF-8, not UTF-16");
  const auto set = parse_json(text);
  if (!set) {
    const char* const column = set.error().message.c_str() + std::string_view("column ").size();
    const std::string_view before = text.substr(0, std::strtoul(column, nullptr, 10) - 1);
    return refuse("line " + std::to_string(1 + std::count(before.begin(), before.end(), '\n')) +
                  ": expected valid JSON, without comments or a comma after the last item");
  }
  const JsonValue* const list = set->find("keys");
  if (list == nullptr || list->kind != JsonValue::Kind::Array) {
    return refuse(R"(expected a set of JSON Web Keys: {"keys": [...]})");
  }
  if (list->items.size() > kKeysMax) return refuse("expected at most 100 keys");
  Keys keys;
  for (std::size_t i = 0; i < list->items.size(); ++i) {
    if (auto key = usable_key(list->items[i], algorithm)) {
      keys.list.push_back(*std::move(key));
    } else {
      keys.skipped += "; skipped keys[" + std::to_string(i) + "]: " + key.error().message;
    }
  }
  return keys;
}

}  // namespace meseta::jwt
