# CPack reads this before it packs. Packages with the same name and version must have the same parts.
if(CPACK_GENERATOR STREQUAL "DEB" AND CPACK_MESETA_LEFT_OUT)
  list(JOIN CPACK_MESETA_LEFT_OUT "\n  " parts)
  message(FATAL_ERROR "Cannot make the Debian packages, because these parts are not built:\n  ${parts}\n"
                      "Run ./dev setup, and configure with: cmake --preset release --fresh")
endif()
