// A VolumeGuard is what an agent stores about a volume so that only one copy of its data is ever
// used. Tasks start only on one that is Open.
//
//     the source     Open --Seal--> Sealed --Retire--> Retired
//                      ^--Release-----+
//     its copy       Incomplete --is filled and verified--> Complete --Open--> Open
//
//  1. A copy is filled only from a source that is Sealed and that no task uses.
//  2. Each seal has a higher number. A source is Retired only with the number of its present seal,
//     so a copy from before a Release never takes its place.
//  3. A copy is opened only after its source was heard to be Retired, which is for ever.
//
// So the rules hold for orders that are late or repeated, and for a scheduler whose state is from a
// backup. An agent stores the guard before it answers.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>

#include "engine/event/decoder.hpp"
#include "engine/event/encoder.hpp"
#include "services/data_transfer.hpp"
#include "services/visit_all.hpp"

namespace meseta::services {

struct DataOrder {
  enum class Kind : std::uint8_t {
    Ask,
    Seal,
    Release,  // It also ends the work on the volume.
    Retire,
    Open,
    Fetch,    // These three begin work, or ask how far it is. It is filled from another agent,
    Receive,  // or by a client,
    Send,     // or read by a client.
  };

  Kind kind = Kind::Ask;
  std::uint64_t ticket = 0;  // The answer has it too.
  std::string mark;          // Of the volume.
  std::string principal;     // That has reserved it.
  std::uint64_t seal = 0;    // Of Retire, Fetch and Receive.
  std::string successor;     // Of Seal and Retire: the mark of the copy, if there is one,
  std::string hostname;      // and where it is.
  std::string key;     // Of Receive and Send: see DataTransfer. Of Fetch: the source's secret.
  std::string source;  // Of Fetch: IP:PORT.
  bool live = false;   // Of Send: it need not be Sealed.
  // What Receive fills. An agent of 0.3.0 cannot read an order that has a part, and ignores it. So
  // the Ask before an import has the part too, and its answer shows that the agent can do the work.
  ImportedPart part = {};
  // The mark of the volume from which Receive copies the folders other than `part.folder`.
  std::string replaced = {};

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.kind, self.ticket, self.mark, self.principal, self.seal, self.successor,
              self.hostname, self.key, self.source, self.live);
    visit_for_identity(v, self.part, self.replaced);
  }
};

struct VolumeGuard {
  enum class Phase : std::uint8_t { Open, Sealed, Retired, Incomplete, Complete };

  Phase phase = Phase::Open;
  std::uint64_t seal = 0;  // Its latest one. Until a copy is Open: that of its source.
  std::string successor;   // As in the order that has sealed it.
  std::string hostname;

  // That of a volume for which none is stored.
  [[nodiscard]] static VolumeGuard of_new(std::string_view id);
  void obey(const DataOrder& order);
  [[nodiscard]] bool may_be_filled(std::uint64_t source_seal) const {
    return phase == Phase::Incomplete && seal == source_seal;
  }
  // Why no task can have the volume. Empty: one can.
  [[nodiscard]] std::string obstacle() const;

  friend bool operator==(const VolumeGuard&, const VolumeGuard&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.phase, self.seal, self.successor, self.hostname);
  }
};

struct DataAnswer {
  enum class Work : std::uint8_t {
    None,
    Waiting,  // For the client.
    Running,
    Done,
    Broken,  // The connection has failed. The next Fetch begins again.
    Failed,
  };

  std::uint64_t ticket = 0;
  std::string mark;
  bool found = false;  // Otherwise only `failure` follows.
  VolumeGuard guard;
  bool in_use = false;
  std::string secret;  // With which another agent can read it. Only if it is Sealed and not in use.
  std::string address;  // IP:PORT of the agent.
  Work work = Work::None;
  // The bytes that the work has copied. For a copy whose work has not begun, the answer to Ask has
  // the free bytes of its disk here, or 0 if the agent does not tell them.
  std::uint64_t bytes = 0;
  std::string failure;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.ticket, self.mark, self.found, self.guard, self.in_use, self.secret,
              self.address, self.work, self.bytes, self.failure);
  }
};

// Encodes an order, a guard or an answer, in the earliest encoding that has all of its content.
template <class T>
[[nodiscard]] std::string data_bytes(const T& value) {
  std::uint32_t encoding = kCopiesEncoding;
  if constexpr (std::is_same_v<T, DataOrder>) {
    if (!value.part.empty()) encoding = kIdentityEncoding;
  }
  std::string bytes;
  Encoder(bytes, encoding).encode(value);
  return bytes;
}

template <class T>
[[nodiscard]] std::optional<T> from_data_bytes(std::string_view bytes) {
  constexpr std::size_t kBytesMax = 16'384;
  if (bytes.size() > kBytesMax) return std::nullopt;
  for (const std::uint32_t encoding : {kCopiesEncoding, kIdentityEncoding}) {
    std::optional<T> value(std::in_place);
    Decoder decoder(encoding);
    decoder.feed(bytes);
    decoder.decode(*value);
    if (decoder.done()) return value;
  }
  return std::nullopt;
}

}  // namespace meseta::services
