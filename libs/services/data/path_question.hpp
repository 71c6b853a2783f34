// A PathQuestion asks an agent what it has at some paths of its machine. It tells only the kind of
// each path, and the scheduler asks only for paths that a service of the namespace may mount.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "services/visit_all.hpp"

namespace meseta::services {

inline constexpr std::size_t kQuestionBytesMax = 8'192;  // The paths of one question, together.

enum class PathKind : std::uint8_t {
  Unknown,  // The agent may not look there.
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
  std::vector<PathKind> kinds;  // One for each path of the question.

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.question, self.kinds);
  }
};

}  // namespace meseta::services
