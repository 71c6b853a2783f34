// TRY(result) is an early return: if the Result is a refusal, the function returns that.
//
// It is not installed, as a program can have a TRY of its own. So installed headers do not use it.
#pragma once

#include "engine/base/result.hpp"

#define TRY(...)                                                      \
  do {                                                                \
    const auto& result_of_try = (__VA_ARGS__);                        \
    if (!result_of_try) return tl::unexpected(result_of_try.error()); \
  } while (false)
