// An ImageChoice says which image a version runs. The image name alone is not enough, because a tag
// can be moved to another image.
#pragma once

#include <cstdint>
#include <string>

#include "services/visit_all.hpp"

namespace meseta::services {

struct ImageChoice {
  enum class Kind : std::uint8_t {
    // No choice was made, which is the case in simulations and in a stored state of format 1.
    // Agents pull as they do for Kept.
    None,
    Kept,  // An agent pulls the image only if it has no image of that name.
    // Each agent pulls the image once for this version. If the pull fails, the agent uses the image
    // that it already has.
    Tag,
    Digest,  // All agents run the image that `digest` identifies.
  };

  Kind kind = Kind::None;
  std::string digest;
  // True if the image name includes no registry, and no agent has run the digest yet. The scheduler
  // falls back to the tag if an agent cannot pull such a digest.
  bool tentative = false;
  // True if the version has the same image name and user as an earlier version whose kind is None.
  bool inherited = false;

  // Returns true if the instances keep running as the user that they had in a state of format 1,
  // because that user owns the files in their volumes.
  [[nodiscard]] bool keeps_earlier_user() const { return kind == Kind::None || inherited; }

  // Returns true if this choice resolved the tag to a digest that `earlier` does not have. So the
  // image differs from the image of `earlier`, or may differ.
  [[nodiscard]] bool supersedes(const ImageChoice& earlier) const {
    return kind == Kind::Digest && digest != earlier.digest;
  }

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.kind, self.digest, self.tentative, self.inherited);
  }
};

}  // namespace meseta::services
