meseta_library(harness DEPS planning backends_linux INTERNAL ".*"
  COLD check/* processes/* trials/* judge/* front/* !front/leader_front faults/* !faults/faulty_connections world/live_faults
       tasks/simulated_executor tasks/simulated_machines tasks/simulated_tasks)
