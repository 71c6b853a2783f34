meseta_library(serving DEPS planning backends_linux INTERNAL ".*")
