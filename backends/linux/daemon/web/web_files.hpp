// WebFiles serves the static files of the web page. They are either embedded in the program, or
// read from the folder that --webui-dir names.
//
//     /                    index.html
//     /app/X  /assets/X    app/X, assets/X
//     /static/X            master/static/X, where older web interfaces of Mesos have all files
//
// No other file in the folder can be read, and neither can a file whose name begins with a dot.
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

// Returns the contents of the embedded files, keyed by path. These are the files of the folder web/
// and of the library dygraphs. The map is empty if the program was built without MESETA_WEB.
const std::map<std::string_view, std::string_view>& embedded_web_files();

class WebFiles {
 public:
  static constexpr std::size_t kFileBytesMax = 16U << 20U;

  // `folder` is the folder to serve. If it is empty, the embedded files are served.
  WebFiles(Reactor& reactor, std::string folder) : reactor_(reactor), folder_(std::move(folder)) {}

  [[nodiscard]] static bool has_route(std::string_view path);
  void handle(const HttpRequest& request, const std::shared_ptr<HttpExchange>& exchange) const;

 private:
  Reactor& reactor_;
  std::string folder_;
};

}  // namespace meseta
