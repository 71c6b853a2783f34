#include "model/components/booked_services.hpp"

#include <map>
#include <set>
#include <utility>

#include "services/offer_requests.hpp"
#include "services/offers/service_rules.hpp"

namespace meseta {

namespace {

std::string service_kind_name(const std::string& service) { return "(service) " + service; }

class BookedServices final : public services::AgentRules {
 public:
  explicit BookedServices(PlacementLedger& book) : book_(book) {
    const placement::Layout& layout = book.rule_index().layout();
    for (const placement::Layout::Agent& agent : layout.agents) {
      const placement::Layout::Class& of = layout.classes[agent.class_index];
      AgentInfo info = of.info;
      info.hostname = Text(agent.name);
      for (const placement::Label& label : of.terms.labels) {
        Attribute attribute;
        attribute.name = Text(label.name);
        attribute.text = label.value == placement::kOwnName ? info.hostname : Text(label.value);
        info.attributes.list.insert(info.attributes.list.begin(), std::move(attribute));
      }
      labelled_agents_.push_back(make_ref(std::move(info)));
    }
  }

  [[nodiscard]] Ref<AgentInfo> labelled(const AgentInfo& agent) const override {
    return labelled_agents_[book_.site(agent.hostname)];
  }
  [[nodiscard]] bool forbids_all(const AgentInfo& agent) const override {
    return book_.most(0, book_.site(agent.hostname)) == 0;
  }
  [[nodiscard]] std::string violation(const services::Service& service,
                                      const AgentInfo& agent) const override {
    const std::uint32_t kind = kind_of(service);
    const std::uint32_t site = book_.site(agent.hostname);
    const auto found = book_.rule_index().violation(kind, site);
    return found ? book_.rule_index().explain(*found, kind, site) : "";
  }
  [[nodiscard]] std::optional<std::vector<ConstraintGroup>> constraint_groups(
      const services::Service& service, const std::function<bool(const AgentInfo&)>& suits,
      Time now) const override {
    const std::uint32_t kind = kind_of(service);
    std::vector<bool> open(book_.sites());
    for (std::uint32_t at = 0; at < open.size(); ++at)
      open[at] = book_.allows(kind, at) && suits(*labelled_agents_[at]);
    const Duration turn = services::OfferRequests::kScanPauseMax + book_.turn();
    return book_.choice(open, static_cast<std::uint64_t>(now.ns / turn.ns)).groups;
  }

  void add(const services::Service& service, const AgentInfo& agent) override {
    book_.add(kind_of(service),
              instance_sites_[service.name].emplace_back(book_.site(agent.hostname)));
  }
  void recount(const services::Service& service) override {
    std::vector<std::uint32_t> sites;
    for (const services::Instance& instance : service.instances) {
      // Lost instances do not count. An instance that the scheduler has abandoned has no hostname.
      if (instance.is_lost() || instance.hostname.empty()) continue;
      sites.push_back(book_.site(Text(instance.hostname)));
    }
    std::vector<std::uint32_t>& booked = instance_sites_[service.name];
    if (booked == sites) return;
    const std::uint32_t kind = kind_of(service);
    for (const std::uint32_t site : booked) book_.remove(kind, site);
    for (const std::uint32_t site : sites) book_.add(kind, site);
    booked = std::move(sites);
  }

 private:
  [[nodiscard]] std::uint32_t kind_of(const services::Service& service) const {
    return book_.kind(Text(service_kind_name(service.name)));
  }

  PlacementLedger& book_;
  // Each agent's info with its labels added as attributes, indexed by the agent's position in the
  // scenario (its site).
  std::vector<Ref<AgentInfo>> labelled_agents_;
  // For each service name, the agents (sites) on which the book currently counts the service's
  // instances.
  std::map<std::string, std::vector<std::uint32_t>> instance_sites_;
};

}  // namespace

void add_service_kinds(std::span<const services::Change> changes, placement::Layout& layout) {
  std::set<std::string> names;
  for (const services::Change& change : changes) {
    for (const services::ServiceSpec& spec : change.stack.services) {
      if (!names.insert(spec.name).second) continue;
      layout.kinds.push_back({.name = service_kind_name(spec.name),
                              .labels = services::rules_of(spec.name, spec.task).labels});
    }
  }
}

std::shared_ptr<services::AgentRules> booked_services(PlacementLedger& book) {
  return std::make_shared<BookedServices>(book);
}

}  // namespace meseta
