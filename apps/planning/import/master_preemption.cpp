#include "planning/import/master_preemption.hpp"

#include "engine/base/number_text.hpp"
#include "engine/resources/text_cursor.hpp"

namespace meseta::planning {

void add_preemption_flags(const MasterFlags& flags, ClusterSnapshot& into) {
  if (!flags.contains("preemption")) return;
  into.preemption = flags.at("preemption") == "true";
  for (const std::string name : {"preemption_grace_max", "preemption_hold", "preemption_recovery",
                                 "preemption_agents_max"}) {
    const std::string value = flags.contains(name) ? flags.at(name) : "";
    if (value.empty()) continue;
    if (value.find_first_not_of("0123456789") == std::string::npos) {
      into.preemption_settings[name] = value;
    } else if (const auto ns = parse_duration(value)) {
      into.preemption_settings[name] = print_duration(*ns);
    } else {
      into.fail("the flag " + name + " is " + quote_input(value) +
                "; expected a number or a duration, as a master writes them");
    }
  }
}

void resolve_preemption(ClusterSnapshot& snapshot) {
  bool lends = false;
  bool ranks = false;
  for (auto& [role, quota] : snapshot.quotas) {
    if (quota.lend && (quota.guarantees.empty() || !snapshot.preemption.value_or(true))) {
      snapshot.add_remark(
          "left out `lend`, which requires a guarantee and a master with --preemption", role);
      quota.lend = false;
    }
    lends = lends || quota.lend;
    ranks = ranks || quota.priority || quota.priority_max;
  }
  if (!snapshot.preemption && (lends || ranks)) {
    snapshot.preemption = lends;
    snapshot.add_loss(std::string("no source has the master's flags, so policy.preemption is ") +
                      (lends ? "on, as a role lends" : "off"));
  }
  if (!snapshot.preemption.value_or(false) || snapshot.system != SourceSystem::Mesos) return;
  snapshot.add_loss(
      "left out grace periods and away limits; all frameworks use `offers: on_demand`", "",
      {Errs::Optimistic});
}

}  // namespace meseta::planning
