// Launcher is the port through which an agent runs tasks on its machine.
//
// A task ends with the agent process that launched it, unless it is checkpointed (`checkpoint` in
// RunTask):
//
//     launch ---- agent process ends ---- next one starts, recover --------- TaskEnded, reap
//       |==================== the task runs ===================================|
//
// Each implementation must obey these rules (tests/contracts/{launcher,recovery}_contract.hpp):
//   1. launch() is answered by at most one TaskStarted and then exactly one TaskEnded, unless the
//      agent process ends first.
//   2. A killed task ends within its grace period plus a bound that the implementation defines. Its
//      state is Killed, unless it had already ended by itself. Killing a task that is unknown or
//      has ended has no effect.
//   3. TaskEnded is sent only when all processes of the task have ended. A new agent process starts
//      only when all tasks that end with the previous agent process have ended.
//   4. The result of a checkpointed task is stored until reap() is called for the task.
//   5. recover() is answered like launch(). If the task has ended, TaskEnded has its real result.
//      For an unknown task the state is Gone. Nothing is reported about the task before recover().
//   6. resize() changes the resources of a running task and is not answered. The latest call wins.
//      Resizing an unknown or ended task has no effect.
//   7. check() on a running task is answered by one TaskChecked within the check's timeout plus a
//      bound that the implementation defines, unless the task ends first. Rule 3 also applies to
//      the processes of checks.
#pragma once

#include "engine/base/id.hpp"
#include "engine/base/text.hpp"
#include "engine/base/time.hpp"
#include "engine/event/messages.hpp"

namespace meseta {

class Launcher {
 public:
  Launcher() = default;
  Launcher(const Launcher&) = delete;
  Launcher& operator=(const Launcher&) = delete;
  virtual ~Launcher() = default;

  virtual void launch(NodeId agent, const RunTask& run) = 0;
  virtual void check(NodeId agent, const RunTask& run, CheckPurpose purpose) = 0;
  virtual void kill(NodeId agent, FrameworkId framework, const Text& task, Duration grace) = 0;
  virtual void recover(NodeId agent, FrameworkId framework, const Text& task) = 0;
  virtual void reap(NodeId agent, FrameworkId framework, const Text& task) = 0;
  virtual void resize(NodeId agent, FrameworkId framework, const Text& task,
                      const Resources& resources) = 0;
};

}  // namespace meseta
