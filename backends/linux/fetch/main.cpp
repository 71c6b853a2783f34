// meseta-fetch brings the files that a task needs into its sandbox, and then runs PROGRAM, if
// given.
//
//     meseta-fetch [LIMIT]... [--cache-dir DIR]
//                  [--uri URI [--output NAME] [--executable] [--extract] [--cached]]...
//                  [-- PROGRAM ARGUMENT...]
//
//   --uri URI      http://, https://, file:/// or an absolute path; #sha256=HEX at its end is the
//                  digest that the content must have
//   --output NAME  in the working folder. Default: the last part of the URI's path
//   --executable   users who can read the file can execute it
//   --extract      unpack the file if it is an archive (unpack.hpp)
//   --cached       use a copy from the cache, if there is one (cache_entry.hpp)
//
// LIMIT is --bytes-max, --unpacked-bytes-max, --redirects-max, --connect-seconds-max or
// --stall-seconds-max with a number, for each file, or --cache-bytes-max (arguments.hpp).
//
// Runs in the sandbox, as the user of the task. The exit code is 1 if a file could not be fetched,
// 2 for invalid arguments, 127 if PROGRAM cannot be run, and otherwise that of PROGRAM.
#include <unistd.h>

#include <array>
#include <cerrno>
#include <clocale>
#include <cstdio>
#include <cstring>
#include <string>

#include "backends/linux/fetch/arguments.hpp"
#include "backends/linux/fetch/cache_entry.hpp"
#include "backends/linux/fetch/new_file.hpp"
#include "backends/linux/fetch/source.hpp"
#include "backends/linux/fetch/unpack.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

// Without a usable cache the file is fetched all the same, with a warning.
Result<void> copy_cached(const Source& source, const std::string& uri,
                         const FetchArguments& arguments, NewFile& file) {
  const CacheEntry entry(arguments.cache, uri, source.sha256);
  if (entry.file() >= 0) return copy_all(entry.file(), file);
  return copy(source, arguments.limits, file).map([&] {
    const auto kept = entry.keep(file, arguments.limits.cache_bytes_max);
    if (kept) return;
    std::fprintf(stderr, "%s: not kept: %s\n", uri.c_str(), kept.error().message.c_str());
  });
}

// Returns the size of the file.
Result<std::int64_t> fetch(const FetchedUri& uri, const FetchArguments& arguments) {
  const Result<Source> source = source_of(uri.value);
  TRY(source);
  const std::string& name = uri.output.empty() ? source->name : uri.output;
  const FetchLimits& limits = arguments.limits;
  NewFile file(limits.bytes_max);
  return file.create(name, uri.executable || source->executable)
      .and_then([&] {
        return uri.cached && !arguments.cache.empty()
                   ? copy_cached(*source, uri.value, arguments, file)
                   : copy(*source, limits, file);
      })
      .and_then([&] { return file.appear(); })
      .and_then([&] {
        return uri.extract ? unpack(file.descriptor(), name, limits.unpacked_bytes_max)
                           : Result<void>();
      })
      .map([&] { return file.size(); });
}

std::string readable(std::int64_t bytes) {
  constexpr std::array kUnits{"bytes", "KiB", "MiB", "GiB"};
  std::size_t unit = 0;
  for (; bytes >= 1024 && unit + 1 < kUnits.size(); ++unit) bytes /= 1024;
  return std::to_string(bytes) + " " + kUnits[unit];
}

int run(int argc, char** argv) {
  const Result<FetchArguments> arguments = read_arguments(argc, argv);
  if (!arguments) {
    std::fprintf(stderr, "meseta-fetch: %s\n", arguments.error().message.c_str());
    return 2;
  }
  for (const FetchedUri& uri : arguments->uris) {
    const Result<std::int64_t> size = fetch(uri, *arguments);
    if (!size) {
      std::fprintf(stderr, "%s: %s\n", uri.value.c_str(), size.error().message.c_str());
      return 1;
    }
    std::fprintf(stderr, "fetched %s (%s)\n", uri.value.c_str(), readable(*size).c_str());
  }
  if (arguments->program == nullptr) return 0;
  execvp(arguments->program[0], arguments->program);
  std::fprintf(stderr, "%s: %s\n", arguments->program[0], strerror(errno));
  return 127;
}

}  // namespace

}  // namespace meseta

int main(int argc, char** argv) {
  // Without it libarchive cannot unpack files whose names are not ASCII.
  std::setlocale(LC_CTYPE, "C.UTF-8");
  return meseta::run(argc, argv);
}
