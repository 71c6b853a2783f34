// This file defines the functions that Boost calls instead of throwing when it is compiled without
// exceptions. Meseta checks its input before passing it to Boost, so any call of these functions is
// a bug.
#include <boost/throw_exception.hpp>
#include <exception>

#include "engine/base/check.hpp"

namespace boost {

// The definitions are weak, because a program that links this library may provide its own.
[[gnu::weak]] void throw_exception(const std::exception& error, const source_location& place) {
  meseta::check_failed(error.what(), place.file_name(), static_cast<int>(place.line()));
}

[[gnu::weak]] void throw_exception(const std::exception& error) {
  meseta::check_failed(error.what(), __FILE__, __LINE__);
}

}  // namespace boost
