// This file builds the settings that determine which offers a framework accepts: its capabilities
// and its constraints on agents.
#include <optional>
#include <string>
#include <utility>

#include "engine/constraints/constraint_filter.hpp"
#include "engine/resources/text_cursor.hpp"
#include "model/reader/builders.hpp"
#include "text/re2_matchers.hpp"

namespace meseta {

namespace {

bool* find_capability(FrameworkSpec& framework, std::string_view name) {
  Capabilities& capabilities = framework.capabilities;
  if (name == "REVOCABLE_RESOURCES") return &capabilities.revocable_resources;
  if (name == "SHARED_RESOURCES") return &capabilities.shared_resources;
  if (name == "GPU_RESOURCES") return &capabilities.gpu_resources;
  if (name == "RESERVATION_REFINEMENT") return &capabilities.reservation_refinement;
  if (name == "REGION_AWARE") return &capabilities.region_aware;
  if (name == "PARTITION_AWARE") return &framework.partition_aware;
  return nullptr;
}

void build_capabilities(const scenario::Framework& from, const Building& building,
                        FrameworkSpec& spec) {
  spec.capabilities = {};
  spec.partition_aware = false;
  for (int i = 0; i < from.capabilities_size(); ++i) {
    bool* const capability = find_capability(spec, from.capabilities(i));
    if (capability != nullptr && !*capability) {
      *capability = true;
      continue;
    }
    building.findings.refuse(
        building.places.of_item(from, "capabilities", i),
        quote_input(from.capabilities(i)) +
            (capability == nullptr ? " is not a capability; expected one of"
                                   : " is given twice; expected at most one each of") +
            " REVOCABLE_RESOURCES, SHARED_RESOURCES, GPU_RESOURCES, RESERVATION_REFINEMENT, "
            "REGION_AWARE, PARTITION_AWARE");
  }
}

AttributeSelector build_selector(const scenario::AttributeConstraint& from,
                                 const Building& building) {
  using Kind = AttributeSelector::Kind;
  const bool pseudo = from.pseudoattribute_type() != 0;
  if (pseudo == building.places.given(from, "attribute_name")) {
    building.refuse(from, {},
                    std::string(pseudo ? "the constraint has two attributes; expected only one"
                                       : "the constraint has no attribute; expected one") +
                        " of attribute_name, pseudoattribute_type");
  }
  switch (from.pseudoattribute_type()) {
    case scenario::AttributeConstraint::HOSTNAME:
      return {.kind = Kind::Hostname};
    case scenario::AttributeConstraint::REGION:
      return {.kind = Kind::Region};
    case scenario::AttributeConstraint::ZONE:
      return {.kind = Kind::Zone};
    default:
      return {.kind = Kind::AttributeName, .attribute_name = Text(from.attribute_name())};
  }
}

AttributePredicate build_predicate(const scenario::AttributeConstraint& from,
                                   const Building& building) {
  using Kind = AttributePredicate::Kind;
  AttributePredicate predicate;
  int given = 0;
  const auto take = [&](bool there, Kind kind, const std::string& text) {
    if (!there) return;
    predicate = {.kind = kind, .text = Text(text)};
    ++given;
  };
  take(from.has_exists(), from.exists() ? Kind::Exists : Kind::NotExists, {});
  take(from.has_text_equals(), Kind::TextEquals, from.text_equals());
  take(from.has_text_not_equals(), Kind::TextNotEquals, from.text_not_equals());
  take(from.has_text_matches(), Kind::TextMatches, from.text_matches());
  take(from.has_text_not_matches(), Kind::TextNotMatches, from.text_not_matches());
  if (given != 1) {
    building.refuse(from, {},
                    "the constraint has " + std::to_string(given) +
                        " conditions; expected exactly one of exists, text_equals, "
                        "text_not_equals, text_matches, text_not_matches");
  }
  return predicate;
}

std::vector<ConstraintGroup> build_constraints(const scenario::Framework& from,
                                               const Building& building) {
  std::vector<ConstraintGroup> groups;
  for (const scenario::ConstraintGroup& group : from.offer_constraints()) {
    groups.emplace_back();
    for (const scenario::AttributeConstraint& constraint : group.attribute_constraints()) {
      groups.back().constraints.push_back(
          {build_selector(constraint, building), build_predicate(constraint, building)});
    }
  }
  if (groups.empty() || building.findings.any()) return groups;
  // Compile the constraints as the master will, because the master would refuse a framework with
  // invalid constraints.
  Re2Matchers matchers;
  const auto compiled =
      ConstraintFilter::compile({.roles = {{Text(from.role()), groups}}}, matchers);
  if (!compiled) building.refuse(from, "offer_constraints", compiled.error().message);
  return groups;
}

}  // namespace

void build_terms(const scenario::Framework& from, const Building& building, FrameworkSpec& spec) {
  if (building.places.given(from, "capabilities")) {
    build_capabilities(from, building, spec);
  }
  spec.min_allocatable_resources = from.min_allocatable_resources();
  spec.offer_constraints = build_constraints(from, building);
}

}  // namespace meseta
