-- Preemption ends a task that has run for an hour only if younger ones of its priority are not enough.
--
-- Without this script it prefers one old task to two young ones, as it ends as few as it can.

function rank_victim(victim)
  return victim.run_time < 3600 and 0 or 1
end
