#include "backends/linux/daemon/election/candidate_report.hpp"

#include <algorithm>

#include "text/json_writer.hpp"
#include "text/page_values.hpp"

namespace meseta {

std::string to_string(const CandidateReport& report) {
  constexpr std::size_t kObstacleBytesMax = 500;
  std::string text;
  JsonWriter json(text);
  json.open_object(JsonWriter::Shape::Flat);
  json.key("address").text(report.address);
  json.key("version").text(report.version);
  json.key("leads").boolean(report.leads);
  json.key("can_write").boolean(report.can_write);
  json.key("certificate_ended").boolean(report.certificate_expired);
  json.key("reached").number(report.probing_agents);
  json.key("obstacle").text(report.wait_reason.substr(0, kObstacleBytesMax));
  json.key("key").number(report.key);
  json.close();
  if (text.ends_with('\n')) text.pop_back();
  return text;
}

std::optional<CandidateReport> parse_candidate_report(const std::string& text) {
  simdjson::dom::parser parser;
  Json json;
  if (parser.parse(text).get(json) != simdjson::SUCCESS) return std::nullopt;
  if (text_in(json, "address").empty()) return std::nullopt;
  const std::int64_t reached = integer_in(json, "reached").value_or(0);
  return CandidateReport{.address = text_in(json, "address"),
                         .version = text_in(json, "version"),
                         .leads = is_set(json, "leads"),
                         .can_write = is_set(json, "can_write"),
                         .certificate_expired = is_set(json, "certificate_ended"),
                         .probing_agents = static_cast<std::uint32_t>(
                             std::clamp<std::int64_t>(reached, 0, UINT32_MAX)),
                         .wait_reason = text_in(json, "obstacle"),
                         .key = static_cast<std::uint32_t>(integer_in(json, "key").value_or(0))};
}

}  // namespace meseta
