#include "model/results/measures.hpp"

#include "model/results/fields.hpp"
#include "model/results/money_figures.hpp"

namespace meseta {

namespace {

class Flatten {
 public:
  explicit Flatten(std::vector<NamedMeasure>& found) : found_(found) {}

  void open(const std::string& name, const char*) { prefix_ = name + "."; }
  void close() { prefix_.clear(); }
  void text(const char*, const std::string&) {}
  void number(const char*, std::uint64_t) {}
  void measure(const std::string& name, const Measure& measure, const char*) {
    found_.push_back({prefix_ + name, measure});
  }

 private:
  std::vector<NamedMeasure>& found_;
  // The name of the open group, followed by a dot. One name is enough, because groups are never
  // nested.
  std::string prefix_;
};

}  // namespace

std::vector<NamedMeasure> measures(const Summary& summary) {
  std::vector<NamedMeasure> found;
  Flatten flatten(found);
  visit_summary(summary, flatten);
  flatten.measure("violations", violations_measure(summary), "");
  for (const NamedMeasure& one : money_measures(summary.money)) found.push_back(one);
  if (const CriticalPath& path = summary.critical_path; path.jobs > 0) {
    found.push_back({"critical_path.length", Measure::seconds(path.length)});
    found.push_back({"critical_path.makespan", path.complete
                                                   ? Measure::seconds(path.makespan)
                                                   : Measure::absent(Measure::Unit::Seconds)});
  }
  return found;
}

std::vector<NamedMeasure> measures(const FrameworkSummary& framework) {
  std::vector<NamedMeasure> found;
  Flatten flatten(found);
  visit_framework(framework, flatten);
  return found;
}

}  // namespace meseta
