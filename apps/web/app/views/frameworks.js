// All frameworks, and one framework.
import {element, fill} from '../common/dom.js';
import {number, time} from '../common/format.js';
import {followTotals} from '../data/cluster.js';
import {RESOURCES} from '../data/records.js';
import {taskTables} from '../parts/task_table.js';
import {amount, badge, frameworkLink, heading, notice, RESOURCE_TITLES, sentence, showFacts, stack, table} from '../parts/widgets.js';

export function frameworks(app) {
  const {cluster} = app;
  followTotals(app);
  const resource = name => ({title: RESOURCE_TITLES[name], number: true, minor: name !== 'cpus',
    value: framework => framework.used[name], cell: framework => amount(name, framework.used[name])});
  const tableOf = (title, sort, more) => table({title, sort, key: framework => framework.id, empty: 'None.', columns: [
    {title: 'Framework', value: framework => framework.name, cell: framework => frameworkLink(cluster, framework.id)},
    {title: 'State', value: framework => framework.state, cell: framework => badge(framework.state)},
    {title: 'Roles', minor: true, value: framework => framework.roles.join(', ')},
    {title: 'Principal', minor: true, value: framework => framework.principal},
    ...more,
    {title: 'Subscribed', number: true, minor: true, value: one => one.registered, cell: one => time(one.registered)},
  ]});
  const present = tableOf('Subscribed frameworks', 'Framework',
    [{title: 'Tasks', number: true, value: one => cluster.tasksOf(one) || 0, cell: one => cluster.tasksOf(one)},
      ...RESOURCES.map(resource)]);
  const completed = tableOf('Completed frameworks', '-Subscribed', []);
  return {
    title: 'Frameworks',
    node: stack(heading('Frameworks'), present.node, completed.node),
    update() {
      const all = [...cluster.frameworks.values()];
      present.show(all.filter(one => one.state !== 'completed'));
      completed.show(all.filter(one => one.state === 'completed'));
    },
  };
}

export function framework(app, id) {
  const {cluster, explanations} = app;
  const title = `Framework ${cluster.frameworks.has(id) ? cluster.frameworks.get(id).name : id}`;
  const problem = notice('warn');
  const facts = element('dl', {class: 'card'});
  const tasks = taskTables(app, {framework_id: id}, {without: ['Framework']});
  return {
    title,
    node: stack(heading(title), problem, facts, tasks.node),
    update() {
      const found = cluster.frameworks.get(id);
      fill(problem, !found && 'The master knows no framework with this id.');
      facts.hidden = !found;
      tasks.update();
      if (!found) return;
      const {used} = found;
      const why = found.state !== 'completed' && explanations.ofFramework(found);
      showFacts(facts, {
        State: badge(found.state), Id: id, Roles: found.roles.join(', '), User: found.user, Principal: found.principal,
        Subscribed: time(found.registered), Labels: found.labels.join(', '),
        Allocated: RESOURCES.filter(name => used[name] > 0).map(name => `${RESOURCE_TITLES[name]} ${amount(name, used[name])}`).join(', '),
        Offers: why !== false && sentence(why),
        Obstacles: why && (why.obstacles || []).map(one => `${one.obstacle}: ${number(one.agents)} of the agents`).join('; '),
      });
    },
  };
}
