// The cluster as the page knows it: the state at the subscription, and all events since.
import {addResources, agentOf, agentState, frameworkOf, hasEnded, isLive, noResources, resourcesOf, taskKey, taskOf,
  updateTask, waits} from './records.js';

const ENDED_TASKS_MAX = 10000;
const COMPLETED_FRAMEWORKS_MAX = 1000;
const NO_USAGE = Object.freeze({tasks: 0, ...noResources()});

export class Cluster {
  constructor() {
    this.reset({});
    this.known = false;
  }

  reset({get_agents: agents = {}, get_frameworks: frameworks = {}, get_tasks: tasks = {}, get_executors: executors = {}}) {
    Object.assign(this, {known: true, agents: new Map(), frameworks: new Map(), tasks: new Map(), absent: [],
      endedTasks: new Set(), completedFrameworks: new Set()});
    for (const agent of agents.agents || []) this.addAgent(agent);
    for (const framework of frameworks.completed_frameworks || []) this.removeFramework(this.addFramework(framework).id);
    for (const framework of frameworks.frameworks || []) this.addFramework(framework);
    const ended = (tasks.completed_tasks || []).map(taskOf).sort((a, b) => a.since - b.since);
    for (const task of ended) this.addTask(task);
    for (const task of [...tasks.unreachable_tasks || [], ...tasks.tasks || []]) this.addTask(taskOf(task));
    this.setExecutors(executors);
  }

  apply(event) {
    const body = event[event.type.toLowerCase()];
    this.sums = null;
    switch (event.type) {
    case 'SUBSCRIBED': return this.reset(body.get_state);
    case 'AGENT_ADDED': return this.addAgent(body.agent);
    case 'AGENT_REMOVED': return this.agents.delete(body.agent_id.value);
    case 'FRAMEWORK_ADDED':
    case 'FRAMEWORK_UPDATED': return this.addFramework(body.framework);
    case 'FRAMEWORK_REMOVED': return this.removeFramework(body.framework_info.id.value);
    case 'TASK_ADDED': return this.addTask({...taskOf(body.task), added: Date.now() / 1000});
    case 'TASK_UPDATED': return this.changeTask(body);
    }
  }

  // `executors`: the answer to GET_EXECUTORS. They use resources, but have no events.
  setExecutors({executors = []}) {
    this.executors = executors.map(({agent_id: agent, executor_info: info}) =>
      ({agent: agent.value, framework: info.framework_id && info.framework_id.value, resources: resourcesOf(info.resources)}));
    this.sums = null;
  }

  // `slaves`: of the page /slaves, which was requested at `asked`. The states of agents have no events.
  setAgentStates(slaves, asked) {
    for (const slave of slaves) {
      const agent = this.agents.get(slave.id);
      if (agent && agent.checked <= asked) Object.assign(agent, {state: agentState(slave), degraded: slave.degraded, checked: asked});
    }
  }

  // Agents that the master knows, but that are not registered.
  setAbsentAgents({unreachable_slaves: unreachable = [], recovered_slaves: recovered = []}) {
    const absent = state => ({id, hostname}) => ({id, hostname, state, attributes: '', domain: '', total: noResources()});
    this.absent = [...unreachable.map(absent('unreachable')), ...recovered.map(absent('not reregistered'))];
  }

  allAgents() {
    return [...this.agents.values(), ...this.absent.filter(agent => !this.agents.has(agent.id))];
  }

  tasksWhere(wanted) {
    return [...this.tasks.values()].filter(wanted);
  }

  // The live tasks of an agent or a framework, and what they and their executors have.
  usageOfAgent(id) {
    return this.totals().agents.get(id) || NO_USAGE;
  }

  usageOfFramework(id) {
    return this.totals().frameworks.get(id) || NO_USAGE;
  }

  totals() {
    if (this.sums) return this.sums;
    const sums = {total: noResources(), used: noResources(), running: 0, waiting: 0, agents: new Map(), frameworks: new Map()};
    const add = (owners, id, resources, tasks) => {
      if (!owners.has(id)) owners.set(id, {...NO_USAGE});
      addResources(owners.get(id), resources);
      owners.get(id).tasks += tasks;
    };
    const use = ({agent, framework, resources}, tasks) => {
      addResources(sums.used, resources);
      add(sums.agents, agent, resources, tasks);
      add(sums.frameworks, framework, resources, tasks);
    };
    for (const agent of this.agents.values()) addResources(sums.total, agent.total);
    for (const executor of this.executors) if (this.agents.has(executor.agent)) use(executor, 0);
    for (const task of this.tasks.values()) {
      if (isLive(task)) use(task, 1);
      if (task.state === 'running') sums.running++;
      if (waits(task)) sums.waiting++;
    }
    return this.sums = sums;
  }

  addAgent(message) {
    const agent = agentOf(message);
    this.agents.set(agent.id, agent);
  }

  addFramework(message) {
    const framework = frameworkOf(message);
    this.frameworks.set(framework.id, framework);
    this.completedFrameworks.delete(framework.id);
    return framework;
  }

  removeFramework(id) {
    if (!this.frameworks.has(id)) return;
    this.frameworks.get(id).state = 'completed';
    remember(this.completedFrameworks, id, COMPLETED_FRAMEWORKS_MAX, this.frameworks);
  }

  addTask(task) {
    this.tasks.set(task.key, task);
    this.endedTasks.delete(task.key);
    if (hasEnded(task)) remember(this.endedTasks, task.key, ENDED_TASKS_MAX, this.tasks);
  }

  changeTask({framework_id: framework, status, state}) {
    const task = this.tasks.get(taskKey(framework.value, status.task_id.value));
    if (!task) return;
    updateTask(task, status, state);
    this.addTask(task);
  }
}

// Beyond `max` keys, the oldest is also removed from `records`.
function remember(keys, key, max, records) {
  keys.add(key);
  if (keys.size <= max) return;
  const [oldest] = keys;
  keys.delete(oldest);
  records.delete(oldest);
}
