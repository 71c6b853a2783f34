// Uses each older name of scenarios/ and report/.
#include <string>
#include <vector>

#include "report/closest.hpp"
#include "scenarios/build_services.hpp"
#include "scenarios/fault_kinds.hpp"
#include "scenarios/forms.hpp"

using namespace meseta;

std::string_view name_of(FaultSpec::Kind kind) { return about(kind).name; }

std::string_view nearest(const std::vector<std::string>& names) { return closest("web", names); }

bool is_long(std::string_view text) { return parse_duration(text).value_or(0) > 1'000'000'000; }

bool can_name_a_service(std::string_view name) { return is_label(name); }
