meseta_library(planning_calibrate DEPS planning backends_linux COLD * !master_connections !mock_*)
