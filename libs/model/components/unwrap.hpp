// unwrap() is the value of a result that cannot be an error, because the scenario is valid.
#pragma once

#include <utility>

#include "engine/base/check.hpp"
#include "engine/base/result.hpp"

namespace meseta {

template <class T>
T unwrap(Result<T> result) {
  CHECK(result.has_value());
  return *std::move(result);
}

}  // namespace meseta
