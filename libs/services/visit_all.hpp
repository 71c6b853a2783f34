// visit_all() helps to implement visit_fields() for structs that are only encoded and decoded, and
// whose fields therefore need no names. The order of the fields defines the stored format.
#pragma once

#include <cstdint>

#include "engine/base/visit_since.hpp"

namespace meseta::services {

inline constexpr std::uint32_t kNamespacesEncoding = 12;
inline constexpr std::uint32_t kAvailabilityEncoding = 16;
inline constexpr std::uint32_t kNetworkEncoding = 17;
inline constexpr std::uint32_t kCopiesEncoding = 18;
// Encoding 19 is skipped here, because only scenarios have used it.
inline constexpr std::uint32_t kIdentityEncoding = 20;
inline constexpr std::uint32_t kComposeEncoding = 21;
inline constexpr std::uint32_t kTeamsEncoding = 22;
inline constexpr std::uint32_t kStateEncoding = 22;  // The latest encoding. See state_encoding.hpp.

template <class V, class... Fields>
void visit_all(V& v, Fields&... fields) {
  (v("", fields), ...);
}

// Visits fields that exist only in kNamespacesEncoding and later encodings.
template <class V, class... Fields>
void visit_for_namespaces(V& v, Fields&... fields) {
  (visit_since(kNamespacesEncoding, v, "", fields), ...);
}

// Each visit_for_ function visits fields that exist only from the encoding in its name on. For
// example, this function is for kAvailabilityEncoding.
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
