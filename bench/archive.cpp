// Measures a move of a volume over loopback, against `tar | tar` over the same kind of link.
//
//     archive [--tiny]
//
// Both end with a sync, and the move also verifies its copy. The files are in TMPDIR, and the
// senders find them in memory. Times are the medians of rounds that alternate.
#include <arpa/inet.h>
#include <fcntl.h>
#include <sys/resource.h>
#include <sys/wait.h>

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <string_view>

#include "backends/linux/containers/volumes/archive_streams.hpp"
#include "backends/linux/io/net/http_server.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/programs.hpp"
#include "backends/linux/io/os/spawn.hpp"
#include "backends/linux/io/os/temporary_folder.hpp"

namespace meseta::bench {
namespace {

namespace fs = std::filesystem;

void sync_disk_of(const std::string& folder) {
  CHECK(syncfs(Descriptor(open(folder.c_str(), O_RDONLY | O_CLOEXEC)).get()) == 0);
}

void move(const std::string& from, const std::string& to) {
  const fs::path build = fs::path(own_program()).parent_path().parent_path();
  const auto terms = [&](const std::string& folder) {
    return ArchiveOptions{build / "meseta-archive", folder, ArchiveOptions::Use::Move};
  };
  Reactor reactor;
  int ended = 0;
  const ArchiveDone done = [&](const std::optional<ArchiveFailure>& failure) {
    if (failure) std::fprintf(stderr, "%s\n", failure->why.c_str());
    CHECK(!failure);
    if (++ended == 2) reactor.stop();
  };
  std::unique_ptr<ArchiveCopy> sending;
  HttpServer server(reactor,
                    [&](const HttpRequest&, const std::shared_ptr<HttpExchange>& exchange) {
                      sending = send_archive(reactor, terms(from), exchange, done);
                    });
  const std::string address = "127.0.0.1:" + std::to_string(server.listen("127.0.0.1", 0).value());
  const auto fetching = fetch_archive(reactor, terms(to), address, "/", {}, done);
  reactor.run();
}

int start_tar(const char* job, const std::string& folder, const Descriptor& link, int as) {
  Spawn spawn;
  spawn.use_default_signals();
  posix_spawn_file_actions_adddup2(spawn.actions(), link.get(), as);
  return spawn.run({installed_program("tar"), job, "-C", folder, "."}, {}).value();
}

void tar_to_tar(const std::string& from, const std::string& to) {
  const Descriptor listener(socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
  sockaddr_in place{.sin_family = AF_INET, .sin_addr = {htonl(INADDR_LOOPBACK)}};
  auto* const address = reinterpret_cast<sockaddr*>(&place);
  socklen_t size = sizeof place;
  CHECK(bind(listener.get(), address, size) == 0 && listen(listener.get(), 1) == 0);
  CHECK(getsockname(listener.get(), address, &size) == 0);
  const Descriptor out(socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
  CHECK(connect(out.get(), address, size) == 0);
  const Descriptor in(accept4(listener.get(), nullptr, nullptr, SOCK_CLOEXEC));
  for (const int pid : {start_tar("-c", from, out, 1), start_tar("-xB", to, in, 0)}) {
    int status = 0;
    CHECK(waitpid(pid, &status, 0) == pid && status == 0);
    shutdown(out.get(), SHUT_WR);
  }
  sync_disk_of(to);
}

// Returns the processor time of this process and of its children that have ended.
double processor_seconds() {
  double sum = 0;
  for (const auto who : {RUSAGE_SELF, RUSAGE_CHILDREN}) {
    rusage used{};
    getrusage(who, &used);
    for (const timeval& time : {used.ru_utime, used.ru_stime})
      sum += static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_usec) / 1e6;
  }
  return sum;
}

struct Times {
  std::vector<double> wall;
  std::vector<double> processor;

  // Each copy stays until the end, as ext4 is slow to make files just after others were removed.
  void add(decltype(move)& copy, const std::string& from, const std::string& to) {
    fs::create_directory(to);
    sync_disk_of(to);
    const double used = processor_seconds();
    const auto start = std::chrono::steady_clock::now();
    copy(from, to);
    wall.push_back(std::chrono::duration<double>(std::chrono::steady_clock::now() - start).count());
    processor.push_back(processor_seconds() - used);
    std::ranges::sort(wall);
    std::ranges::sort(processor);
  }
};

void measure(std::size_t files, std::size_t bytes, std::size_t rounds) {
  const auto work = TemporaryFolder::make().value();
  const std::string from = work->path() + "/from";
  std::string data(bytes, '\0');
  for (std::size_t i = 0; i < bytes; ++i) data[i] = static_cast<char>(i % 251);
  for (std::size_t i = 0; i < files; ++i) {
    const fs::path folder = fs::path(from) / std::to_string(i / 500);
    fs::create_directories(folder);
    std::ofstream(folder / std::to_string(i)) << data;
  }
  Times own;
  Times tar;
  for (std::size_t round = 0; round < rounds; ++round) {
    own.add(move, from, work->path() + "/moved" + std::to_string(round));
    tar.add(tar_to_tar, from, work->path() + "/copied" + std::to_string(round));
  }
  std::uintmax_t arrived = 0;
  for (const auto& file : fs::recursive_directory_iterator(work->path() + "/moved0"))
    arrived += file.is_regular_file() ? file.file_size() : 0;
  CHECK(arrived == files * bytes);
  const std::size_t middle = rounds / 2;
  std::printf(
      "%6zu files, %10ju bytes: a move %.2f s (processors %.2f s), tar %.2f s (%.2f s); "
      "%.2f of its speed\n",
      files, arrived, own.wall[middle], own.processor[middle], tar.wall[middle],
      tar.processor[middle], tar.wall[middle] / own.wall[middle]);
}

}  // namespace
}  // namespace meseta::bench

int main(int argc, char** argv) {
  if (argc > 1 && std::string_view(argv[1]) == "--tiny") {
    meseta::bench::measure(3, 100'000, 1);
  } else {
    meseta::bench::measure(4, 128U << 20U, 5);
    meseta::bench::measure(30'000, 4'000, 5);
  }
}
