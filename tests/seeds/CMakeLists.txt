# Failing scenarios that `meseta check` found and shrank. Each file is a test, seeds.NAME, that runs
# it with the seed in the file. New files are added automatically.
if(TARGET meseta)
  add_dependencies(quick_tests meseta)
  file(GLOB files CONFIGURE_DEPENDS *.yaml)
  foreach(file IN LISTS files)
    get_filename_component(name "${file}" NAME_WE)
    file(STRINGS "${file}" seed REGEX "^seed: [0-9]+$")
    string(REPLACE "seed: " "" seed "${seed}")
    add_test(NAME seeds.${name}
             COMMAND meseta check "tests/seeds/${name}.yaml" --faults none --seeds "${seed}"
                     --out "${CMAKE_CURRENT_BINARY_DIR}"
             WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
    set_tests_properties(seeds.${name} PROPERTIES LABELS seeds TIMEOUT 120)
  endforeach()
endif()
