// What Boost calls in code that is compiled without exceptions, where it would otherwise throw.
// Meseta checks its input before it gives it to Boost, so each call is a bug.
#include <boost/throw_exception.hpp>
#include <exception>

#include "engine/base/check.hpp"

namespace boost {

// Weak, as a program that links this library may have its own.
[[gnu::weak]] void throw_exception(const std::exception& error, const source_location& place) {
  meseta::check_failed(error.what(), place.file_name(), static_cast<int>(place.line()));
}

[[gnu::weak]] void throw_exception(const std::exception& error) {
  meseta::check_failed(error.what(), __FILE__, __LINE__);
}

}  // namespace boost
