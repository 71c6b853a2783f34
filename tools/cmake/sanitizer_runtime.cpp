// This file is linked into the daemons, their helper programs and their tests when they are built
// with sanitizers. It sets the options of the sanitizers, because tests and agents clear the
// environment, and it copies all reports into one file, which tools/sanitize_linux.sh reads.
//
// The option log_path is not enough, because a sanitizer opens that file only when it reports. By
// then the process may have another root folder, another user or a seccomp filter. So each program
// maps the file at its start. The mapping needs no descriptor, and forked children inherit it.
#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

#include <atomic>
#include <cstddef>
#include <cstring>
#include <span>

namespace {

// The mapped file, whose unused bytes are zero. It is empty if the file does not exist.
std::span<char> reports;

[[gnu::constructor(101)]] void map_reports() {
  const int file = open(MESETA_SANITIZER_REPORTS, O_RDWR | O_CLOEXEC);
  if (file < 0) return;
  const auto size = static_cast<std::size_t>(lseek(file, 0, SEEK_END));
  void* const memory = mmap(nullptr, size, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
  if (memory != MAP_FAILED) reports = {static_cast<char*>(memory), size};
  close(file);
}

}  // namespace

// NOLINTBEGIN(bugprone-reserved-identifier,readability-identifier-naming)

// With handle_abort, a failed CHECK or assertion of the standard library is reported too. Without
// disable_coredump=0, tasks would inherit a limit that the sanitizer has lowered.
extern "C" const char* __asan_default_options() {
  return "handle_abort=1:detect_stack_use_after_return=1:disable_coredump=0";
}

extern "C" const char* __ubsan_default_options() { return "print_stacktrace=1"; }

// The sanitizers call this function with each text that they write to the standard error.
extern "C" void __sanitizer_on_print(const char* text) {
  if (reports.empty()) return;
  // The file begins with the number of bytes that all processes have written behind that number.
  std::size_t& used = *reinterpret_cast<std::size_t*>(reports.data());
  const std::size_t size = std::strlen(text);
  const std::size_t start = sizeof used + std::atomic_ref(used).fetch_add(size);
  if (start + size <= reports.size()) std::memcpy(&reports[start], text, size);
}

// NOLINTEND(bugprone-reserved-identifier,readability-identifier-naming)
