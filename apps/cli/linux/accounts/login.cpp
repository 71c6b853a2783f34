// This file implements `meseta login` and `meseta logout`.
#include "backends/linux/io/net/address.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/flags/login_source.hpp"
#include "cli/linux/accounts/account_commands.hpp"
#include "cli/linux/accounts/first_contact.hpp"
#include "cli/linux/accounts/logins.hpp"
#include "cli/linux/cluster/master_command.hpp"
#include "engine/base/try.hpp"
#include "model/reader/services_file.hpp"

namespace meseta::cli {

namespace {

// Returns the folder of the stored login called `name`. The account name alone is enough if only
// one login has it. The error message does not include `name`, because it could be a mistyped
// token, which is secret.
Result<std::string> login_named(const std::string& name) {
  std::vector<std::string> found;
  for (const std::string& login : stored_logins()) {
    if (login_name(login) == name) return login;
    if (login_name(login).starts_with(name + "@")) found.push_back(login);
  }
  if (found.size() == 1) return found.front();
  return refuse(
      "expected a token, or the name of exactly one of the logins listed by `meseta login`");
}

std::string logins_table() {
  TableRows rows{{"LOGIN", "IN USE", "NAMESPACE", "FILES"}};
  for (const std::string& login : stored_logins()) {
    const std::string space = login_text(login, "namespace");
    rows.push_back({login_name(login), login == current_login() ? "yes" : "-",
                    space.empty() ? "-" : space, login});
  }
  return shown_table(rows, 4);
}

Result<std::string> login_of_token(const Flags& flags) {
  const auto token = token_in(flags);
  TRY(token);
  if (token->kind != accounts::Token::Kind::Login)
    return refuse("this token is for a machine; use it with `meseta join`");
  return log_in({*token, flags.has("master"), flags.get("namespace").value_or("")});
}

Result<void> use_address(const std::string& login, const std::string& address) {
  if (!is_address(address)) return invalid_value("--master", address, "HOST:PORT");
  const accounts::MachineFolder folder(login);
  const auto fingerprint = folder.read("ca.pem").and_then(accounts::fingerprint_of);
  TRY(fingerprint);
  TRY(contact_master(address, *fingerprint));
  TRY(folder.write("address", address + "\n"));
  return add_master(login, address);
}

Result<std::string> use_stored_login(const Flags& flags) {
  auto login = flags.argument().empty() ? current_login() : login_named(flags.argument());
  TRY(login);
  if (login->empty()) return refuse("no login is in use; run `meseta login TOKEN`");
  if (const auto address = flags.get("master")) TRY(use_address(*login, *address));
  if (const auto space = flags.get("namespace"))
    TRY(accounts::MachineFolder(*login).write("namespace", *space + "\n"));
  TRY(switch_login(*login));
  return login;
}

Result<std::string> run_login(const Flags& flags) {
  const std::string& word = flags.argument();
  if (word.empty() && !flags.has("namespace") && !flags.has("master")) return logins_table();
  if (const auto space = flags.get("namespace")) {
    if (const auto valid = check_namespace(*space); !valid)
      return refuse("--namespace: " + valid.error().message);
  }
  const bool is_token = word == "-" || word.find(accounts::Token::kPrefix) != std::string::npos;
  const auto login = is_token ? login_of_token(flags) : use_stored_login(flags);
  TRY(login);
  const std::string space = login_text(*login, "namespace");
  return report_line((is_token ? "Logged in as " : "Using the login ") + login_name(*login) +
                     (space.empty() ? "" : ", in the namespace " + space));
}

Result<std::string> run_logout(const Flags& flags) {
  const auto login = flags.argument().empty() ? current_login() : login_named(flags.argument());
  TRY(login);
  if (login->empty()) return refuse("no login is in use");
  auto master = masters_of_login(*login);
  const auto ended = master ? master->call("/accounts/logout") : refuse(master.error().message);
  if (!ended && (!master || master->status() != 401)) {
    complain(without_controls("warning: the secret stays valid until an admin revokes it: " +
                              ended.error().message));
  }
  forget_login(*login);
  return report_line("Logged out of " + login_name(*login));
}

template <Result<std::string> (*Act)(const Flags&)>
Command command_on_logins(CommandLine line) {
  static const CommandLine kLine = std::move(line);
  return {Purpose::Start, &kLine, [](const Flags& flags) {
            const auto text = Act(flags);
            return text ? print_out(*text, Met) : bad_input(without_controls(text.error().message));
          }};
}

}  // namespace

std::vector<Command> login_commands() {
  return {
      command_on_logins<run_login>(
          {.command = "login",
           .argument = "TOKEN",
           .argument_optional = true,
           .summary = "Log in to a cluster, so that other commands need no flags.",
           .about =
               "`meseta account add` prints the token; `-` reads it from standard input. Give the "
               "name of an earlier login to switch to it, or no argument to list the logins.",
           .flags = {{.name = "namespace",
                      .value = "NAME",
                      .help = "Namespace for commands and files that do not specify one.",
                      .letter = "n",
                      .standard = "the first namespace that the account can deploy to"},
                     token_master_flag()}}),
      command_on_logins<run_logout>({.command = "logout",
                                     .argument = "LOGIN",
                                     .argument_optional = true,
                                     .summary = "Revoke a login, and remove its files.",
                                     .about = "The default is the login in use."})};
}

}  // namespace meseta::cli
