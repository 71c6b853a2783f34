// unwrap() returns the value of a Result that cannot hold an error because the scenario has been
// validated. It aborts if the Result holds an error anyway.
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
