// This file defines how namespaces are stored as entries of the registry.
//
//     services/NAMESPACE                   the owner, the framework and the number of launches
//     services/NAMESPACE/SERVICE           the service; its tasks and instances are only numbers
//     services/NAMESPACE/SERVICE/tN        a task that versions share; encrypted if it has secrets
//     services/NAMESPACE/SERVICE/iN        the instances of 64 consecutive launches
//     services/NAMESPACE/SERVICE/logins    the logins for image registries, always encrypted
//     services/NAMESPACE/.restored         marks a namespace that was restored from a backup; the
//                                          namespace is on hold unless the body is `resume`
//     services.answer/NAMESPACE/ID         the answer to a request
//     services.journal/NAMESPACE/SERVICE   the service's Journal, which earlier releases ignore
//
// Each value is the line `meseta-services FORMAT ENCODING plain|sealed CRC32`, followed by the
// bytes from the Encoder. `sealed` means encrypted.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <string_view>

#include "backends/linux/io/store/registry_store.hpp"
#include "engine/event/decoder.hpp"
#include "services/visit_all.hpp"

namespace meseta {

inline constexpr std::string_view kNamespaceEntries = "services/";
inline constexpr std::string_view kAnswerEntries = "services.answer/";
inline constexpr std::string_view kJournalEntries = "services.journal/";
inline constexpr const char* kRestoredEntry = "/.restored";
inline constexpr const char* kResumesAtOnce = "resume";

struct EntryBody {
  std::string bytes;
  bool sealed = false;
  std::uint32_t encoding = kEncoding;

  friend bool operator==(const EntryBody&, const EntryBody&) = default;
};

[[nodiscard]] std::string entry_value(const EntryBody& body);
// Parses the value of an entry. An error message is worded to follow "the entry NAME", for example
// "is damaged".
[[nodiscard]] Result<EntryBody> entry_body(std::string_view value);

// Returns the namespace to which the entry `name` belongs, or an empty string if it belongs to
// none.
[[nodiscard]] std::string namespace_of_entry(std::string_view name);
// Marks every namespace in `entries` as restored from a backup, and returns their names. If
// `resumes` is true, the namespaces resume at once instead of being put on hold.
std::set<std::string> mark_namespaces_restored(RegistryEntries& entries, bool resumes);

template <class T>
[[nodiscard]] EntryBody encoded_body(const T& value, std::uint32_t encoding) {
  EntryBody body{.encoding = encoding};
  Encoder(body.bytes, encoding).encode(value);
  return body;
}

template <class T>
[[nodiscard]] std::string encoded_bytes(const T& value) {
  return encoded_body(value, kEncoding).bytes;
}

template <class T>
[[nodiscard]] bool decode_entry(const EntryBody& body, T& value) {
  Decoder decoder(body.encoding);
  decoder.feed(body.bytes);
  decoder.decode(value);
  return decoder.done();
}

// Returns a deep copy of the encoded fields of `value`, which is safe to pass to another thread. An
// ordinary copy is not, because the reference counts of Ref and Text are not atomic.
template <class T>
[[nodiscard]] T unshared_copy(const T& value) {
  T copy;
  static_cast<void>(decode_entry(encoded_body(value, services::kStateEncoding), copy));
  return copy;
}

}  // namespace meseta
