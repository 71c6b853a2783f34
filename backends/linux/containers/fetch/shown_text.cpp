#include "backends/linux/containers/fetch/shown_text.hpp"

#include <algorithm>
#include <array>
#include <cstring>

namespace meseta {

namespace {

constexpr std::array kSecretNames{"sig",        "token", "secret", "pass", "pwd",
                                  "credential", "auth",  "apikey", "_key", "-key"};

void mask(std::string& text, std::size_t begin, std::size_t end) {
  text.replace(begin, end - begin, std::min<std::size_t>(end - begin, 3), '*');
}

std::size_t next_of(const std::string& text, const char* letters, std::size_t from) {
  return std::min(text.find_first_of(letters, from), text.size());
}

void mask_login(std::string& uri, std::size_t begin) {
  const std::size_t colon = next_of(uri, ":", begin);
  const std::size_t path = next_of(uri, "/?#", begin);
  std::size_t at = uri.rfind('@', path);
  // If the text after the colon is not a port number, it is a password that contains an unencoded
  // `/`, `?` or `#`.
  if (at == std::string::npos && colon < path && uri[begin] != '[' &&
      (colon + 1 == path || uri.find_first_not_of("0123456789", colon + 1) < path)) {
    at = uri.rfind('@');
  }
  if (at != std::string::npos && at > begin) mask(uri, colon + 1 < at ? colon + 1 : begin, at);
}

}  // namespace

std::string masked_uri(std::string uri) {
  if (uri.starts_with('/') || uri.starts_with("file:/")) return uri;
  const std::size_t scheme = uri.find(":/");
  const std::size_t begin =
      scheme == std::string::npos ? 0 : uri.find_first_not_of('/', scheme + 1);
  mask_login(uri, std::min(begin, uri.size()));
  for (std::size_t at = next_of(uri, "?", 0); at < uri.size(); at = next_of(uri, "&", at + 1)) {
    const std::size_t sign = next_of(uri, "=&#", at + 1);
    const std::string name = uri.substr(at, sign - at);
    const auto has = [&](const char* word) { return strcasestr(name.c_str(), word) != nullptr; };
    if (uri[sign] == '=' && std::any_of(kSecretNames.begin(), kSecretNames.end(), has)) {
      mask(uri, sign + 1, next_of(uri, "&#", sign));
    }
  }
  return uri;
}

std::string shown_line(std::string_view text, std::size_t bytes_max) {
  std::string line(text);
  if (line.size() > bytes_max) line.replace(bytes_max / 2, line.size() - bytes_max + 3, "...");
  std::replace_if(
      line.begin(), line.end(), [](char c) { return c < ' ' || c > '~'; }, '?');
  return line;
}

}  // namespace meseta
