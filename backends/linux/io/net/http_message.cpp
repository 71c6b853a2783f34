#include "backends/linux/io/net/http_message.hpp"

#include <algorithm>

#include "backends/linux/io/os/percent.hpp"

namespace meseta {

namespace {

char lower(char c) { return 'A' <= c && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; }

}  // namespace

bool equals_ignoring_case(std::string_view a, std::string_view b) {
  return a == b || std::equal(a.begin(), a.end(), b.begin(), b.end(),
                              [](char left, char right) { return lower(left) == lower(right); });
}

std::string_view HttpRequest::header(std::string_view name) const {
  for (const auto& [key, value] : headers) {
    if (equals_ignoring_case(key, name)) return value;
  }
  return {};
}

std::string HttpRequest::header_list(std::string_view name) const {
  std::string list;
  for (const auto& [key, value] : headers) {
    if (equals_ignoring_case(key, name)) list += (list.empty() ? "" : ",") + value;
  }
  return list;
}

std::string_view HttpRequest::credentials(std::string_view scheme) const {
  std::string_view value = header("Authorization");
  const std::size_t end = value.find(' ');
  if (end == std::string_view::npos || !equals_ignoring_case(value.substr(0, end), scheme))
    return {};
  value.remove_prefix(std::min(value.find_first_not_of(' ', end), value.size()));
  return value;
}

std::string HttpRequest::parameter(std::string_view name) const {
  for (std::string_view rest = query; !rest.empty();) {
    const std::string_view item = rest.substr(0, rest.find('&'));
    rest.remove_prefix(std::min(rest.size(), item.size() + 1));
    const std::size_t sign = item.find('=');
    if (sign != std::string_view::npos && item.substr(0, sign) == name) {
      return percent_decoded(item.substr(sign + 1));
    }
  }
  return {};
}

HttpResponse json_response(std::string body) {
  return {.headers = {{"Content-Type", "application/json"}}, .body = std::move(body)};
}

HttpResponse refused(unsigned status, const std::string& why) {
  return {.status = status, .headers = {{"Content-Type", "text/plain"}}, .body = why + "\n"};
}

}  // namespace meseta
