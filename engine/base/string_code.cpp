// Instantiates std::string and std::vector<std::string> once, for all translation units that are
// compiled without optimization (see tools/cmake/common.hpp). Otherwise such a unit would spend
// most of its compile time on its own copies of these functions.
#include <string>
#include <vector>

template class std::basic_string<char>;
template class std::vector<std::string>;
