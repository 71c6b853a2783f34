// `meseta machine` lists the machines that have joined the cluster, issues tokens for new machines,
// and removes machines.
#include "cli/linux/accounts/account_commands.hpp"
#include "cli/linux/accounts/token_request.hpp"
#include "cli/linux/cluster/held_data.hpp"
#include "cli/linux/cluster/loss_guard.hpp"
#include "cli/linux/cluster/master_command.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/compact_json.hpp"

namespace meseta::cli {

namespace {

Result<std::string> show_machines(MasterQuery& master, const Flags& flags) {
  const auto page = account_answer(master, master.get("/machines"));
  TRY(page);
  if (flags.has("json")) return shown_json(master.body());
  TableRows rows;
  int voters = 0;
  for (const Json machine : list_in(*page, "machines")) {
    const bool is_master = text_in(machine, "role") == "master";
    const std::string member = text_in(machine, "etcd");
    if (member == "voter") ++voters;
    rows.push_back(
        {text_in(machine, "name"),
         text_in(machine, "ip") + ":" +
             std::to_string(integer_in(machine, "port").value_or(0) + (is_master ? 0 : 1)),
         !is_master                     ? "agent"
         : is_set(machine, "has_agent") ? "master, agent"
                                        : "master",
         member.empty() ? "-" : member});
  }
  if (voters == 2)
    complain("warning: with two masters, both stop working if either one fails; add a third");
  return sorted_table({"MACHINE", "ADDRESS", "RUNS", "ETCD"}, rows, 4);
}

Result<std::string> make_machine_token(MasterQuery& master, const Flags& flags) {
  const std::string role = flags.argument().empty() ? "agent" : flags.argument();
  if (role != "agent" && role != "master") return invalid_value("KIND", role, "agent or master");
  const auto request = TokenRequest::of("role", role, flags);
  TRY(request);
  return request->show(master);
}

// Lists what is lost if the machine is removed, and asks for confirmation if necessary. The
// machine's agent is looked up by the machine's name, which is also the agent's hostname.
Result<void> guard_machine(MasterQuery& master, const Flags& flags) {
  const std::string& name = flags.argument();
  const auto page = page_of_agents(master, name);
  TRY(page);
  const std::vector<KnownAgent> agents = agents_named(*page, name);
  if (agents.empty()) return {};
  return guard_loss(
      "machine remove", flags,
      loss_of_agent(master, agents.front(), "Permanently remove the machine " + name, false));
}

Result<std::string> remove_machine(MasterQuery& master, const Flags& flags) {
  TRY(guard_machine(master, flags));
  TRY(account_answer(master, master.call("/machines/remove",
                                         json_object({{"name", json_quoted(flags.argument())}}))));
  return report_line("Removed the machine " + flags.argument());
}

}  // namespace

std::vector<Command> machine_commands() {
  return {
      command_of<show_machines>({.command = "machine",
                                 .summary = "List the machines that have joined.",
                                 .flags = {json_flag()}}),
      command_of<make_machine_token>(
          {.command = "machine token",
           .argument = "KIND",
           .argument_optional = true,
           .summary = "Print a token for `meseta join`.",
           .about = "KIND is agent (the default) or master. A token for a master works only once.",
           .flags = token_flags("any number of agents, or one master")}),
      command_of<remove_machine>(
          {.command = "machine remove",
           .argument = "NAME",
           .summary = "Remove a machine that is dead or must be locked out.",
           .about = "The command lists the data on the machine, then revokes the machine's secret, "
                    "marks its agent as gone, and removes its etcd member. If the machine still "
                    "works, run `meseta leave` on it instead.",
           .flags = {yes_flag("machine remove")}})};
}

}  // namespace meseta::cli
