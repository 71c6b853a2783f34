#include "backends/linux/daemon/transport/peer_codec.hpp"

#include <gtest/gtest.h>

namespace meseta {
namespace {

TEST(PeerCodec, AMessageIsReadAsItWasWritten) {
  Bodies bodies;
  const Body said = bodies.make(KillTask{{1, 2}, Text("a task with a long name")});
  const Body read = decode_message(encode_message(said), PeerRole::Master, bodies);
  ASSERT_TRUE(read);
  EXPECT_EQ(read.digest(), said.digest());
}

TEST(PeerCodec, AnEarlierReleaseGetsWhatItKnows) {
  Bodies bodies;
  const Body registered = bodies.make(AgentRegistered{{1, 2, ClusterId{3}}, ClusterId{3}});
  const Body read = decode_message(encode_message(registered, 7), PeerRole::Master, bodies, 7);
  ASSERT_TRUE(read);
  EXPECT_EQ(read.as<AgentRegistered>().agent, (AgentId{1, 2}));
  EXPECT_FALSE(read.as<AgentRegistered>().cluster.valid());
  EXPECT_EQ(encode_message(bodies.make(AgentRefused{Text("no")}), 7), "");
  EXPECT_NE(encode_message(bodies.make(AgentRefused{Text("no")})), "");
}

TEST(PeerCodec, APreemptionIsAPlainKillToAnEarlierRelease) {
  Bodies bodies;
  KillTask kill{{1, 2}, Text("t"), seconds(3)};
  const Body plain = bodies.make(KillTask(kill));
  kill.preemption = make_ref(PreemptionCause{.role = Text("web"), .priority = -5});
  const Body preempts = bodies.make(KillTask(kill));
  EXPECT_EQ(encode_message(preempts, 10), encode_message(plain, 10));
  const Body read = decode_message(encode_message(preempts), PeerRole::Master, bodies);
  ASSERT_TRUE(read);
  EXPECT_TRUE(read.as<KillTask>().preemption == kill.preemption);
}

TEST(PeerCodec, NobodySaysWhatIsNotHisToSay) {
  Bodies bodies;
  const std::string kill = encode_message(bodies.make(KillTask{{1, 2}, Text("t")}));
  EXPECT_FALSE(decode_message(kill, PeerRole::Agent, bodies));
  const std::string elected = encode_message(bodies.make(Elected{{9}, {}}));
  EXPECT_FALSE(decode_message(elected, PeerRole::Agent, bodies));
  EXPECT_FALSE(decode_message(elected, PeerRole::Master, bodies));
}

TEST(PeerCodec, DamageIsNoticed) {
  Bodies bodies;
  const std::string bytes = encode_message(bodies.make(KillTask{{1, 2}, Text("t")}));
  for (std::size_t size = 0; size < bytes.size(); ++size) {
    EXPECT_FALSE(decode_message(bytes.substr(0, size), PeerRole::Master, bodies)) << size;
  }
  EXPECT_FALSE(decode_message(bytes + "x", PeerRole::Master, bodies));
  EXPECT_FALSE(decode_message(std::string(20, '\xff'), PeerRole::Master, bodies));
}

}  // namespace
}  // namespace meseta
