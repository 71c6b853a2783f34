// An ImageChoice says which image the name in a version stands for, as a tag can move.
#pragma once

#include <cstdint>
#include <string>

#include "services/visit_all.hpp"

namespace meseta::services {

struct ImageChoice {
  enum class Kind : std::uint8_t {
    None,    // As Kept, but nobody has chosen: in simulations, and in state of format 1.
    Kept,    // An agent pulls the name only if it has no such image.
    Tag,     // Each agent pulls the name once for the version. If it cannot, it uses its own.
    Digest,  // All agents run `digest`.
  };

  Kind kind = Kind::None;
  std::string digest;
  bool tentative = false;  // The name has no registry, and no agent has run the digest yet.
  bool inherited = false;  // The name is that of an earlier version of the kind None.

  // Its instances keep the user that they had in format 1, which owns the files in their volumes.
  [[nodiscard]] bool keeps_earlier_user() const { return kind == Kind::None || inherited; }

  // The tag is known to lead to another image than `earlier` has, or may have.
  [[nodiscard]] bool supersedes(const ImageChoice& earlier) const {
    return kind == Kind::Digest && digest != earlier.digest;
  }

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.kind, self.digest, self.tentative, self.inherited);
  }
};

}  // namespace meseta::services
