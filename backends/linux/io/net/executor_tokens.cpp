#include "backends/linux/io/net/executor_tokens.hpp"

#include <fcntl.h>
#include <jwt.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <memory>
#include <utility>

#include "backends/linux/io/os/durable_file.hpp"
#include "backends/linux/io/os/secret.hpp"
#include "engine/base/check.hpp"

namespace meseta {

namespace {

// The key consists of two results of new_secret(), which is more than the 256 bits of the hash.
constexpr std::size_t kKeySize = 72;

struct JwtFree {
  void operator()(jwt_t* jwt) const { jwt_free(jwt); }
};
using Jwt = std::unique_ptr<jwt_t, JwtFree>;

const unsigned char* bytes(const std::string& text) {
  return reinterpret_cast<const unsigned char*>(text.data());
}

std::string grant(jwt_t* jwt, const char* name) {
  const char* const value = jwt_get_grant(jwt, name);
  return value == nullptr ? "" : value;
}

// Returns the key that is stored at `path`, or an empty string if the file does not exist.
Result<std::string> read_key(const std::string& path) {
  const int file = open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
  if (file < 0) return errno == ENOENT ? Result<std::string>("") : refuse(strerror(errno));
  std::array<char, kKeySize + 1> text{};
  const ssize_t size = read(file, text.data(), text.size());
  close(file);
  if (size != kKeySize)
    return refuse(
        "the key is damaged, so running executors cannot reconnect; remove the file to "
        "create a new key");
  return std::string(text.data(), kKeySize);
}

}  // namespace

Result<ExecutorTokens> ExecutorTokens::load_or_create(const std::string& folder) {
  const std::string path = folder + "/token_key";
  auto key = read_key(path);
  if (key && key->empty()) {
    key = new_secret() + new_secret();
    if (auto done = write_durably(path, *key); !done) key = std::unexpected(done.error());
  }
  if (!key) return refuse(path + ": " + key.error().message);
  return ExecutorTokens(*std::move(key));
}

std::string ExecutorTokens::issue(const Claims& claims) const {
  jwt_t* new_jwt = nullptr;
  CHECK(jwt_new(&new_jwt) == 0);
  const Jwt jwt(new_jwt);
  jwt_add_grant(new_jwt, "fid", claims.framework.c_str());
  jwt_add_grant(new_jwt, "eid", claims.executor.c_str());
  jwt_add_grant(new_jwt, "cid", claims.container.c_str());
  jwt_set_alg(new_jwt, JWT_ALG_HS256, bytes(key_), static_cast<int>(key_.size()));
  char* const text = jwt_encode_str(new_jwt);
  CHECK(text != nullptr);
  std::string token(text);
  std::free(text);
  return token;
}

std::optional<ExecutorTokens::Claims> ExecutorTokens::verify(const std::string& token) const {
  jwt_t* read = nullptr;
  if (jwt_decode(&read, token.c_str(), bytes(key_), static_cast<int>(key_.size())) != 0) {
    return std::nullopt;
  }
  const Jwt jwt(read);
  // Reject other algorithms, because a forged token may name the algorithm `none`.
  if (jwt_get_alg(read) != JWT_ALG_HS256) return std::nullopt;
  return Claims{grant(read, "fid"), grant(read, "eid"), grant(read, "cid")};
}

}  // namespace meseta
