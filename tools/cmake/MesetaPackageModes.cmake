# CPack runs this on the staged files. CMake sets the mode of files, but that of folders depends on the umask.
execute_process(COMMAND find "${CPACK_TEMPORARY_DIRECTORY}" -type d -exec chmod u=rwx,go=rx,g-s {} + COMMAND_ERROR_IS_FATAL ANY)
