#include "engine/master/allocator_input.hpp"

#include <utility>

#include "engine/base/try.hpp"
#include "engine/constraints/validation.hpp"

namespace meseta::master {

namespace {

class NoMatchers final : public TextMatchers {
 public:
  Result<std::unique_ptr<TextMatcher>> compile(std::string_view) override {
    return refuse("regexes are not supported by this master; expected another predicate");
  }
};

}  // namespace

TextMatchers& matchers_of(const MasterOptions& options) {
  static NoMatchers none;  // All masters can share this object, because it has no state.
  return options.text_matchers ? *options.text_matchers : none;
}

Result<std::shared_ptr<ConstraintFilter>> compile_constraints(const FrameworkInfo& info,
                                                              const MasterOptions& options) {
  if (info.constraints.empty()) return nullptr;
  TRY(validate_constrained_roles(info.constraints, info.roles));
  auto filter = ConstraintFilter::compile(info.constraints, matchers_of(options));
  TRY(filter);
  return std::make_shared<ConstraintFilter>(*std::move(filter));
}

AgentFacts facts_of(const AgentInfo& info) {
  return AgentFacts::of(info.hostname, info.domain.view(), info.attributes);
}

}  // namespace meseta::master
