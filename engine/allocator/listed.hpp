// for_each_listed() iterates quickly over the entries of a Resources object that are not plain
// amounts.
//
// These entries are all reserved, revocable and shared resources, and all ranges and sets.
// Resources keeps them in a separate list. Most resources are plain amounts, so that list is
// usually empty.
#pragma once

#include <vector>

#include "engine/base/ref.hpp"
#include "engine/resources/resources.hpp"

namespace meseta {

// Calls `visit(const Resource&)` for each entry of `resources` that is not a plain amount, such as
// a reserved resource or a port range.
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

// Returns true if any scalar in `resources` is reserved or revocable. If none is,
// `resources.scalars()` and `resources.ordinary()` are equal.
inline bool has_special_scalars(const Resources& resources) {
  bool found = false;
  for_each_listed(resources, [&](const Resource& one) {
    found = found || (one.kind == ValueKind::Scalar && !one.ordinary());
  });
  return found;
}

// Asks the CPU to load the list that for_each_listed() reads into its cache.
inline void prefetch_listed(const Resources& resources) {
  Resources::visit_fields(resources, [](const char*, const auto& field) {
    if constexpr (requires { field.prefetch(); }) field.prefetch();
  });
}

}  // namespace meseta
