-- Packing that avoids the fragmentation of GPU cards.
--
-- A task without GPUs goes where it leaves the fewest cards without CPUs. A part of a card goes to a
-- card that is split already, if one has room. Whole cards are taken where the fewest are left.

function rank_agent(agent, task)
  local free = agent.free
  if task and task.cards == 0 then
    return free.gpus, free.cpus
  end
  local part = task and task.needs.gpus / task.cards or 1
  local tightest, whole = 1, 0
  for _, card in ipairs(agent.free_cards) do
    if card >= part and card < tightest then tightest = card end
    if card == 1 then whole = whole + 1 end
  end
  return tightest, whole, free.cpus
end
