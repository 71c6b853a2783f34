// The format of entries is how namespaces are written into the registry.
//
//     services/NAMESPACE               owner, framework, count of launches
//     services/NAMESPACE/SERVICE       the service, with numbers in place of tasks and instances
//     services/NAMESPACE/SERVICE/tN    the task of some versions; sealed if it has secrets
//     services/NAMESPACE/SERVICE/iN    the instances of 64 launches in a row
//     services/NAMESPACE/SERVICE/logins   its logins for image registries, always sealed
//     services/NAMESPACE/.restored     it is from a backup: held, unless the body is `resume`
//     services.answer/NAMESPACE/ID     the answer to a request
//     services.journal/NAMESPACE/SERVICE   its Journal, which earlier releases ignore
//
// A value is the line `meseta-services FORMAT ENCODING plain|sealed CRC32`, and the Encoder's
// bytes.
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
// An error completes "the entry ...".
[[nodiscard]] Result<EntryBody> entry_body(std::string_view value);

// Empty if it is no entry of a namespace.
[[nodiscard]] std::string namespace_of_entry(std::string_view name);
// Returns their names. `resumes`: they are not held.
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

// What is stored of the value, for another thread: the counts of Ref and Text are not atomic.
template <class T>
[[nodiscard]] T unshared_copy(const T& value) {
  T copy;
  static_cast<void>(decode_entry(encoded_body(value, services::kStateEncoding), copy));
  return copy;
}

}  // namespace meseta
