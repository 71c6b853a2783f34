// These functions build the HTTP responses that show the views of namespaces as JSON. A long
// response is written in parts, between the turns of the master.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "backends/linux/io/net/http_message.hpp"
#include "backends/linux/services/master/namespace_view.hpp"

namespace meseta {

struct ShownNamespace {
  std::shared_ptr<const NamespaceView> view;
  bool may_change = false;
  bool instances = true;
  std::string service;  // The only service to show. If empty, all services are shown.
  // Messages about stranded data (stranded_data.hpp), which are shown with the view's problems.
  std::vector<std::string> stranded;
  // True if the response should include the placement terms of the services.
  bool placement = false;
};

[[nodiscard]] HttpResponse namespace_answer(const ShownNamespace& shown);
[[nodiscard]] HttpResponse namespaces_answer(const std::vector<ShownNamespace>& all,
                                             const std::string& revision);
// Returns the addresses of the namespace's services, with their revision. If that revision equals
// `seen`, the response has only the revision.
[[nodiscard]] HttpResponse addresses_answer(const NamespaceView& view, const std::string& seen);

[[nodiscard]] HttpResponse unknown_namespace(const std::string& name);
[[nodiscard]] HttpResponse namespaces_unavailable(
    const std::string& why = "this master is not serving namespaces at the moment");

}  // namespace meseta
