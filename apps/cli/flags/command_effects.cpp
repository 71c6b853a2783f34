#include "cli/flags/command_effects.hpp"

#include <algorithm>
#include <array>

namespace meseta::cli {

namespace {

struct EffectRow {
  Effect effect;
  std::string_view commands;  // The names of the subcommands, each followed by a comma.
};

// A command with the effect Ends or Destroys must call the guard in loss_guard.hpp.
constexpr auto kEffectRows = std::to_array<EffectRow>({
    {Effect::Destroys, "data delete,data forget,volumes destroy,"},
    {Effect::Ends,
     "account add,down,drain,leave,machine remove,registry copy,registry restore,teardown,up,"},
    {Effect::Disrupts,
     "account limit,account remove,account revoke,acls set,data import,data move,deactivate,kill,"
     "maintenance cancel,maintenance down,maintenance schedule,promote,quota remove,quota set,"
     "rate-limits set,restart,resume,rollback,scale,unreserve,volumes resize,weights set,"
     "whitelist set,"},
    {Effect::Harmless,
     "account,account token,acls,agent,agents,calibrate,check,completion,containers,"
     "convert,data,data export,doctor,events,exec,execute,fault,fault heal,fault kinds,frameworks,"
     "handover,help,history,init,join,listings,local,login,logout,logs,machine,machine token,"
     "maintenance,maintenance up,manual,master,masters,module,module new,plan,plan buy,"
     "plan compact,plan drain,plan fit,plan shrink,plan size,ps,quota,rate-limits,reactivate,"
     "registry,registry backup,replay,reservations,reserve,roles,run,scenario,scenario from,serve,"
     "state,sweep,tasks,top,trace,usage,version,volumes,volumes create,weights,whitelist,why,"},
});

}  // namespace

std::vector<std::string_view> commands_with(Effect effect) {
  std::string_view rest = std::ranges::find(kEffectRows, effect, &EffectRow::effect)->commands;
  std::vector<std::string_view> names;
  while (!rest.empty()) {
    names.push_back(rest.substr(0, rest.find(',')));
    rest.remove_prefix(std::min(rest.size(), names.back().size() + 1));
  }
  return names;
}

std::optional<Effect> effect_of(std::string_view command) {
  for (const EffectRow& row : kEffectRows) {
    if (std::ranges::count(commands_with(row.effect), command) > 0) return row.effect;
  }
  return std::nullopt;
}

}  // namespace meseta::cli
