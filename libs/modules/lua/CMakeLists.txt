meseta_own_module(meseta_lua PkgConfig::lua)
