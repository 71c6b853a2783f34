if(MESETA_ONLY_RUN)
  set(unused "(answers|check|import|manifests|moves|questions|search|sweep|trials)/.*")
endif()
# Hot is what runs for each event, task or agent.
meseta_library(planning EXCEPT ${unused} DEPS backends_sim model_reader
  INTERNAL "(import|manifests|money|moves|search)/.*" critical_path direct_replay large_jobs launch_terms figure_words job_ledger junit reproduction recorded_figures run_answer recommendation program_id
           run_count speed_hints account_figures replay_error same_jobs agent_loss load_growth
           "answers/.*_answer" concerned_tasks drain_sample file_sample system_words fit_sample move_list packed_plan load_text
  COLD answers/* !answers/concerned_tasks !answers/drain_sample !answers/fit_answer !answers/fit_sample !answers/move_list check/* !check/history_diff
       sweep/* trials/* !trials/trial run/crash_report run/module_arguments run/run_plan run/unsupported
       report/*_page report/document report/figure_words report/run_answer report/summary_figures search/goal_* search/missing_agents
       search/even_spread search/mix_trials search/offers questions/agent_loss questions/load_growth
       import/history_reader import/master_preemption import/master_services import/price_table import/renamed_properties
       import/history_of_* import/kubernetes_budgets import/slurm_* !import/slurm_json !import/slurm_text !import/slurm_values
       import/kubernetes_fact_labels import/kubernetes_limit_range import/kubernetes_owners import/kubernetes_webhook
       import/offered_types search/architecture
       manifests/* moves/plan_budgets moves/rolling_update moves/wanted_workloads report/course_json report/run_layout
       run/replay_error run/cost_warning run/speed_hints run/critical_path run/large_jobs run/run_outcome
       questions/estimate questions/goal_runs questions/question questions/setting questions/size_* questions/value_range)

# Reports need no Linux backend, so they look for dygraphs themselves.
include(MesetaBundle)
meseta_find(dygraphs_missing libjs-dygraphs DATA DYGRAPHS_DIR javascript/dygraphs/dygraph.min.js)
set(dygraphs "")
if(MESETA_WEB AND NOT dygraphs_missing)
  set(dygraphs "${DYGRAPHS_DIR}/javascript/dygraphs/dygraph.min.js")
endif()
meseta_bundle_report("${PROJECT_SOURCE_DIR}/apps/web" "${CMAKE_CURRENT_BINARY_DIR}/report_files" ${dygraphs})
meseta_embed(planning report_files "${CMAKE_CURRENT_BINARY_DIR}/report_files" "icon.svg=${PROJECT_SOURCE_DIR}/apps/web/assets/icon.svg")

if(MESETA_WITH_LINUX)
  add_subdirectory(dry_run)
  add_subdirectory(calibrate)
endif()
