# The target `libmesos` makes the folder lib/ here in the build: libmesos.so, and each library that it needs but those of glibc.

# Sources of other folders are compiled again, as their libraries are not position-independent.
set(borrowed)
meseta_borrow(borrowed backends/linux/io/client api_stream)
meseta_borrow(borrowed backends/linux/io/coordination coordinator master_finder master_watch store_url
              zookeeper/zookeeper_coordinator zookeeper/zookeeper_session)
meseta_borrow(borrowed backends/linux/io/net address client_connection http_client http_message master_probe probe_race request_pipeline
              socket socket_file tls tls_stream)
meseta_borrow(borrowed backends/linux/io/os owner percent read_file)
if(MESETA_WITH_ETCD)
  meseta_borrow(borrowed backends/linux/io/coordination/etcd etcd_answer etcd_connections etcd_coordinator etcd_gateway etcd_watch)
endif()
meseta_borrow(borrowed libs/api error_texts json/json_type json/reader json/usual_json master_info record_io v0/old_parsers)
meseta_borrow(borrowed engine base/check base/number_text resources/json_value resources/text_cursor)
meseta_borrow(borrowed libs/text base64 screen)
file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.cpp)
file(GLOB_RECURSE headers CONFIGURE_DEPENDS *.hpp)

add_library(mesos_jni SHARED ${borrowed} ${sources})
target_sources(mesos_jni PUBLIC FILE_SET HEADERS BASE_DIRS "${PROJECT_SOURCE_DIR}/apps" FILES ${headers})
target_include_directories(mesos_jni PUBLIC ${meseta_include_roots})
meseta_compile_options(mesos_jni UNSANITIZED EXCEPTIONS)
meseta_join(mesos_jni COLD state/* jni/future_natives jni/java_variable jni/library_natives jni/refused_natives jni/state_natives
  drivers/executor_environment drivers/framework_settings drivers/master_access drivers/subscriber drivers/tls_variables
  ../../libs/api/error_texts ../../libs/api/json/* ../../libs/api/master_info ../../libs/api/v0/* ../../backends/linux/io/coordination/* ../../backends/linux/io/net/address
  ../../backends/linux/io/net/*probe* ../../backends/linux/io/net/socket_file ../../backends/linux/io/net/tls ../../backends/linux/io/os/* ../../engine/* ../../libs/text/*)
target_compile_options(mesos_jni PRIVATE -fno-semantic-interposition -ffunction-sections -fdata-sections)
target_compile_definitions(mesos_jni PRIVATE "MESETA_VERSION=\"${PROJECT_VERSION}\"" MESETA_WITH_ZOOKEEPER
                                             $<$<BOOL:${MESETA_WITH_ETCD}>:MESETA_WITH_ETCD>)
target_include_directories(mesos_jni SYSTEM PUBLIC "${JNI_INCLUDE_DIR}" "${JNI_INCLUDE_DIR}/linux")
target_link_libraries(mesos_jni PUBLIC api_mesos_proto Boost::headers OpenSSL::SSL simdjson::simdjson ZLIB::ZLIB
                                       "${ZOOKEEPER_LIBRARY}")
get_property(optimised TARGET api_mesos_proto PROPERTY MESETA_FIRST_OBJECTS)
target_link_options(mesos_jni PRIVATE ${optimised})  # See meseta_link_first().
# nodelete: threads of the library may still run when the JVM unloads it. wrap: see drivers/no_exit_handlers.cpp.
set(exports "${CMAKE_CURRENT_SOURCE_DIR}/exports.map")
target_link_options(mesos_jni PRIVATE LINKER:-z,defs,-z,nodelete,-z,noexecstack,-z,relro,-z,now,--as-needed,--gc-sections
                                      LINKER:--wrap=__cxa_atexit "LINKER:--version-script=${exports}")
set_target_properties(mesos_jni PROPERTIES LINK_DEPENDS "${exports}")

set(bundle "${CMAKE_CURRENT_SOURCE_DIR}/bundle.sh")
add_custom_command(OUTPUT lib/libmesos.so COMMAND "${bundle}" "$<TARGET_FILE:mesos_jni>" lib DEPENDS mesos_jni "${bundle}"
                   COMMENT "Putting libmesos.so and its libraries into one folder" VERBATIM)
add_custom_target(libmesos ALL DEPENDS lib/libmesos.so)
