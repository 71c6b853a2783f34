meseta_library(serving DEPS planning backends_linux INTERNAL ".*"
  COLD trials/* faults/draw_external faults/fault_route)
