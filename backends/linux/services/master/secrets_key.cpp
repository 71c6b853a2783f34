#include "backends/linux/services/master/secrets_key.hpp"

#include <openssl/evp.h>
#include <openssl/rand.h>
#include <openssl/sha.h>
#include <sys/stat.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <cerrno>
#include <cstring>
#include <memory>
#include <sstream>

#include "backends/linux/io/os/durable_file.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "backends/linux/io/os/secret.hpp"
#include "engine/base/check.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

constexpr std::size_t kSecretsKeyBytesMin = 32;
constexpr off_t kSecretsKeyFileBytesMax = 4096;
constexpr int kSealNonceBytes = 12;
constexpr int kSealTagBytes = 16;

const unsigned char* cipher_input(std::string_view bytes) {
  return reinterpret_cast<const unsigned char*>(bytes.data());
}

unsigned char* cipher_output(std::string& bytes) {
  return reinterpret_cast<unsigned char*>(bytes.data());
}

struct CipherRun {
  bool seals = false;
  std::string_view key;
  std::string_view nonce;
  std::string_view name;
  std::string_view input;
};

// Encrypts or decrypts the input. Encryption writes the authentication tag to `tag`, and decryption
// verifies `tag`. Returns nullopt on failure.
std::optional<std::string> run_cipher(const CipherRun& run, std::string& tag) {
  const std::unique_ptr<EVP_CIPHER_CTX, decltype(&EVP_CIPHER_CTX_free)> owned(EVP_CIPHER_CTX_new(),
                                                                              EVP_CIPHER_CTX_free);
  EVP_CIPHER_CTX* const context = owned.get();
  std::string output(run.input.size(), '\0');
  int size = 0;
  const auto feed = [&](unsigned char* to, std::string_view from) {
    return EVP_CipherUpdate(context, to, &size, cipher_input(from),
                            static_cast<int>(from.size())) == 1;
  };
  const auto pass_tag = [&](int how) {
    return EVP_CIPHER_CTX_ctrl(context, how, kSealTagBytes, tag.data()) == 1;
  };
  const bool done = context != nullptr &&
                    EVP_CipherInit_ex(context, EVP_aes_256_gcm(), nullptr, cipher_input(run.key),
                                      cipher_input(run.nonce), run.seals ? 1 : 0) == 1 &&
                    feed(nullptr, run.name) && feed(cipher_output(output), run.input) &&
                    (run.seals || pass_tag(EVP_CTRL_GCM_SET_TAG)) &&
                    EVP_CipherFinal_ex(context, cipher_output(output) + size, &size) == 1 &&
                    (!run.seals || pass_tag(EVP_CTRL_GCM_GET_TAG));
  return done ? std::optional(std::move(output)) : std::nullopt;
}

std::vector<std::string> key_lines(const std::string& content) {
  const auto is_text = [](unsigned char c) { return std::isprint(c) != 0 || std::isspace(c) != 0; };
  if (!std::all_of(content.begin(), content.end(), is_text)) return {content};
  std::vector<std::string> lines;
  std::istringstream all(content);
  for (std::string line; std::getline(all >> std::ws, line);) {
    lines.push_back(line.substr(0, line.find_last_not_of(" \t\r") + 1));
  }
  return lines;
}

}  // namespace

Result<void> SecretsKey::read() {
  if (!keys_.empty()) return {};
  const std::string& file = options_.file;
  if (file.empty()) return refuse("this master has no --secrets-key");
  struct stat status {};
  if (stat(file.c_str(), &status) != 0) return refuse(file + ": " + strerror(errno));
  if (!S_ISREG(status.st_mode) || status.st_size > kSecretsKeyFileBytesMax) {
    return refuse(file + ": expected a file of at most 4 KB");
  }
  const auto content = read_file(file);
  if (!content) return refuse(file + ": " + strerror(errno));
  const std::vector<std::string> lines = key_lines(*content);
  const auto is_short = [](const std::string& line) { return line.size() < kSecretsKeyBytesMin; };
  if (lines.empty() || std::any_of(lines.begin(), lines.end(), is_short)) {
    return refuse(file +
                  ": expected lines of at least 32 random characters, such as the output of "
                  "`openssl rand -hex 32`");
  }
  for (const std::string& line : lines) {
    SHA256(cipher_input(line), line.size(),
           cipher_output(keys_.emplace_back(SHA256_DIGEST_LENGTH, '\0')));
  }
  return {};
}

std::uint32_t SecretsKey::id() const {
  if (keys_.empty()) return 0;
  std::array<unsigned char, SHA256_DIGEST_LENGTH> hash{};
  SHA256(cipher_input(keys_.front()), keys_.front().size(), hash.data());
  return 1U + (hash[0] * 256U) + hash[1];
}

Result<void> SecretsKey::read_or_create() {
  struct stat status {};
  if (keys_.empty() && options_.creates && lstat(options_.file.c_str(), &status) != 0 &&
      errno == ENOENT) {
    const auto written = write_durably(options_.file, new_secret() + "-" + new_secret() + "\n");
    if (!written) return refuse(options_.file + ": " + written.error().message);
  }
  return read();
}

std::string SecretsKey::seal(std::string_view name, std::string_view text) const {
  std::string nonce(kSealNonceBytes, '\0');
  std::string tag(kSealTagBytes, '\0');
  const bool drawn = RAND_bytes(cipher_output(nonce), kSealNonceBytes) == 1;
  CHECK(drawn && !keys_.empty());
  const auto sealed = run_cipher({true, keys_.front(), nonce, name, text}, tag);
  CHECK(sealed.has_value());
  return nonce + tag + *sealed;
}

Result<SecretsKey::Opened> SecretsKey::open(std::string_view name, std::string_view sealed) {
  TRY(read());
  constexpr std::size_t kHead = kSealNonceBytes + kSealTagBytes;
  for (std::size_t i = 0; i < keys_.size() && sealed.size() >= kHead; ++i) {
    std::string tag(sealed.substr(kSealNonceBytes, kSealTagBytes));
    auto text = run_cipher(
        {false, keys_[i], sealed.substr(0, kSealNonceBytes), name, sealed.substr(kHead)}, tag);
    if (text) return Opened{*std::move(text), i > 0};
  }
  return refuse(options_.file + " contains a different key");
}

}  // namespace meseta
