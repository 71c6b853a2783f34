#include "backends/linux/containers/private_network/udp_flows.hpp"

#include <gtest/gtest.h>

namespace meseta::private_network {
namespace {

std::string udp_flow(const std::string& to, int port, const std::string& receiver) {
  return "udp      17 29 src=192.0.2.9 dst=" + to + " sport=4000 dport=" + std::to_string(port) +
         " [UNREPLIED] src=" + receiver + " dst=192.0.2.9 sport=514 dport=4000 mark=0 use=1\n";
}

TEST(UdpFlows, OnlyFlowsToTheMachineThatDisagreeWithItsPortsAreMisled) {
  const Ip own = services::parse_ip("192.0.2.1");
  Router::Ports ports;
  for (const int port : {514, 515, 516})
    ports.open.insert(
        services::PublishedPort{.port = static_cast<std::uint16_t>(port), .udp = true}.key());
  const std::string listing = udp_flow("192.0.2.1", 514, "192.0.2.1") +   // It began too early.
                              udp_flow("192.0.2.1", 515, "10.208.0.3") +  // It is in order.
                              udp_flow("192.0.2.7", 516, "192.0.2.7") +   // It is for another host.
                              udp_flow("192.0.2.1", 517, "10.208.0.3") +  // Its port has closed.
                              udp_flow("192.0.2.1", 518, "172.17.0.2");   // Docker has its port.
  EXPECT_EQ(stale_flows(listing, {own}, ports, services::parse_ip("10.208.0.3")),
            (std::set<Endpoint>{{own, 514}, {own, 517}}));
}

}  // namespace
}  // namespace meseta::private_network
