// ClusterServices are the namespaces of a master, as its own thread reaches them.
//
//     master's thread     change() ...                          views(), `done`, scheduler calls
//                              \                                   /
//     namespaces' thread        policies --> entries of the registry
//
// All functions and callbacks run in the master's thread, and none blocks. Each `done` is called
// once, and never within the call. It checks no rights of callers.
#pragma once

#include <functional>
#include <set>
#include <string>

#include "backends/linux/services/master/namespace_change.hpp"
#include "backends/linux/services/master/namespace_view.hpp"

namespace meseta {

class ClusterServices {
 public:
  ClusterServices() = default;
  ClusterServices(const ClusterServices&) = delete;
  ClusterServices& operator=(const ClusterServices&) = delete;
  virtual ~ClusterServices() = default;

  // This master leads, and has read the namespaces. Otherwise there are no views.
  [[nodiscard]] virtual bool ready() const = 0;
  [[nodiscard]] virtual const NamespaceViews& views() const = 0;
  // `changed` is called after each change of ready() or views().
  virtual void watch(std::function<void()> changed) = 0;

  virtual void change(NamespaceChange change, std::function<void(ChangeOutcome)> done) = 0;
  // `only`: the services to copy, and with a job all jobs; empty: all.
  // An error: this master does not lead any more.
  virtual void copy(const std::string& name, const std::set<std::string>& only,
                    std::function<void(Result<NamespaceCopy>)> done) = 0;
  // Call it when that changes. Each leader begins without clients.
  virtual void set_listings(const std::string& name, ListingProgress progress) = 0;
};

}  // namespace meseta
