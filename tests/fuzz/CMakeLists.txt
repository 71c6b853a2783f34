# Fuzzers: with the preset `second`, NAME_fuzzer.cpp becomes build-second/tests/fuzz/NAME. `./dev fuzz` builds and runs them.
#
# Only the readers are compiled again, with coverage and sanitizers. They are linked before the ordinary libraries, so their
# definitions win. That holds only without hot units, which would be linked first.
if(NOT CMAKE_CXX_COMPILER_ID STREQUAL "Clang" OR NOT MESETA_ALL_COLD OR MESETA_SANITIZE OR NOT TARGET meseta)
  return()
endif()

# meseta_instrument(NAME FOLDER patterns...): these sources of a folder, as the objects fuzzed_NAME.
function(meseta_instrument name folder)
  list(TRANSFORM ARGN REPLACE "^.+$" "${PROJECT_SOURCE_DIR}/${folder}/\\0.cpp" OUTPUT_VARIABLE patterns)
  file(GLOB sources CONFIGURE_DEPENDS ${patterns})
  add_library(fuzzed_${name} OBJECT EXCLUDE_FROM_ALL ${sources})
  # Not optimised, as CI builds them for one short run.
  target_compile_options(fuzzed_${name} PRIVATE -O0 -g1 -pthread -D_GLIBCXX_ASSERTIONS -fno-sanitize-recover=all
                         -fsanitize=fuzzer-no-link,address,undefined -fno-sanitize=vptr,function,null,alignment)
  set_target_properties(fuzzed_${name} PROPERTIES EXPORT_COMPILE_COMMANDS OFF)  # Lint has them already.
  if(folder STREQUAL "engine/resources")  # It must not see engine/event, which the precompiled header has.
    meseta_join(fuzzed_${name})
  else()
    meseta_join(fuzzed_${name} PRECOMPILED fuzzed)
  endif()
  meseta_link(fuzzed_${name} PRIVATE backends_linux)
endfunction()

# meseta_fuzzer(NAME objects...)
add_custom_target(fuzzers)
function(meseta_fuzzer name)
  add_executable(fuzz_${name} EXCLUDE_FROM_ALL ${name}_fuzzer.cpp)
  set_target_properties(fuzz_${name} PROPERTIES OUTPUT_NAME ${name} UNITY_BUILD OFF)
  meseta_compile_options(fuzz_${name} EXCEPTIONS)
  meseta_precompile(fuzz_${name} fuzzer UNITS ${name}_fuzzer.cpp)
  list(TRANSFORM ARGN PREPEND fuzzed_ OUTPUT_VARIABLE objects)
  target_link_libraries(fuzz_${name} PRIVATE ${objects} meseta::backends_linux)
  target_link_options(fuzz_${name} PRIVATE -fsanitize=fuzzer,address,undefined LINKER:--allow-multiple-definition)
  add_dependencies(fuzzers fuzz_${name})
endfunction()

meseta_instrument(net backends/linux io/net/http_connection io/net/request_reader io/net/http_message io/net/media_types io/net/credentials
                  io/net/request_parser io/net/held_answers io/os/percent io/os/gzip)
meseta_instrument(calls libs/api json/reader json/usual_json codec/* scheduler_calls command container check)
meseta_instrument(libprocess backends/linux daemon/libprocess/pid daemon/libprocess/message_head daemon/libprocess/address_claims daemon/libprocess/http_messenger
                  io/net/request_parser)
meseta_instrument(accounts backends/linux accounts/token accounts/ticket accounts/account_entries accounts/notice accounts/rights)
meseta_instrument(v0 libs/api v0/*)
meseta_instrument(base64 libs/text base64)
meseta_instrument(records libs/api record_io)
meseta_instrument(executor libs/api executor_calls)
meseta_instrument(master libs/api master/call)
meseta_instrument(agent libs/api agent_call daemon_call)
meseta_instrument(quotas engine/allocator quota_check)
meseta_instrument(resources engine/resources json_value json_reader text_form text_cursor decimal quantity ranges role)
meseta_instrument(acls engine/authorizer acls_json old_acl_fields validation)
meseta_instrument(limits engine/limiter rate_limits* qps)
meseta_instrument(yaml libs/text yaml simple_yaml text_encoding json_text)
meseta_instrument(scenarios libs/model reader/*reader reader/build_* reader/resource_* reader/s*_f* scenario/forms)
meseta_instrument(convert libs/model convert/*)
meseta_instrument(traces libs/model traces/*)
meseta_instrument(kubernetes apps/planning import/kubernetes_* manifests/*)

meseta_fuzzer(http net)
meseta_fuzzer(recordio records)
meseta_fuzzer(json base64 calls executor master agent resources)
meseta_fuzzer(protobuf calls executor master agent resources)
meseta_fuzzer(v0 libprocess v0 calls executor resources)
meseta_fuzzer(yaml yaml scenarios convert resources)
meseta_fuzzer(policies calls master quotas acls limits resources)
meseta_fuzzer(tokens accounts base64)
meseta_fuzzer(traces traces)
meseta_fuzzer(kubernetes kubernetes yaml)
target_link_libraries(fuzz_kubernetes PRIVATE meseta::planning)
