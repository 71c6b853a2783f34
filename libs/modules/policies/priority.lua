-- Strict priority: a role is offered only what all roles with a larger weight do not want.
--
-- Roles with equal weights share fairly, and so do the frameworks of a role. No task is preempted.

function rank_client(client)
  return -client.weight, client.share
end
