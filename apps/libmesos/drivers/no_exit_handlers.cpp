// This file disables the library's exit handlers. A JVM calls exit() while driver threads are still
// running, so nothing that these threads use may be destroyed at exit.
#include <openssl/crypto.h>

// Ignores the registration of a static destructor. The linker option --wrap redirects this
// library's calls of __cxa_atexit to this function.
// NOLINTNEXTLINE(bugprone-reserved-identifier,readability-identifier-naming)
extern "C" int __wrap___cxa_atexit(void (* /*handler*/)(void*), void* /*object*/,
                                   void* /*library*/) {
  return 0;
}

namespace {

// Stops OpenSSL from cleaning up at exit. Only the first call into OpenSSL can set this option, so
// this constructor runs before all other static constructors.
[[gnu::constructor(101)]] void disable_openssl_cleanup() {
  OPENSSL_init_crypto(OPENSSL_INIT_NO_ATEXIT, nullptr);
}

}  // namespace
