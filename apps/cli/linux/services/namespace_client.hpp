// A NamespaceClient is the connection of a command to one namespace, by the routes of
// docs/reference/services_api.md.
//
// It finds the leader as any MasterQuery. Once a master has answered, it also waits for one that
// restarts: a request is repeated until --request-timeout is over. So a change needs a
// `request_id`. An answer is valid until the next request.
#pragma once

#include <string>
#include <utility>

#include "cli/linux/cluster/master_query.hpp"
#include "engine/base/error.hpp"

namespace meseta::cli {

[[nodiscard]] Flag namespace_flag();

struct NamedNamespace {
  std::string name;    // Empty: none is named.
  std::string source;  // For errors: `--namespace` or `MESETA_NAMESPACE`.
};
[[nodiscard]] Result<NamedNamespace> namespace_in(const Flags& flags);

class NamespaceClient {
 public:
  // With an empty `space`, get() lists all namespaces.
  NamespaceClient(MasterQuery master, std::string space);

  [[nodiscard]] const std::string& space() const { return space_; }
  [[nodiscard]] MasterQuery& master() { return master_; }

  // Unsupported: the master has no namespaces.
  [[nodiscard]] ErrorOr<Json> get(const std::string& service = "", const std::string& query = "");
  // `action`: the last part of the route, such as `scale`.
  [[nodiscard]] Result<Json> post(const std::string& action, const std::string& json);

  // Why the latest request has failed.
  [[nodiscard]] bool unanswered() const { return master_.status() == 0; }
  [[nodiscard]] bool unknown() const { return unknown_; }  // The namespace, or the service.

 private:
  [[nodiscard]] ErrorOr<Json> ask(HttpRequest request, const std::string& last);

  MasterQuery master_;
  std::string space_;
  bool reached_ = false;
  bool unknown_ = false;
};

}  // namespace meseta::cli
