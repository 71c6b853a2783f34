// The table of tasks, which many views have.
import {time} from '../common/format.js';
import {hasEnded, isLive, lastMessage, sinceOf, waits} from '../data/records.js';
import {agentLink, amount, badge, frameworkLink, link, RESOURCE_TITLES, sentence, stack, table} from './widgets.js';

export function taskState(task) {
  if (task.preempted && task.state !== 'unreachable') return isLive(task) ? 'being preempted' : 'preempted';
  return task.state === 'running' && task.healthy === false ? 'unhealthy' : task.state;
}

// `without`: titles of columns that say nothing in this view. `more`: further columns.
export function taskTable({cluster, explanations}, {without = [], more = [], ...options}) {
  const nameIn = (records, id, field) => records.has(id) ? records.get(id)[field] : id;
  const resource = name => ({title: RESOURCE_TITLES[name], number: true, minor: true,
    value: task => task.resources[name], cell: task => amount(name, task.resources[name])});
  const why = task => waits(task) ? sentence(explanations.ofTask(task)) : !isLive(task) && lastMessage(task);
  const columns = [
    {title: 'Task', value: task => task.id, cell: task => link(task.id, 'tasks', task.framework, task.id)},
    {title: 'Name', minor: true, value: task => task.name},
    {title: 'State', value: taskState, cell: task => badge(taskState(task))},
    {title: 'Framework', minor: true, value: task => nameIn(cluster.frameworks, task.framework, 'name'),
      cell: task => frameworkLink(cluster, task.framework)},
    {title: 'Agent', value: task => nameIn(cluster.agents, task.agent, 'hostname'), cell: task => agentLink(cluster, task.agent)},
    resource('cpus'),
    resource('mem'),
    ...more,
    {title: 'Since', number: true, minor: true, value: sinceOf, cell: task => time(sinceOf(task))},
    {title: 'Why', minor: !without.includes('Agent'), cell: why},
  ];
  return table({key: task => task.key, sort: '-Since', empty: 'No tasks.',
    columns: columns.filter(column => !without.includes(column.title)), ...options});
}

// Present tasks above ended ones, which would otherwise hide them. `wanted(task)` chooses the tasks.
export function taskTables(app, wanted, options = {}) {
  const present = taskTable(app, {title: 'Present tasks', ...options});
  const ended = taskTable(app, {title: 'Ended tasks', pageSize: 20, ...options});
  return {
    node: stack(present.node, ended.node),
    update() {
      const tasks = app.cluster.tasksWhere(wanted);
      present.show(tasks.filter(task => !hasEnded(task)));
      ended.show(tasks.filter(hasEnded));
    },
  };
}
