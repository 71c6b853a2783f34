// visit_since() visits a field that older versions of the encoding do not have. See
// event/fields.hpp.
#pragma once

#include <cstdint>

namespace meseta {

// Visits a field that was added in version `since` of the encoding. While the field has its default
// value, it is left out of digests and printed texts, so that older histories keep their digests.
template <class V, class T>
void visit_since(std::uint32_t since, V&& v, const char* name, T& field) {
  if constexpr (requires { v.since(since, name, field); }) {
    v.since(since, name, field);
  } else {
    v(name, field);
  }
}

}  // namespace meseta
