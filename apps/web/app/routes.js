// The sections of the page, and which view an address such as `#/tasks/FRAMEWORK/TASK?file=stderr` means.
//
// A view is a function of the app and the ids in the address. It returns a `title`, a `node` and `update()`, and ends what it
// has started when `app.signal` is aborted.
import {heading, stack} from './parts/widgets.js';
import {agent, agents} from './views/agents.js';
import {framework, frameworks} from './views/frameworks.js';
import {maintenance} from './views/maintenance.js';
import {overview} from './views/overview.js';
import {roles} from './views/roles.js';
import {service} from './views/service.js';
import {services} from './views/services.js';
import {task, tasks} from './views/tasks.js';
import {waiting} from './views/waiting.js';

// `views` maps the number of ids in the address to a view.
export const SECTIONS = [
  {name: 'services', title: 'Services', views: {0: services, 2: service}},
  {name: '', title: 'Overview', views: {0: overview}},
  {name: 'agents', title: 'Agents', views: {0: agents, 1: agent}},
  {name: 'frameworks', title: 'Frameworks', views: {0: frameworks, 1: framework}},
  {name: 'roles', title: 'Roles', views: {0: roles}},
  {name: 'tasks', title: 'Tasks', views: {0: tasks, 2: task}},
  {name: 'waiting', title: 'Waiting', views: {0: waiting}},
  {name: 'maintenance', title: 'Maintenance', views: {0: maintenance}},
];

const unknown = () => ({title: 'Unknown address', node: stack(heading('Unknown address')), update() {}});

function decoded(text) {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

// Converts Mesos UI links, such as `#/agents/A/frameworks/F/executors/E/browse`. A command's executor has the id of its task.
function withoutFormOfMesos(parts) {
  if (!['agents', 'slaves'].includes(parts[0])) return parts;
  const [, agentId, ...rest] = parts;
  const after = word => rest[0] === 'frameworks' && rest.find((_, i) => i % 2 === 1 && rest[i - 1] === word);
  const taskId = after('tasks') || after('executors');
  if (taskId) return ['tasks', after('frameworks'), taskId];
  if (after('frameworks')) return ['frameworks', after('frameworks')];
  return rest.length === 0 || rest[0] === 'browse' ? ['agents', agentId].filter(Boolean) : parts;
}

export function routeOf(hash) {
  const [path, query] = hash.replace(/^#\/?/, '').split('?');
  const [name, ...ids] = withoutFormOfMesos(path.split('/').map(decoded));
  const section = SECTIONS.find(one => one.name === name);
  return {path, section, view: section && section.views[ids.length] || unknown, ids, parameters: new URLSearchParams(query)};
}
