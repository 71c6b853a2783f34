// This is the main() of `meseta` for builds without the Linux backend, which have no daemons.
#include "cli/meseta.hpp"

int main(int argc, char** argv) { return meseta::cli::run_meseta(argc, argv); }
