// A JVM calls exit() while the threads of drivers run. So nothing that they use is destroyed then.
#include <openssl/crypto.h>

// The linker's --wrap sends the registrations of this library's static destructors here.
// NOLINTNEXTLINE(bugprone-reserved-identifier,readability-identifier-naming)
extern "C" int __wrap___cxa_atexit(void (* /*handler*/)(void*), void* /*object*/,
                                   void* /*library*/) {
  return 0;
}

namespace {

// Only the first use of OpenSSL can choose this, so it comes before the other constructors.
[[gnu::constructor(101)]] void keep_openssl() {
  OPENSSL_init_crypto(OPENSSL_INIT_NO_ATEXIT, nullptr);
}

}  // namespace
