// play_trial() is the course of one trial, in the process that serves its cluster.
//
//     Start   until the framework subscribes
//     Launch  until it launches a task, or has had its time for that
//     Faults  until all have struck and healed, or it has had its time to set them off
//     Heal    until the cluster is calm, and it is subscribed or has had its chance to be
//     Alone   until the goals hold, or have had as much time as in Settle
//     Review  until there is a verdict, which ends the trial if it finds a mistake
//     Return  its stream is ended; until it subscribes again or has had its chance
//     Settle  for TrialTerms::settle, and until it has launched and the goals hold, or the
//             duration is over
//     Judge   until there is a verdict
//
// A command that has ended for good needs only Heal and Judge. A framework that would end with its
// stream skips Alone, Review and Return. All limits are on the FairClock.
#pragma once

#include "harness/trials/trial_setting.hpp"

namespace meseta::harness {

// Reports on the board, and ends the command. It stops early if is_asked_to_end().
void play_trial(const TrialSetting& setting);

}  // namespace meseta::harness
