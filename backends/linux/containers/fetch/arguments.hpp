// FetchArguments holds the parsed command line of meseta-fetch. main.cpp documents the flags.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "backends/linux/containers/common/download_caches.hpp"
#include "backends/linux/io/os/owner.hpp"
#include "engine/base/result.hpp"

namespace meseta {

struct FetchedUri {
  std::string value;
  // The file's name in the sandbox. If empty, the last part of the URI's path is used.
  std::string output;
  bool executable = false;
  bool extract = false;
  // True if the file may be taken from the cache, and is stored in the cache after a download.
  bool cached = false;
};

struct FetchLimits {
  std::int64_t bytes_max = std::int64_t{10} << 30;  // The maximum size of one fetched file.
  // The maximum total size of the files that are unpacked from one archive.
  std::int64_t unpacked_bytes_max = std::int64_t{40} << 30;
  // The maximum total size of the files in the cache.
  std::int64_t cache_bytes_max = std::int64_t{2} << 30;
  std::int64_t redirects_max = 10;
  std::int64_t connect_seconds_max = 30;
  // The longest time that a transfer may go without receiving a byte.
  std::int64_t stall_seconds_max = 60;
};

struct FetchArguments {
  FetchLimits limits;
  std::string cache;  // The folder of the cache. If empty, no cache is used.
  // The agent's folders of cached files, from which files may be removed to free disk space.
  DownloadCaches kept;
  // The user who fetches the files. If unset, the process keeps its own user.
  std::optional<Owner> user;
  // The descriptor to which the cause of a failed fetch is written, or -1 for none.
  int report = -1;
  std::vector<FetchedUri> uris;
  // The program to run after fetching, followed by its arguments. It points into argv, and is null
  // if there is no such program.
  char** program = nullptr;
  // The `hadoop` program: either a path, or a name that is looked up in the PATH of
  // `hadoop_variables`.
  std::string hadoop = "hadoop";
  // The complete environment of the `hadoop` program, as NAME=VALUE strings.
  std::vector<std::string> hadoop_variables;
};

// Parses the command line. Also overwrites the secrets of the URIs in `argv`, because all users of
// the machine can read the arguments of a process.
Result<FetchArguments> read_arguments(int argc, char** argv);

}  // namespace meseta
