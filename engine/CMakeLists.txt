# In the direction of dependencies; a folder may use those before it as tools/tidy allows.
foreach(folder base resources constraints demand event ports
               allocator authorizer limiter registry reconciler
               master agent scheduler
               loop)
  if(EXISTS "${CMAKE_CURRENT_SOURCE_DIR}/${folder}/CMakeLists.txt")
    add_subdirectory(${folder})
  endif()
endforeach()
