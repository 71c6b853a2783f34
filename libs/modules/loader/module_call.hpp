// call_module() is the border at which the exceptions of a module become refusals.
#pragma once

#include <exception>
#include <string>

#include "engine/base/result.hpp"

namespace meseta {

// `call()` returns a Result. `function` names it in errors.
template <class Call>
auto call_module(const char* function, Call call) -> decltype(call());

// Code without exceptions can include this header, but cannot call a module.
#ifdef __cpp_exceptions
template <class Call>
auto call_module(const char* function, Call call) -> decltype(call()) {
  try {
    return call();
  } catch (const std::exception& thrown) {
    return refuse(std::string(function) + " threw an exception: " + thrown.what());
  } catch (...) {
    return refuse(std::string(function) + " threw an exception of an unknown type");
  }
}
#endif

}  // namespace meseta
