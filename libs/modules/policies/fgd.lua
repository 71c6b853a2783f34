-- Fragmentation gradient descent: a task goes where it adds the least to the fragments of GPUs.
--
-- The method is from Weng et al., "Beware of Fragmentation" (USENIX ATC 2023). For one kind of task,
-- the fragments of an agent are the free parts of cards that are too small for it. If the kind needs
-- no GPU or has no room on the agent, all free parts are fragments. Each kind counts by its share.

-- The tasks that the cluster expects: put your own here. A row has the thousandths of each card, the
-- number of cards, and then pairs of a number of CPUs and the weight of such tasks. These rows are a
-- rounded summary of the default pods of Alibaba's openb trace.
local kinds = {
  {0, 0, 0, 133},
  {160, 1, 4, 13},
  {230, 1, 4, 25},
  {320, 1, 4, 38, 8, 10},
  {470, 1, 6, 18, 8, 44, 12, 48},
  {590, 1, 4, 18},
  {650, 1, 12, 31},
  {810, 1, 3.2, 132},
  {1000, 1, 3.2, 60, 4, 20, 8, 25, 10, 24, 11.4, 181, 12, 66, 16, 57, 19, 31, 24, 16},
  {1000, 2, 16, 2},
  {1000, 4, 32, 2},
  {1000, 8, 64, 2, 88, 3},
}

-- Changes count in steps of so many thousandths of a card, and within a step the fullest agent wins.
-- Exact changes would spread tasks over empty agents for tiny gains.
local step = 40

local ceil, floor = math.ceil, math.floor

local weights = 0
for _, kind in ipairs(kinds) do
  for i = 4, #kind, 2 do weights = weights + kind[i] end
end

local function thousandths(amount)
  return floor(amount * 1000 + 0.5)
end

-- Times `weights`.
local function fragments(cpus, cards)
  local free, sum = 0, 0
  for i = 1, #cards do free = free + cards[i] end
  if free == 0 then return 0 end
  for k = 1, #kinds do
    local kind = kinds[k]
    local part, large, small = kind[1], 0, 0
    for i = 1, #cards do
      local card = cards[i]
      if card >= part then large = large + 1 else small = small + card end
    end
    if part == 0 or large < kind[2] then small = free end
    for i = 3, #kind, 2 do
      sum = sum + kind[i + 1] * (cpus >= kind[i] and small or free)
    end
  end
  return sum
end

-- As the allocator does: from the cards with the least that is enough.
local function take(cards, count, part)
  local taken = {}
  for _ = 1, count do
    local best
    for i = 1, #cards do
      if cards[i] >= part and not taken[i] and (not best or cards[i] < cards[best]) then best = i end
    end
    if not best then return end
    cards[best], taken[best] = cards[best] - part, true
  end
end

function rank_agent(agent, task)
  local free, cards = agent.free, {}
  if not task then return free.gpus, free.cpus end
  for i = 1, #agent.free_cards do cards[i] = thousandths(agent.free_cards[i]) end
  local before = fragments(free.cpus, cards)
  if task.cards > 0 then take(cards, task.cards, thousandths(task.needs.gpus) // task.cards) end
  local change = fragments(free.cpus - task.needs.cpus, cards) - before
  return ceil(change / (weights * step)), free.gpus, free.cpus
end
