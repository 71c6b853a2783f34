// The cluster as the page knows it: always its frameworks, and the totals as long as a view follows them.
import {page} from './api.js';
import {agentsOf, frameworkOf, liveTasks, noResources, resourcesOf} from './records.js';

export class Cluster {
  constructor() {
    Object.assign(this, {known: false, frameworks: new Map(), totals: null, taskCounts: new Map()});
  }

  setFrameworks({frameworks, completed_frameworks: completed}) {
    const all = [...completed.map(one => ({...frameworkOf(one), state: 'completed', used: noResources()})), ...frameworks.map(frameworkOf)];
    Object.assign(this, {known: true, frameworks: new Map(all.map(one => [one.id, one]))});
  }

  // `summary`: with totals and frameworks.
  setTotals(summary) {
    const {slaves, tasks, waiting_tasks: waiting, resources, used_resources: used} = summary.totals;
    const {recovered, ...agents} = slaves;
    this.totals = {agents: {...agents, ...recovered && {'not reregistered': recovered}}, running: tasks.TASK_RUNNING || 0, waiting,
      total: resourcesOf(resources), used: resourcesOf(used)};
    this.taskCounts = new Map(summary.frameworks.map(one => [one.id, liveTasks(one)]));
    this.setFrameworks(summary);
  }

  // Undefined until totals have been read that know the framework.
  tasksOf(framework) {
    return this.taskCounts.get(framework.id);
  }
}

export function followTotals({cluster, connection, signal}) {
  connection.follow(signal, options => page('summary', {show: 'totals,frameworks'}, options), summary => cluster.setTotals(summary));
}

// `all` is null until the first answer. `id`: only this agent.
export function followAgents({connection, signal}, id) {
  const agents = {all: null};
  agents.refresh = connection.follow(signal, options => page('summary', {show: 'slaves', ...id && {slave_id: id}}, options),
    summary => agents.all = agentsOf(summary));
  return agents;
}
