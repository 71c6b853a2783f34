// The page's copy of the cluster state. It always has the frameworks, and has the totals while a view follows them.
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

  // `summary` must include the totals and the frameworks.
  setTotals(summary) {
    const {slaves, tasks, waiting_tasks: waiting, resources, used_resources: used} = summary.totals;
    const {recovered, ...agents} = slaves;
    this.totals = {agents: {...agents, ...recovered && {'not reregistered': recovered}}, running: tasks.TASK_RUNNING || 0, waiting,
      total: resourcesOf(resources), used: resourcesOf(used)};
    this.taskCounts = new Map(summary.frameworks.map(one => [one.id, liveTasks(one)]));
    this.setFrameworks(summary);
  }

  // Returns the framework's task counts, or undefined until totals that include the framework have been read.
  tasksOf(framework) {
    return this.taskCounts.get(framework.id);
  }
}

export function followTotals({cluster, connection, signal}) {
  connection.follow(signal, options => page('summary', {show: 'totals,frameworks'}, options), summary => cluster.setTotals(summary));
}

// Polls the agents, or only the agent `id` if given. In the result, `all` is null until the first answer.
export function followAgents({connection, signal}, id) {
  const agents = {all: null};
  agents.refresh = connection.follow(signal, options => page('summary', {show: 'slaves', ...id && {slave_id: id}}, options),
    summary => agents.all = agentsOf(summary));
  return agents;
}
