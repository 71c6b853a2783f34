# Runs during the installation (MesetaInstall.cmake): installs the man pages and the completion scripts.
# The program writes them, so they have exactly its subcommands and flags.

execute_process(COMMAND "${built_program}" manual "${scratch}/man1" COMMAND_ERROR_IS_FATAL ANY)
execute_process(COMMAND gzip -9nr "${scratch}/man1" COMMAND_ERROR_IS_FATAL ANY)
file(GLOB pages "${scratch}/man1/*")
file(INSTALL DESTINATION "${man}/man1" TYPE FILE FILES ${pages})

execute_process(COMMAND "${built_program}" completion bash OUTPUT_FILE "${scratch}/meseta" COMMAND_ERROR_IS_FATAL ANY)
file(INSTALL DESTINATION "${data}/bash-completion/completions" TYPE FILE FILES "${scratch}/meseta")

# Debian's zsh reads another folder below /usr than below /usr/local.
set(functions site-functions)
if(prefix STREQUAL "/usr")
  set(functions vendor-completions)
endif()
execute_process(COMMAND "${built_program}" completion zsh OUTPUT_FILE "${scratch}/_meseta" COMMAND_ERROR_IS_FATAL ANY)
file(INSTALL DESTINATION "${data}/zsh/${functions}" TYPE FILE FILES "${scratch}/_meseta")
