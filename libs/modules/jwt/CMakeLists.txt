meseta_own_module(meseta_jwt PkgConfig::libjwt OpenSSL::Crypto)
