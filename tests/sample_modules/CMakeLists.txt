foreach(name samples kind_samples other_samples crashing_sample)
  meseta_add_module(${name} ${name}.cpp)
  meseta_compile_options(${name} EXCEPTIONS)
  target_compile_options(${name} PRIVATE -O0)
endforeach()

# The loader must not need the type of a policy. Sanitizers do.
if(NOT MESETA_SANITIZE)
  target_compile_options(samples PRIVATE -fno-rtti)
endif()
