-- Best fit: agents with the fewest free CPUs come first, so that others stay free for large tasks.

function rank_agent(agent)
  return agent.free.cpus, agent.free.mem
end
