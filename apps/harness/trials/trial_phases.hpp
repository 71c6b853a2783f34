// run_trial_phases() runs one trial, in the process that serves the trial's cluster. A trial goes
// through these phases:
//
//     Start   until the framework subscribes
//     Launch  until the framework launches a task, or its time for that runs out
//     Faults  until all faults have occurred and healed, or the time to trigger them runs out
//     Heal    until the cluster has recovered, and the framework is subscribed or out of time
//     Alone   until the goals hold, or as much time has passed as Settle would allow
//     Review  until there is a verdict, which ends the trial if it has found a mistake
//     Return  the stream is ended; until the framework subscribes again or is out of time
//     Settle  for FrameworkTrialOptions::settle, and until the framework has launched a task and
//     the goals
//             hold, or the scenario's duration has passed
//     Judge   until there is a verdict
//
// If the command has exited and is not restarted, only Heal and Judge remain. If ending the stream
// would make the master remove the framework, Alone, Review and Return are skipped. All time limits
// use the FairClock.
#pragma once

#include "harness/trials/trial_setting.hpp"

namespace meseta::harness {

// Runs the trial, writes its outcome to the board, and then stops the command. The trial stops
// early if is_asked_to_end() is true.
void run_trial_phases(const TrialSetting& setting);

}  // namespace meseta::harness
