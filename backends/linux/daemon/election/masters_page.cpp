#include "backends/linux/daemon/election/masters_page.hpp"

#include <algorithm>

#include "text/json_writer.hpp"

namespace meseta {

HttpResponse masters_page(std::vector<CandidateReport> masters, const std::string& leader,
                          const std::string& why_none) {
  const auto is_leader = [&](const CandidateReport& master) { return master.address == leader; };
  // A leader that runs an earlier release publishes no report, so add an entry for it.
  if (!leader.empty() && std::none_of(masters.begin(), masters.end(), is_leader)) {
    masters.push_back({.address = leader});
  }
  std::sort(masters.begin(), masters.end(),
            [](const auto& a, const auto& b) { return a.address < b.address; });
  std::string body;
  JsonWriter json(body);
  const auto text_or_null = [&](const char* key, const std::string& text) {
    text.empty() ? json.key(key).null() : json.key(key).text(text);
  };
  json.open_object();
  text_or_null("leader", leader);
  text_or_null("why_no_leader", why_none);
  json.key("masters").open_array();
  for (const CandidateReport& master : masters) {
    const char* const other = master.current && !master.leads ? "standby" : "unknown";
    json.open_object();
    json.key("address").text(master.address);
    json.key("role").text(is_leader(master) ? "leader" : other);
    text_or_null("version", master.version);
    json.key("can_write").boolean(master.can_write);
    json.key("certificate_ended").boolean(master.certificate_expired);
    json.key("agents_asking").number(master.probing_agents);
    text_or_null("obstacle", master.wait_reason);
    json.close();
  }
  json.close();
  json.close();
  return json_response(std::move(body));
}

HttpResponse lone_master_page(const std::string& address, bool leads) {
  return masters_page({{.address = address, .version = MESETA_VERSION, .leads = leads}},
                      leads ? address : "", {});
}

}  // namespace meseta
