// ViewMaker is the latest view of one namespace. It makes the next one at the cost of the services
// that have changed, and gives it another revision only if a reader would see a difference.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "backends/linux/services/master/namespace_view.hpp"

namespace meseta {

class ViewMaker {
 public:
  ViewMaker();

  // What a view shows of the private network, and the state of its namespace does not tell.
  struct NetworkFacts {
    const std::string& space;
    const std::optional<std::string>& owner;
    std::function<std::vector<services::Condition>(const services::Service&)> conditions_of;
  };
  // It passes over services whose revision is the same, unless `all` is set.
  void follow(const NetworkFacts& network, const services::State& state, Time wall, bool all);
  // Adds services and revisions to `frame`. Null if that gives the same view as before.
  [[nodiscard]] std::shared_ptr<const NamespaceView> next(NamespaceView frame);

  [[nodiscard]] const std::string& addresses_revision() const { return addresses_revision_; }
  // Whether the state has other addresses than that revision. It can be asked within a step.
  [[nodiscard]] bool lags_behind(const services::State& state);

  // The agents route by this entry of an earlier view.
  void note_routed(const std::shared_ptr<const services::NetworkEntry>& entry);
  [[nodiscard]] bool is_routed(const services::NetworkEntry& entry) const;
  [[nodiscard]] bool is_all_routed() const { return unrouted_.empty(); }
  [[nodiscard]] bool has_network() const;

 private:
  struct Known {
    std::uint64_t revision = 0;
    std::string bytes;  // Of the view, for comparisons.
    std::shared_ptr<const ServiceView> view;
  };

  [[nodiscard]] std::string new_revision();

  std::string origin_;
  std::uint64_t revisions_ = 0;
  std::string addresses_revision_;
  std::map<std::string, Known> services_;
  std::set<std::string> unrouted_;  // Services whose latest entry some agent lacks.
  bool changed_ = true;
  NamespaceView frame_;
  std::uint64_t compared_ = 0;  // The highest revision of a service whose addresses were compared.
  bool lags_ = false;
};

}  // namespace meseta
