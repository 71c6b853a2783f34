// Each kind of invalid input, with the exact position and text of its error.
#include <gtest/gtest.h>

#include <string>

#include "model/reader/reader.hpp"
#include "model/scenario/fault_kinds.hpp"
#include "tests/model/reader/memory_files.hpp"
#include "text/yaml.hpp"

namespace meseta::refusals_test {
namespace {

// A valid beginning. The tested part starts in line 4.
constexpr const char* kHead =
    "name: s\nduration: 1h\ncluster: [{name: a, count: 1, resources: \"cpus:4;gpus:1\"}]\n";

std::string refusal(const std::string& yaml) {
  testing::MemoryFiles files({{"dir/pods.csv", "name\n"}, {"dir/cut.gz", "\x1f\x8b\x08"}});
  const auto made = parse_scenario(yaml, "dir/s.yaml", {}, files);
  return made ? "no error" : made.error().message;
}

std::string refusal_after_head(const std::string& yaml) { return refusal(kHead + yaml); }

// A scenario with one framework and this load.
std::string refusal_of_load(const std::string& load) {
  return refusal_after_head("frameworks: [{name: f, " + load + "}]\n");
}

TEST(Refusals, WhatIsNoYaml) {
  EXPECT_EQ(refusal(""),
            "dir/s.yaml:1:1: the scenario is empty; expected a map with keys such as name, seed, "
            "duration, cluster, network, costs, policy, frameworks, traces, faults, goals, "
            "services, jobs, listings, changes, namespace, rules, budgets, imported_from, losses, "
            "currency, external, detail, private_network, imported_at, most_allocated, slurm, "
            "project, free_places");
  EXPECT_EQ(refusal("name: [a\n"), "dir/s.yaml:1:7: a list is not closed; expected ']'");
  for (const char* const indented : {"name: s\n\tseed: 1\n", "goals:\n\t- a\n"}) {
    EXPECT_EQ(refusal(indented), "dir/s.yaml:2:1: a tab is used for indentation; expected spaces");
  }
  EXPECT_EQ(refusal("cluster:\n  - name: a\n  \tcount: 1\n"),
            "dir/s.yaml:3:3: a tab is used for indentation; expected spaces");
  EXPECT_EQ(refusal("name:\xc2\xa0s\nseed: 1\n"),
            "dir/s.yaml:1:6: unexpected no-break space; expected an ordinary space");
  EXPECT_EQ(
      refusal("```yaml\nname: s\n```\n"),
      "dir/s.yaml:1:1: unexpected Markdown; expected a file without the lines that begin with "
      "```");
  EXPECT_EQ(refusal("name: s\n# B\xfcro\n"),
            "dir/s.yaml:2:4: the text is not encoded in UTF-8; expected a file that is saved as "
            "UTF-8");
  EXPECT_EQ(refusal(std::string("name: s\nseed: \0", 15)),
            "dir/s.yaml:2:7: the text contains a null byte; expected readable text");
}

TEST(Refusals, WhatIsYamlButNotStrict) {
  EXPECT_EQ(refusal("name: s\nname: t\n"),
            "dir/s.yaml:2:1: key 'name' is given twice, first on line 1; expected each key once");
  EXPECT_EQ(refusal("name: !!str s\n"),
            "dir/s.yaml:1:7: YAML tags such as 'tag:yaml.org,2002:str' are not supported; expected "
            "only the value");
  EXPECT_EQ(refusal("name: s\n---\nname: t\n"),
            "dir/s.yaml:2:1: a second YAML document begins here; expected one document");
  EXPECT_EQ(refusal("? [a]\n: b\n"),
            "dir/s.yaml:1:3: a list is used as a key; expected a string (is a bracket missing?)");
  EXPECT_EQ(refusal("name: " + std::string(40, '[') + std::string(40, ']')),
            "dir/s.yaml:1:38: maps and lists are nested too deeply; expected at most 32 levels");
  EXPECT_EQ(refusal(std::string(kYamlBytesMax + 1, ' ')),
            "dir/s.yaml:1:1: the text has 67108865 bytes; expected at most 67108864");
}

TEST(Refusals, WhatTheSchemaDoesNotKnow) {
  EXPECT_EQ(refusal_after_head("polcy: {}\n"),
            "dir/s.yaml:4:1: unknown key 'polcy' in the scenario (did you mean 'policy'?); "
            "expected one of name, seed, duration, cluster, network, costs, policy, frameworks, "
            "traces, faults, goals, services, jobs, ...");
  EXPECT_EQ(refusal_after_head("network: {jitter: 1ms}\n"),
            "dir/s.yaml:4:11: unknown key 'jitter' in network; expected one of latency, "
            "session_breaks_per_hour, break_detected_within, clocks");
  EXPECT_EQ(refusal_after_head("policy: {quota: []}\n").substr(0, 72),
            "dir/s.yaml:4:10: unknown key 'quota' in policy (did you mean 'quotas'?);");
}

TEST(Refusals, WhatHasTheWrongType) {
  EXPECT_EQ(refusal("name: s\ncluster: {}\n"),
            "dir/s.yaml:2:10: cluster is a map; expected a list");
  EXPECT_EQ(refusal_after_head("network: 5\n"),
            "dir/s.yaml:4:10: network is '5'; expected a map with keys such as latency, "
            "session_breaks_per_hour, break_detected_within, clocks");
  EXPECT_EQ(refusal_after_head("seed:\n"),
            "dir/s.yaml:4:1: seed has no value; expected an integer from 0 to "
            "18446744073709551615");
  EXPECT_EQ(refusal_after_head("seed: \"1\"\n"),
            "dir/s.yaml:4:7: seed is '1'; expected an integer from 0 to 18446744073709551615, "
            "without quotes");
  EXPECT_EQ(refusal_after_head("seed: [1]\n"),
            "dir/s.yaml:4:7: seed is a list; expected an integer from 0 to 18446744073709551615");
  EXPECT_EQ(refusal_of_load("checkpoint: yes"),
            "dir/s.yaml:4:36: checkpoint is 'yes'; expected true or false");
  EXPECT_EQ(refusal_of_load("placement: worst"),
            "dir/s.yaml:4:35: placement is 'worst'; expected one of first_fit, best_fit");
  EXPECT_EQ(refusal_after_head("policy: {allocator: lottery}\n"),
            "dir/s.yaml:4:21: there is no allocator 'lottery'; expected one of drf, random, a "
            "FILE.lua, or "
            "a module that --modules loads");
  EXPECT_EQ(
      refusal_after_head("goals: [{a: b}]\n"),
      "dir/s.yaml:4:9: goals[0] is a map; expected a single-line string of at most 255 bytes");
}

TEST(Refusals, WhatNoOfferOrQuotaCanBe) {
  EXPECT_EQ(refusal_after_head("policy: {max_offer: cpus:x}\n"),
            "dir/s.yaml:4:21: max_offer is 'cpus:x': column 6: 'x' is not a number; expected a "
            "number such as 4 or 0.125");
  EXPECT_EQ(refusal_after_head("policy: {max_offer: cpus:4;mem:0}\n"),
            "dir/s.yaml:4:21: max_offer is 'cpus:4;mem:0': an amount is 0, which would prevent all "
            "offers; expected resources such as cpus:4;mem:8192");
  EXPECT_EQ(refusal_after_head("policy: {max_offer: cpus:0.009;mem:31}\n"),
            "dir/s.yaml:4:21: max_offer is 'cpus:0.009;mem:31', less than the smallest offer; "
            "expected at least one of 'cpus:0.01|mem:32' (min_allocatable_resources)");
  EXPECT_EQ(refusal_after_head("policy: {quotas: [{role: a, limits: cpus}]}\n"),
            "dir/s.yaml:4:37: limits is 'cpus'; expected resources such as cpus:10;mem:65536");
  EXPECT_EQ(refusal_after_head("policy: {quotas: [{role: a, limits: 'cpus:1;cpus:0'}]}\n"),
            "dir/s.yaml:4:18: quota of role 'a', limits: 'cpus' is listed twice; expected it once");
  EXPECT_EQ(refusal_after_head("policy: {quotas: [{role: a, guarantees: 'cpus:2'}, {role: a/b, "
                               "guarantees: 'cpus:3'}]}\n"),
            "dir/s.yaml:4:18: quota of role 'a', guarantees: the roles below 'a' have cpus:3 in "
            "all, which exceeds the guarantee of role 'a' (2); expected consistent quotas");
}

TEST(Refusals, WhatIsOutOfBoundsOrHasTheWrongUnit) {
  EXPECT_EQ(refusal("name: s\ncluster:\n  - {name: a, count: -1, resources: cpus:1}\n"),
            "dir/s.yaml:3:22: count is '-1'; expected an integer from 0 to 1000000");
  EXPECT_EQ(refusal("name: s\ncluster:\n  - {name: a, count: 1000001, resources: cpus:1}\n"),
            "dir/s.yaml:3:22: count is '1000001'; expected an integer from 0 to 1000000");
  EXPECT_EQ(refusal_after_head("policy: {allocation_interval: 5}\n"),
            "dir/s.yaml:4:31: allocation_interval is '5'; expected a unit, such as 5s");
  EXPECT_EQ(refusal_after_head("policy: {allocation_interval: 2h}\n"),
            "dir/s.yaml:4:31: allocation_interval is '2h'; expected a duration from 1ms to 1h");
  EXPECT_EQ(refusal_after_head("policy: {allocation_batch: 1001ms}\n"),
            "dir/s.yaml:4:28: allocation_batch is '1001ms'; expected a duration from 0s to 1s");
  EXPECT_EQ(refusal_after_head("policy: {weights: [{role: a, weight: 0}]}\n"),
            "dir/s.yaml:4:38: weight is '0'; expected a number from 0.001 to 1048.576, with at "
            "most three decimals");
  EXPECT_EQ(refusal_of_load("batch: {fail: 5, tasks: 1, task: {resources: cpus:1}, duration: 1s}"),
            "dir/s.yaml:4:38: fail is '5'; expected a unit, as in 0.5% or 1 in 200");
}

TEST(Refusals, ADurationIsCalledAsInTheFile) {
  EXPECT_EQ(refusal_of_load("batch: {tasks: 1, task: {resources: cpus:1}, duration: 10}"),
            "dir/s.yaml:4:79: duration is '10'; expected a unit, such as 10s");
}

TEST(Refusals, TextsAreShownAsTheyAreWritten) {
  EXPECT_EQ(refusal("name: B\xc3\xbcro\n"),
            "dir/s.yaml:1:7: name is 'B\xc3\xbcro'; expected a name such as rack-1, of at most 63 "
            "ASCII letters, digits, '_', '.' and '-', beginning with a letter or digit");
}

TEST(Refusals, NothingInAListThatIsNotEmptyByDefault) {
  EXPECT_EQ(refusal_after_head("policy:\n  whitelist:\n#   - a-0000\n"),
            "dir/s.yaml:5:3: whitelist has no value; expected [] for an empty list, or no key "
            "'whitelist' for the default");
}

TEST(Refusals, WhatIsMissing) {
  EXPECT_EQ(
      refusal("seed: 1\n"),
      "dir/s.yaml:1:1: the scenario has no key 'name'; expected name: a name such as rack-1, of at "
      "most 63 ASCII letters, digits, '_', '.' and '-', beginning with a letter or digit");
  EXPECT_EQ(refusal("name: s\ncluster:\n  - name: a\n    resources: cpus:1\n"),
            "dir/s.yaml:3:5: cluster[0] has no key 'count'; expected count: an integer from 0 to "
            "1000000");
}

TEST(Refusals, ACluster) {
  const std::string empty =
      ": the cluster has no agents; expected at least one, as in {name: rack, count: 10, "
      "resources: \"cpus:16;mem:65536\"}";
  EXPECT_EQ(refusal("name: s\n"), "dir/s.yaml:1:1" + empty);
  EXPECT_EQ(refusal("name: s\ncluster: []\n"), "dir/s.yaml:2:10" + empty);
  EXPECT_EQ(refusal("name: s\ncluster: [{name: a, count: 0, resources: cpus:1}]\n"),
            "dir/s.yaml:2:10" + empty);
  EXPECT_EQ(refusal("name: s\ncluster:\n  - {name: a, count: 600000, resources: cpus:1}\n  - "
                    "{name: b, count: 600000, resources: cpus:1}\n"),
            "dir/s.yaml:3:3: the cluster has 1200000 agents; expected at most 1000000");
  EXPECT_EQ(refusal("name: s\ncluster:\n  - {name: a, count: 1, resources: cpus:1}\n  - {count: 1, "
                    "name: a, resources: cpus:1}\n"),
            "dir/s.yaml:4:22: two agent classes have the name 'a'; expected unique names");
  EXPECT_EQ(refusal("name: s\ncluster: [{name: a, count: 1, resources: cpus:1, devices: T4}]\n"),
            "dir/s.yaml:2:59: the agents have no GPUs; expected gpus in resources, such as gpus:4");
  EXPECT_EQ(refusal("name: s\ncluster: [{name: a, count: 1, resources: gpus:0.5}]\n"),
            "dir/s.yaml:2:42: an agent must have a whole number of GPU cards; expected an integer "
            "such as gpus:8");
}

TEST(Refusals, ResourcesPointIntoTheirText) {
  // The engine's parser reports the error and its position. The reader adds the start of the text.
  EXPECT_EQ(refusal("name: s\ncluster: [{name: a, count: 1, resources: cpus:x}]\n").substr(0, 51),
            "dir/s.yaml:2:47: resources is 'cpus:x': 'x' is not ");
  EXPECT_EQ(
      refusal("name: s\ncluster: [{name: a, count: 1, resources: \"cpus:x\"}]\n").substr(0, 16),
      "dir/s.yaml:2:48:");
  EXPECT_EQ(refusal("name: s\ncluster: [{name: a, count: 1, resources: ;}]\n"),
            "dir/s.yaml:2:42: resources is ';': no resources are given; expected resources such as "
            "cpus:16;mem:65536");
  EXPECT_EQ(
      refusal_after_head("policy: {min_allocatable_resources: \"cpus:1|mem:x\"}\n").substr(0, 68),
      "dir/s.yaml:4:49: min_allocatable_resources is 'cpus:1|mem:x': 'x' is");
}

TEST(Refusals, Roles) {
  EXPECT_EQ(
      refusal_after_head("policy: {roles: [web]}\nframeworks: [{name: f, role: wbe, batch: {tasks: "
                         "1, task: {resources: cpus:1}, duration: 1s}}]\n"),
      "dir/s.yaml:5:30: role 'wbe' is not in policy.roles (did you mean 'web'?); expected web");
  EXPECT_EQ(
      refusal_after_head("policy: {roles: [web], weights: [{role: wbe, weight: 1}]}\n"),
      "dir/s.yaml:4:41: role 'wbe' is not in policy.roles (did you mean 'web'?); expected web");
  EXPECT_EQ(refusal_after_head("policy: {weights: [{role: a, weight: 1}, {role: a, weight: 2}]}\n"),
            "dir/s.yaml:4:27: role 'a' has 2 weights; expected one");
  EXPECT_EQ(refusal_of_load("role: -x"),
            "dir/s.yaml:4:30: role is '-x'; expected a role such as *, web or eng/search");
}

TEST(Refusals, Frameworks) {
  EXPECT_EQ(refusal_of_load("user: u"),
            "dir/s.yaml:4:14: framework 'f' has nothing to run; expected one of service, batch, "
            "trace, stages, policy");
  EXPECT_EQ(refusal_of_load("policy: jobs"),
            "dir/s.yaml:4:32: this program has no policy 'jobs'; expected service, batch or trace");
  EXPECT_EQ(refusal_after_head("frameworks:\n  - {name: f, count: 2, batch: {tasks: 1, task: "
                               "{resources: cpus:1}, duration: 1s}}\n  - {name: f-0001, batch: "
                               "{tasks: 1, task: {resources: cpus:1}, duration: 1s}}\n"),
            "dir/s.yaml:6:12: two frameworks have the name 'f-0001'; expected unique names");
  EXPECT_EQ(refusal("name: s\ncluster: [{name: a, count: 1, resources: cpus:4}]\nframeworks: "
                    "[{name: f, service: {instances: 1, task: {resources: cpus:1}}}]\n"),
            "dir/s.yaml:3:33: framework 'f' is a service, so the run never ends; expected a "
            "duration in the scenario");
  EXPECT_EQ(refusal_of_load("service: {instances: 1, task: {resources: \"cpus:1;gpus:1\"}}"),
            "dir/s.yaml:4:66: a task cannot request gpus in resources; expected cards: 1, with "
            "card_milli: 500 for half a card");
  EXPECT_EQ(refusal_of_load("service: {instances: 1, task: {resources: cpus:1, models: [T4]}}"),
            "dir/s.yaml:4:82: models is given without cards; expected both");
  EXPECT_EQ(refusal_of_load("service: {instances: 1, task: {resources: cpus:1}, lifetime: 0s}"),
            "dir/s.yaml:4:85: lifetime is always 0s; expected a longer lifetime");
  EXPECT_EQ(refusal_of_load("batch: {tasks: 1000000, task: {resources: cpus:1}, arrivals: {every: "
                            "1h}, duration: 1s}"),
            "dir/s.yaml:4:93: the last of 1000000 tasks would arrive after more than ten years; "
            "expected a shorter interval between arrivals");
  EXPECT_EQ(refusal_of_load("batch: {tasks: 1, task: {resources: cpus:1}, arrivals: {every: 1h, "
                            "within: 1h}, duration: 1s}"),
            "dir/s.yaml:4:79: arrivals has 2 keys; expected exactly one of at_once, every, "
            "poisson, within");
  EXPECT_EQ(refusal_of_load(
                "count: 100000, batch: {tasks: 10000000, task: {resources: cpus:1}, duration: 1s}"),
            "dir/s.yaml:4:14: the scenario has too many tasks; expected at most 100000000");
}

TEST(Refusals, AReconciliationWithinTheGreatestBackoff) {
  const auto with = [](const std::string& interval) {
    return refusal_of_load("reconciliation_interval: " + interval +
                           ", service: {instances: 1, task: {resources: \"cpus:1\"}}");
  };
  EXPECT_EQ(with("0s"), "no error");
  EXPECT_EQ(with("5m"), "no error");
  EXPECT_EQ(with("299s"),
            "dir/s.yaml:4:49: reconciliation_interval is '299s'; expected 0s, or at least 5m");
}

TEST(Refusals, Distributions) {
  const auto of = [](const std::string& latency) {
    return refusal_after_head("network: {latency: " + latency + "}\n");
  };
  const std::string of_these = " of fixed, min with max, exponential, lognormal, empirical";
  EXPECT_EQ(of("{}"), "dir/s.yaml:4:20: the distribution is empty; expected one" + of_these);
  EXPECT_EQ(of("{min: 1s}"),
            "dir/s.yaml:4:26: min cannot be used on its own; expected both min and max");
  EXPECT_EQ(of("{min: 1s, max: 2s, fixed: 1s}"),
            "dir/s.yaml:4:20: there are 2 distributions; expected only one" + of_these);
  EXPECT_EQ(of("{min: 2s, max: 1s}"),
            "dir/s.yaml:4:35: max is '1s', less than min; expected at least 2s");
  EXPECT_EQ(of("{lognormal: {median: 1s, sigma: 5}}"),
            "dir/s.yaml:4:52: sigma is '5'; expected a number from 0.001 to 4, with at most three "
            "decimals");
}

TEST(Refusals, Faults) {
  EXPECT_EQ(refusal_after_head("faults: [{at: 1s, kind: lose}]\n"),
            "dir/s.yaml:4:10: the fault has no target; expected one of domain, agents, framework, "
            "master");
  EXPECT_EQ(refusal_after_head("faults: [{at: 1s, kind: crash, agents: a, master: leader}]\n"),
            "dir/s.yaml:4:10: the fault has 2 targets; expected only one of domain, agents, "
            "framework, master");
  EXPECT_EQ(refusal_after_head("faults: [{at: 1s, kind: lose, domain: eu}]\n"),
            "dir/s.yaml:4:39: there are no agents in domain 'eu'; expected an agent class with "
            "this domain in 'cluster'");
  EXPECT_EQ(refusal_after_head("faults: [{at: 1s, kind: lose, agents: b}]\n"),
            "dir/s.yaml:4:39: no agents match 'b' (did you mean 'a'?); expected a");
  std::string kinds;
  for (const FaultKind& kind : fault_kinds()) {
    kinds += (kinds.empty() ? "" : ", ") + std::string(kind.name);
  }
  EXPECT_EQ(refusal_after_head("faults: [{at: 1s, kind: explode, agents: a}]\n"),
            "dir/s.yaml:4:25: there is no fault of kind 'explode'; expected one of " + kinds);
  EXPECT_EQ(
      refusal_after_head("faults: [{at: 1s, kind: crash, framework: b}]\n"),
      "dir/s.yaml:4:43: there is no framework 'b'; expected a framework defined in 'frameworks'");
  for (const std::string master : {"1", "00", "first"}) {
    EXPECT_EQ(refusal_after_head("faults: [{at: 1s, kind: crash, master: " + master + "}]\n"),
              "dir/s.yaml:4:40: there is no master '" + master +
                  "'; expected leader, all, or a number from 0 to 0");
  }
}

TEST(Refusals, Traces) {
  EXPECT_EQ(
      refusal_after_head("traces: [{format: openb, pods: gone.csv}]\n"),
      "dir/s.yaml:4:32: cannot read dir/gone.csv (not there); expected a file that can be read");
  EXPECT_EQ(refusal_after_head("traces: [{format: openb, pods: cut.gz}]\n"),
            "dir/s.yaml:4:32: the gzip file is cut off; expected a complete file");
  EXPECT_EQ(refusal_after_head("traces: [{format: openb, pods: pods.csv}]\n").substr(0, 48),
            "dir/pods.csv:1: there is no column 'cpu_milli'; ");
  EXPECT_EQ(
      refusal_after_head("traces: [{format: openb}]\n"),
      "dir/s.yaml:4:10: the trace has no files; expected nodes, pods or both for format openb");
  EXPECT_EQ(refusal_after_head("traces: [{format: swf, pods: x}]\n"),
            "dir/s.yaml:4:30: pods does not apply to format swf; expected jobs");
  EXPECT_EQ(refusal_of_load("trace: {}"),
            "dir/s.yaml:4:31: the scenario has no traces; expected a trace defined in 'traces'");
  EXPECT_EQ(refusal_of_load("trace: {trace: x}"),
            "dir/s.yaml:4:39: there is no trace 'x'; expected a trace defined in 'traces'");
}

}  // namespace
}  // namespace meseta::refusals_test
