// Small components that many views share.
import {element, fill} from '../common/dom.js';
import {megabytes, number} from '../common/format.js';
import {Table} from '../common/table.js';

export const RESOURCE_TITLES = {cpus: 'CPUs', mem: 'Memory', disk: 'Disk', gpus: 'GPUs'};

const TONES = {
  good: ['active', 'running', 'live', 'healthy', 'good', 'used'],
  warn: ['staging', 'starting', 'killing', 'draining', 'drained', 'deactivated', 'inactive', 'scheduled', 'connecting',
    'not reregistered', 'degraded', 'being preempted', 'preempted', 'stopping', 'creating', 'deleting', 'under way',
    'copying'],
  muted: ['finished', 'killed', 'completed', 'kept', 'old', 'unproven'],
};
const tableStates = new Map();

export const amount = (name, value) => name === 'mem' || name === 'disk' ? megabytes(value) : number(value);
export const address = (...parts) => `#/${parts.map(encodeURIComponent).join('/')}`;
export const link = (text, ...parts) => element('a', {href: address(...parts)}, text);
export const muted = text => element('span', {class: 'muted'}, text);
export const stack = (...children) => element('div', {class: 'stack'}, children);
export const heading = (text, ...more) => element('div', {class: 'row'}, element('h1', {}, text), more);
export const notice = (tone = 'bad') => element('p', {class: `notice ${tone}`, role: 'status'});

export function badge(state, tone = Object.keys(TONES).find(name => TONES[name].includes(state)) || 'bad') {
  return element('span', {class: `badge ${tone}`}, state);
}

export function bar(used, total) {
  const share = total > 0 ? Math.min(1, used / total) : 0;
  return element('span', {class: share >= 0.9 ? 'bar full' : 'bar'}, element('span', {style: {width: `${(100 * share).toFixed(1)}%`}}));
}

export function usage(name, used, total) {
  return element('span', {class: 'usage'}, `${amount(name, used)} / ${amount(name, total)}`, bar(used, total));
}

// Returns a table that restores its filter, order and page when the user returns to this address.
export function table(options) {
  const key = `${location.hash.split('?')[0]} ${options.title}`;
  if (!tableStates.has(key)) tableStates.set(key, {});
  return new Table({...options, state: tableStates.get(key)});
}

// `facts` maps titles to values. Empty values are left out.
export function showFacts(list, facts) {
  fill(list, Object.entries(facts).filter(([, value]) => value)
    .map(([title, value]) => [element('dt', {}, title), element('dd', {}, value)]));
}

export const agentLink = task => task.hostname ? link(task.hostname, 'agents', task.agent) : muted(task.agent);

export function frameworkLink(cluster, id) {
  const framework = cluster.frameworks.get(id);
  return framework ? link(framework.name, 'frameworks', id) : muted(id);
}

export const sentence = answer => answer ? answer.sentence : '…';
