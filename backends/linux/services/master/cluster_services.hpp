// ClusterServices is the interface through which a master's own thread reads and changes
// namespaces.
//
//     master's thread     change() ...                          views(), `done`, scheduler calls
//                              \                                   /
//     namespaces' thread        policies --> entries of the registry
//
// All functions and callbacks run in the master's thread, and none of them blocks. Each `done`
// callback is called exactly once, and never before the function has returned. This interface does
// not check the rights of callers.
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

  // Returns true if this master is the leader and has loaded the namespaces. While it returns
  // false, views() is empty.
  [[nodiscard]] virtual bool ready() const = 0;
  [[nodiscard]] virtual const NamespaceViews& views() const = 0;
  // `changed` is called after each change of ready() or views().
  virtual void watch(std::function<void()> changed) = 0;

  virtual void change(NamespaceChange change, std::function<void(ChangeOutcome)> done) = 0;
  // Passes a copy of the namespace's state to `done`, or an error if this master is no longer the
  // leader. `only` names the services to copy. If one of them is a job, all jobs are copied. If
  // `only` is empty, everything is copied.
  virtual void copy(const std::string& name, const std::set<std::string>& only,
                    std::function<void(Result<NamespaceCopy>)> done) = 0;
  // Reports the progress of the clients that write the namespace's listings. Call it whenever the
  // progress changes. A new leader starts without any such clients.
  virtual void set_listings(const std::string& name, ListingProgress progress) = 0;
};

}  // namespace meseta
