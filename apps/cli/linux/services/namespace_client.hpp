// NamespaceClient is a command's connection to one namespace. It uses the HTTP routes in
// docs/reference/services_api.md.
//
// It finds the leader in the same way as MasterQuery. Once a master has answered, it also waits for
// a master that restarts, by retrying each request until --request-timeout expires. A request that
// changes something must therefore have a `request_id`. A returned Json value is valid until the
// next request.
#pragma once

#include <string>
#include <utility>

#include "cli/linux/cluster/master_query.hpp"
#include "engine/base/error.hpp"

namespace meseta::cli {

[[nodiscard]] Flag namespace_flag();

struct NamedNamespace {
  std::string name;  // The name of the namespace, or empty if none was given.
  // Where the name came from, for error messages: `--namespace` or `MESETA_NAMESPACE`.
  std::string source;
};
[[nodiscard]] Result<NamedNamespace> namespace_in(const Flags& flags);

class NamespaceClient {
 public:
  // Creates a client for the namespace `space`. If `space` is empty, get() lists all namespaces.
  NamespaceClient(MasterQuery master, std::string space);

  [[nodiscard]] const std::string& space() const { return space_; }
  [[nodiscard]] MasterQuery& master() { return master_; }

  // Fetches the status of the namespace, or only of `service` if that is given. The error kind is
  // Unsupported if the master does not support namespaces.
  [[nodiscard]] ErrorOr<Json> get(const std::string& service = "", const std::string& query = "");
  // Sends `json` to the namespace in a POST request. `action` is the last part of the route, such
  // as `scale`.
  [[nodiscard]] Result<Json> post(const std::string& action, const std::string& json);

  // Returns true if the latest request failed because no leader answered.
  [[nodiscard]] bool unanswered() const { return master_.status() == 0; }
  // Returns true if the latest request failed because the namespace or the service does not exist.
  [[nodiscard]] bool unknown() const { return unknown_; }

 private:
  [[nodiscard]] ErrorOr<Json> ask(HttpRequest request, const std::string& last);

  MasterQuery master_;
  std::string space_;
  bool reached_ = false;
  bool unknown_ = false;
};

}  // namespace meseta::cli
