# The target `libmesos` makes the folder lib/ here in the build: libmesos.so, and each library that it needs but those of glibc.

# Sources of other folders, without `.cpp`. They are compiled again, as their libraries are not position-independent.
set(borrowed client/api_stream
  coordination/coordinator coordination/master_finder coordination/master_watch coordination/store_url
  coordination/zookeeper/zookeeper_coordinator coordination/zookeeper/zookeeper_session
  net/address net/client_connection net/http_client net/http_message net/master_probe net/probe_race net/request_pipeline net/socket
  net/socket_file net/tls os/owner os/percent os/read_file)
if(MESETA_WITH_ETCD)
  foreach(part answer connections coordinator gateway watch)
    list(APPEND borrowed coordination/etcd/etcd_${part})
  endforeach()
endif()
list(TRANSFORM borrowed PREPEND backends/linux/)
list(APPEND borrowed api/json/json_type api/json/reader api/json/usual_json api/master_info api/record_io api/v0/old_parsers
  engine/base/check engine/base/number_text engine/resources/json_value engine/resources/text_cursor text/base64 text/screen)
list(TRANSFORM borrowed REPLACE "^.+$" "${PROJECT_SOURCE_DIR}/\\0.cpp")
file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.cpp)
file(GLOB_RECURSE headers CONFIGURE_DEPENDS *.hpp)

add_library(mesos_jni SHARED ${borrowed} ${sources})
target_sources(mesos_jni PUBLIC FILE_SET HEADERS BASE_DIRS "${PROJECT_SOURCE_DIR}" FILES ${headers})
meseta_compile_options(mesos_jni UNSANITIZED)
meseta_join(mesos_jni COLD state/* jni/future_natives jni/java_variable jni/library_natives jni/refused_natives jni/state_natives
  drivers/executor_environment drivers/framework_terms drivers/master_access drivers/subscriber drivers/tls_variables
  ../api/json/* ../api/master_info ../api/v0/* ../backends/linux/coordination/* ../backends/linux/net/address
  ../backends/linux/net/*probe* ../backends/linux/net/socket_file ../backends/linux/net/tls ../backends/linux/os/* ../engine/* ../text/*)
target_compile_options(mesos_jni PRIVATE -fno-semantic-interposition -ffunction-sections -fdata-sections)
target_compile_definitions(mesos_jni PRIVATE "MESETA_VERSION=\"${PROJECT_VERSION}\"" MESETA_WITH_ZOOKEEPER
                                             $<$<BOOL:${MESETA_WITH_ETCD}>:MESETA_WITH_ETCD>)
target_include_directories(mesos_jni SYSTEM PUBLIC "${JNI_INCLUDE_DIR}" "${JNI_INCLUDE_DIR}/linux")
target_link_libraries(mesos_jni PUBLIC api_mesos_proto Boost::headers tl::expected OpenSSL::SSL simdjson::simdjson ZLIB::ZLIB
                                       "${ZOOKEEPER_LIBRARY}")
# nodelete: threads of the library may still run when the JVM unloads it. wrap: see drivers/no_exit_handlers.cpp.
set(exports "${CMAKE_CURRENT_SOURCE_DIR}/exports.map")
target_link_options(mesos_jni PRIVATE LINKER:-z,defs,-z,nodelete,-z,noexecstack,-z,relro,-z,now,--as-needed,--gc-sections
                                      LINKER:--wrap=__cxa_atexit "LINKER:--version-script=${exports}")
set_target_properties(mesos_jni PROPERTIES LINK_DEPENDS "${exports}")

set(bundle "${CMAKE_CURRENT_SOURCE_DIR}/bundle.sh")
add_custom_command(OUTPUT lib/libmesos.so COMMAND "${bundle}" "$<TARGET_FILE:mesos_jni>" lib DEPENDS mesos_jni "${bundle}"
                   COMMENT "Putting libmesos.so and its libraries into one folder" VERBATIM)
add_custom_target(libmesos ALL DEPENDS lib/libmesos.so)
