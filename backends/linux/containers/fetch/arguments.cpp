#include "backends/linux/containers/fetch/arguments.hpp"

#include <getopt.h>

#include <array>
#include <charconv>
#include <cstring>
#include <string_view>

#include "backends/linux/containers/fetch/shown_text.hpp"

namespace meseta {

namespace {

const std::array<option, 21> kFlags{{{"uri", required_argument, nullptr, 'u'},
                                     {"output", required_argument, nullptr, 'o'},
                                     {"executable", no_argument, nullptr, 'x'},
                                     {"extract", no_argument, nullptr, 'e'},
                                     {"cached", no_argument, nullptr, 'k'},
                                     {"cache-dir", required_argument, nullptr, 'd'},
                                     {"cache-bytes-max", required_argument, nullptr, 'm'},
                                     {"bytes-max", required_argument, nullptr, 'b'},
                                     {"unpacked-bytes-max", required_argument, nullptr, 'p'},
                                     {"redirects-max", required_argument, nullptr, 'r'},
                                     {"connect-seconds-max", required_argument, nullptr, 'c'},
                                     {"stall-seconds-max", required_argument, nullptr, 's'},
                                     {"kept-layers", required_argument, nullptr, 'L'},
                                     {"kept-fetched", required_argument, nullptr, 'F'},
                                     {"uid", required_argument, nullptr, 'U'},
                                     {"gid", required_argument, nullptr, 'G'},
                                     {"group", required_argument, nullptr, 'g'},
                                     {"report", required_argument, nullptr, 'R'},
                                     {"hadoop", required_argument, nullptr, 'H'},
                                     {"hadoop-variable", required_argument, nullptr, 'V'},
                                     {}}};

// Applies `flag` to `uri`, the URI that precedes the flag. Returns false if the flag is not an
// option of a URI.
bool apply_uri_flag(FetchedUri& uri, int flag) {
  if (flag == 'o') uri.output = optarg;
  if (flag == 'x') uri.executable = true;
  if (flag == 'e') uri.extract = true;
  if (flag == 'k') uri.cached = true;
  return flag == 'o' || flag == 'x' || flag == 'e' || flag == 'k';
}

std::int64_t* limit_of(FetchLimits& limits, int flag) {
  switch (flag) {
    case 'b':
      return &limits.bytes_max;
    case 'p':
      return &limits.unpacked_bytes_max;
    case 'm':
      return &limits.cache_bytes_max;
    case 'r':
      return &limits.redirects_max;
    case 'c':
      return &limits.connect_seconds_max;
    case 's':
      return &limits.stall_seconds_max;
    default:
      return nullptr;
  }
}

// Stores the value of `flag` in `limits`. Returns false if the flag is not a limit, or its value is
// not a number in the allowed range.
bool apply_limit_flag(FetchLimits& limits, int flag) {
  std::int64_t* const number = limit_of(limits, flag);
  if (number == nullptr) return false;
  const std::string_view text = optarg;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), *number);
  // The redirect limit may be 0, which means that no redirect is followed.
  const std::int64_t least = flag == 'r' ? 0 : 1;
  return error == std::errc() && end == text.data() + text.size() && *number >= least;
}

// Marks a user or group id that was not given. It is not a valid id, because setresuid(2) takes it
// to mean "leave unchanged".
constexpr unsigned kNoId = ~0U;

// Stores the value of --uid, --gid, --group or --report in `read`. Returns false for any other
// flag, and for an invalid number.
bool apply_id_or_report_flag(FetchArguments& read, int flag) {
  if (flag != 'U' && flag != 'G' && flag != 'g' && flag != 'R') return false;
  unsigned number = kNoId;
  const char* const end = optarg + std::strlen(optarg);
  if (std::from_chars(optarg, end, number).ptr != end || number == kNoId) return false;
  if (flag == 'R') {
    read.report = static_cast<int>(number);
    return true;
  }
  Owner& user = read.user ? *read.user : read.user.emplace(Owner{.uid = kNoId, .gid = kNoId});
  if (flag == 'U') user.uid = number;
  if (flag == 'G') user.gid = number;
  if (flag == 'g') user.groups.push_back(number);
  return true;
}

}  // namespace

Result<FetchArguments> read_arguments(int argc, char** argv) {
  FetchArguments read;
  opterr = 0;
  int which = 0;
  // The `+` stops parsing at the name of the program to run, because that program has its own
  // flags.
  for (int flag = 0; (flag = getopt_long(argc, argv, "+", kFlags.data(), &which)) != -1;) {
    if (flag == '?') {
      return refuse("unexpected " + std::string(argv[optind - 1]));
    } else if (flag == 'u') {
      // Mesos also ignores white space before a URI.
      char* const uri = optarg + std::strspn(optarg, " \t\r\n");
      read.uris.push_back({.value = uri});
      std::strncpy(uri, masked_uri(uri).c_str(), read.uris.back().value.size());
    } else if (flag == 'd') {
      read.cache = optarg;
    } else if (flag == 'H') {
      read.hadoop = optarg;
    } else if (flag == 'V') {
      read.hadoop_variables.emplace_back(optarg);
    } else if (flag == 'L' || flag == 'F') {
      (flag == 'L' ? read.kept.layers : read.kept.fetched) = optarg;
    } else if ((read.uris.empty() || !apply_uri_flag(read.uris.back(), flag)) &&
               !apply_limit_flag(read.limits, flag) && !apply_id_or_report_flag(read, flag)) {
      const std::string value = optarg != nullptr ? " " + std::string(optarg) : "";
      return refuse("unexpected --" + std::string(kFlags.at(which).name) + value);
    }
  }
  if (read.user && (read.user->uid == kNoId || read.user->gid == kNoId)) {
    return refuse("expected both --uid and --gid");
  }
  const bool announced = std::string_view(argv[optind - 1]) == "--";
  if (announced != (optind < argc)) return refuse("expected a program after --");
  if (announced) read.program = argv + optind;
  if (!announced && read.uris.empty()) return refuse("expected a --uri or a program");
  return read;
}

}  // namespace meseta
