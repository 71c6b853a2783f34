// The `external` section of a scenario describes external frameworks. These functions read and
// write a single fault of that section outside of a scenario file.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "engine/base/result.hpp"
#include "model/scenario/scenario.hpp"
#include "text/re2_matchers.hpp"
#include "text/yaml.hpp"

namespace meseta {

// The limits for the regular expressions in a TaskRule. The scenario reader refuses a pattern that
// does not compile within these limits.
inline constexpr Re2Matchers::Options kTaskPatternLimits{.memory_bytes_max = 256 << 10,
                                                         .program_size_max = 5'000};

// Parses one item of `external.faults` from YAML or JSON. If the item has neither `at` nor `after`,
// the fault happens at time 0. Error messages contain no file position.
[[nodiscard]] Result<ExternalFault> read_external_fault(std::string_view text,
                                                        const Scenario& within);

// These functions return the YAML form of a fault, as an item of `faults` or of `external.faults`
// respectively.
[[nodiscard]] YamlNode yaml_of_fault(const FaultSpec& fault);
[[nodiscard]] YamlNode yaml_of_fault(const ExternalFault& fault);

// Returns a warning that the `external` section is ignored, or nullopt if the scenario has no such
// section. It is for commands that run no external framework.
[[nodiscard]] std::optional<std::string> unused_external_warning(const Scenario& scenario);

}  // namespace meseta
