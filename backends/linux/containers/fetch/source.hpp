// Source is the place that a URI points to, from which a file is copied.
//
// A URI that ends with `#sha256=` and 64 hexadecimal digits, as for pip, stands for a file with
// that digest and no other.
#pragma once

#include <cstdint>
#include <string>

#include "backends/linux/containers/fetch/arguments.hpp"
#include "backends/linux/containers/fetch/new_file.hpp"
#include "engine/base/result.hpp"

namespace meseta {

struct Source {
  enum class Kind : std::uint8_t { File, Http, Ftp, Hadoop };

  Kind kind = Kind::File;
  std::string place;  // The path of a file, otherwise a URL.
  std::string name;   // The last part of its path; may be empty.
  bool executable = false;
  std::string sha256;  // In hexadecimal digits; empty: any digest.
};

Result<Source> source_of(const std::string& uri);

// Writes it to a file that was created. Blocks, within the limits. Also refuses a file with the
// wrong digest.
Result<void> copy(const Source& source, const FetchArguments& arguments, NewFile& file);
// Copies the content of an open file.
Result<void> copy_all(int original, NewFile& file);
// Refused: the digest of the open file is not `expected` (see Source::sha256).
Result<void> check_sha256(int file, const std::string& expected);

}  // namespace meseta
