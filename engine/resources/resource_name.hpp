// ResourceName is the name of a resource, such as `cpus`.
//
// The six names in KnownName are stored as small numbers, so copying, comparing and looking them up
// is cheap. All other names are stored as text. Names are ordered by their bytes, and KnownName
// lists its names in that same order.
#pragma once

#include <array>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <string_view>

#include "engine/base/result.hpp"
#include "engine/base/text.hpp"

namespace meseta {

enum class KnownName : std::uint8_t { Cpus, Disk, EphemeralPorts, Gpus, Mem, Ports };

inline constexpr std::size_t kKnownNames = 6;

class ResourceName {
 public:
  static constexpr std::size_t kSizeMax = 128;  // The maximum length of a name, in bytes.

  ResourceName(KnownName known) : known_(static_cast<std::uint8_t>(known)) {}

  // CHECKs that `name` is not empty. See parse_resource_name() for external input.
  explicit ResourceName(std::string_view name);

  // Creates the name `cpus`. The decoder needs a default value, which it then overwrites.
  ResourceName() = default;

  [[nodiscard]] bool is_known() const { return known_ < kKnownNames; }
  [[nodiscard]] KnownName known() const { return static_cast<KnownName>(known_); }
  [[nodiscard]] bool is(KnownName name) const { return known_ == static_cast<std::uint8_t>(name); }
  [[nodiscard]] std::string_view view() const;

  friend bool operator==(const ResourceName& a, const ResourceName& b) {
    return a.known_ == b.known_ && a.other_ == b.other_;
  }
  friend std::strong_ordering operator<=>(const ResourceName& a, const ResourceName& b) {
    if (a.is_known() && b.is_known()) return a.known_ <=> b.known_;
    return a.view() <=> b.view();
  }

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("known", self.known_);
    v("other", self.other_);
  }

 private:
  std::uint8_t known_ = 0;  // The name as a KnownName, or kKnownNames for any other name.
  Text other_;              // The text of a name that is not in KnownName. Otherwise empty.
};

// Creates a ResourceName from external input. Returns an error if the name is empty, is longer than
// kSizeMax, or contains a byte that has a meaning in the text form of resources: whitespace, a
// control character or any of `:;,(){}[]`.
[[nodiscard]] Result<ResourceName> parse_resource_name(std::string_view name);

}  // namespace meseta
