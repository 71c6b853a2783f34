// WebEndpoint is what a master serves only for browsers: the files of the web page, and those of
// agents. All of it is read-only, and for the same clients as the master's other pages.
#pragma once

#include <memory>
#include <utility>

#include "backends/linux/daemon/web/agent_files.hpp"
#include "backends/linux/daemon/web/web_files.hpp"

namespace meseta {

class WebEndpoint {
 public:
  WebEndpoint(WebFiles files, AgentFiles agent_files)
      : files_(std::move(files)), agent_files_(std::move(agent_files)) {}

  // False if the path is not one of its own.
  [[nodiscard]] bool handle(const HttpRequest& request,
                            const std::shared_ptr<HttpExchange>& exchange);

  [[nodiscard]] AgentFiles& agent_files() { return agent_files_; }

 private:
  WebFiles files_;
  AgentFiles agent_files_;
};

}  // namespace meseta
