// TRY(result) is an early return: if the Result is a refusal, the function returns that.
//
// It is for long sequences of requests to the kernel, of which each can fail.
#pragma once

#include "engine/base/result.hpp"

#define TRY(...)                                      \
  do {                                                \
    const auto& tried = (__VA_ARGS__);                \
    if (!tried) return tl::unexpected(tried.error()); \
  } while (false)
