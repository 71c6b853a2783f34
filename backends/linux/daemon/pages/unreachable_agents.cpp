#include "backends/linux/daemon/pages/walks.hpp"

namespace meseta {

void write_unreachable_slaves(const Page& page) {
  begin_list(page, "unreachable_slaves");
  walk_chosen_agents(page, [&page](const AgentRecord& agent) {
    const Registry::Agent* const known = page.master.registry().agent(agent.id);
    if (agent.state != AgentState::Unreachable || known == nullptr) return;
    page.json.open_object(JsonWriter::Shape::Flat);
    page.json.key("id").text(to_string(agent.id));
    page.json.key("hostname").text(known->info->hostname.view());
    write_time("unreachable_time", known->unreachable_since, page.json);
    page.json.close();
  });
  end(page);
}

}  // namespace meseta
