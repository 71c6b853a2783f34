// meseta without daemons, for builds that leave out the Linux backend.
#include "cli/meseta.hpp"

int main(int argc, char** argv) { return meseta::cli::run_meseta(argc, argv); }
