// Roles with their weights and quotas. They have no events, so the view asks for them.
import {element, fill} from '../common/dom.js';
import {page} from '../data/api.js';
import {RESOURCES} from '../data/records.js';
import {repeat} from '../data/repeat.js';
import {amount, heading, muted, notice, RESOURCE_TITLES, stack, table, usage} from '../parts/widgets.js';

const PAUSE_MS = 2000;
const PARTS = {guarantee: 'guaranteed', lent: 'lent', borrowed: 'borrowed'};

function nameWithTerms({name, quota = {}}) {
  const terms = [
    quota.priority !== undefined && `priority ${quota.priority}`,
    quota.priority_max !== undefined && `highest priority ${quota.priority_max}`,
    quota.lending && `lending ${quota.lending}`,
  ];
  return [name, ...terms.map(term => term && element('div', {}, muted(term)))];
}

function lendingNote({name, quota: {lending = 'on', lending_paused_by: frameworks = []} = {}}) {
  const names = frameworks.length > 0 ? `: ${frameworks.map(one => one.name).join(', ')}` : '';
  const why = lending === 'off' ? 'until the masters run with --preemption'
    : `while a framework receives offers without declaring a demand${names}`;
  return lending !== 'on' && element('div', {}, `The role ${name} makes no new loans ${why}.`);
}

function resourceColumn(name) {
  const quota = (role, part) => (role.quota && role.quota[part] || {})[name];
  const consumed = role => quota(role, 'consumed') || role.allocated[name] || 0;
  return {title: RESOURCE_TITLES[name], minor: name === 'disk' || name === 'gpus', value: consumed, cell: role => [
    quota(role, 'limit') === undefined ? amount(name, consumed(role)) : usage(name, consumed(role), quota(role, 'limit')),
    ...Object.entries(PARTS).map(([part, word]) =>
      quota(role, part) > 0 && element('div', {}, muted(`${amount(name, quota(role, part))} ${word}`))),
  ]};
}

export function roles({signal}) {
  const problem = notice();
  const paused = notice('warn');
  const list = table({title: 'Consumption and limits', key: role => role.name, sort: 'Role', empty: 'No roles.', columns: [
    {title: 'Role', value: role => role.name, cell: nameWithTerms},
    {title: 'Weight', number: true, value: role => role.weight},
    {title: 'Frameworks', number: true, minor: true, value: role => role.frameworks.length},
    ...RESOURCES.map(resourceColumn),
  ]});
  list.show([]);
  repeat(signal, PAUSE_MS, () => page('roles').then(answer => {
    list.show(answer.roles);
    fill(paused, answer.roles.map(lendingNote));
    fill(problem);
  }).catch(error => fill(problem, `The roles cannot be read: ${error.message}`)));
  const note = muted('A role consumes what is offered or allocated to it and its child roles, and what is reserved for them.');
  return {title: 'Roles', node: stack(heading('Roles'), problem, paused, list.node, note), update() {}};
}
