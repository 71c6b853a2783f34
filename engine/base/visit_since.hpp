// visit_since() is the visit of a field that older encodings lack. See event/fields.hpp.
#pragma once

#include <cstdint>

namespace meseta {

// Visits a field that was added with encoding `since`. With its default value the field is left out
// of digests and texts, so that older histories keep their digests.
template <class V, class T>
void visit_since(std::uint32_t since, V&& v, const char* name, T& field) {
  if constexpr (requires { v.since(since, name, field); }) {
    v.since(since, name, field);
  } else {
    v(name, field);
  }
}

}  // namespace meseta
