// The table of tasks, which many views have.
import {fill} from '../common/dom.js';
import {number, time} from '../common/format.js';
import {isLive, lastMessage, sinceOf, waits} from '../data/records.js';
import {followTasks} from '../data/tasks.js';
import {agentLink, amount, badge, frameworkLink, link, muted, RESOURCE_TITLES, sentence, stack, table} from './widgets.js';

export function taskState(task) {
  if (task.preempted && task.state !== 'unreachable') return isLive(task) ? 'being preempted' : 'preempted';
  return task.state === 'running' && task.healthy === false ? 'unhealthy' : task.state;
}

// `without` lists the titles of columns to omit in this view. `more` lists additional columns.
export function taskTable({cluster, explanations}, {without = [], more = [], ...options}) {
  const nameOf = id => cluster.frameworks.has(id) ? cluster.frameworks.get(id).name : id;
  const resource = name => ({title: RESOURCE_TITLES[name], number: true, minor: true,
    value: task => task.resources[name], cell: task => amount(name, task.resources[name])});
  const why = task => waits(task) ? sentence(explanations.ofTask(task)) : !isLive(task) && lastMessage(task);
  const columns = [
    {title: 'Task', value: task => task.id, cell: task => link(task.id, 'tasks', task.framework, task.id)},
    {title: 'Name', minor: true, value: task => task.name},
    {title: 'State', value: taskState, cell: task => badge(taskState(task))},
    {title: 'Framework', minor: true, value: task => nameOf(task.framework),
      cell: task => frameworkLink(cluster, task.framework)},
    {title: 'Agent', value: task => task.hostname || task.agent, cell: agentLink},
    resource('cpus'),
    resource('mem'),
    ...more,
    {title: 'Since', number: true, minor: true, value: sinceOf, cell: task => time(sinceOf(task))},
    {title: 'Why', minor: !without.includes('Agent'), cell: why},
  ];
  return table({key: task => task.key, sort: '-Since', empty: 'No tasks.',
    columns: columns.filter(column => !without.includes(column.title)), ...options});
}

// Returns a table that polls its tasks. See followTasks() for `choice` and `limit`. `wanted(task)` narrows the choice.
export function followedTable(app, choice, {limit, wanted = () => true, ...options}) {
  const list = taskTable(app, options);
  const tasks = followTasks(app, choice, limit);
  const note = muted();
  list.node.append(note);
  list.node.addEventListener('input', () => tasks.search(list.state.filter));
  tasks.search(list.state.filter);
  list.tasks = tasks;
  list.update = () => {
    if (tasks.all) list.show(tasks.all.filter(wanted));
    note.hidden = !tasks.more || options.filtered === false;
    fill(note, !note.hidden && `These are the ${number(tasks.limit)} tasks launched ${choice.order === 'asc' ? 'first' : 'last'}. ` +
      'The filter also finds the others, by id, name, state, framework or agent.');
  };
  return list;
}

// Shows present tasks in a separate table above the ended tasks, which would otherwise crowd them out.
export function taskTables(app, choice, options = {}) {
  const present = followedTable(app, {...choice, state: 'present'}, {title: 'Present tasks', ...options});
  const ended = followedTable(app, {...choice, state: 'ended'}, {title: 'Ended tasks', pageSize: 20, ...options});
  return {node: stack(present.node, ended.node), update: () => [present, ended].forEach(list => list.update())};
}
