#include "backends/linux/daemon/web/web_files.hpp"

#include <array>
#include <filesystem>
#include <functional>
#include <optional>
#include <system_error>

#include "backends/linux/io/os/percent.hpp"
#include "backends/linux/io/os/read_file.hpp"

namespace meseta {

namespace {

constexpr std::string_view kIndexFile = "index.html";
constexpr std::string_view kDygraphsFolder = "assets/dygraphs/";
constexpr std::string_view kOwnPolicy =
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; "
    "base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
// The Content-Security-Policy for files from --webui-dir. It is loose, because the web interface of
// Mesos has inline scripts and loads scripts from agents.
constexpr std::string_view kFolderPolicy = "frame-ancestors 'self'";

constexpr auto kFileTypes = std::to_array<std::pair<std::string_view, std::string_view>>({
    {".html", "text/html; charset=utf-8"},
    {".js", "text/javascript; charset=utf-8"},
    {".css", "text/css; charset=utf-8"},
    {".json", "application/json"},
    {".svg", "image/svg+xml"},
    {".png", "image/png"},
    {".gif", "image/gif"},
    {".jpg", "image/jpeg"},
    {".ico", "image/x-icon"},
    {".ttf", "font/ttf"},
    {".woff", "font/woff"},
    {".woff2", "font/woff2"},
});

std::string_view file_type(std::string_view name) {
  for (const auto& [suffix, type] : kFileTypes) {
    if (name.ends_with(suffix)) return type;
  }
  return "application/octet-stream";
}

// Returns the file's path relative to the web folder, or an empty string if the requested path must
// not be served.
std::string file_name_of(const std::string& path) {
  if (path == "/") return std::string(kIndexFile);
  const std::string decoded = percent_decoded(path);
  if (decoded.find("/.") != std::string::npos || decoded.find('\0') != std::string::npos) return {};
  return decoded.starts_with("/static/") ? "master" + decoded : decoded.substr(1);
}

std::optional<std::string> embedded_file(std::string_view name) {
  const auto found = embedded_web_files().find(name);
  if (found == embedded_web_files().end()) return std::nullopt;
  return std::string(found->second);
}

std::optional<std::string> regular_file(const std::string& path) {
  std::error_code error;  // file_size() also fails if the path is a folder or a pipe.
  const auto size = std::filesystem::file_size(path, error);
  return error || size > WebFiles::kFileBytesMax ? std::nullopt : read_file(path);
}

std::optional<std::string> folder_file(const std::string& folder, const std::string& name) {
  if (auto text = regular_file(folder + "/" + name)) return text;
  if (name == kIndexFile) return regular_file(folder + "/master/static/" + name);
  // Fall back to the embedded dygraphs, so that a plain copy of web/ works as --webui-dir.
  return name.starts_with(kDygraphsFolder) ? embedded_file(name) : std::nullopt;
}

HttpResponse file_response(const HttpRequest& request, const std::string& name,
                           std::optional<std::string> text, std::string_view policy) {
  if (!text) return refused(404, "Unknown page: " + request.path);
  const std::string tag = "W/\"" + std::to_string(std::hash<std::string>()(*text)) + "\"";
  const bool cached = request.header("If-None-Match") == tag;
  return {.status = cached ? 304U : 200U,
          .headers = {{"Content-Type", std::string(file_type(name))},
                      {"Content-Security-Policy", std::string(policy)},
                      {"X-Content-Type-Options", "nosniff"},
                      {"Cache-Control", "no-cache"},
                      {"ETag", tag}},
          .body = cached ? std::string() : *std::move(text)};
}

}  // namespace

bool WebFiles::has_route(std::string_view path) {
  return path == "/" || path.starts_with("/app/") || path.starts_with("/assets/") ||
         path.starts_with("/static/");
}

void WebFiles::handle(const HttpRequest& request,
                      const std::shared_ptr<HttpExchange>& exchange) const {
  const std::string name = file_name_of(request.path);
  if (folder_.empty() && embedded_web_files().empty()) {
    return exchange->answer(
        refused(404, "This program was built without the web page (MESETA_WEB); see --webui-dir"));
  }
  if (folder_.empty()) {
    return exchange->answer(file_response(request, name, embedded_file(name), kOwnPolicy));
  }
  const auto response = std::make_shared<HttpResponse>();
  reactor_.run_in_background(
      Reactor::BackgroundQueue::General,
      [response, request, name, folder = folder_] {
        *response = file_response(request, name, folder_file(folder, name), kFolderPolicy);
      },
      [response, exchange] { exchange->answer(std::move(*response)); });
}

}  // namespace meseta
