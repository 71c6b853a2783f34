// for_each_listed() is a fast loop over the entries of Resources other than plain amounts.
//
// These are all reserved, revocable and shared resources, ranges and sets. Resources keeps them in
// a separate list. Most resources are plain amounts, so the list is usually empty.
#pragma once

#include <vector>

#include "engine/base/ref.hpp"
#include "engine/resources/resources.hpp"

namespace meseta {

// Calls `visit(const Resource&)` for each entry of the list.
template <class Visit>
void for_each_listed(const Resources& resources, Visit&& visit) {
  struct Fields {
    Visit& visit;

    void operator()(const char*, const Ref<std::vector<Resource>>& list) {
      if (!list) return;
      for (const Resource& resource : *list) visit(resource);
    }
    void operator()(const char*, const Quantity&) {}
    void operator()(const char*, const Cards&) {}
  };
  Fields fields{visit};
  Resources::visit_fields(resources, fields);
}

// Returns true if a scalar is reserved or revocable. Otherwise scalars() and ordinary() are equal.
inline bool has_special_scalars(const Resources& resources) {
  bool found = false;
  for_each_listed(resources, [&](const Resource& one) {
    found = found || (one.kind == ValueKind::Scalar && !one.ordinary());
  });
  return found;
}

}  // namespace meseta
