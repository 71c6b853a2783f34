// The headers and names that engine/master had in earlier releases.
#include "engine/master/comeback.hpp"
#include "engine/master/conversion.hpp"
#include "engine/master/convert.hpp"
#include "engine/master/lost_agents.hpp"
#include "engine/master/operate.hpp"
#include "engine/master/operators.hpp"
#include "engine/master/removal.hpp"
#include "engine/master/stock.hpp"
#include "engine/master/terms.hpp"

namespace meseta::master {

void use(State& m, Bundle& bundle, const RegisterAgent& message, const Turn& turn) {
  const Converter converter{.is_operator = true};
  const Resources resources;
  const Ground ground{resources, resources};
  const Operation operation;
  if (conversion_of(operation, converter, ground)) convert(m, bundle, operation, turn);
  welcome(m, bundle.agent, message, turn);
  const Stock stock = take_stock(m, bundle.agent, message, turn);
  if (stock.lost.empty()) turn.arm(AlarmKind::Removal, 0, turn.now);
  const LostAgents::Doubt doubt{turn.now, turn.now};
  turn.arm(AlarmKind::Doubt, 0, doubt.until);
  doubt_due(m, AgentId{}, turn);
}

}  // namespace meseta::master
