#include "cli/check/check.hpp"
#include "cli/commands.hpp"
#include "cli/linux/accounts/account_commands.hpp"
#include "cli/linux/cluster/cluster.hpp"
#include "cli/linux/convert/convert.hpp"
#include "cli/linux/daemons/serve.hpp"
#include "cli/linux/doctor/doctor.hpp"
#include "cli/linux/external/check_external.hpp"
#include "cli/linux/external/fault.hpp"
#include "cli/linux/external/serve_command.hpp"
#include "cli/linux/machine/machine_set_up.hpp"
#include "cli/linux/mesos/mesos_programs.hpp"
#include "cli/linux/registry/registry_commands.hpp"
#include "cli/linux/scenarios/calibrate.hpp"
#include "cli/linux/scenarios/real_run.hpp"
#include "cli/linux/scenarios/scenario_from.hpp"
#include "cli/linux/services/services.hpp"
#include "cli/meseta.hpp"
#include "cli/run/known_backends.hpp"
#include "cli/usage/usage_command.hpp"

int main(int argc, char** argv) {
  namespace cli = meseta::cli;
  const std::vector<std::string> words(argv, argv + argc);
  if (const auto status =
          cli::run_mesos_program(words, cli::master_command(), cli::agent_command())) {
    return *status;
  }
  for (const std::vector<cli::Command>& group :
       {std::vector{cli::init_command(), cli::join_command(), cli::leave_command(),
                    cli::doctor_command()},
        cli::login_commands(), cli::account_commands(), cli::machine_commands()}) {
    for (const cli::Command& command : group) cli::add_command(command);
  }
  for (const cli::Command& command :
       {cli::local_command(), cli::master_command(), cli::agent_command(), cli::execute_command(),
        cli::logs_command(), cli::exec_command(), cli::kill_command(), cli::state_command(),
        cli::masters_command(), cli::agents_command(), cli::frameworks_command(),
        cli::tasks_command(), cli::roles_command(), cli::containers_command(), cli::up_command(),
        cli::ps_command()}) {
    cli::add_command(command);
  }
  for (const std::vector<cli::Command>& group :
       {cli::service_change_commands(),
        std::vector{cli::convert_command(), cli::listings_command(), cli::handover_command()},
        cli::quota_commands(), cli::weights_commands(), cli::reservation_commands(),
        std::vector{cli::volumes_command()}, cli::volume_change_commands(), cli::drain_commands(),
        cli::maintenance_commands(), cli::access_commands(), cli::scenario_commands(),
        std::vector{cli::teardown_command(), cli::top_command(), cli::events_command(),
                    cli::why_command(), cli::usage_command()}}) {
    for (const cli::Command& command : group) cli::add_command(command);
  }
  for (const cli::Command& command : cli::registry_commands()) cli::add_command(command);
  for (const cli::Command& command : cli::fault_commands()) cli::add_command(command);
  cli::add_command(cli::serve_command());
  cli::add_command(cli::calibrate_command());
  cli::add_backend(cli::linux_backend());
  cli::set_external_check(cli::check_external);
  return cli::run_meseta(argc, argv);
}
