#include "model/scenario/forms.hpp"

#include <algorithm>

namespace meseta {

namespace {

constexpr std::size_t kNameMax = 63;

bool is_ascii_digit(char c) { return '0' <= c && c <= '9'; }
bool is_ascii_letter(char c) { return ('a' <= c && c <= 'z') || ('A' <= c && c <= 'Z'); }

}  // namespace

bool is_name(std::string_view text) {
  if (text.empty() || text.size() > kNameMax) return false;
  if (!is_ascii_letter(text[0]) && !is_ascii_digit(text[0])) return false;
  return std::all_of(text.begin(), text.end(), [](char c) {
    return is_ascii_letter(c) || is_ascii_digit(c) || c == '_' || c == '.' || c == '-';
  });
}

bool is_dns_label(std::string_view text) {
  return is_name(text) && !text.ends_with('-') &&
         text.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") == std::string_view::npos;
}

bool is_domain(std::string_view text) {
  for (std::size_t parts = 1; parts <= kDomainPartsMax; ++parts) {
    const std::size_t slash = text.find('/');
    if (!is_name(text.substr(0, slash))) return false;
    if (slash == std::string_view::npos) return true;
    text.remove_prefix(slash + 1);
  }
  return false;
}

bool is_line(std::string_view text, std::size_t size_max) {
  return text.size() <= size_max && std::none_of(text.begin(), text.end(), [](char c) {
           return (0 <= c && c < ' ') || c == '\x7f';
         });
}

}  // namespace meseta
