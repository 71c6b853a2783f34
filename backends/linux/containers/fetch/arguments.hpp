// Arguments of meseta-fetch. main.cpp shows their form.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "backends/linux/containers/common/kept_files.hpp"
#include "backends/linux/io/os/owner.hpp"
#include "engine/base/result.hpp"

namespace meseta {

struct FetchedUri {
  std::string value;
  std::string output;  // Name in the sandbox; empty: the last part of the URI's path.
  bool executable = false;
  bool extract = false;
  bool cached = false;  // It can come from the cache, and is kept there.
};

struct FetchLimits {
  std::int64_t bytes_max = std::int64_t{10} << 30;           // Of a file.
  std::int64_t unpacked_bytes_max = std::int64_t{40} << 30;  // Of the files in an archive.
  std::int64_t cache_bytes_max = std::int64_t{2} << 30;      // Of all files in the cache.
  std::int64_t redirects_max = 10;
  std::int64_t connect_seconds_max = 30;
  std::int64_t stall_seconds_max = 60;  // Without receiving a byte.
};

struct FetchArguments {
  FetchLimits limits;
  std::string cache;          // Folder of the cache; empty: no cache.
  KeptFiles kept;             // Can be removed to make room.
  std::optional<Owner> user;  // None: that of this process.
  int report = -1;            // Descriptor that is told why a fetch failed; -1: none.
  std::vector<FetchedUri> uris;
  // Program to run afterwards, with its arguments: the end of argv. Null: none.
  char** program = nullptr;
  std::string hadoop = "hadoop";              // A path, or a name in the PATH of the next.
  std::vector<std::string> hadoop_variables;  // Its whole environment, as NAME=VALUE.
};

// Masks the URIs in `argv`, which all users of the computer can see.
Result<FetchArguments> read_arguments(int argc, char** argv);

}  // namespace meseta
