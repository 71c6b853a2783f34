// A Source is the location that a URI points to, from which a file is copied.
//
// As in pip, a URI may end with `#sha256=` and 64 hexadecimal digits. The fetched file must then
// have that digest.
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
  std::string location;  // The path for a local file, and the URL for all other kinds.
  std::string name;      // The last component of the path. It may be empty.
  bool executable = false;
  // The digest that the file must have, in hexadecimal. If empty, any digest is accepted.
  std::string sha256;
};

Result<Source> source_of(const std::string& uri);

// Copies the content of `source` into `file`, on which create() must have been called. Blocks,
// subject to the limits in `arguments`. Fails if the content has the wrong digest.
Result<void> copy(const Source& source, const FetchArguments& arguments, NewFile& file);
// Copies the content of an open file.
Result<void> copy_all(int original, NewFile& file);
// Fails if the digest of the open `file` is not `expected`. An empty `expected` accepts any file.
Result<void> check_sha256(int file, const std::string& expected);

}  // namespace meseta
