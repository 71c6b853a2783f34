# Installs the engine into a fresh folder and builds a program of ten lines against it.
set(flags "${CMAKE_CXX_FLAGS}")
if(MESETA_SANITIZE)
  string(APPEND flags " -fsanitize=${MESETA_SANITIZE}")
endif()

# Projects that choose Release by default are not optimised either.
set(building "CXX=${CMAKE_CXX_COMPILER}" "CXXFLAGS=${flags}" "CMAKE_GENERATOR=${CMAKE_GENERATOR}" CMAKE_BUILD_TYPE=None)
if(MOLD)
  list(APPEND building LDFLAGS=-fuse-ld=mold)
endif()

# meseta_install_script(NAME FILE arguments... [OWN_NETWORK] [BUSY seconds] [TIMEOUT seconds] [ENVIRONMENT variables...])
# The test install.NAME, which is reported as skipped if no case of FILE ran. BUSY: it keeps a core busy for about so long.
function(meseta_install_script name file)
  cmake_parse_arguments(PARSE_ARGV 2 arg OWN_NETWORK "BUSY;TIMEOUT" ENVIRONMENT)
  set(runner tests/runner.py)
  if(arg_OWN_NETWORK)
    list(APPEND runner --own-network)
  endif()
  if(NOT arg_TIMEOUT)
    set(arg_TIMEOUT 600)
  endif()
  add_test(NAME install.${name} COMMAND "${python}" ${runner} tests/install/${file} ${arg_UNPARSED_ARGUMENTS}
           WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
  set_tests_properties(install.${name} PROPERTIES LABELS install TIMEOUT ${arg_TIMEOUT} SKIP_RETURN_CODE 77
                       ENVIRONMENT "${arg_ENVIRONMENT}")
  if(arg_BUSY)
    meseta_schedule_test(install.${name} ${arg_BUSY} BUSY)
  endif()
endfunction()

# meseta_install_test(NAME FOLDER components...): builds the project in FOLDER against the package.
function(meseta_install_test name folder)
  add_test(NAME ${name} COMMAND "${CMAKE_COMMAND}"
    "-Dbuild=${PROJECT_BINARY_DIR}" "-Dsource=${CMAKE_CURRENT_SOURCE_DIR}/${folder}"
    "-Dwork=${CMAKE_CURRENT_BINARY_DIR}/${folder}" "-Dgenerator=${CMAKE_GENERATOR}" "-Dcomponents=${ARGN}"
    "-Dcompiler=${CMAKE_CXX_COMPILER}" "-Dflags=${flags}"
    -P "${CMAKE_CURRENT_SOURCE_DIR}/install_test.cmake")
  set_tests_properties(${name} PROPERTIES LABELS install TIMEOUT 600)
  meseta_schedule_test(${name} 15 BUSY)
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
    COMMAND "${python}" tests/install/tutorial.py "${PROJECT_BINARY_DIR}"
            "${CMAKE_CURRENT_BINARY_DIR}/tutorial"
    WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
  set_tests_properties(install.tutorial PROPERTIES LABELS install TIMEOUT 600 ENVIRONMENT "${building}")
  meseta_schedule_test(install.tutorial 25 BUSY)
endif()

# What docs/frameworks/property_tests.md says, outside the checkout and with only the installed package.
if(TARGET testing)
  meseta_install_script(property_tests property_tests_test.py "${PROJECT_BINARY_DIR}" BUSY 60
                        ENVIRONMENT "MESETA=$<TARGET_FILE:meseta>" ${building})
endif()

# What docs/modules/README.md says, with only the installed package.
if(TARGET cli_linux AND TARGET meseta_lua)
  meseta_install_script(modules modules_test.py "${PROJECT_BINARY_DIR}" "${CMAKE_CURRENT_BINARY_DIR}/modules"
                        OWN_NETWORK BUSY 20 ENVIRONMENT ${building})
endif()

if(TARGET cli_linux)
  meseta_install_script(units units_test.py "${PROJECT_BINARY_DIR}" "${CMAKE_CURRENT_BINARY_DIR}/units")
  meseta_install_script(capabilities_page capabilities_test.py Capabilities.test_the_page_names_each)
  meseta_install_script(capabilities capabilities_test.py Capabilities.test_they_are_enough_for_the_isolators
                        ENVIRONMENT "MESETA=$<TARGET_FILE:meseta>")
  meseta_schedule_test(install.capabilities 30)
endif()

if(TARGET meseta)
  meseta_install_script(manual manual_test.py "${PROJECT_BINARY_DIR}" BUSY 15)
  meseta_install_script(version version_test.py "${PROJECT_BINARY_DIR}" ${PROJECT_VERSION})
endif()

if(TARGET libmesos)
  meseta_install_script(libmesos libmesos_test.py "${PROJECT_BINARY_DIR}" ENVIRONMENT "CXX=${CMAKE_CXX_COMPILER}")
endif()

meseta_install_script(package_names package_names_test.py)
meseta_install_script(toolchain toolchain_test.py)
meseta_install_script(tune tune_test.py)

# The tests of a part are left out with it. So a developer's tests must not pass if a package is missing.
get_property(missing GLOBAL PROPERTY meseta_parts_missing)
if(DEVELOPER AND missing)
  add_test(NAME setup.no_package_is_missing
    COMMAND sh -c "printf '%s\\n' \"$@\"; exit 1" sh ${missing} "Run ./dev setup, or turn the option of the part off.")
  set_tests_properties(setup.no_package_is_missing PROPERTIES LABELS install)
endif()

get_property(left_out GLOBAL PROPERTY meseta_parts_left_out)
if(NOT left_out)
  meseta_install_script(parts parts_test.py BUSY 40 TIMEOUT 900 ENVIRONMENT "CXX=${CMAKE_CXX_COMPILER}")
endif()

if(NOT left_out AND PROJECT_IS_TOP_LEVEL)
  set(packages "${CMAKE_CURRENT_BINARY_DIR}/packages")
  meseta_install_script(make_packages make_packages.py "${PROJECT_BINARY_DIR}" "${packages}" BUSY 200)  # The longest waits for it.
  meseta_install_script(packages packages_test.py "${PROJECT_BINARY_DIR}" Packages BUSY 15
                        ENVIRONMENT "MESETA_PACKAGES=${packages}" ${building})
  meseta_install_script(lintian packages_test.py "${PROJECT_BINARY_DIR}" Lintian BUSY 20 ENVIRONMENT "MESETA_PACKAGES=${packages}")
  meseta_install_script(chroot chroot_test.py "${PROJECT_BINARY_DIR}" BUSY 180 TIMEOUT 1800 ENVIRONMENT "MESETA_PACKAGES=${packages}")
  meseta_install_script(runtime runtime_test.py "${PROJECT_BINARY_DIR}" BUSY 60 TIMEOUT 1200
                        ENVIRONMENT "MESETA_PACKAGES=${packages}" ${building})
  meseta_install_script(guides guides_test.py "${PROJECT_BINARY_DIR}" OWN_NETWORK BUSY 40 TIMEOUT 1200
                        ENVIRONMENT "MESETA_PACKAGES=${packages}" "MESETA=$<TARGET_FILE:meseta>")
  set_tests_properties(install.make_packages PROPERTIES FIXTURES_SETUP packages)
  set_tests_properties(install.packages install.lintian install.chroot install.runtime install.guides PROPERTIES FIXTURES_REQUIRED packages)
endif()
