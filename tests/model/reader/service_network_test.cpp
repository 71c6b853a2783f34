// How the keys for networks and for the resolution of names are read, and how they are refused.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "model/reader/services_file.hpp"
#include "services/network/name_settings.hpp"

namespace meseta::service_network_test {
namespace {

using ::testing::HasSubstr;

Result<services::Stack> stack_with(const std::string& keys) {
  return parse_stack(
      {.name = "s.yaml",
       .text = "namespace: shop\nprivate_network: true\nservices: [{name: web, " + keys + "}]"});
}

TEST(ServiceNetworks, AreSortedSoThatAnotherOrderIsNoChange) {
  const auto made = stack_with(
      "image: x, networks: [{name: edge, external: true, aliases: [z, a], shared_with: [front]}, "
      "Back_1.x, {name: closed, internal: true}]");
  ASSERT_TRUE(made) << made.error().message;
  EXPECT_TRUE(made->services.at(0).terms.networks ==
              (std::vector<services::JoinedNetwork>{
                  {"Back_1.x"}, {"closed", true}, {"edge", false, true, {"a", "z"}, {"front"}}}));
}

TEST(ServiceNames, KeepTheirOrder) {
  const auto made = stack_with(
      "image: x, extra_hosts: ['z=[::1]', a=host-gateway], dns: [192.0.2.9, 192.0.2.1], "
      "dns_search: [.], dns_options: ['ndots:2']");
  ASSERT_TRUE(made) << made.error().message;
  EXPECT_TRUE(made->services.at(0).task.container ==
              (services::ContainerSettings{.extra_hosts = {{"z", "::1"}, {"a", "host-gateway"}},
                                           .dns = {"192.0.2.9", "192.0.2.1"},
                                           .dns_search = {"."},
                                           .dns_options = {"ndots:2"}}));
}

TEST(ServiceNames, TakeAddressesOfBothFamilies) {
  for (const char* const text : {"0.0.0.0", "192.0.2.1", "::", "::1", "2001:db8::",
                                 "1:2:3:4:5:6:7:8", "::ffff:192.0.2.1", "1:2:3:4:5:6:192.0.2.1"})
    EXPECT_TRUE(services::is_ip_address(text)) << text;
  for (const char* const text : {"", "1.2.3", ":", ":::", "1::2::3", "1:2:3:4:5:6:7", "12345::",
                                 "::g", "1:2:3:4::5:6:7:8", "192.0.2.1::", "::1:", "fe80::1%eth0"})
    EXPECT_FALSE(services::is_ip_address(text)) << text;
}

TEST(ServiceNetworks, RefusalsNameTheCause) {
  std::string many = "a";
  for (int i = 0; i < 50; ++i) many += ", n" + std::to_string(i);
  for (const auto& [keys, cause] : std::vector<std::pair<std::string, std::string>>{
           {"image: x, networks: [a/b]", "the network is 'a/b'"},
           {"image: x, networks: [a, {name: a}]", "a is listed twice"},
           {"image: x, networks: [{name: a, aliases: [192.0.2.1]}]", "the alias is '192.0.2.1'"},
           {"image: x, networks: [{name: a, shared_with: [Front]}]",
            "expected a name that is valid in DNS"},
           {"image: x, networks: [{name: a, shared_with: [" + many +
                "]}, {name: b, shared_with: [" + many + "]}]",
            "102 items"},
           {"image: x, network: host, networks: [a]",
            "networks applies only to the private network"},
           {"image: x, extra_hosts: [printer]", "expected NAME=ADDRESS"},
           {"image: x, extra_hosts: ['a b=192.0.2.1']", "expected NAME=ADDRESS"},
           {"image: x, dns: [example.org]", "an address such as"},
           {"image: x, dns_search: ['a b']", "a domain such as"},
           {"image: x, dns_options: ['a b']", "a resolv.conf option"},
           {"command: x, dns: [192.0.2.1]", "dns is given without image"}}) {
    const auto made = stack_with(keys);
    EXPECT_THAT(made ? "" : made.error().message, HasSubstr(cause)) << keys;
  }
}

}  // namespace
}  // namespace meseta::service_network_test
