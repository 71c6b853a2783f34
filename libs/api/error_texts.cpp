#include "api/error_texts.hpp"

#include <utility>

#include "engine/resources/text_cursor.hpp"

namespace meseta::api {

// Prefixes are checked before substrings, because the rest of a message can quote arbitrary user
// input.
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

std::optional<std::uint64_t> encoding_in_refusal(std::string_view text) {
  constexpr std::string_view kWords = "'; expected ";
  const std::size_t found = text.find(kWords);
  if (!text.starts_with("The agent's protocol version is '") || found == std::string_view::npos)
    return std::nullopt;
  text.remove_prefix(found + kWords.size());
  return read_number(text.substr(0, text.find(',')));
}

CommandEnd command_end_in(std::string_view message) {
  constexpr std::string_view kExited = "Command exited with status ";
  constexpr std::string_view kTerminated = "Command terminated with signal ";
  if (message.starts_with(kTerminated)) return {.signal = message.substr(kTerminated.size())};
  if (!message.starts_with(kExited)) return {};
  message.remove_prefix(kExited.size());
  return {.exit_status = read_number(message.substr(0, message.find_first_not_of("0123456789")))};
}

bool is_latest_known_state(std::string_view message) {
  return message == "Reconciliation: Latest task state";
}

}  // namespace meseta::api
