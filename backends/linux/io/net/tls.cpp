#include "backends/linux/io/net/tls.hpp"

#include <sys/stat.h>

#include <algorithm>
#include <boost/asio/ssl/context.hpp>
#include <cerrno>
#include <cstring>
#include <ctime>

#include "engine/base/try.hpp"

namespace meseta {

namespace ssl = boost::asio::ssl;

using boost::system::error_code;

namespace {

Result<void> check_key(const std::string& path) {
  struct stat status {};
  if (stat(path.c_str(), &status) != 0) {
    return refuse(path + ": cannot read the key: " + strerror(errno));
  }
  if ((status.st_mode & S_IRWXO) == 0) return {};
  return refuse(path + ": other users can access the key; run `chmod o= " + path + "`");
}

std::unexpected<Refusal> bad_pem_file(const std::string& path, error_code error) {
  const auto code = static_cast<unsigned>(error.value());
  return refuse(
      path + ": " +
      (ERR_GET_LIB(code) == ERR_LIB_SYS ? strerror(ERR_GET_REASON(code)) : error.message()));
}

Result<void> read_certificate(const Tls::Options& options, ssl::context& context) {
  if (options.key.empty())
    return refuse(options.certificate + ": the certificate was given without its key");
  if (options.certificate.empty())
    return refuse(options.key + ": the key was given without its certificate");
  TRY(check_key(options.key));
  error_code error;
  context.use_private_key_file(options.key, ssl::context::pem, error);
  if (error) return bad_pem_file(options.key, error);
  context.use_certificate_chain_file(options.certificate, error);
  if (error) return bad_pem_file(options.certificate, error);
  if (SSL_CTX_check_private_key(context.native_handle()) == 1) return {};
  return refuse(options.key + ": the key does not match the certificate " + options.certificate);
}

Result<void> read_authorities(const Tls::Options& options, ssl::context& context) {
  error_code error;
  if (!options.authorities.empty()) {
    context.load_verify_file(options.authorities, error);
  } else if (options.verify_server || options.require_client) {
    // The system has many certificate authorities, so they are loaded only if something is
    // verified.
    context.set_default_verify_paths(error);
  }
  if (error) return bad_pem_file(options.authorities, error);
  return {};
}

Tls::Validity validity_of(const X509* certificate) {
  const auto unix_time = [](const ASN1_TIME* time) -> std::int64_t {
    std::tm parts{};
    return ASN1_TIME_to_tm(time, &parts) == 1 ? std::max<std::int64_t>(timegm(&parts), 0) : 0;
  };
  return {unix_time(X509_get0_notBefore(certificate)), unix_time(X509_get0_notAfter(certificate))};
}

Tls::Validity validity_of_chain(SSL_CTX* context) {
  Tls::Validity all = validity_of(SSL_CTX_get0_certificate(context));
  STACK_OF(X509)* chain = nullptr;
  SSL_CTX_get0_chain_certs(context, &chain);
  for (int i = 0; i < sk_X509_num(chain); ++i) {
    const Tls::Validity one = validity_of(sk_X509_value(chain, i));
    all = {std::max(all.begins_at, one.begins_at), std::min(all.ends_at, one.ends_at)};
  }
  return all;
}

// If the certificate has no chain, builds the chain from the certificate authorities once.
// Otherwise OpenSSL would build it, and verify its signatures, in every handshake.
void complete_chain_once(SSL_CTX* context) {
  STACK_OF(X509)* chain = nullptr;
  SSL_CTX_get0_chain_certs(context, &chain);
  if (sk_X509_num(chain) > 0) return;
  if (SSL_CTX_build_cert_chain(context, SSL_BUILD_CHAIN_FLAG_IGNORE_ERROR) > 0)
    SSL_CTX_set_mode(context, SSL_MODE_NO_AUTO_CHAIN);
  ERR_clear_error();
}

}  // namespace

struct Tls::Loaded {
  std::shared_ptr<ssl::context> context = std::make_shared<ssl::context>(ssl::context::tls);
  std::optional<Validity> validity;
};

std::string Tls::Validity::problem() const {
  const std::int64_t now = std::time(nullptr);
  if (now >= ends_at) return "the certificate expired at " + certificate_time(ends_at);
  return now < begins_at ? "the certificate is not valid before " + certificate_time(begins_at)
                         : "";
}

Result<std::shared_ptr<const Tls>> Tls::load(const Options& options) {
  // Disable OpenSSL's cleanup at exit, because the threads of a subscription may still use OpenSSL
  // while the program exits.
  OPENSSL_init_crypto(OPENSSL_INIT_NO_ATEXIT, nullptr);
  auto first = read(options, nullptr);
  TRY(first);
  std::vector<std::string> files{options.certificate, options.key, options.authorities};
  std::erase(files, "");
  return std::shared_ptr<const Tls>(new Tls(
      options, std::make_shared<Reloadable<Loaded>>(
                   *std::move(first), std::move(files),
                   [options](const Loaded& in_force) { return read(options, &in_force); })));
}

Result<Tls::Loaded> Tls::read(const Options& options, const Loaded* in_force) {
  Loaded loaded;
  SSL_CTX* const native = loaded.context->native_handle();
  SSL_CTX_set_min_proto_version(native, TLS1_2_VERSION);
  // Issue only one session ticket. That is enough to resume a session, and each ticket costs both
  // sides time.
  SSL_CTX_set_num_tickets(native, 1);
  // Clients that have presented a certificate can resume their session only if a session id context
  // is set.
  SSL_CTX_set_session_id_context(native, reinterpret_cast<const unsigned char*>("meseta"), 6);
  // During a reload, keep OpenSSL from prompting on the terminal for the password of an encrypted
  // key.
  if (in_force != nullptr) {
    SSL_CTX_set_default_passwd_cb(native, [](char*, int, int, void*) { return 0; });
  }
  if (!options.certificate.empty() || !options.key.empty()) {
    TRY(read_certificate(options, *loaded.context));
    loaded.validity = validity_of_chain(native);
    const std::string fault = loaded.validity->problem();
    if (!fault.empty() && in_force != nullptr && in_force->validity->problem().empty()) {
      return refuse(options.certificate + ": " + fault);
    }
  }
  TRY(read_authorities(options, *loaded.context));
  if (loaded.validity) complete_chain_once(native);
  return loaded;
}

std::shared_ptr<const Tls> Tls::without_certificate() const {
  return std::shared_ptr<const Tls>(new Tls(
      {.authorities = options_.authorities, .verify_server = options_.verify_server}, loaded_));
}

std::shared_ptr<const Tls> Tls::without_server_name() const {
  Options options = options_;
  options.server_name.clear();
  return std::shared_ptr<const Tls>(new Tls(std::move(options), loaded_));
}

const std::vector<std::string>& Tls::files() const { return loaded_->files(); }

Result<void> Tls::reload() const { return loaded_->reload(); }

std::shared_ptr<ssl::context> Tls::context() const { return loaded_->get()->context; }

std::optional<Tls::Validity> Tls::validity() const {
  return options_.certificate.empty() ? std::nullopt : loaded_->get()->validity;
}

std::optional<std::int64_t> Tls::ends_at() const {
  const auto known = validity();
  return known ? std::optional(known->ends_at) : std::nullopt;
}

bool Tls::has_expired() const {
  const auto end = ends_at();
  return end && *end <= std::time(nullptr);
}

std::string certificate_time(std::int64_t unix_seconds) {
  const std::time_t time = unix_seconds;
  std::tm parts{};
  gmtime_r(&time, &parts);
  std::string text(32, '\0');
  text.resize(std::strftime(text.data(), text.size(), "%FT%TZ", &parts));
  return text;
}

}  // namespace meseta
