// A PathQuestion asks an agent what exists at some paths of its machine. The agent reports only the
// kind of each path. The scheduler asks only about paths that a service of the namespace is allowed
// to mount.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "services/visit_all.hpp"

namespace meseta::services {

// The maximum total length of the paths in one question.
inline constexpr std::size_t kQuestionBytesMax = 8'192;

enum class PathKind : std::uint8_t {
  Unknown,  // The agent is not allowed to examine this path.
  Missing,
  EmptyFolder,
  Folder,
  Other,  // A file, a socket or a device.
};

struct PathQuestion {
  std::string space;  // The namespace that gets the answer.
  std::vector<std::string> paths;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.space, self.paths);
  }
};

struct PathAnswer {
  PathQuestion question;
  std::vector<PathKind> kinds;  // The kind of each path, in the order of `question.paths`.

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.question, self.kinds);
  }
};

}  // namespace meseta::services
