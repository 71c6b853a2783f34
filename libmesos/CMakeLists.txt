# The target `libmesos` makes the folder lib/ here in the build: libmesos.so, and each library that it needs but those of glibc.

# Sources of other folders, without `.cpp`. They are compiled again, as their libraries are not position-independent.
set(borrowed
  engine/base/check)
list(TRANSFORM borrowed REPLACE "^.+$" "${PROJECT_SOURCE_DIR}/\\0.cpp")
file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.cpp)
file(GLOB_RECURSE headers CONFIGURE_DEPENDS *.hpp)

add_library(mesos_jni SHARED ${borrowed} ${sources})
target_sources(mesos_jni PUBLIC FILE_SET HEADERS BASE_DIRS "${PROJECT_SOURCE_DIR}" FILES ${headers})
meseta_compile_options(mesos_jni UNSANITIZED)
meseta_join(mesos_jni)
target_compile_options(mesos_jni PRIVATE -fno-semantic-interposition -ffunction-sections -fdata-sections)
target_compile_definitions(mesos_jni PRIVATE "MESETA_VERSION=\"${PROJECT_VERSION}\"" MESETA_WITH_ZOOKEEPER)
target_include_directories(mesos_jni SYSTEM PUBLIC "${JNI_INCLUDE_DIR}" "${JNI_INCLUDE_DIR}/linux")
target_link_libraries(mesos_jni PUBLIC api_mesos_proto Boost::headers tl::expected OpenSSL::SSL simdjson::simdjson ZLIB::ZLIB
                                       "${ZOOKEEPER_LIBRARY}")
# nodelete: threads of the library may still run when the JVM unloads it.
set(exports "${CMAKE_CURRENT_SOURCE_DIR}/exports.map")
target_link_options(mesos_jni PRIVATE LINKER:-z,defs,-z,nodelete,-z,noexecstack,-z,relro,-z,now,--as-needed,--gc-sections
                                      "LINKER:--version-script=${exports}")
set_target_properties(mesos_jni PROPERTIES LINK_DEPENDS "${exports}")

set(bundle "${CMAKE_CURRENT_SOURCE_DIR}/bundle.sh")
add_custom_command(OUTPUT lib/libmesos.so COMMAND "${bundle}" "$<TARGET_FILE:mesos_jni>" lib DEPENDS mesos_jni "${bundle}"
                   COMMENT "Putting libmesos.so and its libraries into one folder" VERBATIM)
add_custom_target(libmesos ALL DEPENDS lib/libmesos.so)
