// call_module() calls a function of a module and turns any exception into an error result.
#pragma once

#include <exception>
#include <string>

#include "engine/base/result.hpp"

namespace meseta {

// Returns the result of `call()`, which must be a Result. `function` is the name that error
// messages use for the call.
template <class Call>
auto call_module(const char* function, Call call) -> decltype(call());

// Code that is compiled without exceptions can include this header, but cannot call a module.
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
