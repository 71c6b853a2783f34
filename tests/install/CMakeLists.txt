# Installs the engine into a fresh folder and builds a program of ten lines against it.
set(flags "${CMAKE_CXX_FLAGS}")
if(MESETA_SANITIZE)
  string(APPEND flags " -fsanitize=${MESETA_SANITIZE}")
endif()

# meseta_install_test(NAME FOLDER components...): builds the project in FOLDER against the package.
function(meseta_install_test name folder)
  add_test(NAME ${name} COMMAND "${CMAKE_COMMAND}"
    "-Dbuild=${PROJECT_BINARY_DIR}" "-Dsource=${CMAKE_CURRENT_SOURCE_DIR}/${folder}"
    "-Dwork=${CMAKE_CURRENT_BINARY_DIR}/${folder}" "-Dgenerator=${CMAKE_GENERATOR}" "-Dcomponents=${ARGN}"
    "-Dcompiler=${CMAKE_CXX_COMPILER}" "-Dflags=${flags}"
    -P "${CMAKE_CURRENT_SOURCE_DIR}/install_test.cmake")
  set_tests_properties(${name} PROPERTIES LABELS install TIMEOUT 300)
endfunction()

meseta_install_test(install consumer engine)
# Programs that were written for earlier releases still compile.
if(TARGET cli)
  meseta_install_test(install.released released engine cli)
endif()

# What docs/frameworks/policies.md says: installs everything, builds a framework against it and finds its
# mistake.
if(TARGET cli)
  add_test(NAME install.tutorial
    COMMAND python3 tests/install/tutorial.py "${PROJECT_BINARY_DIR}"
            "${CMAKE_CURRENT_BINARY_DIR}/tutorial"
    WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
  set_tests_properties(install.tutorial PROPERTIES LABELS install TIMEOUT 600
    ENVIRONMENT "CXX=${CMAKE_CXX_COMPILER};CXXFLAGS=${flags};CMAKE_GENERATOR=${CMAKE_GENERATOR}")
endif()

# What docs/modules.md says, with only the installed package.
if(TARGET cli_daemons AND TARGET meseta_lua)
  add_test(NAME install.modules
    COMMAND python3 tests/install/modules_test.py "${PROJECT_BINARY_DIR}" "${CMAKE_CURRENT_BINARY_DIR}/modules"
    WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
  set_tests_properties(install.modules PROPERTIES LABELS install TIMEOUT 600
    ENVIRONMENT "CXX=${CMAKE_CXX_COMPILER};CXXFLAGS=${flags};CMAKE_GENERATOR=${CMAKE_GENERATOR}")
endif()

if(TARGET cli_daemons)
  add_test(NAME install.units
    COMMAND python3 tests/install/units_test.py "${PROJECT_BINARY_DIR}" "${CMAKE_CURRENT_BINARY_DIR}/units"
    WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
  set_tests_properties(install.units PROPERTIES LABELS install TIMEOUT 300)

  add_test(NAME install.capabilities COMMAND python3 tests/install/capabilities_test.py WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
  set_tests_properties(install.capabilities PROPERTIES LABELS install TIMEOUT 300 ENVIRONMENT "MESETA=$<TARGET_FILE:meseta>")
endif()

if(TARGET meseta)
  add_test(NAME install.manual COMMAND python3 tests/install/manual_test.py "${PROJECT_BINARY_DIR}"
           WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
  set_tests_properties(install.manual PROPERTIES LABELS install TIMEOUT 300)
endif()

add_test(NAME install.package_names COMMAND python3 tests/install/package_names_test.py WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
set_tests_properties(install.package_names PROPERTIES LABELS install TIMEOUT 300)

# The tests of a part are left out with it. So a developer's tests must not pass if a package is missing.
get_property(missing GLOBAL PROPERTY meseta_parts_missing)
if(DEVELOPER AND missing)
  add_test(NAME install.no_package_is_missing
    COMMAND sh -c "printf '%s\\n' \"$@\"; exit 1" sh ${missing} "Run ./dev setup, or turn the option of the part off.")
  set_tests_properties(install.no_package_is_missing PROPERTIES LABELS install)
endif()

get_property(left_out GLOBAL PROPERTY meseta_parts_left_out)
if(NOT left_out)
  add_test(NAME install.parts COMMAND python3 tests/install/parts_test.py WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
  set_tests_properties(install.parts PROPERTIES LABELS install TIMEOUT 600 ENVIRONMENT "CXX=${CMAKE_CXX_COMPILER}")
endif()

if(NOT left_out AND PROJECT_IS_TOP_LEVEL)
  add_test(NAME install.packages COMMAND python3 tests/install/packages_test.py "${PROJECT_BINARY_DIR}"
           WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
  set_tests_properties(install.packages PROPERTIES LABELS install TIMEOUT 600
    ENVIRONMENT "CXX=${CMAKE_CXX_COMPILER};CXXFLAGS=${flags};CMAKE_GENERATOR=${CMAKE_GENERATOR}")

  # The longest test of this folder, so it starts first.
  add_test(NAME install.chroot COMMAND python3 tests/install/chroot_test.py "${PROJECT_BINARY_DIR}"
           WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
  set_tests_properties(install.chroot PROPERTIES LABELS install TIMEOUT 1800 COST 180)
endif()
