#include "api/error_texts.hpp"

#include <utility>

#include "engine/resources/text_cursor.hpp"

namespace meseta::api {

// Beginnings come first, as the rest of a text can quote any input.
ErrorKind classify_error(std::string_view text) {
  static constexpr std::pair<std::string_view, ErrorKind> kBeginnings[] = {
      {"Framework has been removed", ErrorKind::NotFound},
      {"A framework of this cluster has the same number", ErrorKind::NotFound},
      {kUnknownFrameworkText, ErrorKind::NotFound},
      {kUnknownNamespaceText, ErrorKind::NotFound},
      {kUnknownServiceText, ErrorKind::NotFound},
      {"Framework failed over", ErrorKind::Replaced},
      {kOtherStreamText, ErrorKind::Replaced},
      {kNotAuthorizedText, ErrorKind::Denied},
      {kTooManyText, ErrorKind::Unavailable},
      {"Unknown page", ErrorKind::Unsupported},
      {kUsesTlsText, ErrorKind::NeedsTls}};
  for (const auto& [beginning, kind] : kBeginnings) {
    if (text.starts_with(beginning)) return kind;
  }
  const auto has = [text](std::string_view words) { return text.find(words) != text.npos; };
  if (exceeded_call_capacity(text) || has("exceeds the capacity")) return ErrorKind::Unavailable;
  return has("role") ? ErrorKind::Invalid : ErrorKind::Other;
}

std::optional<std::uint64_t> exceeded_call_capacity(std::string_view text) {
  constexpr std::string_view kWords = "dropped: capacity(";
  const std::size_t found = text.find(kWords);
  if (found == std::string_view::npos) return std::nullopt;
  text.remove_prefix(found + kWords.size());
  return read_number(text.substr(0, text.find(')'))).value_or(0);
}

}  // namespace meseta::api
