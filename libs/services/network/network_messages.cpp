#include "services/network/network_messages.hpp"

#include <algorithm>

#include "engine/event/decoder.hpp"

namespace meseta::services {

namespace {

template <class Message>
std::string network_bytes(const Message& message) {
  std::string bytes;
  Encoder(bytes, kNetworkEncoding).encode(message);
  return bytes;
}

// Decodes the fields that are appended to a message, if they are present. Daemons older than 0.4.0
// append no fields.
void decode_appended(Decoder& decoder, NetworkReport& report) {
  if (decoder.done()) return;
  decoder.decode(report.silent);
  decoder.decode(report.faults);
}

void decode_appended(Decoder& decoder, NetworkUpdate& update) {
  if (decoder.done()) return;
  for (NetworkEntry& entry : update.entries) decoder.decode(entry.membership);
  if (!decoder.done()) decoder.decode(update.departed);
}

// Decodes a message. Bytes after the known fields are ignored, because a later release may append
// more fields.
template <class Message>
std::optional<Message> decode_network_message(std::string_view bytes) {
  Message message;
  Decoder decoder(kNetworkEncoding);
  decoder.feed(bytes);
  decoder.decode(message);
  decode_appended(decoder, message);
  return decoder.ok() ? std::optional(std::move(message)) : std::nullopt;
}

bool has_only(std::string_view text, std::string_view signs) {
  return std::all_of(text.begin(), text.end(), [&](char c) {
    return ('0' <= c && c <= '9') || ('a' <= (c | 0x20) && (c | 0x20) <= 'z') ||
           signs.find(c) != std::string_view::npos;
  });
}

// Returns true if the text is empty or a WireGuard key. A key is 32 bytes in Base64, so the two
// lowest bits of its last digit must be zero.
bool is_key(std::string_view text) {
  constexpr std::size_t kDigits = 43;
  return text.empty() ||
         (text.size() == kDigits + 1 && has_only(text.substr(0, kDigits), "+/") &&
          std::string_view("AEIMQUYcgkosw048").find(text[kDigits - 1]) != std::string_view::npos &&
          text.back() == '=');
}

bool is_valid_entry(const NetworkEntry& entry) {
  return is_network_name(entry.space) && is_network_name(entry.service) &&
         has_valid_names(entry.membership) &&
         std::all_of(entry.aliases.begin(), entry.aliases.end(), is_network_name);
}

}  // namespace

bool is_network_name(std::string_view name) {
  // With this limit, the name followed by a namespace is still a valid DNS name.
  constexpr std::size_t kNameBytesMax = 189;
  return !name.empty() && name.size() <= kNameBytesMax && has_only(name, "-._");
}

bool has_valid_names(const NetworkEntry::Membership& joins) {
  const auto is_valid = [](const JoinedNetwork& one) {
    return is_network_name(one.name) && std::ranges::all_of(one.aliases, is_network_name) &&
           std::ranges::all_of(one.shared_with, is_network_name);
  };
  return joins.project.find('/') == std::string::npos &&
         std::ranges::all_of(joins.networks, is_valid);
}

std::string to_bytes(const NetworkUpdate& update) {
  std::string bytes = network_bytes(update);
  for (const NetworkEntry& entry : update.entries) bytes += network_bytes(entry.membership);
  return bytes + network_bytes(update.departed);
}

std::string with_receiver(std::string bytes, const NetworkUpdate& update,
                          const Endpoint& receiver) {
  std::string before;
  Encoder encoder(before, kNetworkEncoding);
  visit_all(encoder, update.revision, update.is_full_table, update.has_all_peers, update.settings);
  bytes.replace(before.size(), network_bytes(update.receiver).size(), network_bytes(receiver));
  return bytes;
}

std::string to_bytes(const NetworkReport& report) {
  return network_bytes(report) + network_bytes(report.silent) + network_bytes(report.faults);
}

std::optional<NetworkUpdate> read_network_update(std::string_view bytes) {
  auto update = decode_network_message<NetworkUpdate>(bytes);
  const auto has_key = [](const NetworkPeer& peer) { return is_key(peer.key); };
  if (!update || update->settings.range.prefix > IpRange::kPrefixMax ||
      !IpRange::parse(update->settings.range.text()) ||
      update->settings.tunnel > NetworkSettings::Tunnel::Vxlan ||
      !std::all_of(update->entries.begin(), update->entries.end(), is_valid_entry) ||
      !std::all_of(update->peers.begin(), update->peers.end(), has_key)) {
    return std::nullopt;
  }
  return update;
}

std::optional<NetworkReport> read_network_report(std::string_view bytes) {
  auto report = decode_network_message<NetworkReport>(bytes);
  if (!report || !is_key(report->key) || report->faults.size() > NetworkReport::kFaultsMax ||
      std::max({report->used_ports.size(), report->unreached.size(), report->silent.size()}) >
          NetworkReport::kListMax) {
    return std::nullopt;
  }
  const auto clean = [](std::string& text) {
    text.resize(std::min(text.size(), NetworkReport::kTextBytesMax));
    std::erase_if(text, [](char letter) { return letter < ' ' || letter > '~'; });
  };
  clean(report->problem);
  clean(report->failure);
  std::ranges::for_each(report->faults, clean);
  return report;
}

}  // namespace meseta::services
