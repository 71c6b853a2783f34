// The section `external` is what a scenario says about external frameworks. How is one of its
// faults read and written outside of a file?
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "engine/base/result.hpp"
#include "model/scenario/scenario.hpp"
#include "text/re2_matchers.hpp"
#include "text/yaml.hpp"

namespace meseta {

// The reader accepts only those patterns of a TaskRule that compile with these limits.
inline constexpr Re2Matchers::Options kTaskPatternLimits{.memory_bytes_max = 256 << 10,
                                                         .program_size_max = 5'000};

// Reads an item of `external.faults`, in YAML or JSON. It needs neither `at` nor `after`, and then
// has the time 0. Errors have no place.
[[nodiscard]] Result<ExternalFault> read_external_fault(std::string_view text,
                                                        const Scenario& within);

// The item of `faults`, or of `external.faults`, that is read as this fault.
[[nodiscard]] YamlNode yaml_of_fault(const FaultSpec& fault);
[[nodiscard]] YamlNode yaml_of_fault(const ExternalFault& fault);

// The warning of a command that runs no external framework, if the scenario has the section.
[[nodiscard]] std::optional<std::string> unused_external(const Scenario& scenario);

}  // namespace meseta
