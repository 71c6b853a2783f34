// Each object is written to the kernel, in a temporary namespace, and read back.
#include <gmock/gmock.h>
#include <rapidcheck/gtest.h>
#include <sys/stat.h>

#include <map>
#include <set>

#include "backends/linux/containers/netlink/filters.hpp"
#include "backends/linux/containers/netlink/queueing.hpp"
#include "backends/linux/containers/netlink/tcp_sockets.hpp"
#include "bench/private_network.hpp"
#include "tests/backends/linux/container_props.hpp"

namespace meseta::netlink {
namespace {

using bench::must;
using bench::PrivateNetwork;

template <class T = std::uint32_t>
T between(std::uint64_t min, std::uint64_t max) {
  return static_cast<T>(*rc::gen::resize(rc::kNominalSize, rc::gen::inRange(min, max + 1)));
}

Mac any_mac() {
  Mac mac = *rc::gen::arbitrary<Mac>();
  mac[0] = 2;  // Unicast.
  return mac;
}

Ip any_ip() { return between(0x0a00'0000, 0x0aff'ffff); }

template <class T>
std::set<T> set_of(const Result<std::vector<T>>& read) {
  const std::vector<T> all = must(read);
  return {all.begin(), all.end()};
}

class Netlink : public testing::Test {
 protected:
  void SetUp() override { NEEDS_ROOT(); }

  // Each case has a new namespace with one link.
  static void check(const std::function<void(Socket&, const Link&)>& property) {
    EXPECT_TRUE(rc::check([&] {
      const PrivateNetwork network;
      Socket socket = must(Socket::open());
      property(socket, must(get_link(socket, PrivateNetwork::kLink)));
    }));
  }
};

TEST_F(Netlink, LinksAreReadAsTheyWereWritten) {
  check([](Socket& socket, const Link&) {
    const std::string name(between(1, 15), 'x');
    const LinkChange change{std::string(between(1, 254), 'a'), any_mac(), between(68, 65'535),
                            *rc::gen::arbitrary<bool>()};
    must(add_veth(socket, {name, "peer"}));
    must(change_link(socket, must(get_link(socket, name)), change));
    const Link read = must(links(socket)).back();
    RC_ASSERT(read.name == name && read.alias == change.alias && read.mac == change.mac);
    RC_ASSERT(read.mtu == change.mtu && read.up == change.up && !read.loopback);
    RC_ASSERT(read.peer == must(get_link(socket, "peer")).index);
    for (int twice = 0; twice < 2; ++twice) must(remove_link(socket, read));
    RC_ASSERT(!must(find_link(socket, "peer")).has_value());
  });
}

TEST_F(Netlink, AddressesRoutesAndNeighboursAreReadAsTheyWereWritten) {
  check([](Socket& socket, const Link& link) {
    auto all_addresses = set_of(addresses(socket, link));
    auto all_routes = set_of(routes(socket));
    std::set<Neighbour> all_neighbours;
    for (Ip i = between(1, 8); i > 0; --i) {
      const Ip near = PrivateNetwork::kOutsideIp + i;
      const Address address{any_ip(), between<int>(8, 32)};
      if (all_addresses.insert(address).second) must(add_address(socket, link, address));
      const Route route{{any_ip() & ~0U << (32 - address.prefix), address.prefix},
                        link.index,
                        between(0, 1) * near,
                        between(0, 1'000),
                        between(0, 9'000)};
      must(add_route(socket, *all_routes.insert(route).first));
      must(add_neighbour(socket, link, *all_neighbours.insert({near, any_mac()}).first));
    }
    RC_ASSERT(set_of(addresses(socket, link)) == all_addresses);
    RC_ASSERT(set_of(routes(socket)) == all_routes);
    RC_ASSERT(set_of(neighbours(socket, link)) == all_neighbours);
  });
}

TEST_F(Netlink, QdiscsAndClassesAreReadAsTheyWereWritten) {
  check([](Socket& socket, const Link& link) {
    const Qdisc root{"htb", kRoot, between(1, 100) << 16U, between(1, 0xffff)};
    const Handle handle = root.handle + root.default_class;
    must(set_qdisc(socket, link, root));
    RC_ASSERT(must(find_qdisc(socket, link, kRoot)).value().qdisc == root);
    for (int change = 0; change < 2; ++change) {
      const auto rate = between<std::uint64_t>(1'000, 2'000) << between(0, 26);
      const HtbClass written{handle, rate, between(1'600, 100'000)};
      const Qdisc queue{"bfifo", handle, 101U << 16U, 0, between(1, 1U << 30U)};
      must(set_class(socket, link, written));
      must(set_qdisc(socket, link, queue));
      const HtbClass read = must(find_class(socket, link, handle)).value();
      RC_ASSERT(read.rate == rate);
      RC_ASSERT(written.burst - read.burst <= rate / 500'000 + 1);  // Two microseconds.
      RC_ASSERT(must(find_qdisc(socket, link, handle)).value().qdisc == queue);
    }
    must(remove_qdisc(socket, link, kRoot));
    RC_ASSERT(!must(find_class(socket, link, handle)).has_value());
    RC_ASSERT(!must(find_qdisc(socket, link, handle)).has_value());
  });
}

Filter any_filter(const FilterTable& table, const Link& link) {
  Filter filter{.place = {table, between(0, 255), between(1, 0xfff)},
                .action = between<Filter::Action>(0, 3)};
  if (filter.action == Filter::Action::Jump || *rc::gen::arbitrary<bool>()) {
    filter.place.table.id = filter.place.bucket = 0;
  }
  for (int i = between<int>(0, 5); i > 0; --i) {
    const std::uint32_t mask = between(1, ~0U);
    filter.keys.push_back({{between<int>(0, 15) * 4, mask}, between(0, ~0U) & mask});
  }
  if (filter.action == Filter::Action::Jump) {
    filter.target = static_cast<int>(table.id);
    filter.bucket = {between<int>(0, 15) * 4, 0xffU << between(0, 3) * 8};
  } else if (filter.action != Filter::Action::Pass) {
    filter.target = link.index;
  }
  return filter;
}

TEST_F(Netlink, FiltersAreReadAsTheyWereWritten) {
  check([](Socket& socket, const Link& link) {
    const FilterTable table{between<std::uint16_t>(1, 0xffff),
                            *rc::gen::element(Protocol::Ipv4, Protocol::Arp), between(1, 0x7ff)};
    for (int twice = 0; twice < 2; ++twice) {
      must(add_ingress(socket, link));
      must(add_table(socket, link, table, 256));
    }
    std::set<Filter> all;
    for (int i = between<int>(1, 20); i > 0; --i) {
      const Filter filter = any_filter(table, link);
      if (must(find_filter(socket, link, filter.place))) continue;
      must(add_filter(socket, link, *all.insert(filter).first));
      RC_ASSERT(!add_filter(socket, link, filter).has_value());
    }
    for (; !all.empty(); all.erase(all.begin())) {
      RC_ASSERT(set_of(filters(socket, link)) == all);
      RC_ASSERT(must(find_filter(socket, link, all.begin()->place)).value() == *all.begin());
      must(remove_filter(socket, link, all.begin()->place));
    }
    RC_ASSERT(must(filters(socket, link)).empty());
  });
}

TEST_F(Netlink, SocketsAndTheirPacketsAreSeen) {
  const PrivateNetwork network;
  const Descriptor listener = bench::bound_socket(network.host(), SOCK_STREAM, 81);
  ASSERT_EQ(listen(listener.get(), 1), 0);
  const bench::TcpConnection connection(network.outside(), network.host(), network.kHostIp, 80);
  struct stat file {};
  fstat(listener.get(), &file);
  EXPECT_THAT(must(tcp_sockets(TcpSocket::State::Listening)),
              testing::ElementsAre(testing::FieldsAre(81, file.st_ino, 0)));
  EXPECT_THAT(must(tcp_sockets(TcpSocket::State::Established)),
              testing::ElementsAre(testing::FieldsAre(80, testing::_, testing::Gt(0))));
  Socket socket = must(Socket::open());
  EXPECT_GE(must(get_link(socket, network.kLink)).received.packets, 3U);
}

TEST_F(Netlink, ErrorsHaveTheObjectAndTheMessageOfTheKernel) {
  const PrivateNetwork network;
  Socket socket = must(Socket::open());
  const Link link = must(get_link(socket, "wire"));
  EXPECT_EQ(add_veth(socket, {"wire", "peer"}).error().message, "add link wire: File exists");
  EXPECT_EQ(change_link(socket, link, {.mtu = 1}).error().message,
            "change link wire: Invalid argument (mtu less than device minimum)");
  EXPECT_EQ(get_link(socket, "none").error().message, "find link none: No such device");
}

}  // namespace
}  // namespace meseta::netlink
