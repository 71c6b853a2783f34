// Shows what waits, and why. Outside namespaces, the master learns of a task only at its launch, so the framework is listed instead.
import {fill} from '../common/dom.js';
import {followTotals} from '../data/cluster.js';
import {serviceTable, unknownWaits} from '../parts/service_table.js';
import {followedTable} from '../parts/task_table.js';
import {frameworkLink, heading, notice, sentence, stack, table} from '../parts/widgets.js';

// If `withTasks` is true, the tables also list frameworks that have tasks and may want more, and follow the totals.
export function waitingTables(app, {withTasks = false, ...options}) {
  const {cluster, explanations, namespaces} = app;
  followTotals(app);
  const tasks = followedTable(app, {state: 'waiting', order: 'asc'}, {title: 'Waiting tasks', sort: 'Since',
    empty: 'No launched task waits.', without: ['Name', 'Agent', 'CPUs', 'Memory'], ...options});
  const tasksOf = framework => cluster.tasksOf(framework);
  const frameworks = table({title: withTasks ? 'Offers to frameworks' : 'Frameworks without tasks', key: framework => framework.id,
    sort: 'Tasks', empty: 'No frameworks.', ...options, columns: [
      {title: 'Framework', value: framework => framework.name, cell: framework => frameworkLink(cluster, framework.id)},
      {title: 'Tasks', number: true, minor: true, value: framework => tasksOf(framework) || 0, cell: tasksOf},
      {title: 'Why', cell: framework => sentence(explanations.ofFramework(framework))},
    ]});
  return {
    tables: [tasks, frameworks],
    update() {
      tasks.update();
      const isIdle = one => tasksOf(one) === 0 && !namespaces.hasFramework(one.id);
      frameworks.show([...cluster.frameworks.values()].filter(one => one.state !== 'completed' && (withTasks || isIdle(one))));
    },
  };
}

export function waiting(app) {
  const {tables, update} = waitingTables(app, {withTasks: true, pageSize: 20});
  const unknown = notice('warn');
  const services = serviceTable({title: 'Waiting services', pageSize: 20, empty: 'No service of a namespace waits.'});
  return {
    title: 'Waiting',
    node: stack(heading('Waiting'), unknown, services.node, tables.map(one => one.node)),
    update() {
      fill(unknown, unknownWaits(app));
      services.show(app.namespaces.services.filter(one => one.waiting > 0 || one.state === 'waiting'));
      update();
    },
  };
}
