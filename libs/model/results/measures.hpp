// measures() returns all numbers of a summary as a flat list, each with its path, such as
// `tasks.lost`.
#pragma once

#include <string>
#include <vector>

#include "model/results/summary.hpp"

namespace meseta {

struct NamedMeasure {
  std::string path;
  Measure measure;
};

std::vector<NamedMeasure> measures(const Summary& summary);
std::vector<NamedMeasure> measures(const FrameworkSummary& framework);

}  // namespace meseta
