// Traces as people, spreadsheets and scripts save them give the same result as clean ones.
#include <gtest/gtest.h>

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/traces/openb.hpp"
#include "model/traces/swf.hpp"

namespace meseta {
namespace {

std::string replaced(std::string_view in, const std::string& from, const std::string& to) {
  std::string text(in);
  for (std::size_t at = 0; (at = text.find(from, at)) != std::string::npos; at += to.size()) {
    text.replace(at, from.size(), to);
  }
  return text;
}

constexpr std::string_view kPods =
    "name,cpu_milli,memory_mib,num_gpu,gpu_milli,gpu_spec,qos,pod_phase,creation_time,deletion_"
    "time,"
    "scheduled_time\n"
    "a,4000,8192,0,0,,LS,Succeeded,0,100,0\n"
    "b,2000,4096,1,500,T4,LS,Failed,10,60,10\n"
    "c,2000,4096,0,0,,BE,Pending,20,50,\n";

constexpr std::string_view kLog =
    "; Version: 2.2\n"
    "1 0 5 600 4 -1 -1 4 900 2048 1 1 1 -1 1 1 -1 -1\n"
    "2 60 0 120 2 -1 -1 2 300 2048 1 2 1 -1 1 1 -1 -1\n";

// Each field in quotes.
std::string in_quotes(std::string_view text, const std::string& separator) {
  std::string quoted = replaced(text, separator, "\",\"");
  quoted = "\"" + replaced(quoted, "\n", "\"\n\"");
  quoted.pop_back();
  return quoted;
}

// Ways to save any text, each with its name.
std::vector<std::pair<const char*, std::string>> any_text(std::string_view table) {
  const std::string text(table);
  return {{"byte-order mark", "\xef\xbb\xbf" + text},
          {"no end of the last row", text.substr(0, text.size() - 1)},
          {"title", "My jobs; all of them\n\n" + text},
          {"sums", text + "Total\n"},
          {"Windows", replaced(text, "\n", "\r\n")},
          {"old Mac", replaced(text, "\n", "\r")},
          {"blank rows", "\n" + replaced(text, "\n", "\n \n")}};
}

TEST(OrdinaryFiles, Pods) {
  const auto expected = parse_openb_pods(kPods, "pods.csv");
  ASSERT_TRUE(expected) << expected.error().message;
  ASSERT_EQ(expected->size(), 3);
  auto variants = any_text(kPods);
  const std::string clean(kPods);
  variants.insert(
      variants.end(),
      {{"semicolons", replaced(kPods, ",", ";")},
       {"tabs", replaced(kPods, ",", "\t")},
       {"separator for Excel", "sep=;\n" + replaced(kPods, ",", ";")},
       {"quotes", in_quotes(kPods, ",")},
       {"separators in quotes", replaced(kPods, "\n", ",\"a, \"\"b\"\"\"\n")},
       {"blanks after separators", replaced(kPods, ",", ", ")},
       {"rows of separators", clean + ",,,,,,,,,,\n"},
       {"an empty column", replaced(kPods, "\n", ",\n")},
       {"separators after the last column", replaced(kPods, "0,60,10\n", "0,60,10,,\n")},
       {"names of columns in words",
        replaced(replaced(kPods, "cpu_milli", "CPU milli"), "qos", "QoS")},
       {"numbers of pandas",
        replaced(replaced(kPods, "0,100,0", "0.0,100.0,0.0"), "50,\n", "50,NaN\n")},
       {"exponents", replaced(kPods, "4000", "4.0E+03")}});
  for (const auto& [name, text] : variants) {
    const auto pods = parse_openb_pods(text, "pods.csv");
    ASSERT_TRUE(pods) << name << ": " << pods.error().message;
    EXPECT_EQ(*pods, *expected) << name;
  }
}

TEST(OrdinaryFiles, PodsThatAreUnclearSayWhy) {
  const auto error = [](const std::string& text) {
    const auto pods = parse_openb_pods(text, "pods.csv");
    return pods ? "no error" : pods.error().message;
  };
  EXPECT_EQ(error(replaced(kPods, "a,4000", "\"a,4000")),
            "pods.csv:2:1: a quote is not closed; expected the whole field in one row");
  EXPECT_EQ(error(replaced(kPods, "a,4000", "\"a\"b,4000")),
            "pods.csv:2:2: text follows a quoted field; expected the separator ','");
  EXPECT_EQ(error(replaced(kPods, "4000", "\"4,000\"")),
            "pods.csv:2:4: cpu_milli is '4,000'; expected an integer from 0 to 100000000");
  EXPECT_EQ(error(replaced(kPods, "4000", "4.000")),
            "pods.csv:2:3: cpu_milli is '4.000'; expected an integer from 0 to 100000000");
  EXPECT_EQ(error(replaced(kPods, "name", "pod")).substr(0, 40),
            "pods.csv:1: there is no column 'name'; e");
}

TEST(OrdinaryFiles, Logs) {
  const auto expected = parse_swf(kLog, "log.swf");
  ASSERT_TRUE(expected) << expected.error().message;
  ASSERT_EQ(expected->size(), 2);
  auto variants = any_text(kLog);
  variants.insert(variants.end(),
                  {{"commas", replaced(kLog, " ", ",")},
                   {"semicolons", replaced(kLog, " ", ";")},
                   {"unknown as nothing", replaced(replaced(kLog, " ", ","), "-1", "")},
                   {"quotes", in_quotes(kLog, " ")},
                   {"quotes around rows", in_quotes(kLog, "no separator")},
                   {"comments", "# a log\n  ; note\n" + replaced(kLog, "\n", " ; x\n")},
                   {"decimals", replaced(kLog, " 0 ", " 0.0 ")}});
  for (const auto& [name, text] : variants) {
    const auto jobs = parse_swf(text, "log.swf");
    ASSERT_TRUE(jobs) << name << ": " << jobs.error().message;
    EXPECT_EQ(*jobs, *expected) << name;
  }
}

}  // namespace
}  // namespace meseta
