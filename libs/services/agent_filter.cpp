#include "services/agent_filter.hpp"

#include "placement/rule_text.hpp"

namespace meseta::services {

Result<Constraint> parse_constraint(std::string_view text, TextMatchers& matchers) {
  return placement::parse_condition(text, matchers);
}

}  // namespace meseta::services
