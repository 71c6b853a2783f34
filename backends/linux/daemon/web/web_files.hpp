// WebFiles are the files of the web page: those in the program, or those of --webui-dir.
//
//     /                    index.html
//     /app/X  /assets/X    app/X, assets/X
//     /static/X            master/static/X, where older web interfaces of Mesos have all files
//
// No other file of the folder can be read, nor one whose name begins with a dot.
#pragma once

#include <cstddef>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "backends/linux/io/net/http_exchange.hpp"
#include "backends/linux/io/reactor/reactor.hpp"

namespace meseta {

// The folder web/ and dygraphs, by their paths. Empty without the part MESETA_WEB.
const std::map<std::string_view, std::string_view>& embedded_web_files();

class WebFiles {
 public:
  static constexpr std::size_t kFileBytesMax = 16U << 20U;

  // `folder`: empty for the embedded files.
  WebFiles(Reactor& reactor, std::string folder) : reactor_(reactor), folder_(std::move(folder)) {}

  [[nodiscard]] static bool has_route(std::string_view path);
  void handle(const HttpRequest& request, const std::shared_ptr<HttpExchange>& exchange) const;

 private:
  Reactor& reactor_;
  std::string folder_;
};

}  // namespace meseta
