#include "backends/linux/accounts/authority.hpp"

#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include <memory>

#include "backends/linux/accounts/accounts.hpp"
#include "engine/base/check.hpp"
#include "engine/base/try.hpp"

namespace meseta::accounts {

namespace {

// RFC 5280 defines this time to mean that a certificate never expires.
constexpr std::int64_t kEndOfYear9999 = 253'402'300'799;
// A certificate is valid from this long before it was issued, to tolerate clock skew.
constexpr std::int64_t kBackdatedSeconds = 3'600;
constexpr int kSerialBits = 127;

template <auto Free>
struct OpenSslDeleter {
  void operator()(auto* object) const { Free(object); }
};
using KeyHandle = std::unique_ptr<EVP_PKEY, OpenSslDeleter<EVP_PKEY_free>>;
using CertificateHandle = std::unique_ptr<X509, OpenSslDeleter<X509_free>>;
using BioHandle = std::unique_ptr<BIO, OpenSslDeleter<BIO_free>>;
using DigestHandle = std::unique_ptr<EVP_MD_CTX, OpenSslDeleter<EVP_MD_CTX_free>>;

const unsigned char* as_bytes(std::string_view text) {
  return reinterpret_cast<const unsigned char*>(text.data());
}

template <class Handle, class Read>
Handle from_pem(const std::string& text, Read read) {
  const BioHandle in(BIO_new_mem_buf(text.data(), static_cast<int>(text.size())));
  // Pass a password callback that returns nothing. Without a callback, OpenSSL would prompt for a
  // password on the terminal.
  Handle object(read(
      in.get(), nullptr, [](char*, int, int, void*) { return 0; }, nullptr));
  // An error that stays in OpenSSL's queue would make the next TLS operation on this thread fail.
  ERR_clear_error();
  return object;
}

template <class Write>
std::string to_pem(Write write) {
  const BioHandle out(BIO_new(BIO_s_mem()));
  CHECK(write(out.get()) == 1);
  std::string text(BIO_ctrl_pending(out.get()), '\0');
  BIO_read(out.get(), text.data(), static_cast<int>(text.size()));
  return text;
}

CertificateHandle read_certificate(const std::string& text) {
  return from_pem<CertificateHandle>(text, PEM_read_bio_X509);
}

KeyHandle read_private_key(const std::string& text) {
  return from_pem<KeyHandle>(text, PEM_read_bio_PrivateKey);
}

// Creates a certificate that is not signed yet. The subject has no CommonName, because etcd's
// gateway refuses such certificates when etcd's password authentication is enabled.
CertificateHandle unsigned_certificate(EVP_PKEY* key, const std::string& unit, std::int64_t begin,
                                       std::int64_t end) {
  CertificateHandle certificate(X509_new());
  X509_set_version(certificate.get(), X509_VERSION_3);
  const std::unique_ptr<BIGNUM, OpenSslDeleter<BN_free>> serial(BN_new());
  CHECK(BN_rand(serial.get(), kSerialBits, BN_RAND_TOP_ONE, BN_RAND_BOTTOM_ANY) == 1);
  BN_to_ASN1_INTEGER(serial.get(), X509_get_serialNumber(certificate.get()));
  ASN1_TIME_set(X509_getm_notBefore(certificate.get()), begin);
  ASN1_TIME_set(X509_getm_notAfter(certificate.get()), end);
  X509_NAME* const name = X509_get_subject_name(certificate.get());
  X509_NAME_add_entry_by_txt(name, "O", MBSTRING_ASC, as_bytes("Meseta"), -1, -1, 0);
  X509_NAME_add_entry_by_txt(name, "OU", MBSTRING_ASC, as_bytes(unit), -1, -1, 0);
  X509_set_pubkey(certificate.get(), key);
  return certificate;
}

using Extensions = std::initializer_list<std::pair<int, std::string>>;

Result<std::string> signed_certificate(X509* certificate, X509* issuer, EVP_PKEY* key,
                                       Extensions extensions) {
  X509_set_issuer_name(certificate, X509_get_subject_name(issuer));
  X509V3_CTX context{};
  X509V3_set_ctx(&context, issuer, certificate, nullptr, nullptr, 0);
  for (const auto& [id, value] : extensions) {
    const std::unique_ptr<X509_EXTENSION, OpenSslDeleter<X509_EXTENSION_free>> extension(
        X509V3_EXT_conf_nid(nullptr, &context, id, value.c_str()));
    ERR_clear_error();
    if (!extension) return refuse("cannot add the extension '" + value + "' to a certificate");
    X509_add_ext(certificate, extension.get(), -1);
  }
  CHECK(X509_sign(certificate, key, EVP_sha256()) > 0);
  return to_pem([&](BIO* out) { return PEM_write_bio_X509(out, certificate); });
}

}  // namespace

std::string new_private_key() {
  const KeyHandle key(EVP_PKEY_Q_keygen(nullptr, nullptr, "EC", "P-256"));
  CHECK(key != nullptr);
  return to_pem([&](BIO* out) {
    return PEM_write_bio_PrivateKey(out, key.get(), nullptr, nullptr, 0, nullptr, nullptr);
  });
}

Result<std::string> public_key_of(const std::string& private_key) {
  const KeyHandle key = read_private_key(private_key);
  if (!key) return refuse("expected a private key in PEM format");
  return to_pem([&](BIO* out) { return PEM_write_bio_PUBKEY(out, key.get()); });
}

Authority Authority::make(const std::string& purpose) {
  return *with_key(purpose, new_private_key());
}

Result<Authority> Authority::with_key(const std::string& purpose, const std::string& private_key) {
  Authority authority{.key = private_key};
  const KeyHandle key = read_private_key(authority.key);
  if (!key) return refuse("the key of the certificate authority is damaged");
  // Put a hash of the key into the name to make the name unique. A client that trusts several
  // clusters looks up each CA by name.
  const std::string unit = purpose + " " + id_of(hash_of(*public_key_of(authority.key)));
  const CertificateHandle own = unsigned_certificate(key.get(), unit, 0, kEndOfYear9999);
  authority.certificate =
      *signed_certificate(own.get(), own.get(), key.get(),
                          {{NID_basic_constraints, "critical,CA:TRUE,pathlen:0"},
                           {NID_key_usage, "critical,keyCertSign,digitalSignature"},
                           {NID_subject_key_identifier, "hash"}});
  return authority;
}

Result<std::string> Authority::issue(const std::string& public_key, const CertifiedNames& names,
                                     std::int64_t now) const {
  const CertificateHandle issuer = read_certificate(certificate);
  const KeyHandle own = read_private_key(key);
  if (!issuer || !own)
    return refuse("the certificate or the key of the certificate authority is damaged");
  const auto subject_key = from_pem<KeyHandle>(public_key, PEM_read_bio_PUBKEY);
  if (!subject_key) return refuse("public_key: expected a public key in PEM format");
  Names all;
  for (const std::string& ip : names.ips) all.push_back("IP:" + ip);
  for (const std::string& host : names.hosts) all.push_back("DNS:" + host);
  const CertificateHandle new_certificate = unsigned_certificate(
      subject_key.get(), names.ips.front(), now - kBackdatedSeconds, now + kCertificateSeconds);
  return signed_certificate(new_certificate.get(), issuer.get(), own.get(),
                            {{NID_basic_constraints, "critical,CA:FALSE"},
                             {NID_key_usage, "critical,digitalSignature"},
                             {NID_ext_key_usage, "serverAuth,clientAuth"},
                             {NID_authority_key_identifier, "keyid"},
                             {NID_subject_alt_name, join_texts(all, ",")}});
}

Result<std::string> Authority::sign(std::string_view text) const {
  const KeyHandle own = read_private_key(key);
  if (!own) return refuse("the key of the certificate authority is damaged");
  const DigestHandle digest(EVP_MD_CTX_new());
  auto size = static_cast<std::size_t>(EVP_PKEY_get_size(own.get()));
  std::string signature(size, '\0');
  CHECK(EVP_DigestSignInit(digest.get(), nullptr, EVP_sha256(), nullptr, own.get()) == 1);
  CHECK(EVP_DigestSign(digest.get(), reinterpret_cast<unsigned char*>(signature.data()), &size,
                       as_bytes(text), text.size()) == 1);
  signature.resize(size);
  return signature;
}

Result<std::string> first_certificate(const std::string& text) {
  const CertificateHandle read = read_certificate(text);
  if (!read) return refuse("expected a certificate in PEM format");
  return to_pem([&](BIO* out) { return PEM_write_bio_X509(out, read.get()); });
}

Result<std::string> fingerprint_of(const std::string& certificate) {
  const CertificateHandle read = read_certificate(certificate);
  if (!read) return refuse("expected a certificate in PEM format");
  return hash_of(to_pem([&](BIO* out) { return i2d_X509_bio(out, read.get()); }));
}

bool is_signed(const std::string& certificate, std::string_view text, std::string_view signature) {
  const CertificateHandle signer = read_certificate(certificate);
  const DigestHandle digest(EVP_MD_CTX_new());
  const bool valid = signer &&
                     EVP_DigestVerifyInit(digest.get(), nullptr, EVP_sha256(), nullptr,
                                          X509_get0_pubkey(signer.get())) == 1 &&
                     EVP_DigestVerify(digest.get(), as_bytes(signature), signature.size(),
                                      as_bytes(text), text.size()) == 1;
  ERR_clear_error();
  return valid;
}

bool is_valid_at(const std::string& certificate, std::int64_t time) {
  const CertificateHandle read = read_certificate(certificate);
  return read && ASN1_TIME_cmp_time_t(X509_get0_notBefore(read.get()), time) <= 0 &&
         ASN1_TIME_cmp_time_t(X509_get0_notAfter(read.get()), time) >= 0;
}

bool needs_renewal(const std::string& certificate, std::int64_t now) {
  return !is_valid_at(certificate, now) ||
         !is_valid_at(certificate, now + kCertificateSeconds / 3 * 2);
}

}  // namespace meseta::accounts
