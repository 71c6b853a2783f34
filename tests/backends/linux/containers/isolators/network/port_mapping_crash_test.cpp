// The agent's process is killed before each change that it asks of the kernel.
#include <dlfcn.h>
#include <gmock/gmock.h>
#include <linux/netlink.h>
#include <poll.h>
#include <sys/wait.h>

#include <csignal>

#include "tests/backends/linux/container_props.hpp"
#include "tests/backends/linux/containers/isolators/network/mapped_host.hpp"

namespace {
int changes_before_crash = -1;  // Negative: no crash.
}

extern "C" nlmsghdr* nlmsg_hdr(nl_msg* message);

// It hides the function of libnl by which every request is sent.
extern "C" int nl_send_auto(nl_sock* socket, nl_msg* message) {
  const bool reads = nlmsg_hdr(message)->nlmsg_type % 4 == 2;  // RTM_GET...
  if (changes_before_crash >= 0 && !reads && changes_before_crash-- == 0) std::raise(SIGKILL);
  const auto send = reinterpret_cast<decltype(&nl_send_auto)>(dlsym(RTLD_NEXT, "nl_send_auto"));
  return send(socket, message);
}

namespace meseta::port_mapping {
namespace {

using testing::AnyOf;

class PortMappingCrash : public testing::Test {
 protected:
  static constexpr std::uint16_t kOfHost = 2'030;
  static constexpr std::uint16_t kOfNeighbour = 2'031;
  static constexpr std::uint16_t kOwn = 2'032;  // And the next ones.

  void SetUp() override {
    NEEDS_ROOT();
    host_.emplace();
    restart();
    neighbour_ = host_->plan(Ranges({{kOfNeighbour, kOfNeighbour}}));
    must(host_->connect(neighbour_));
    plan_ = host_->plan(Ranges({{kOwn, kOwn + 1}}));
  }
  void restart() { host_->restart(512, 1'000'000); }

  // False: the work has no more changes than these, and is done.
  static bool crashes_after(int changes, const std::function<Result<void>()>& work) {
    const pid_t process = fork();
    if (process == 0) {
      changes_before_crash = changes;
      _exit(work() ? 0 : 1);
    }
    int status = 0;
    waitpid(process, &status, 0);
    EXPECT_THAT(status, AnyOf(0, SIGKILL));
    return status == SIGKILL;
  }

  // Which of them gets a packet for the port, and can answer it.
  std::string receiver_of(const NetworkNamespace& from, std::uint16_t port) {
    constexpr int kPatienceMs = 10'000;
    const std::array names{"host", "neighbour", "container"};
    const std::array sockets{bench::bound_socket(host_->network.host(), SOCK_DGRAM, port),
                             bench::bound_socket(host_->inside(neighbour_), SOCK_DGRAM, port),
                             bench::bound_socket(host_->inside(plan_), SOCK_DGRAM, port)};
    const Descriptor sender = bench::bound_socket(from, SOCK_DGRAM);
    const bench::Endpoint to(bench::PrivateNetwork::kHostIp, port);
    sendto(sender.get(), "?", 1, 0, to.get(), sizeof to.value);
    std::array<pollfd, 3> ready{};
    for (std::size_t i = 0; i < ready.size(); ++i) ready[i] = {sockets[i].get(), POLLIN, 0};
    if (poll(ready.data(), ready.size(), kPatienceMs) != 1) return "lost";
    const std::size_t i = ready[0].revents != 0 ? 0 : ready[1].revents != 0 ? 1 : 2;
    sockaddr source{};
    socklen_t size = sizeof source;
    recvfrom(sockets[i].get(), nullptr, 0, 0, &source, &size);
    sendto(sockets[i].get(), "!", 1, 0, &source, size);
    pollfd answer{sender.get(), POLLIN, 0};
    return poll(&answer, 1, kPatienceMs) == 1 ? names[i] : "not answered";
  }

  void expect_receiver(std::uint16_t port, const testing::Matcher<std::string>& expected) {
    EXPECT_THAT(receiver_of(host_->network.outside(), port), expected) << port;
    EXPECT_THAT(receiver_of(host_->network.host(), port), expected) << port;
    EXPECT_THAT(receiver_of(host_->inside(neighbour_), port), expected) << port;
  }
  void expect_no_misdirection() {
    expect_receiver(kOfHost, "host");
    expect_receiver(kOfNeighbour, "neighbour");
    for (const int port : {+kOwn, kOwn + 2}) expect_receiver(port, AnyOf("host", "container"));
  }

  std::optional<MappedHost> host_;
  ContainerPlan neighbour_;
  ContainerPlan plan_;
};

TEST_F(PortMappingCrash, AtEachStepOfSetUpAndTearDownMisdirectsAndLeavesNothing) {
  const auto before = host_->state();
  const auto life = [&] {
    return host_->connect(plan_).and_then([&] { return disconnect_network(plan_); });
  };
  int changes = 0;
  for (; !HasFailure() && crashes_after(changes, life); ++changes) {
    SCOPED_TRACE(changes);
    expect_no_misdirection();
    restart();
    must(disconnect_network(plan_));
    EXPECT_TRUE(host_->state() == before);
    EXPECT_FALSE(NetworkFolder(plan_.network.folder).exists());
  }
  EXPECT_GT(changes, 40);
}

TEST_F(PortMappingCrash, AtEachStepOfAnUpdateIsCompletedByTheNextAgent) {
  must(host_->connect(plan_));
  const auto before = host_->state();
  const auto update = [&] { return host_->update(plan_, Ranges({{kOwn + 1, kOwn + 2}})); };
  int changes = 0;
  for (; !HasFailure() && crashes_after(changes, update); ++changes) {
    SCOPED_TRACE(changes);
    expect_no_misdirection();
    expect_receiver(kOwn + 1, "container");  // It stays, though in another block.
    restart();
    must(update());
    expect_receiver(kOwn, "host");
    expect_receiver(kOwn + 2, "container");
    must(host_->agent->reconnect(plan_));
    EXPECT_TRUE(host_->state() == before);
  }
  EXPECT_GT(changes, 10);
}

}  // namespace
}  // namespace meseta::port_mapping
