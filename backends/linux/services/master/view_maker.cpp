#include "backends/linux/services/master/view_maker.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

#include "backends/linux/io/os/secret.hpp"
#include "backends/linux/services/master/entry_format.hpp"
#include "backends/linux/services/master/namespace_entries.hpp"
#include "backends/linux/services/master/stranded_data.hpp"
#include "services/network/address_book.hpp"
#include "services/network/network_entry.hpp"
#include "services/report/condition.hpp"

namespace meseta {

ViewMaker::ViewMaker() : origin_(new_secret().substr(0, 13)), addresses_revision_(new_revision()) {}

std::string ViewMaker::new_revision() { return origin_ + "." + std::to_string(++revisions_); }

void ViewMaker::update(const NetworkFacts& network, const services::State& state, Time wall,
                       bool all) {
  bool moved = false;
  lags_ = false;
  compared_ = 0;
  auto next = services_.begin();
  for (const services::Service& service : state.services) {
    if (next == services_.end() || next->first != service.name)
      next = services_.try_emplace(service.name).first;
    Known& known = (next++)->second;
    compared_ = std::max(compared_, service.revision);
    // Always rebuild a waiting service, because its status names other services and so can change
    // while its own revision stays the same.
    const bool waits = service.stage == services::Service::Stage::Waiting;
    if (std::exchange(known.revision, service.revision) == service.revision && !all && !waits)
      continue;
    ServiceView view{services::status_of(state, service), services::listed_addresses(service),
                     service.target.task.image, service.target.image};
    view.places = places_of(service);
    view.placement = services::placement_terms_of(service);
    view.needs_key = !service.logins.empty() || NamespaceHead().must_encrypt(service.target.task);
    for (services::Condition& one : network.conditions_of(service))
      view.status.conditions.push_back(services::status_of(std::move(one)));
    static const std::vector<services::ConditionStatus> kNone;
    const auto& before = known.view ? known.view->status.conditions : kNone;
    services::set_condition_times(before, wall, view.status.conditions);
    const bool has_same_parts = known.view && before == view.status.conditions &&
                                known.view->status.published == view.status.published &&
                                known.view->places == view.places &&
                                known.view->placement == view.placement &&
                                known.view->needs_key == view.needs_key;
    std::string bytes = encoded_body(view.status, services::kStateEncoding).bytes +
                        encoded_bytes(view.image_choice) + view.image;
    const bool same_addresses = known.view && known.view->addresses == view.addresses;
    if (known.view) view.network = known.view->network;
    auto entry = services::network_entry_of(network.space, service);
    if (entry) entry->membership.owner = network.owner;
    const bool routes_stay = view.network ? entry == *view.network : !entry;
    if (same_addresses && routes_stay && bytes == known.bytes && has_same_parts) continue;
    if (!routes_stay) {
      view.network = entry ? std::make_shared<services::NetworkEntry>(*std::move(entry)) : nullptr;
      view.network ? void(unrouted_.insert(service.name)) : void(unrouted_.erase(service.name));
    }
    known.bytes = std::move(bytes);
    known.view = std::make_shared<const ServiceView>(std::move(view));
    moved = moved || !same_addresses;
    changed_ = true;
  }
  if (services_.size() != state.services.size()) {
    std::erase_if(services_, [&](const auto& one) { return state.find(one.first) == nullptr; });
    std::erase_if(unrouted_, [&](const auto& name) { return !services_.contains(name); });
    moved = changed_ = true;
  }
  if (moved) addresses_revision_ = new_revision();
}

void ViewMaker::note_routed(const std::shared_ptr<const services::NetworkEntry>& entry) {
  const auto known = services_.find(entry->service);
  if (known != services_.end() && known->second.view->network == entry)
    unrouted_.erase(entry->service);
}

bool ViewMaker::is_routed(const services::NetworkEntry& entry) const {
  const auto known = services_.find(entry.service);
  return known != services_.end() && known->second.view->network &&
         *known->second.view->network == entry && !unrouted_.contains(entry.service);
}

bool ViewMaker::has_network() const {
  return std::ranges::any_of(services_,
                             [](const auto& one) { return one.second.view->network != nullptr; });
}

bool ViewMaker::lags_behind(const services::State& state) {
  const std::uint64_t before = compared_;
  for (const services::Service& service : state.services) {
    if (lags_) break;
    if (service.revision <= before) continue;
    compared_ = std::max(compared_, service.revision);
    const auto known = services_.find(service.name);
    lags_ = known == services_.end() ||
            known->second.view->addresses != services::listed_addresses(service);
  }
  return lags_;
}

std::shared_ptr<const NamespaceView> ViewMaker::build(NamespaceView frame) {
  const auto parts = [](const NamespaceView& view) {
    return std::tie(view.principal, view.user, view.framework_id, view.listed, view.intact,
                    view.problems, view.unknown_instances, view.unknown_volumes);
  };
  if (!std::exchange(changed_, false) && parts(frame) == parts(base_view_)) return nullptr;
  base_view_ = frame;
  frame.revision = new_revision();
  frame.addresses_revision = addresses_revision_;
  frame.services.reserve(services_.size());
  for (const auto& [name, known] : services_) frame.services.push_back(known.view);
  return std::make_shared<const NamespaceView>(std::move(frame));
}

}  // namespace meseta
