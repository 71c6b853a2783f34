#include "backends/linux/io/coordination/etcd/etcd_answer.hpp"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include "engine/resources/compact_json.hpp"

namespace meseta {

namespace {

constexpr std::size_t kEtcdErrorBytesMax = 4'096;
constexpr std::size_t kEtcdMessageBytesMax = 200;

// An etcd error that is recognized by its text, because one gRPC code covers several kinds of
// errors. After an error that is not listed, it is unknown whether the call was applied.
struct KnownEtcdError {
  std::string_view text;
  EtcdFailure::Kind kind;
  std::string_view message;  // The message to report. If empty, etcd's own message is used.
};

constexpr auto kKnownEtcdErrors = std::to_array<KnownEtcdError>({
    {"user name is empty", EtcdFailure::Kind::NeedsLogin, ""},
    {"invalid auth token", EtcdFailure::Kind::NeedsLogin, ""},
    {"revision in header is old", EtcdFailure::Kind::NeedsLogin, ""},
    {"revision of auth store is old", EtcdFailure::Kind::NeedsLogin, ""},
    {"authentication is not enabled", EtcdFailure::Kind::HasNoLogins, ""},
    {"authentication failed", EtcdFailure::Kind::Refused, "wrong user or password"},
    {"permission denied", EtcdFailure::Kind::Denied, "permission denied"},
    {"database space exceeded", EtcdFailure::Kind::Full,
     "etcd is full (database space exceeded); run `etcdctl compact`, `defrag` and `alarm disarm`"},
    {"request is too large", EtcdFailure::Kind::Refused,
     "the request is too large; etcd needs --max-request-bytes of at least 1048576"},
    {"message larger than max", EtcdFailure::Kind::Refused, ""},
    {"too many operations", EtcdFailure::Kind::Refused,
     "the transaction has too many operations; etcd needs --max-txn-ops of at least 128"},
    {"requested lease not found", EtcdFailure::Kind::Refused, ""},
    {"CommonName", EtcdFailure::Kind::Refused,
     "with password authentication, etcd's gateway refuses a certificate that has a CommonName; "
     "use a --store-cert-file without one"},
    {"HTTP request to an HTTPS server", EtcdFailure::Kind::Unavailable,
     "the server uses TLS; add --store-ca-file or --store-tls"},
});

// Returns the error message in the JSON `body`, or an empty string if it has none. In the response
// of a streaming call, the message is nested inside an `error` object.
std::string message_of_etcd(const std::string& body) {
  const auto json = parse_json(body);
  if (!json) return "";
  const JsonValue* found = json->find("message");
  if (const JsonValue* const error = json->find("error"); found == nullptr && error != nullptr) {
    found = error->find("message");
  }
  std::string message = found == nullptr ? "" : found->text.substr(0, kEtcdMessageBytesMax);
  std::erase_if(message, [](char c) { return c < ' ' || c > '~'; });
  return message;
}

std::string meaning_of_status(unsigned status) {
  const std::string text = "status " + std::to_string(status) + ": ";
  if (status / 100 == 3)
    return text + "redirects are not followed; specify the etcd servers directly";
  if (status != 404) return text + "the answer is not an etcd response";
  return text +
         "no JSON gateway at /v3; expected the client port of etcd 3.4 or later, with "
         "enable-grpc-gateway";
}

}  // namespace

EtcdAnswer etcd_answer(unsigned status, std::string body) {
  // A streaming call sends one response per line. Only the first line is used.
  body.resize(std::min(body.find('\n'), body.size()));
  if (status == 200 && body.starts_with('{') && !body.starts_with("{\"error\"")) return body;
  body.resize(std::min(body.size(), kEtcdErrorBytesMax));
  EtcdFailure failure{.message = message_of_etcd(body)};
  if (failure.message.empty()) failure.message = meaning_of_status(status);
  // etcd's JSON gateway connects to its own server as a client, and uses the server's certificate
  // to do so.
  if (status == 503 && failure.message.find("connection") != std::string::npos) {
    failure.message +=
        "; with --client-cert-auth, etcd's --cert-file also needs the clientAuth key usage";
  }
  for (const KnownEtcdError& known : kKnownEtcdErrors) {
    // With status 503, the text may describe the gateway's own connection instead of this call, so
    // it is not matched.
    if (status == 503 || body.find(known.text) == std::string::npos) continue;
    failure.kind = known.kind;
    if (!known.message.empty()) failure.message = known.message;
    break;
  }
  return std::unexpected(std::move(failure));
}

EtcdAnswer no_etcd_answer(std::string why) {
  constexpr std::string_view kFlagOfDaemons = "--ssl-enabled";
  if (const std::size_t at = why.find(kFlagOfDaemons); at != std::string::npos) {
    why.replace(at, kFlagOfDaemons.size(), "--store-ca-file or --store-tls");
  } else if (why.find("alert") != std::string::npos &&
             why.find("certificate") != std::string::npos) {
    why += "; etcd needs a --store-cert-file that it trusts";
  }
  return std::unexpected(EtcdFailure{.message = std::move(why), .answered = false});
}

}  // namespace meseta
