foreach(name samples kind_samples other_samples crashing_sample)
  meseta_add_module(${name} ${name}.cpp)
  meseta_compile_options(${name})
endforeach()
