// This file reads the owners of pods. An owner creates a new pod when one of its pods is evicted,
// unless the owner is a Job that fails instead.
#include <algorithm>

#include "planning/import/kubernetes_groups.hpp"

namespace meseta::planning::kubernetes {

namespace {

// Returns true if the `onExitCodes` condition can match an evicted container. A container that does
// not handle SIGKILL or SIGTERM exits with code 137 or 143.
bool matches_killed_container(Field codes) {
  const auto listed = std::ranges::count_if(codes["values"].items(), [](Field code) {
    return is_one_of(code.scalar(), {"137", "143"});
  });
  return codes["operator"].text() == "NotIn" ? listed < 2 : listed > 0;
}

// Returns the action that a Job's `podFailurePolicy` takes when a pod is evicted. The first
// matching rule decides.
std::string_view action_for_eviction(Field policy, Owner& job) {
  for (const Field rule : policy["rules"].items()) {
    if (matches_killed_container(rule["onExitCodes"]))
      job.loss_text = "exit codes decide whether Jobs replace evicted pods";
    for (const Field condition : rule["onPodConditions"].items()) {
      if (condition["type"].text() == "DisruptionTarget" &&
          (!condition["status"] || content_key(condition["status"].scalar()) == "true"))
        return rule["action"].text();
    }
  }
  return "Count";
}

void read_job_limits(Field spec, Field status, Owner& job) {
  if (!spec["completions"] && status["succeeded"].integer() > 0)
    job.refusal = "its Job starts no new pods once one has succeeded";
  const std::string_view action = action_for_eviction(spec["podFailurePolicy"], job);
  if (action == "Ignore") return;
  const std::int64_t failed = status["failed"].integer().value_or(0);
  const auto per_index = spec["backoffLimitPerIndex"].integer();
  job.failures_left = spec["backoffLimit"].integer().value_or(per_index ? INT32_MAX : 6) - failed;
  if (action != "Count") {
    job.refusal = "its Job fails because of its podFailurePolicy";
  } else if (job.failures_left <= 0) {
    job.refusal = "its Job fails, as it has reached its backoffLimit";
  } else if (per_index == 0) {
    job.refusal = "its Job fails, as its backoffLimitPerIndex is 0";
  } else if (per_index && failed >= *per_index) {
    job.loss_text = "pods of Jobs may have reached their backoffLimitPerIndex";
  }
}

}  // namespace

std::optional<Owner> read_owner(Field object, std::string_view kind, const std::string& space) {
  const Field spec = object["spec"];
  const Field status = object["status"];
  if (spec["replicas"].integer() == 0 || status["completionTime"]) return std::nullopt;
  Owner owner;
  if (kind == "Job") read_job_limits(spec, status, owner);
  if (object["metadata"]["deletionTimestamp"]) owner.refusal = "its owner is being deleted";
  const Field pod = spec["template"];
  if (!pod["spec"]["containers"]) return owner;
  Labels labels;
  if (const std::string revision = status["updateRevision"].scalar(); !revision.empty()) {
    labels.push_back({kRevisionLabel, revision});
    if (spec["updateStrategy"]["rollingUpdate"]["partition"].integer() > 0)
      owner.only_revision = revision;
  }
  owner.pod = read_template(pod, kind, space, labels);
  for (const Field claim : spec["volumeClaimTemplates"].items())
    std::erase(owner.pod->claims, space + "/" + claim["metadata"]["name"].scalar());
  return owner;
}

}  // namespace meseta::planning::kubernetes
