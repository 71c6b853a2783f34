// The functions of strings, once for all units that are not optimised (tools/cmake/common.hpp).
// Most of the time of such a unit would go into its own copies.
#include <string>
#include <vector>

template class std::basic_string<char>;
template class std::vector<std::string>;
