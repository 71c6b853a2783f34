#include "engine/demand/validation.hpp"

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/base/try.hpp"
#include "engine/resources/role.hpp"

namespace meseta {

namespace {

constexpr std::size_t kShapeCacheBytesMax = 16'384;

std::string field_of(std::size_t index) { return "shapes[" + std::to_string(index) + "]"; }

Result<void> check_at_most(std::string_view field, std::size_t value, std::size_t most,
                           std::string_view unit = "") {
  if (value <= most) return {};
  return refuse(std::string(field) + ": " + std::to_string(value) + std::string(unit) +
                " are too many; at most " + std::to_string(most));
}

Result<void> validate_cards(const DemandShape& shape) {
  const std::int64_t milli = shape.resources.gpus().milli;
  if (!shape.resources.cards().empty()) {
    return refuse(".resources: gpus name their cards; expected only an amount");
  }
  if (shape.cards == 0) return {};
  const std::int64_t each = milli / shape.cards;
  if (each > 0 && each <= Cards::kMilliMax && each * shape.cards == milli) return {};
  return refuse(".cards: " + to_string(shape.resources.gpus()) + " gpus cannot be split over " +
                std::to_string(shape.cards) + " cards; expected equal parts of 0.001 to 1");
}

Result<void> validate_shape(const CountedShape& counted) {
  if (!counted.shape) return refuse(": missing");
  const DemandShape& shape = *counted.shape;
  if (shape.name.empty()) return refuse(".name: empty; expected a name");
  auto valid = check_at_most(".name", shape.name.size(), kShapeNameSizeMax, " bytes");
  if (valid) valid = check_at_most(".count", counted.count, kShapeCountMax);
  if (valid) valid = check_at_most(".ports", shape.ports, kShapePortsMax);
  if (valid) valid = check_at_most(".resources", shape.resources.entries(), kShapeEntriesMax);
  if (valid && shape.priority) valid = validate_priority(".priority", shape.priority);
  if (!valid) return valid;
  if (shape.resources.empty()) return refuse(".resources: empty; expected what one task needs");
  if (valid = validate(shape.resources); !valid) {
    return refuse(".resources: " + valid.error().message);
  }
  if (!shape.resources.shared().empty()) {
    return refuse(".resources: shared volumes are not offered on demand; expected none");
  }
  return validate_cards(shape);
}

Result<void> validate_all_constraints(const RoleDemand& demand) {
  std::size_t all = 0;
  std::size_t regexes = 0;
  for (const CountedShape& counted : demand.shapes) {
    for (const ConstraintGroup& group : counted.shape->constraints) {
      all += group.constraints.size();
      regexes += std::count_if(group.constraints.begin(), group.constraints.end(), [](auto& one) {
        return one.predicate.kind >= AttributePredicate::Kind::TextMatches;
      });
    }
  }
  const ConstraintLimits limits;
  const auto valid = check_at_most("shapes", all, limits.constraints_max, " constraints");
  return valid ? check_at_most("shapes", regexes, limits.regexes_max, " regexes") : valid;
}

Result<void> validate_names(const RoleDemand& demand) {
  if (demand.shapes.size() <= 1) return {};
  std::vector<Text> names;
  names.reserve(demand.shapes.size());
  for (const CountedShape& counted : demand.shapes) names.push_back(counted.shape->name);
  std::sort(names.begin(), names.end());
  const auto twice = std::adjacent_find(names.begin(), names.end());
  if (twice == names.end()) return {};
  return refuse("shapes: two have the name '" + twice->str() + "'; expected different names");
}

}  // namespace

Result<void> validate_demand(const RoleDemand& demand) {
  if (auto valid = validate_role(demand.role.view()); !valid) {
    return refuse("role: " + valid.error().message);
  }
  if (demand.placement > PreferredPlacement::Spread) {
    return refuse("placement: unknown; expected PACK or SPREAD");
  }
  if (demand.offer_copies_max == 0 || demand.offer_copies_max > kOfferCopiesMax) {
    return refuse("offer_copies_max: " + std::to_string(demand.offer_copies_max) +
                  "; expected 1 to " + std::to_string(kOfferCopiesMax));
  }
  TRY(check_at_most("shapes", demand.shapes.size(), kShapesMax));
  for (std::size_t i = 0; i < demand.shapes.size(); ++i) {
    const auto valid = validate_shape(demand.shapes[i]);
    if (!valid) return refuse(field_of(i) + valid.error().message);
  }
  const auto valid = validate_names(demand);
  return valid ? validate_all_constraints(demand) : valid;
}

Result<std::shared_ptr<ConstraintFilter>> compile_shape(const RoleDemand& demand, std::size_t index,
                                                        TextMatchers& matchers) {
  const std::vector<ConstraintGroup>& groups = demand.shapes[index].shape->constraints;
  if (groups.empty()) return nullptr;
  auto filter = ConstraintFilter::compile({{{demand.role, groups}}}, matchers,
                                          {.remembered_bytes_max = kShapeCacheBytesMax});
  if (filter) return std::make_shared<ConstraintFilter>(*std::move(filter));
  std::string why = std::move(filter.error().message);
  const std::string as_offer_constraints = field_name(demand.role);
  if (why.starts_with(as_offer_constraints)) why.erase(0, as_offer_constraints.size());
  return refuse(field_of(index) + ".constraints" + why);
}

}  // namespace meseta
