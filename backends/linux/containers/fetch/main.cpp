// meseta-fetch downloads the files that a task needs into its sandbox, and then runs PROGRAM, if
// one is given.
//
//     meseta-fetch [LIMIT]... [--cache-dir DIR] [--uid N --gid N [--group N]...] [--report N]
//                  [--kept-layers DIR] [--kept-fetched DIR]
//                  [--hadoop PROGRAM] [--hadoop-variable NAME=VALUE]...
//                  [--uri URI [--output NAME] [--executable] [--extract] [--cached]]...
//                  [-- PROGRAM ARGUMENT...]
//
//   --uid N        with --gid and --group: the user who reads and writes the files
//   --report N     a descriptor that gets one line with the cause of a failure
//   --kept-...     caches from which files may be removed to free disk space (cache_evictor.hpp)
//   --hadoop...    the program for hdfs:// and s3a://, and its environment (hadoop_source.hpp)
//   --uri URI      a URL or an absolute path; #sha256=HEX at its end is the digest that the content
//                  must have
//   --output NAME  in the working folder. Default: the last part of the URI's path
//   --executable   users who can read the file can execute it
//   --extract      unpack the file if it is an archive (unpack.hpp)
//   --cached       use a copy from the cache, if there is one (cache_entry.hpp)
//
// LIMIT is a flag followed by a number (arguments.hpp). --bytes-max, --unpacked-bytes-max,
// --redirects-max, --connect-seconds-max and --stall-seconds-max apply to each file, and
// --cache-bytes-max applies to the whole cache.
//
// The working folder must be the sandbox. The exit code is 1 if a file could not be fetched, 2 for
// invalid arguments, 127 if PROGRAM cannot be run, and otherwise the exit code of PROGRAM.
#include <grp.h>
#include <sys/prctl.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <clocale>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <string>

#include "backends/linux/containers/fetch/arguments.hpp"
#include "backends/linux/containers/fetch/cache_entry.hpp"
#include "backends/linux/containers/fetch/cache_evictor.hpp"
#include "backends/linux/containers/fetch/curl_client.hpp"
#include "backends/linux/containers/fetch/new_file.hpp"
#include "backends/linux/containers/fetch/shown_text.hpp"
#include "backends/linux/containers/fetch/source.hpp"
#include "backends/linux/containers/fetch/task_output.hpp"
#include "backends/linux/containers/fetch/unpack.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

// Copies the file from the cache, or downloads it and adds it to the cache. If the cache is
// unusable, the file is still downloaded and a warning is printed.
Result<void> copy_cached(const Source& source, const std::string& uri,
                         const FetchArguments& arguments, NewFile& file) {
  const CacheEntry entry(arguments.cache, uri, source.sha256);
  if (entry.file() >= 0) return copy_all(entry.file(), file);
  return copy(source, arguments, file).transform([&] {
    const auto kept = entry.store(file, arguments.limits.cache_bytes_max);
    if (kept) return;
    std::fprintf(stderr, "%s: not cached: %s\n", masked_uri(uri).c_str(),
                 kept.error().message.c_str());
  });
}

// Fetches one URI into the sandbox, and unpacks it if requested. Returns the size of the fetched
// file.
Result<std::int64_t> fetch(const FetchedUri& uri, const FetchArguments& arguments) {
  const Result<Source> source = source_of(uri.value);
  TRY(source);
  const std::string name = place_in_sandbox(uri.output.empty() ? source->name : uri.output);
  const FetchLimits& limits = arguments.limits;
  NewFile file(limits.bytes_max);
  return file.create(name, uri.executable || source->executable)
      .and_then([&] {
        return uri.cached && !arguments.cache.empty()
                   ? copy_cached(*source, uri.value, arguments, file)
                   : copy(*source, arguments, file);
      })
      .and_then([&] { return file.commit(); })
      .and_then([&] {
        return uri.extract ? unpack(file.descriptor(), name, limits.unpacked_bytes_max)
                           : Result<void>();
      })
      .transform([&] { return file.size(); });
}

std::string format_fetched_size(std::int64_t bytes) {
  constexpr std::array kUnits{"bytes", "KiB", "MiB", "GiB"};
  std::size_t unit = 0;
  for (; bytes >= 1024 && unit + 1 < kUnits.size(); ++unit) bytes /= 1024;
  return std::to_string(bytes) + " " + kUnits[unit];
}

// Switches to `user` and makes the process non-dumpable, because a proxy address in the environment
// can contain a password. The user cannot read the environment or the memory of a non-dumpable
// process, not even through a URI such as /proc/self/environ.
Result<void> switch_user(const Owner& user) {
  CurlClient::read_authorities();
  if (setgroups(user.groups.size(), user.groups.data()) != 0 ||
      setresgid(user.gid, user.gid, user.gid) != 0 ||
      setresuid(user.uid, user.uid, user.uid) != 0 || prctl(PR_SET_DUMPABLE, 0) != 0) {
    return refuse("cannot fetch as user " + std::to_string(user.uid) + ": " + strerror(errno));
  }
  prctl(PR_SET_PDEATHSIG, SIGKILL);  // Set the signal again, because changing the user resets it.
  return {};
}

Result<void> fetch_all(FetchArguments arguments) {
  // The most bytes of a URI that an error shows, so that the message has space left for the cause.
  constexpr std::size_t kUriShownMax = 200;
  // Choose the user's cache here. If the image names the user, the agent did not know that user
  // when it built the arguments.
  if (arguments.user && !arguments.cache.empty() && !arguments.kept.fetched.empty()) {
    arguments.cache = cache_of(*arguments.user, arguments.kept.fetched);
  }
  const CacheEvictor room_maker(arguments.kept);
  if (arguments.user) TRY(switch_user(*arguments.user));
  for (const FetchedUri& uri : arguments.uris) {
    const std::string shown = masked_uri(uri.value);
    const Result<std::int64_t> size = fetch(uri, arguments);
    if (!size) {
      return refuse("cannot fetch " + shown_line(shown, kUriShownMax) + ": " +
                    size.error().message);
    }
    std::fprintf(stderr, "fetched %s (%s)\n", shown.c_str(), format_fetched_size(*size).c_str());
  }
  return {};
}

int run(int argc, char** argv) {
  const Result<FetchArguments> arguments = read_arguments(argc, argv);
  if (!arguments) {
    std::fprintf(stderr, "meseta-fetch: %s\n", arguments.error().message.c_str());
    return 2;
  }
  if (const auto fetched = fetch_all(*arguments); !fetched) {
    constexpr std::size_t kReportMax = 1'000;  // Bytes.
    const std::string& why = fetched.error().message;
    std::fprintf(stderr, "%s\n", why.c_str());
    if (arguments->report >= 0)
      dprintf(arguments->report, "%s", shown_line(why, kReportMax).c_str());
    return 1;
  }
  if (arguments->program == nullptr) return 0;
  execvp(arguments->program[0], arguments->program);
  std::fprintf(stderr, "%s: %s\n", arguments->program[0], strerror(errno));
  return 127;
}

}  // namespace

}  // namespace meseta

int main(int argc, char** argv) {
  // Without a UTF-8 locale, libarchive cannot unpack files whose names are not ASCII.
  std::setlocale(LC_CTYPE, "C.UTF-8");
  return meseta::run(argc, argv);
}
