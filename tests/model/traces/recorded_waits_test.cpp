// Each format that knows when a job really started gives its wait.
#include <gtest/gtest.h>

#include "model/traces/google.hpp"
#include "model/traces/openb.hpp"
#include "model/traces/philly.hpp"
#include "model/traces/swf.hpp"
#include "model/traces/task_list.hpp"

namespace meseta {
namespace {

TEST(RecordedWaits, OnlyJobsThatRanHaveOne) {
  EXPECT_EQ(job_of(SwfJob{.wait = 5, .run_time = 1}, {}).recorded_wait, seconds(5));
  EXPECT_FALSE(job_of(SwfJob{.run_time = 1}, {}).recorded_wait);
  EXPECT_FALSE(job_of(SwfJob{.wait = 5, .status = 5}, {}).recorded_wait);
  EXPECT_EQ(job_of(OpenbPod{.created = seconds(2), .scheduled = seconds(7)}).recorded_wait,
            seconds(5));
  EXPECT_FALSE(job_of(OpenbPod{}).recorded_wait);
}

TEST(RecordedWaits, TheFirstOfSeveralStartsCounts) {
  const auto google = read_google_instances(R"(
{"collection_id":1,"instance_index":0,"time":700000000,"type":0,"resource_request":{"cpus":1}}
{"collection_id":1,"instance_index":0,"time":705000000,"type":3}
{"collection_id":1,"instance_index":0,"time":709000000,"type":3})",
                                            "f", {});
  const auto philly = read_philly_jobs(R"([{"jobid":"a","submitted_time":"2017-10-07 01:00:00",
"attempts":[{"start_time":"2017-10-07 01:00:05","detail":[{"gpus":["0"]}]},
{"start_time":"2017-10-07 01:00:09","detail":[{"gpus":["0"]}]}]}])",
                                       "f", {});

  ASSERT_TRUE(google && philly);
  EXPECT_EQ(google->jobs[0].recorded_wait, seconds(5));
  EXPECT_EQ(philly->jobs[0].recorded_wait, seconds(5));
}

TEST(RecordedWaits, AListOfTasksHasAColumn) {
  const auto list = read_task_list("name,cpus,mem,wait\na,1,1,1.5\nb,1,1,\n", "f");

  ASSERT_TRUE(list);
  EXPECT_EQ(list->jobs[0].recorded_wait, milliseconds(1500));
  EXPECT_FALSE(list->jobs[1].recorded_wait);
}

}  // namespace
}  // namespace meseta
