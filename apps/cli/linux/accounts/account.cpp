// `meseta account` lists, adds and removes accounts, and issues and revokes their tokens and
// logins.
#include <algorithm>
#include <optional>

#include "api/error_texts.hpp"
#include "backends/linux/accounts/rights.hpp"
#include "backends/linux/accounts/team_limit.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/linux/accounts/account_commands.hpp"
#include "cli/linux/accounts/token_request.hpp"
#include "cli/linux/cluster/loss_guard.hpp"
#include "cli/linux/cluster/master_command.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/compact_json.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

namespace {

std::string limit_and_use(Json account) {
  const std::string used = text_in(account, "used");
  return "limited to " + text_in(account, "limit") + (used.empty() ? "" : ", and uses " + used);
}

Result<std::string> show_accounts(MasterQuery& master, const Flags& flags) {
  const auto page = account_answer(master, master.get("/accounts"));
  TRY(page);
  if (flags.has("json")) return shown_json(master.body());
  TableRows all{{"ACCOUNT", "RIGHTS"}};
  TableRows secrets{{"ID", "KIND", "FOR", "DETAIL"}};
  for (const Json account : list_in(*page, "accounts")) {
    const std::string name = text_in(account, "name");
    all.push_back(
        {name, accounts::rights_in(account).transform(accounts::describe_rights).value_or("?")});
    if (json_at(account, "limit")) all.back().back() += "; " + limit_and_use(account);
    for (const Json login : list_in(account, "logins")) {
      secrets.push_back({text_in(login, "id"), "login", name,
                         "from " + text_in(login, "from") + " since " + text_in(login, "since")});
    }
  }
  for (const Json token : list_in(*page, "tokens")) {
    const std::string name = text_in(token, "account");
    secrets.push_back({text_in(token, "id"), "token",
                       name.empty() ? "new " + text_in(token, "role") + "s" : name,
                       "until " + text_in(token, "ends")});
  }
  return shown_table(all, 2) + "\n" + shown_table(secrets, 4);
}

Result<accounts::Rights> requested_rights(const Flags& flags) {
  using accounts::Rights;
  using accounts::Role;
  Rights rights{.role = Role::Team,
                .privileged = flags.has("privileged"),
                .private_network = flags.has("private-network")};
  for (const Role role : {Role::Admin, Role::Viewer, Role::Metrics}) {
    const std::string name(name_of(role));
    if (!flags.has(name)) continue;
    if (rights.role != Role::Team)
      return refuse("--" + name + " cannot be combined with other rights");
    rights.role = role;
  }
  for (const auto& [flag, names] : {std::pair{"deploy", &Rights::namespaces},
                                    {"roles", &Rights::roles},
                                    {"users", &Rights::users},
                                    {"host-paths", &Rights::host_paths},
                                    {"networks", &Rights::networks},
                                    {"ports", &Rights::ports}}) {
    if (!flags.has(flag)) continue;
    auto listed = listed_names(*flags.get(flag));
    if (!listed) return refuse("--" + std::string(flag) + ": " + listed.error().message);
    rights.*names = *std::move(listed);
  }
  TRY(validate(rights));
  return rights;
}

// Returns the rights that the account `name` currently has, or nullopt if there is no such account.
Result<std::optional<accounts::Rights>> current_rights(MasterQuery& master,
                                                       const std::string& name) {
  const auto page = account_answer(master, master.get("/accounts"));
  TRY(page);
  for (const Json account : list_in(*page, "accounts")) {
    if (text_in(account, "name") != name) continue;
    const auto rights = accounts::rights_in(account);
    TRY(rights);
    return std::optional(*rights);
  }
  return std::optional<accounts::Rights>();
}

Result<void> guard_restrictions(const Flags& flags, const accounts::Rights& before,
                                const accounts::Rights& after) {
  if (!before.private_network || after.private_network || after.role != before.role) return {};
  accounts::Rights kept = after;
  kept.private_network = true;
  return guard_loss(
      "account add", flags,
      {.action = "Let the tasks of " + flags.argument() + " leave the private network",
       .consequence = "lifts a restriction of " + flags.argument(),
       .data = {"--private-network"},
       .recovery_advice = "to restore the restriction, run `" +
                          accounts::command_for(flags.argument(), kept) + "`"});
}

Result<std::string> add_account(MasterQuery& master, const Flags& flags) {
  const auto rights = requested_rights(flags);
  TRY(rights);
  const auto request = TokenRequest::of("account", flags.argument(), flags);
  TRY(request);
  const auto before = current_rights(master, flags.argument());
  TRY(before);
  if (*before) TRY(guard_restrictions(flags, **before, *rights));
  std::string body;
  JsonWriter json(body);
  json.open_object();
  json.key("name").text(flags.argument());
  write_rights(*rights, json);
  json.close();
  TRY(account_answer(master, master.call("/accounts/set", body)));
  const accounts::Names lost = *before ? lost_grants(**before, *rights) : accounts::Names();
  if (!lost.empty()) {
    complain(without_controls(flags.argument() + " no longer has " + join_texts(lost, ", ") +
                              "; to undo that, run `" + command_for(flags.argument(), **before) +
                              "`"));
  }
  return request->show(master);
}

// Returns true if the account uses more of some resource than its limit.
bool is_above_limit(Json account) {
  using accounts::TeamLimit;
  TeamLimit used = accounts::changed_limit({}, text_in(account, "used")).value_or(TeamLimit());
  return std::ranges::any_of(
      accounts::changed_limit({}, text_in(account, "limit")).value_or(TeamLimit()),
      [&](const auto& limit) { return used[limit.first] > limit.second; });
}

Result<std::string> limit_account(MasterQuery& master, const Flags& flags) {
  const auto resources = flags.get("resources");
  if (!resources)
    return refuse("missing --resources; expected amounts such as 'cpus:4;mem:8192', or none");
  const std::string& name = flags.argument();
  // The result is not needed. The request fails on a cluster without accounts, so that an
  // "unsupported" error from the next request can only mean that the master is too old.
  TRY(current_rights(master, name));
  const auto page = master.call(
      "/accounts/limit",
      json_object({{"name", json_quoted(name)}, {"resources", json_quoted(*resources)}}));
  if (!page && api::classify_error(page.error().message) == ErrorKind::Unsupported)
    return refuse("the master cannot limit teams; upgrade the masters");
  TRY(page);
  if (!json_at(*page, "limit")) return report_line("The team " + name + " has no limit");
  return report_line("The team " + name + " is " + limit_and_use(*page)) +
         (is_above_limit(*page)
              ? report_line(
                    "Its tasks keep running, but cannot be replaced while it is above the limit")
              : "");
}

Result<std::string> make_account_token(MasterQuery& master, const Flags& flags) {
  const auto request = TokenRequest::of("account", flags.argument(), flags);
  TRY(request);
  return request->show(master);
}

Result<std::string> remove_account(MasterQuery& master, const Flags& flags) {
  TRY(account_answer(master, master.call("/accounts/remove",
                                         json_object({{"name", json_quoted(flags.argument())}}))));
  return report_line("Removed the account " + flags.argument() + "; its tasks keep running");
}

Result<std::string> revoke_secret(MasterQuery& master, const Flags& flags) {
  TRY(account_answer(master, master.call("/accounts/revoke",
                                         json_object({{"id", json_quoted(flags.argument())}}))));
  return report_line("Revoked " + flags.argument());
}

std::vector<Flag> rights_flags() {
  const auto names = [](std::string name, std::string value, const std::string& help) {
    return Flag{.name = std::move(name),
                .value = std::move(value),
                .help = help + " At most 100, separated by commas.",
                .standard = "none"};
  };
  std::vector<Flag> flags{
      names("deploy", "NAMESPACES",
            "Change the services in these namespaces, read their logs, and run commands in them."),
      names("roles", "ROLES", "Run frameworks in these roles, and in the roles below them."),
      names("users", "USERS", "Run commands without an image, as these host users."),
      names("host-paths", "PATHS", "Mount exactly these host paths."),
      names("networks", "NAMES", "Use these Docker or CNI networks."),
      names("ports", "PORTS", "Publish these ports."),
      {.name = "private-network",
       .help =
           "Refuse all of the account's tasks except services and jobs in the private network."},
      {.name = "privileged",
       .help = "Let the account's tasks request any privilege, which lets them become root on the "
               "agents."},
      {.name = "admin", .help = "Allow everything."},
      {.name = "viewer", .help = "Read state, but not logs or files."},
      {.name = "metrics", .help = "Read only the metrics of masters and agents."}};
  for (Flag& flag : token_flags("1")) flags.push_back(std::move(flag));
  flags.push_back(yes_flag("account add"));
  return flags;
}

}  // namespace

std::vector<Command> account_commands() {
  return {command_of<show_accounts>({.command = "account",
                                     .summary = "List accounts, their logins, and valid tokens.",
                                     .flags = {json_flag()}}),
          command_of<add_account>(
              {.command = "account add",
               .argument = "NAME",
               .summary = "Add an account, and print a token for `meseta login`.",
               .about = "If the account exists, these rights replace its current ones, but its "
                        "logins and its limit are kept. An existing account cannot gain or lose "
                        "--admin, --viewer or --metrics.",
               .flags = rights_flags()}),
          command_of<limit_account>(
              {.command = "account limit",
               .argument = "NAME",
               .summary = "Limit what a team can run and reserve, across all roles.",
               .about = "Limits for resources that you do not list are unchanged. Running tasks "
                        "are not killed.",
               .flags = {{.name = "resources",
                          .value = "AMOUNTS",
                          .help = "Limits such as 'cpus:8;mem:16384;gpus:none', or none. mem and "
                                  "disk are in MB."}}}),
          command_of<make_account_token>({.command = "account token",
                                          .argument = "NAME",
                                          .summary = "Print another token for an account.",
                                          .flags = token_flags("1")}),
          command_of<revoke_secret>(
              {.command = "account revoke",
               .argument = "ID",
               .summary = "Revoke a login, or a token and all logins created with it.",
               .about = "The connections of revoked logins are closed. `meseta account` lists the "
                        "ids. Machines that joined with a revoked token stay in the cluster."}),
          command_of<remove_account>({.command = "account remove",
                                      .argument = "NAME",
                                      .summary = "Remove an account with its logins and tokens."})};
}

}  // namespace meseta::cli
