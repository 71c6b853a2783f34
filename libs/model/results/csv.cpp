#include "model/results/csv.hpp"

#include <algorithm>

namespace meseta {

namespace {

bool looks_like_formula(std::string_view text) {
  text.remove_prefix(std::min(text.find_first_not_of(' '), text.size()));
  if (text.find_first_of("=@\t\r\n") == 0) return true;
  return text.find_first_of("+-") == 0 &&
         text.find_first_not_of("0123456789.", 1) != std::string_view::npos;
}

}  // namespace

std::string csv_field(std::string_view text) {
  if (looks_like_formula(text)) return csv_field("'" + std::string(text));
  if (text.find_first_of(",\"\r\n") == std::string_view::npos) return std::string(text);
  std::string quoted = "\"";
  for (const char c : text) {
    if (c == '"') quoted += '"';
    quoted += c;
  }
  return quoted + '"';
}

std::string waits_csv(const Summary& summary) {
  std::string text = "framework,task,waited_s,placed,reason,agent_class,class_reason,agents\n";
  for (const WaitReport& wait : summary.waits) {
    const std::string start = csv_field(wait.framework) + "," + csv_field(wait.task) + "," +
                              decimal(wait.waited.ns, 9) + (wait.pending ? ",no," : ",yes,") +
                              csv_field(wait.reason) + ",";
    if (wait.classes.empty()) text += start + ",,\n";
    for (const ClassReasons& agents : wait.classes) {
      for (const auto& [reason, count] : agents.counts) {
        text += start + csv_field(agents.agent_class) + "," + csv_field(reason) + "," +
                std::to_string(count) + "\n";
      }
    }
  }
  return text;
}

}  // namespace meseta
