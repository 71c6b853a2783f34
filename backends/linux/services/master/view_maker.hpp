// ViewMaker builds the successive views of one namespace. It rebuilds only the services that have
// changed, and gives a view a new revision only if a reader would see a difference.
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

  // The facts about the private network that a view shows, and that are not in the namespace's
  // state.
  struct NetworkFacts {
    const std::string& space;
    const std::optional<std::string>& owner;
    std::function<std::vector<services::Condition>(const services::Service&)> conditions_of;
  };
  // Updates the views of the services from `state`. Services whose revision has not changed are
  // skipped, unless `all` is true.
  void update(const NetworkFacts& network, const services::State& state, Time wall, bool all);
  // Adds the services and the revisions to `frame`, and returns the result as the new view. Returns
  // null if the view would be the same as the previous one.
  [[nodiscard]] std::shared_ptr<const NamespaceView> build(NamespaceView frame);

  [[nodiscard]] const std::string& addresses_revision() const { return addresses_revision_; }
  // Returns true if the addresses in `state` differ from the addresses that addresses_revision()
  // stands for. It may be called in the middle of a step of the policy.
  [[nodiscard]] bool lags_behind(const services::State& state);

  // Records that the agents have added this network entry, from an earlier view, to their routing
  // tables.
  void note_routed(const std::shared_ptr<const services::NetworkEntry>& entry);
  [[nodiscard]] bool is_routed(const services::NetworkEntry& entry) const;
  [[nodiscard]] bool is_all_routed() const { return unrouted_.empty(); }
  [[nodiscard]] bool has_network() const;

 private:
  struct Known {
    std::uint64_t revision = 0;
    std::string bytes;  // The encoded status and image of the view, kept to detect changes.
    std::shared_ptr<const ServiceView> view;
  };

  [[nodiscard]] std::string new_revision();

  std::string origin_;
  std::uint64_t revisions_ = 0;
  std::string addresses_revision_;
  std::map<std::string, Known> services_;
  // The services whose latest network entry has not reached all agents yet.
  std::set<std::string> unrouted_;
  bool changed_ = true;
  NamespaceView base_view_;
  // The highest service revision whose addresses have already been compared with the view.
  std::uint64_t compared_ = 0;
  bool lags_ = false;
};

}  // namespace meseta
