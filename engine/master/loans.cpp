#include "engine/master/loans.hpp"

#include <algorithm>
#include <vector>

#include "engine/allocator/preemption_access.hpp"
#include "engine/base/int128.hpp"
#include "engine/master/master.hpp"

namespace meseta {

namespace {

// Splits an amount in proportion to weights, without a rounding remainder. Call take() once for
// each weight.
struct Apportionment {
  Quantities amount;   // The amount that is still to be split. It must not exceed `weights`.
  Quantities weights;  // The sum of the weights that have not been passed to take() yet.

  Quantities take(const Quantities& weight) {
    Quantities part;
    amount.for_each([&](const ResourceName& name, Quantity whole) {
      const Int128 milli = Int128{whole.milli} * weight.get(name).milli / weights.get(name).milli;
      part.set(name, Quantity{static_cast<std::int64_t>(milli)});
    });
    amount -= part;
    weights -= weight;
    return part;
  }
};

class LoanTree {
 public:
  LoanTree(const Quotas& quotas, const LoanFacts& facts) : quotas_(quotas), facts_(facts) {
    quotas.for_each([&](const Text& role, const Quota& quota) { node_of(role).quota = quota; });
    for (const auto& [role, running] : facts.running) node_of(role).running = running;
  }

  Loans loans() {
    lacking_ = add_up(root_) - facts_.free;
    lend_below(root_);
    return std::move(loans_);
  }

 private:
  struct Node {
    Text role;
    Node* parent = nullptr;
    std::vector<Node*> children;
    Quota quota;
    // The resources used by this role itself that have not been counted as borrowed yet.
    Quantities running;
    // The usage of this role and its subroles above the guarantee that has not been counted as
    // borrowed yet.
    Quantities above;
    Quantities idle;  // The part of the guarantee that is unused and that no subrole needs.
    // How much the subroles need beyond the unused part of this role's guarantee.
    Quantities overdrawn;
    // How much this subtree would have to return to the lenders that measure() was last called for.
    Quantities returnable;
  };

  Node& node_of(const Text& role) {
    if (role.empty()) return root_;
    Node& node = nodes_[role];
    if (node.parent != nullptr) return node;
    node.role = role;
    node.parent = &node_of(Text(parent(role.view())));
    node.parent->children.push_back(&node);
    return node;
  }

  // Fills in `above`, `idle` and `overdrawn` for the node's subtree. Returns the role's need, which
  // is its unsatisfied guarantee as Quotas defines it.
  Quantities add_up(Node& node) {
    Quantities below;
    for (Node* const child : node.children) below += add_up(*child);
    const Quantities used = quotas_.consumed(node.role) - facts_.unused.of(node.role);
    const Quantities unused = node.quota.guarantee - used;
    node.above = used - node.quota.guarantee.max(facts_.reserved.of(node.role));
    node.idle = unused - below;
    node.overdrawn = below - unused;
    return unused.max(below);
  }

  // Computes `returnable` for the node's subtree: what it would have to return to the lending
  // children of the role `lenders`. A role returns only its usage above its guarantee, unless these
  // lenders are below that role.
  static const Quantities& measure(Node& node, const Text& lenders) {
    node.returnable = node.running;
    for (Node* const child : node.children) node.returnable += measure(*child, lenders);
    const bool over =
        node.role.empty() || node.role == lenders || is_ancestor(node.role.view(), lenders.view());
    if (!over) node.returnable = node.returnable.min(node.above);
    return node.returnable;
  }

  void borrow(Node& node, const Quantities& amount) {
    if (amount.empty()) return;
    Apportionment parts{amount, node.running};
    for (const Node* const child : node.children) parts.weights += child->returnable;
    for (Node* const child : node.children) borrow(*child, parts.take(child->returnable));
    node.above -= amount;
    node.running -= parts.amount;
    if (!parts.amount.empty()) loans_[node.role].borrowed += parts.amount;
  }

  void lend_below(Node& node) {
    Apportionment parts;
    for (Node* const child : node.children) {
      lend_below(*child);
      if (child->quota.lend) parts.weights += child->idle;
    }
    // Find the nearest ancestor with a guarantee that it does not lend. Only roles within that
    // ancestor can be the borrowers.
    Node* scope = &node;
    while (scope != &root_ &&
           (scope->quota.lend || scope->quota.guarantee.min(parts.weights).empty())) {
      scope = scope->parent;
    }
    parts.amount = parts.weights.min(lacking_).min(scope->overdrawn);
    if (!parts.amount.empty()) parts.amount = parts.amount.min(measure(*scope, node.role));
    lacking_ -= parts.amount;
    scope->overdrawn -= parts.amount;
    borrow(*scope, parts.amount);
    for (const Node* const child : node.children) {
      if (child->quota.lend) loans_[child->role].lent = parts.take(child->idle);
    }
  }

  const Quotas& quotas_;
  const LoanFacts& facts_;
  Node root_;
  std::map<Text, Node> nodes_;
  // The shortfall of the free resources against all guarantees that has not been counted as lent
  // yet.
  Quantities lacking_;
  Loans loans_;
};

LoanFacts loan_facts(const Master& leader) {
  const Allocator& allocator = *leader.allocator();
  const Holds& holds = Allocator::PreemptionAccess::holds_of(allocator);
  LoanFacts facts{.unused = holds.wanted,
                  .free = Allocator::PreemptionAccess::pool_of(allocator) + holds.collected};
  const OfferTable& offers = leader.offer_table();
  for (const Slot slot : leader.frameworks().ordered()) {
    const FrameworkRecord& framework = leader.frameworks()[slot];
    if (!framework.info) continue;
    std::vector<Quantities> offered(framework.roles.size());
    for_each<&OfferRecord::of_framework>(offers, framework.offers, [&](OfferTable::Number offer) {
      offered[offers[offer].role] += offers[offer].resources.ordinary();
    });
    for (std::size_t i = 0; i < offered.size(); ++i) {
      const Text& role = framework.roles[i];
      facts.running[role] += allocator.used(framework.id, role);
      facts.unused.add(role, offered[i]);
      facts.free += offered[i];
    }
  }
  for (const Slot slot : leader.agents().ordered()) {
    const AgentRecord& agent = leader.agents()[slot];
    if (!agent.accounted || allocator.total(agent.id).simple()) continue;
    allocator.total(agent.id).reserved().for_each([&](const Resource& resource) {
      facts.reserved.add(resource.reservations->back().role, Resources(resource).scalars());
    });
  }
  return facts;
}

}  // namespace

Loans loans_of(const Quotas& quotas, const LoanFacts& facts) {
  return LoanTree(quotas, facts).loans();
}

Loans loans_of(const Master& leader) {
  const Quotas& quotas = leader.allocator()->quotas();
  bool lends = false;
  quotas.for_each([&](const Text&, const Quota& quota) { lends = lends || quota.lend; });
  if (!lends) return {};
  Loans loans = loans_of(quotas, loan_facts(leader));
  for (const auto& keeper : Allocator::PreemptionAccess::lending_blockers_of(*leader.allocator())) {
    quotas.for_each_over(keeper.second, [&](const Text& role, const Quota& quota) {
      if (quota.lend) loans[role].paused_by.insert(keeper.first);
    });
  }
  return loans;
}

}  // namespace meseta
