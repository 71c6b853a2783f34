#include "backends/linux/net/tls.hpp"

#include <sys/stat.h>

#include <boost/asio/ssl/context.hpp>
#include <cerrno>
#include <cstring>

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

}  // namespace

Tls::Tls(const Options& options)
    : options_(options), context_(std::make_unique<ssl::context>(ssl::context::tls)) {}

Tls::~Tls() = default;

Result<std::shared_ptr<const Tls>> Tls::load(const Options& options) {
  // The threads of a subscription can still use OpenSSL while the program ends.
  OPENSSL_init_crypto(OPENSSL_INIT_NO_ATEXIT, nullptr);
  std::shared_ptr<Tls> tls(new Tls(options));
  TRY(tls->read());
  return tls;
}

Result<void> Tls::read() {
  SSL_CTX* const native = context_->native_handle();
  SSL_CTX_set_min_proto_version(native, TLS1_2_VERSION);
  // Clients that have shown a certificate can resume their session only with this.
  SSL_CTX_set_session_id_context(native, reinterpret_cast<const unsigned char*>("meseta"), 6);
  error_code error;
  if (options_.authorities.empty()) {
    const bool verifies = options_.verify_server || options_.require_client;
    // The system has many, so they are loaded only if needed.
    if (verifies) context_->set_default_verify_paths(error);
  } else {
    context_->load_verify_file(options_.authorities, error);
  }
  if (error) return refuse(options_.authorities + ": " + error.message());
  if (options_.certificate.empty() && options_.key.empty()) return {};
  if (options_.key.empty()) return refuse(options_.certificate + ": the certificate needs its key");
  if (options_.certificate.empty()) return refuse(options_.key + ": the key needs its certificate");
  TRY(check_key(options_.key));
  context_->use_certificate_chain_file(options_.certificate, error);
  if (error) return refuse(options_.certificate + ": " + error.message());
  context_->use_private_key_file(options_.key, ssl::context::pem, error);
  if (error) return refuse(options_.key + ": " + error.message());
  return {};
}

}  // namespace meseta
