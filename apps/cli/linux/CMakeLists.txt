# The commands that start daemons, set their options or talk to them.
meseta_library(cli_linux DEPS cli backends_linux model_convert planning_calibrate planning_dry_run harness
  EXCEPTIONS options/module_options options/secret_options  # They create modules.
  COLD * !cluster/tasks !options/option_flags !options/security_flags)  # Each start of the program copies their tables.
