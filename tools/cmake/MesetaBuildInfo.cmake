# Runs in each build: writes the only source that knows the commit, so that a new commit compiles nothing else.
#
#   cmake -Dsource=FOLDER -Dscenarios=PATH -Doutput=FILE -P MesetaBuildInfo.cmake
#
# PATH leads from the installed program to the installed scenarios. FILE is touched only if its text changes.
cmake_minimum_required(VERSION 4.4)

set(commit "$Format:%H$")  # `git archive` fills it in.
set(changes "")
# Without this condition, Git would answer for a repository around the source.
if(EXISTS "${source}/.git")
  set(git git --no-optional-locks -C "${source}")
  execute_process(COMMAND ${git} rev-parse HEAD OUTPUT_VARIABLE commit OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
  execute_process(COMMAND ${git} status --porcelain --untracked-files=no OUTPUT_VARIABLE changes ERROR_QUIET)
endif()

if(commit MATCHES "^[0-9a-f]+$")
  string(SUBSTRING "${commit}" 0 12 commit)
  if(NOT changes STREQUAL "")
    string(APPEND commit ", modified")
  endif()
else()
  set(commit unknown)
endif()

file(CONFIGURE OUTPUT "${output}" @ONLY CONTENT [[
namespace meseta::cli {
const char* source_commit() { return "@commit@"; }
const char* installed_scenarios() { return "@scenarios@"; }
}  // namespace meseta::cli
]])
