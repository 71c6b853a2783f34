# meseta_add_module(NAME sources...): builds libNAME.so, which `meseta --modules` can load. Only its descriptors
# are exported, so its symbols cannot collide with those of the program or of other modules.
function(meseta_add_module name)
  add_library(${name} MODULE ${ARGN})
  target_link_libraries(${name} PRIVATE meseta::module)
  target_link_options(${name} PRIVATE "LINKER:--exclude-libs,ALL")
  set_target_properties(${name} PROPERTIES CXX_VISIBILITY_PRESET hidden VISIBILITY_INLINES_HIDDEN ON)
endfunction()
