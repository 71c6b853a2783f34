#include "backends/linux/containers/fetch/source.hpp"

#include <curl/curl.h>
#include <fcntl.h>
#include <openssl/sha.h>
#include <strings.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <functional>
#include <memory>
#include <string_view>
#include <vector>

#include "backends/linux/containers/fetch/curl_client.hpp"
#include "backends/linux/containers/fetch/ftp_source.hpp"
#include "backends/linux/containers/fetch/hadoop_source.hpp"
#include "backends/linux/containers/fetch/sha256.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

std::string last_part(const std::string& path) { return path.substr(path.rfind('/') + 1); }

std::string url_part(CURLU* url, CURLUPart which) {
  char* text = nullptr;
  if (curl_url_get(url, which, &text, 0) != CURLUE_OK) return "";
  const std::unique_ptr<char, decltype(&curl_free)> owner(text, curl_free);
  return text;
}

Result<void> copy_file(const std::string& path, NewFile& file) {
  // Without O_NONBLOCK, opening a pipe would wait for its writer.
  const Descriptor original(open(path.c_str(), O_RDONLY | O_NONBLOCK | O_NOCTTY | O_CLOEXEC));
  struct stat about {};
  if (original.get() < 0 || fstat(original.get(), &about) != 0) return refuse(strerror(errno));
  if (!S_ISREG(about.st_mode)) return refuse("not a regular file");
  return copy_all(original.get(), file);
}

Result<void> download(const std::string& url, const FetchLimits& limits, NewFile& file) {
  CurlClient client({.user_agent = "meseta-fetch",
                     .too_long_message = refuse_larger_than(limits.bytes_max).error().message,
                     .follows_https_to_http = true,
                     .stops_early = true,
                     .redirects_max = limits.redirects_max,
                     .connect_seconds_max = limits.connect_seconds_max,
                     .stall_seconds_max = limits.stall_seconds_max});
  const auto answer = client.send({.url = url, .bytes_max = limits.bytes_max},
                                  {.take = [&](std::string_view data) { return file.write(data); },
                                   .clear = [&] { return file.clear(); }});
  TRY(answer);
  if (answer->status == 200) return {};
  if (!answer->tls_error.empty()) return refuse(answer->tls_error);
  return refuse("server answered " + std::to_string(answer->status) + "; expected 200" +
                answer->attempts_text);
}

Result<void> read_all(int file, const std::function<Result<void>(std::string_view)>& take) {
  lseek(file, 0, SEEK_SET);
  std::vector<char> data(1 << 20);
  for (;;) {
    const ssize_t size = read(file, data.data(), data.size());
    if (size < 0) return refuse(strerror(errno));
    if (size == 0) return {};
    TRY(take({data.data(), static_cast<std::size_t>(size)}));
  }
}

Result<Source> parse_location(const std::string& uri) {
  for (const std::string_view start : {"/", "file:///", "file://localhost/"}) {
    if (!uri.starts_with(start)) continue;
    const std::string path = uri.substr(start.size() - 1);
    const bool executable = access(path.c_str(), X_OK) == 0;
    return Source{.location = path, .name = last_part(path), .executable = executable};
  }
  if (is_for_hadoop(uri))
    return Source{.kind = Source::Kind::Hadoop, .location = uri, .name = last_part(uri)};
  const std::unique_ptr<CURLU, decltype(&curl_url_cleanup)> url(curl_url(), curl_url_cleanup);
  curl_url_set(url.get(), CURLUPART_URL, uri.c_str(), 0);
  const std::string scheme = url_part(url.get(), CURLUPART_SCHEME);
  const bool is_ftp = uri.starts_with("ftp://") || uri.starts_with("ftps://");
  if (uri.find("://") == std::string::npos && ("/" + uri + "/").find("/../") != std::string::npos)
    return refuse("a relative path cannot contain '..'; expected an absolute path");
  if (scheme != "http" && scheme != "https" && (!is_ftp || scheme.empty())) {
    return refuse(
        "expected http://, https://, ftp://, hdfs://, s3a://, file:/// or an absolute path");
  }
  return Source{.kind = is_ftp ? Source::Kind::Ftp : Source::Kind::Http,
                .location = uri,
                .name = last_part(url_part(url.get(), CURLUPART_PATH))};
}

Result<void> copy_unchecked(const Source& source, const FetchArguments& arguments, NewFile& file) {
  switch (source.kind) {
    case Source::Kind::Http:
      return download(source.location, arguments.limits, file);
    case Source::Kind::Ftp:
      return copy_by_ftp(source.location, arguments.limits, file);
    case Source::Kind::Hadoop:
      return copy_with_hadoop(source.location, arguments, file);
    case Source::Kind::File:
      break;
  }
  return copy_file(source.location, file);
}

}  // namespace

Result<Source> source_of(const std::string& uri) {
  constexpr std::string_view kDemand = "#sha256=";
  const std::size_t end = uri.find(kDemand);
  auto source = parse_location(uri.substr(0, end));
  if (!source || end == std::string::npos) return source;
  source->sha256 = uri.substr(end + kDemand.size());
  const bool digits =
      source->sha256.find_first_not_of("0123456789abcdefABCDEF") == std::string::npos;
  if (digits && source->sha256.size() == 2U * SHA256_DIGEST_LENGTH) return source;
  return refuse("expected 64 hexadecimal digits after #sha256=");
}

Result<void> copy(const Source& source, const FetchArguments& arguments, NewFile& file) {
  TRY(copy_unchecked(source, arguments, file));
  return check_sha256(file.descriptor(), source.sha256);
}

Result<void> copy_all(int original, NewFile& file) {
  return read_all(original, [&](std::string_view data) { return file.write(data); });
}

Result<void> check_sha256(int file, const std::string& expected) {
  if (expected.empty()) return {};
  Sha256 hash;
  auto hashed = read_all(file, [&](std::string_view data) -> Result<void> {
    hash.add(data);
    return {};
  });
  if (!hashed) return hashed;
  const std::string found = hash.hex();
  if (strcasecmp(found.c_str(), expected.c_str()) == 0) return {};
  return refuse("its SHA-256 is " + found + "; expected " + expected);
}

}  // namespace meseta
