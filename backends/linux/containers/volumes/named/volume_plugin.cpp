#include "backends/linux/containers/volumes/named/volume_plugin.hpp"

#include <sys/stat.h>

#include <algorithm>
#include <filesystem>
#include <sstream>
#include <utility>

#include "backends/linux/io/net/address.hpp"
#include "backends/linux/io/net/async_request.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "engine/base/try.hpp"
#include "text/text_encoding.hpp"

namespace meseta {

namespace {

constexpr off_t kPluginFileBytesMax = 64 << 10;
// The most bytes of a plugin's error message that a task's status shows.
constexpr std::size_t kPluginErrorBytesMax = 1'000;
constexpr const char* kPluginMediaType = "application/vnd.docker.plugins.v1.2+json";

Result<VolumePlugin> plugin_at(std::string url, const JsonValue& tls) {
  url.erase(url.find_last_not_of(" \t\r\n/") + 1);
  url.erase(0, url.find_first_not_of(" \t\r\n"));
  if (!socket_path(url).empty() && url.find('\n') == std::string::npos) {
    return VolumePlugin{.address = url};
  }
  const std::string scheme = url.substr(0, url.find("://"));
  std::string address = url.substr(std::min(scheme.size() + 3, url.size()));
  if (address.find(':') == std::string::npos && scheme != "tcp") {
    address += scheme == "https" ? ":443" : ":80";
  }
  if ((scheme != "tcp" && scheme != "http" && scheme != "https") || !is_address(address)) {
    return refuse(
        "expected the address unix://PATH (with a PATH of at most 107 bytes), tcp://HOST:PORT, "
        "http://HOST:PORT or https://HOST:PORT");
  }
  if (scheme != "https") return VolumePlugin{.address = address};
  auto loaded =
      Tls::load({.certificate = plugin_field(tls, "CertFile").text,
                 .key = plugin_field(tls, "KeyFile").text,
                 .authorities = plugin_field(tls, "CAFile").text,
                 .verify_server = plugin_field(tls, "InsecureSkipVerify").text != "true"});
  TRY(loaded);
  return VolumePlugin{.address = address, .tls = *std::move(loaded)};
}

Result<VolumePlugin> read_plugin_file(const std::string& path, const struct stat& about) {
  if (path.ends_with(".sock")) return plugin_at("unix://" + path, {});
  if (!S_ISREG(about.st_mode) || about.st_size > kPluginFileBytesMax) {
    return refuse("expected a file of at most 64 KiB");
  }
  const auto text = read_file(path);
  if (!text) return refuse("cannot be read");
  if (path.ends_with(".spec")) return plugin_at(utf8_text(*text), {});
  const auto json = parse_json(utf8_text(*text));
  TRY(json);
  const std::string& url = plugin_field(*json, "Addr").text;
  if (url.empty()) return refuse("expected a JSON object with the field Addr");
  return plugin_at(url, plugin_field(*json, "TLSConfig"));
}

VolumePlugin::Answer plugin_answer(const ErrorOr<HttpResponse>& response) {
  if (failed_as(response, ErrorKind::TimedOut))
    return {.failure = "no answer within --docker-volume-plugin-timeout"};
  if (!response) {
    const std::string& why = response.error().message;
    // Drop the text after a semicolon. It is advice about calls between Meseta's daemons, which
    // does not apply to plugins.
    return {.failure = why.substr(0, why.find(';'))};
  }
  auto body = parse_json(response->body);
  std::string why = body ? plugin_field(*body, "Err").text : "";
  if (why.empty() && response->status != 200) {
    why = "status " + std::to_string(response->status) + " " + response->body;
  }
  if (why.empty() && !body) return {.failure = "the answer is not JSON"};
  if (why.empty()) return {.body = *std::move(body)};
  why.resize(std::min(why.size(), kPluginErrorBytesMax));
  std::replace_if(
      why.begin(), why.end(), [](char each) { return each < ' ' || each > '~'; }, ' ');
  return {.failure = why, .refused = true};
}

}  // namespace

const JsonValue& plugin_field(const JsonValue& object, const char* name) {
  static const JsonValue kMissing;
  for (std::size_t i = 0; i < object.keys.size(); ++i) {
    const JsonValue& value = object.items[i];
    if (equals_ignoring_case(object.keys[i], name) && value.kind != JsonValue::Kind::Null)
      return value;
  }
  return kMissing;
}

Result<VolumePlugin> VolumePlugin::find(const std::string& driver,
                                        const NamedVolumeOptions& options) {
  std::istringstream folders(options.plugin_folders);
  for (std::string folder; std::getline(folders, folder, ':');) {
    if (folder.empty()) continue;
    std::error_code error;
    folder = std::filesystem::absolute(folder, error);
    for (const char* const suffix : {".sock", ".spec", ".json"}) {
      for (const std::string& above : {folder, folder + "/" + driver}) {
        const std::string path = above + "/" + driver + suffix;
        struct stat about {};
        if (stat(path.c_str(), &about) != 0) continue;
        auto plugin = read_plugin_file(path, about);
        if (!plugin) return refuse(path + ": " + plugin.error().message);
        plugin->timeout = options.plugin_timeout;
        return plugin;
      }
    }
  }
  return refuse("unknown driver; expected local, or " + driver + ".sock, .spec or .json in " +
                options.plugin_folders + " (--docker-volume-plugins-dir)");
}

void VolumePlugin::call(Reactor& reactor, const std::string& method, const std::string& json,
                        std::function<void(const Answer&)> done) const {
  async_post(reactor,
             {.address = address,
              .target = "/" + method,
              .caller = {.tls = tls},
              .body_bytes_max = kJsonSizeMax,
              .timeout = timeout},
             {{"Accept", kPluginMediaType}, {"Content-Type", kPluginMediaType}}, json,
             [method, done = std::move(done)](const ErrorOr<HttpResponse>& response) {
               Answer answer = plugin_answer(response);
               if (!answer.failure.empty()) answer.failure.insert(0, method + ": ");
               done(answer);
             });
}

}  // namespace meseta
