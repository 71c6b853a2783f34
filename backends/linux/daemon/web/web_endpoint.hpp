// WebEndpoint serves the paths of a master that exist only for browsers: the files of the web page,
// and the sandbox files of agents. All these paths are read-only, and open to the same clients as
// the master's other pages.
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

  // Answers the request and returns true if its path belongs to this endpoint. Returns false
  // without answering for any other path.
  [[nodiscard]] bool handle(const HttpRequest& request,
                            const std::shared_ptr<HttpExchange>& exchange);

  [[nodiscard]] AgentFiles& agent_files() { return agent_files_; }

 private:
  WebFiles files_;
  AgentFiles agent_files_;
};

}  // namespace meseta
