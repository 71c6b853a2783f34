// This file has the guarded() wrappers for resource estimators and QoS controllers.
#include <algorithm>
#include <utility>

#include "engine/resources/text_cursor.hpp"
#include "modules/loader/guards.hpp"

namespace meseta {

namespace {

Result<Quantities> checked_estimate(Quantities lent, const Quantities& total) {
  std::string wrong;
  lent.for_each([&](const ResourceName& name, Quantity) {
    if (name == KnownName::Gpus || total.get(name) == Quantity{}) wrong = name.view();
  });
  if (!wrong.empty()) {
    return refuse("cannot lend " + quote_input(wrong) +
                  "; expected scalar resources that the agent has, other than gpus");
  }
  if (!total.addable(lent)) return refuse("the amounts are too large");
  return lent;
}

class GuardedEstimator final : public ResourceEstimator {
 public:
  explicit GuardedEstimator(ModuleInstance<ResourceEstimator> one) : module_(std::move(one)) {}

  [[nodiscard]] Result<Quantities> estimate(const AgentLoad& load) override {
    return module_.call_reported("estimate()", [&](ResourceEstimator& estimator) {
      auto lent = estimator.estimate(load);
      return lent ? checked_estimate(*std::move(lent), load.total.scalars()) : lent;
    });
  }

 private:
  ModuleInstance<ResourceEstimator> module_;
};

bool is_revocable(const std::string& container, const AgentLoad& load) {
  return std::any_of(load.containers.begin(), load.containers.end(), [&](const auto& each) {
    return each.id == container && !each.resources.revocable().empty();
  });
}

class GuardedController final : public QosController {
 public:
  explicit GuardedController(ModuleInstance<QosController> one) : module_(std::move(one)) {}

  [[nodiscard]] Result<std::vector<Eviction>> evictions(const AgentLoad& load) override {
    auto wanted = module_.call_reported(
        "evictions()", [&](auto& controller) { return controller.evictions(load); });
    if (!wanted) return wanted;
    std::erase_if(*wanted, [&](const Eviction& each) {
      if (is_revocable(each.container, load)) return false;
      module_.failed(module_.name, "evictions(): " + quote_input(each.container) +
                                       " is not a container with revocable resources");
      return true;
    });
    return wanted;
  }

 private:
  ModuleInstance<QosController> module_;
};

}  // namespace

std::shared_ptr<ResourceEstimator> guarded(ModuleInstance<ResourceEstimator> one) {
  return std::make_shared<GuardedEstimator>(std::move(one));
}

std::shared_ptr<QosController> guarded(ModuleInstance<QosController> one) {
  return std::make_shared<GuardedController>(std::move(one));
}

}  // namespace meseta
