# CPack runs this on the staged files. With `cpack -D CPACK_MESETA_PROGRAM=FILE`, that file takes the place of the program.
if(CPACK_MESETA_PROGRAM)
  set(staged "${CPACK_TEMPORARY_DIRECTORY}/PROGRAMS/usr/bin/meseta")
  execute_process(COMMAND "${CPACK_MESETA_STRIP}" -o "${staged}" "${CPACK_MESETA_PROGRAM}" COMMAND_ERROR_IS_FATAL ANY)
  execute_process(COMMAND patchelf --set-rpath "$ORIGIN/../lib/meseta" "${staged}" COMMAND_ERROR_IS_FATAL ANY)
  execute_process(COMMAND chmod u=rwx,go=rx "${staged}" COMMAND_ERROR_IS_FATAL ANY)
endif()
