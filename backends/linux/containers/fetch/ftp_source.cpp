#include "backends/linux/containers/fetch/ftp_source.hpp"

#include <curl/curl.h>

#include <array>
#include <memory>

#include "backends/linux/containers/fetch/curl_client.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

struct FtpTransfer {
  // The write callback for libcurl. Returning less than `size` aborts the transfer.
  static std::size_t receive(char* data, std::size_t /*always 1*/, std::size_t size,
                             void* context) {
    auto& self = *static_cast<FtpTransfer*>(context);
    self.write_result = self.file.write({data, size});
    return self.write_result ? size : 0;
  }

  NewFile& file;
  Result<void> write_result;
};

}  // namespace

Result<void> copy_by_ftp(const std::string& url, const FetchLimits& limits, NewFile& file) {
  std::array<char, CURL_ERROR_SIZE> why{};
  FtpTransfer transfer{.file = file};
  const std::unique_ptr<CURL, decltype(&curl_easy_cleanup)> curl(curl_easy_init(),
                                                                 curl_easy_cleanup);
  const auto set = [&](CURLoption what, auto value) { curl_easy_setopt(curl.get(), what, value); };
  set(CURLOPT_URL, url.c_str());
  set(CURLOPT_PROTOCOLS_STR, "ftp,ftps");
  // A proxy answers by HTTP even for an FTP URL, so an HTTP error status must fail the transfer.
  set(CURLOPT_FAILONERROR, 1L);
  set(CURLOPT_CONNECTTIMEOUT, long{limits.connect_seconds_max});
  set(CURLOPT_FTP_RESPONSE_TIMEOUT, long{limits.stall_seconds_max});
  set(CURLOPT_LOW_SPEED_LIMIT, 1L);
  set(CURLOPT_LOW_SPEED_TIME, long{limits.stall_seconds_max});
  set(CURLOPT_ERRORBUFFER, why.data());
  set(CURLOPT_WRITEFUNCTION, &FtpTransfer::receive);
  set(CURLOPT_WRITEDATA, &transfer);
  CurlClient::trust_authorities(curl.get());
  const CURLcode code = curl_easy_perform(curl.get());
  TRY(transfer.write_result);
  if (code == CURLE_OK) return {};
  return refuse(why.front() != '\0' ? why.data() : curl_easy_strerror(code));
}

}  // namespace meseta
