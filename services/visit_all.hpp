// visit_all() is visit_fields() for structs that are only encoded and decoded, so that their fields
// need no names. The order of the fields is the stored format.
#pragma once

namespace meseta::services {

template <class V, class... Fields>
void visit_all(V& v, Fields&... fields) {
  (v("", fields), ...);
}

}  // namespace meseta::services
