find_package(Boost 1.81 CONFIG REQUIRED)
meseta_library(engine_base INTERNAL error utf8 try DEPS Boost::headers)
