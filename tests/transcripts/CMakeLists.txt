# Transcripts: a program that runs text files, and each of those files as a test. They are found by
# themselves: a new .txt below this folder is a new test, transcripts.FOLDER.NAME.
file(GLOB_RECURSE language CONFIGURE_DEPENDS language/*.cpp)
file(GLOB_RECURSE headers CONFIGURE_DEPENDS language/*.hpp)
add_library(tests_transcripts STATIC ${language})
target_sources(tests_transcripts PUBLIC FILE_SET HEADERS BASE_DIRS "${PROJECT_SOURCE_DIR}" FILES ${headers})
add_library(meseta::tests_transcripts ALIAS tests_transcripts)
meseta_compile_as_tests(tests_transcripts)
meseta_link(tests_transcripts PUBLIC engine_master engine_agent engine_scheduler engine_allocator)

add_executable(transcripts main.cpp)
add_dependencies(quick_tests transcripts)
meseta_compile_options(transcripts EXCEPTIONS)
meseta_join(transcripts COLD ALL)
meseta_link(transcripts PRIVATE tests_transcripts)
set_target_properties(transcripts PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}")

file(GLOB_RECURSE files RELATIVE "${CMAKE_CURRENT_SOURCE_DIR}" CONFIGURE_DEPENDS *.txt)
list(FILTER files EXCLUDE REGEX "CMakeLists.txt$")
foreach(file IN LISTS files)
  string(REGEX REPLACE "\\.txt$" "" name "${file}")
  string(REPLACE "/" "." name "${name}")
  add_test(NAME transcripts.${name} COMMAND transcripts "tests/transcripts/${file}"
           WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
  set_tests_properties(transcripts.${name} PROPERTIES LABELS transcripts TIMEOUT 60)
endforeach()

# A test that rewrites what it expects could not fail, so the program refuses to be one.
add_test(NAME transcripts.a_test_never_rewrites
         COMMAND transcripts --rewrite tests/transcripts/none.txt
         WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
set_tests_properties(transcripts.a_test_never_rewrites PROPERTIES
  LABELS transcripts PASS_REGULAR_EXPRESSION "a test never rewrites")

meseta_test(transcripts/harness DEPS tests_transcripts)
