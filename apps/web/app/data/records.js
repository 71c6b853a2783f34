// Agents, frameworks and tasks as the page keeps them, made from the master's pages.

export const RESOURCES = ['cpus', 'mem', 'disk', 'gpus'];

const LIVE_STATES = new Set(['staging', 'starting', 'running', 'killing']);
const FAILOVER_OF_SERVICES_SECONDS = 7 * 86400; // Distinguishes service schedulers from most other frameworks.

export const isLive = task => LIVE_STATES.has(task.state);
export const hasEnded = task => !isLive(task) && task.state !== 'unreachable';
export const hasFailed = task => task.state === 'failed' || task.state === 'error' || (task.state === 'killed' && task.healthy === false);
export const sinceOf = task => task.since;
export const lastMessage = ({statuses}) => statuses.length > 0 ? statusText(statuses[statuses.length - 1]) : '';
export const waits = task => (task.state !== 'running' || task.preempted) && !hasEnded(task);
export const taskKey = (framework, id) => `${framework}/${id}`;
export const seconds = time => time ? Number(time.nanoseconds) / 1e9 : 0;
export const noResources = () => ({cpus: 0, mem: 0, disk: 0, gpus: 0});

// Turns a name of the API, such as TASK_RUNNING or SOURCE_AGENT, into words.
const inWords = name => name.replace(/^[A-Z]+_/, '').replace(/_/g, ' ').toLowerCase();
const labelsOf = ({labels = []}) => labels.map(({key, value}) => value ? `${key}=${value}` : key);

export const resourcesOf = amounts => Object.fromEntries(RESOURCES.map(name => [name, amounts[name] || 0]));
// Returns the number of live tasks. `counts` is an agent or a framework from /summary.
export const liveTasks = counts => [...LIVE_STATES].reduce((sum, state) => sum + (counts[`TASK_${state.toUpperCase()}`] || 0), 0);

function agentState(agent) {
  if (agent.drain_info) return agent.drain_info.state.toLowerCase();
  if (agent.deactivated) return 'deactivated';
  if (agent.degraded) return 'degraded';
  return agent.active ? 'active' : 'disconnected';
}

function agentOf(agent) {
  const domain = agent.domain && agent.domain.fault_domain;
  return {
    id: agent.id,
    hostname: agent.hostname,
    address: agent.pid.replace(/.*@/, ''),
    state: agentState(agent),
    degraded: agent.degraded,
    registered: agent.registered_time,
    domain: domain ? [domain.region, domain.zone].filter(Boolean).map(one => one.name).join('/') : '',
    attributes: Object.entries(agent.attributes).map(([name, value]) => `${name}:${value}`).join(' '),
    total: resourcesOf(agent.resources),
    used: resourcesOf(agent.used_resources),
    tasks: liveTasks(agent),
  };
}

// Returns the agents, including the `absent` ones, which the master knows but which are not registered.
export function agentsOf({slaves, unreachable_slaves: unreachable, recovered_slaves: recovered}) {
  const absent = state => ({id, hostname}) =>
    ({id, hostname, state, absent: true, attributes: '', domain: '', total: noResources(), used: noResources(), tasks: 0});
  const all = [...recovered.map(absent('not reregistered')), ...slaves.map(agentOf), ...unreachable.map(absent('unreachable'))];
  return [...new Map(all.map(agent => [agent.id, agent])).values()];
}

export function frameworkOf(framework) {
  const connectedState = framework.active ? 'active' : 'inactive';
  return {
    id: framework.id,
    name: framework.name || framework.id,
    state: framework.connected ? connectedState : 'disconnected',
    roles: framework.roles,
    user: framework.user,
    principal: framework.principal,
    labels: labelsOf(framework),
    keepsServices: framework.failover_timeout === FAILOVER_OF_SERVICES_SECONDS,
    registered: framework.registered_time,
    used: resourcesOf(framework.used_resources),
  };
}

export const statusOf = ({state, timestamp = 0, message = '', healthy, source = '', reason = ''}) =>
  ({state: inWords(state), time: timestamp, message, healthy, source: inWords(source), reason: inWords(reason)});

// Returns the message of a status, followed by its reason and source if it has a reason.
export function statusText({message, source, reason}) {
  if (!reason) return message;
  return `${message} (reason: ${reason}${source && `; source: ${source}`})`.trim();
}

export function taskOf(task) {
  const statuses = task.statuses.map(statusOf);
  const last = statuses[statuses.length - 1];
  return {
    key: taskKey(task.framework_id, task.id),
    id: task.id,
    name: task.name,
    framework: task.framework_id,
    agent: task.slave_id,
    hostname: task.hostname,
    executor: task.executor_id,
    role: task.role,
    resources: resourcesOf(task.resources),
    ports: (task.resources.ports || '').replace(/[[\]]/g, '').replace(/\b(\d+)-\1\b/g, '$1'),
    labels: labelsOf(task),
    discovery: task.discovery,
    statuses,
    state: inWords(task.state),
    since: Math.max(...statuses.map(status => status.time)),
    healthy: last.healthy,
    preempted: Boolean(task.preemption),
  };
}
