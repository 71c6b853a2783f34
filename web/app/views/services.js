// All services, and one service. A service is the tasks of a framework that have the same name for discovery.
import {hasEnded} from '../data/records.js';
import {taskTables} from '../parts/task_table.js';
import {badge, frameworkLink, heading, link, stack, table} from '../parts/widgets.js';

const serviceName = task => task.discovery && task.discovery.name;
const isUp = task => task.state === 'running' && task.healthy !== false;

function servicesOf(cluster) {
  const all = new Map();
  for (const task of cluster.tasksWhere(serviceName)) {
    const owner = cluster.frameworks.get(task.framework);
    if (!owner || owner.state === 'completed') continue;
    const key = `${task.framework}/${serviceName(task)}`;
    if (!all.has(key)) all.set(key, {key, name: serviceName(task), owner, launched: 0, up: 0, healthy: 0, versions: new Set()});
    if (hasEnded(task)) continue;
    const service = all.get(key);
    service.launched++;
    if (isUp(task)) service.up++;
    if (isUp(task) && task.healthy) service.healthy++;
    if (task.discovery.version) service.versions.add(task.discovery.version);
  }
  return [...all.values()];
}

function stateOf({launched, up}) {
  if (launched === 0) return 'stopped';
  return up === launched ? 'running' : 'degraded';
}

export function services({cluster}) {
  const list = table({title: 'All services', key: service => service.key, sort: 'Service',
    empty: 'No services. Start some with: meseta up FILE', columns: [
      {title: 'Service', value: service => service.name, cell: service => link(service.name, 'services', service.owner.id, service.name)},
      {title: 'State', value: stateOf, cell: service => badge(stateOf(service))},
      {title: 'Instances', number: true, value: service => service.launched},
      {title: 'Healthy', number: true, value: service => service.healthy},
      {title: 'Versions', minor: true, value: service => [...service.versions].join(', ')},
      {title: 'Framework', minor: true, value: service => service.owner.name, cell: service => frameworkLink(cluster, service.owner.id)},
    ]});
  return {title: 'Services', node: stack(heading('Services'), list.node), update: () => list.show(servicesOf(cluster))};
}

export function service(app, framework, name) {
  const tasks = taskTables(app, task => task.framework === framework && serviceName(task) === name, {without: ['Name'], more: [
    {title: 'Version', minor: true, value: task => task.discovery.version || ''},
    {title: 'Ports', minor: true, value: task => task.ports},
  ]});
  return {title: `Service ${name}`, node: stack(heading(`Service ${name}`), tasks.node), update: tasks.update};
}
