// TRY(result) returns early: if the Result holds an error, the enclosing function returns that
// error.
//
// This header is not installed, because a user's program may define its own TRY macro. So installed
// headers must not use TRY.
#pragma once

#include "engine/base/result.hpp"

#define TRY(...)                                                       \
  do {                                                                 \
    const auto& result_of_try = (__VA_ARGS__);                         \
    if (!result_of_try) return std::unexpected(result_of_try.error()); \
  } while (false)
