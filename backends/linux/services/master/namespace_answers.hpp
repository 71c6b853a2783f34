// The answers about namespaces are their views as JSON. A long one is written in parts, between the
// turns of the master.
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
  std::string service;                // Empty: all.
  std::vector<std::string> stranded;  // Further problems. See stranded_data.hpp.
  bool placement = false;             // True if the answer has the placement terms of the services.
};

[[nodiscard]] HttpResponse namespace_answer(const ShownNamespace& shown);
[[nodiscard]] HttpResponse namespaces_answer(const std::vector<ShownNamespace>& all,
                                             const std::string& revision);
// Only the revision, if that is `seen`.
[[nodiscard]] HttpResponse addresses_answer(const NamespaceView& view, const std::string& seen);

[[nodiscard]] HttpResponse unknown_namespace(const std::string& name);
[[nodiscard]] HttpResponse namespaces_unavailable(
    const std::string& why = "this master does not serve the namespaces now");

}  // namespace meseta
