-- Dominant resource fairness: the same decisions as the built-in policy `drf`.
--
-- The client with the smallest share comes first. Its share is the largest part that it holds of any
-- resource, divided by its weight.

function rank_client(client, cluster)
  local held, total, weight = client.held, cluster.total, client.weight
  local largest = 0
  for _, name in ipairs(cluster.resources) do
    local share = ratio(held[name], total[name], weight)
    if share > largest then largest = share end
  end
  return largest
end
