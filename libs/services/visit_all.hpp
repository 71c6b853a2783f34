// visit_all() is visit_fields() for structs that are only encoded and decoded, so that their fields
// need no names. The order of the fields is the stored format.
#pragma once

#include <cstdint>

#include "engine/base/visit_since.hpp"

namespace meseta::services {

inline constexpr std::uint32_t kNamespacesEncoding = 12;
inline constexpr std::uint32_t kAvailabilityEncoding = 16;
inline constexpr std::uint32_t kNetworkEncoding = 17;
inline constexpr std::uint32_t kCopiesEncoding = 18;
inline constexpr std::uint32_t kIdentityEncoding = 20;  // Only scenarios have used 19.
inline constexpr std::uint32_t kComposeEncoding = 21;
inline constexpr std::uint32_t kTeamsEncoding = 22;
inline constexpr std::uint32_t kStateEncoding = 22;  // The latest. See state_encoding.hpp.

template <class V, class... Fields>
void visit_all(V& v, Fields&... fields) {
  (v("", fields), ...);
}

// For the fields that encodings before kNamespacesEncoding lack.
template <class V, class... Fields>
void visit_later(V& v, Fields&... fields) {
  (visit_since(kNamespacesEncoding, v, "", fields), ...);
}

// The same for the later encodings.
template <class V, class... Fields>
void visit_for_availability(V& v, Fields&... fields) {
  (visit_since(kAvailabilityEncoding, v, "", fields), ...);
}

template <class V, class... Fields>
void visit_for_network(V& v, Fields&... fields) {
  (visit_since(kNetworkEncoding, v, "", fields), ...);
}

template <class V, class... Fields>
void visit_for_copies(V& v, Fields&... fields) {
  (visit_since(kCopiesEncoding, v, "", fields), ...);
}

template <class V, class... Fields>
void visit_for_identity(V& v, Fields&... fields) {
  (visit_since(kIdentityEncoding, v, "", fields), ...);
}

template <class V, class... Fields>
void visit_for_compose(V& v, Fields&... fields) {
  (visit_since(kComposeEncoding, v, "", fields), ...);
}

template <class V, class... Fields>
void visit_for_teams(V& v, Fields&... fields) {
  (visit_since(kTeamsEncoding, v, "", fields), ...);
}

}  // namespace meseta::services
