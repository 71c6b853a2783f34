// A VolumeGuard is the record that an agent stores about a volume to make sure that only one copy
// of its data is ever used. Tasks can start only on a volume whose phase is Open.
//
//     the source     Open --Seal--> Sealed --Retire--> Retired
//                      ^--Release-----+
//     its copy       Incomplete --is filled and verified--> Complete --Open--> Open
//
//  1. A copy is filled only from a source that is Sealed and that no task uses.
//  2. Each seal has a higher number than the previous seal. A source is retired only by an order
//     with the number of its current seal, so a copy made before a Release never replaces it.
//  3. A copy is opened only after its source has been reported as Retired, which is permanent.
//
// So the rules hold even if orders are late or repeated, or if the scheduler's state comes from a
// backup. An agent stores the guard before it answers an order.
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
    // Reopens a sealed volume, and also cancels any copying of the volume that is in progress.
    Release,
    Retire,
    Open,
    Fetch,  // Starts to fill the volume from another agent, or asks for the progress of that work.
    // Starts to fill the volume from a client's archive, or asks for the progress of that work.
    Receive,
    Send,  // Starts to let a client download the volume, or asks for the progress of that work.
  };

  Kind kind = Kind::Ask;
  // A number that the agent repeats in its answer, so that the answer can be matched to the order.
  std::uint64_t ticket = 0;
  std::string mark;       // The DataVolume::mark of the volume that the order is about.
  std::string principal;  // The principal that has reserved the volume.
  // For Retire, Fetch and Receive: the number of the source volume's current seal.
  std::uint64_t seal = 0;
  // For Seal and Retire: the DataVolume::mark of the copy that will replace the volume. Empty if
  // there is no copy.
  std::string successor;
  std::string hostname;  // For Seal: the hostname of the agent that has the copy `successor`.
  // For Receive and Send: the hash of the client's secret, as in DataTransfer::key. For Fetch: the
  // secret with which the source volume can be read.
  std::string key;
  // For Fetch: the address of the agent that has the source volume, as IP:PORT.
  std::string source;
  bool live = false;  // For Send: true if the volume may be read although it is not sealed.
  // For Receive: the part of the volume to fill. An agent of release 0.3.0 cannot decode an order
  // with this field set, and ignores the order. So the Ask before an import sets the field too, and
  // an answer to that Ask shows that the agent supports it.
  ImportedPart part = {};
  // For Receive: the mark of the old volume, from which all folders other than `part.folder` are
  // copied.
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
  // The number of the volume's latest seal. For a copy that is not Open yet, it is the number of
  // the source's seal.
  std::uint64_t seal = 0;
  // The mark of the copy that will replace this volume, from the order that sealed the volume.
  std::string successor;
  std::string hostname;

  // Returns the guard for a volume that has no stored guard yet. It is Incomplete if the id marks
  // the volume as a copy, and Open otherwise.
  [[nodiscard]] static VolumeGuard of_new(std::string_view id);
  void apply_order(const DataOrder& order);
  [[nodiscard]] bool may_be_filled(std::uint64_t source_seal) const {
    return phase == Phase::Incomplete && seal == source_seal;
  }
  // Returns the reason why no task may use the volume, or an empty string if a task may use it.
  [[nodiscard]] std::string wait_reason() const;

  friend bool operator==(const VolumeGuard&, const VolumeGuard&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.phase, self.seal, self.successor, self.hostname);
  }
};

struct DataAnswer {
  enum class Work : std::uint8_t {
    None,
    Waiting,  // The agent is waiting for the client to connect.
    Running,
    Done,
    Broken,  // The connection has failed. The next Fetch order starts the copy from the beginning.
    Failed,
  };

  std::uint64_t ticket = 0;
  std::string mark;
  // True if the agent has found the volume. If false, `failure` says why, and the fields in between
  // are not set.
  bool found = false;
  VolumeGuard guard;
  bool in_use = false;
  // The secret with which another agent can read the volume. It is set only if the volume is Sealed
  // and no task uses it.
  std::string secret;
  std::string address;  // The address of the agent, as IP:PORT.
  Work work = Work::None;
  // The number of bytes that have been copied so far. In the answer to Ask for a copy that is not
  // being filled yet, it is the free space on the copy's disk instead, or 0 if the agent does not
  // report that.
  std::uint64_t bytes = 0;
  std::string failure;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.ticket, self.mark, self.found, self.guard, self.in_use, self.secret,
              self.address, self.work, self.bytes, self.failure);
  }
};

// Encodes a DataOrder, a VolumeGuard or a DataAnswer in the oldest encoding that can hold all of
// its content.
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
