#include "modules/jwt/key_file.hpp"

#include <sys/stat.h>

#include <array>
#include <cerrno>
#include <cstdio>
#include <cstring>

namespace meseta::jwt {

namespace {

std::string summary_of(const Keys& keys) {
  return (keys.list.empty() ? "no usable key"
                            : "usable keys: " + std::to_string(keys.list.size())) +
         keys.skipped;
}

void report(const std::string& text) { std::fprintf(stderr, "meseta_jwt: %s\n", text.c_str()); }

}  // namespace

std::string KeyFile::with_file_prefix(const std::string& text) const {
  return options_.parameter + ": " + options_.path + ": " + text;
}

Result<std::string> KeyFile::read() const {
  const std::unique_ptr<std::FILE, int (*)(std::FILE*)> file(
      std::fopen(options_.path.c_str(), "rbe"), std::fclose);
  if (!file) return refuse(std::strerror(errno));
  std::string text;
  for (std::array<char, 4'096> part{}; text.size() <= options_.bytes_max;) {
    text.append(part.data(), std::fread(part.data(), 1, part.size(), file.get()));
    if (std::ferror(file.get()) != 0) return refuse(std::strerror(errno));
    if (std::feof(file.get()) != 0) break;
  }
  if (text.size() <= options_.bytes_max) return text;
  return refuse("expected at most " + std::to_string(options_.bytes_max) + " bytes");
}

Result<void> KeyFile::load() {
  const auto text = read();
  auto keys = text.and_then(options_.parse);
  if (!keys) return refuse(with_file_prefix(keys.error().message));
  if (keys->list.empty()) return refuse(with_file_prefix(summary_of(*keys)));
  if (!keys->skipped.empty()) report(with_file_prefix(summary_of(*keys)));
  struct stat file {};
  regular_ = stat(options_.path.c_str(), &file) == 0 && S_ISREG(file.st_mode);
  last_content_ = *text;
  keys_ = std::make_shared<const Keys>(*std::move(keys));
  return {};
}

std::shared_ptr<const Keys> KeyFile::current_keys() {
  const std::lock_guard lock(mutex_);
  if (!regular_) return keys_;
  const auto text = read();
  const std::string& seen = text ? *text : text.error().message;
  if (seen == last_content_) return keys_;
  last_content_ = seen;
  auto keys = text.and_then(options_.parse);
  const std::string message = keys ? "reloaded; " + summary_of(*keys)
                                   : keys.error().message + "; the previous keys remain in use";
  report(with_file_prefix(message));
  if (keys) keys_ = std::make_shared<const Keys>(*std::move(keys));
  return keys_;
}

}  // namespace meseta::jwt
