// sure.hpp is the older path of model/components/unwrap.hpp, with the older name.
#pragma once

#include <utility>

#include "model/components/unwrap.hpp"

namespace meseta {

template <class T>
[[deprecated("use unwrap")]] T sure(Result<T> result) {
  return unwrap(std::move(result));
}

}  // namespace meseta
