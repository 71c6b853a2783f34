// Agents, frameworks and tasks as the page keeps them, made from messages of the operator API.

export const RESOURCES = ['cpus', 'mem', 'disk', 'gpus'];

const LIVE_STATES = new Set(['staging', 'starting', 'running', 'killing']);
const STATUSES_MAX = 20;
const FAILOVER_OF_SERVICES_SECONDS = 7 * 86400; // By which their schedulers are told from most other frameworks.

export const isLive = task => LIVE_STATES.has(task.state);
export const hasEnded = task => !isLive(task) && task.state !== 'unreachable';
export const hasFailed = task => task.state === 'failed' || task.state === 'error' || (task.state === 'killed' && task.healthy === false);
export const sinceOf = task => task.since || task.added || 0;
export const lastMessage = ({statuses}) => statuses.length > 0 ? statuses[statuses.length - 1].message : '';
export const waits = task => (task.state !== 'running' || task.preempted) && !hasEnded(task);
export const taskKey = (framework, id) => `${framework}/${id}`;
export const seconds = time => time ? Number(time.nanoseconds) / 1e9 : 0;
export const noResources = () => ({cpus: 0, mem: 0, disk: 0, gpus: 0});

const stateName = state => state.replace('TASK_', '').replace(/_/g, ' ').toLowerCase();
const labelsOf = ({labels}) => (labels && labels.labels || []).map(({key, value}) => value ? `${key}=${value}` : key);
const rangesText = ({range = []}) => range.map(({begin, end}) => begin === end ? begin : `${begin}-${end}`).join(', ');

export function addResources(sum, more) {
  for (const name of RESOURCES) sum[name] += more[name];
}

export function resourcesOf(list = []) {
  const sum = noResources();
  for (const {name, scalar} of list) if (scalar && RESOURCES.includes(name)) sum[name] += scalar.value;
  return sum;
}

// `agent`: of the operator API, or of the page /slaves.
export function agentState(agent) {
  if (agent.drain_info) return agent.drain_info.state.toLowerCase();
  if (agent.deactivated) return 'deactivated';
  if (agent.degraded) return 'degraded';
  return agent.active ? 'active' : 'disconnected';
}

function attributeText({name, text, scalar, ranges, set}) {
  if (ranges) return `${name}:${rangesText(ranges)}`;
  return `${name}:${set ? (set.item || []).join(',') : (text || scalar).value}`;
}

export function agentOf(agent) {
  const info = agent.agent_info;
  const domain = info.domain && info.domain.fault_domain;
  return {
    id: info.id.value,
    hostname: info.hostname,
    address: (agent.pid || '').replace(/.*@/, ''),
    state: agentState(agent),
    registered: seconds(agent.registered_time),
    domain: domain ? `${domain.region.name}/${domain.zone.name}` : '',
    attributes: (info.attributes || []).map(attributeText).join(' '),
    total: resourcesOf(agent.total_resources),
    checked: performance.now(),
  };
}

export function frameworkOf(framework) {
  const info = framework.framework_info;
  const connectedState = framework.active ? 'active' : 'inactive';
  return {
    id: info.id.value,
    name: info.name || info.id.value,
    state: framework.connected ? connectedState : 'disconnected',
    roles: info.roles && info.roles.length > 0 ? info.roles : [info.role || '*'],
    user: info.user,
    principal: info.principal || '',
    labels: labelsOf(info),
    keepsServices: info.failover_timeout === FAILOVER_OF_SERVICES_SECONDS,
    registered: seconds(framework.registered_time),
  };
}

export function taskOf(message) {
  const resources = message.resources || [];
  const task = {
    key: taskKey(message.framework_id.value, message.task_id.value),
    id: message.task_id.value,
    name: message.name,
    framework: message.framework_id.value,
    agent: message.agent_id.value,
    executor: message.executor_id ? message.executor_id.value : '',
    role: resources.length > 0 && resources[0].allocation_info ? resources[0].allocation_info.role : '',
    resources: resourcesOf(resources),
    ports: resources.filter(one => one.name === 'ports' && one.ranges).map(one => rangesText(one.ranges)).join(', '),
    labels: labelsOf(message),
    discovery: message.discovery,
    checked: Boolean(message.health_check),
    statuses: [],
    since: 0,
    preempted: false,
  };
  for (const status of message.statuses || []) updateTask(task, status, status.state);
  task.state = stateName(message.state);
  return task;
}

// `state` is the latest one, and can be ahead of the status.
export function updateTask(task, status, state) {
  const entry = {state: stateName(status.state), time: status.timestamp || 0, message: status.message || ''};
  const last = task.statuses[task.statuses.length - 1];
  if (last && last.state === entry.state) last.message = entry.message;
  else task.statuses = [...task.statuses.slice(1 - STATUSES_MAX), entry];
  task.since = task.statuses[task.statuses.length - 1].time;
  task.state = stateName(state);
  task.preempted = status.reason === 'REASON_CONTAINER_PREEMPTED' || (task.preempted && !hasEnded(task));
  if (status.healthy !== undefined) task.healthy = status.healthy;
}
