// Shows the output of one task of a service. The default is a running task, or else the task that ended last.
import {element, fill} from '../common/dom.js';
import {hasEnded, hasFailed, sinceOf} from '../data/records.js';
import {Sandbox} from '../data/sandbox.js';
import {Log} from './log.js';
import {muted, stack} from './widgets.js';

const CHOICES_MAX = 200;

const isCompanion = task => task.id.split('.').length > 2;
const rankOf = task => (task.state === 'running' ? 0 : 1) + (isCompanion(task) ? 2 : 0);

export function serviceLog(signal) {
  const chosen = {};
  const select = (label, key) => element('select', {'aria-label': label, onchange: event => {
    chosen[key] = event.target.value;
    show();
  }});
  const taskChoice = select('Task', 'task');
  const fileChoice = select('File', 'file');
  fileChoice.append(...['stdout', 'stderr'].map(name => element('option', {}, name)));
  const output = stack();
  const node = element('section', {class: 'card stack'},
    element('div', {class: 'row'}, element('h2', {}, 'Log'), taskChoice, fileChoice), output);
  let tasks = [];
  let shown = {stop: new AbortController()};
  signal.addEventListener('abort', () => shown.stop.abort());

  async function open(task, file) {
    shown.stop.abort();
    const {stop} = shown = {id: task.id, file, stop: new AbortController()};
    const nodes = await Sandbox.of(task).then(sandbox => new Log(sandbox, file, stop.signal).nodes,
      error => [muted(`The sandbox cannot be read: ${error.message}`)]);
    if (!stop.signal.aborted) output.replaceChildren(...nodes);
  }

  function show() {
    const task = tasks.find(one => one.id === chosen.task) || tasks.find(one => one.id === shown.id && rankOf(one) === 0) || tasks[0];
    node.hidden = !task;
    if (!task) return;
    const file = chosen.file || (hasFailed(task) ? 'stderr' : 'stdout');
    fill(taskChoice, [...new Set([...tasks.slice(0, CHOICES_MAX), task])]
      .map(one => element('option', {value: one.id}, `${one.id} (${one.state})`)));
    if (taskChoice.value !== task.id) taskChoice.value = task.id;
    if (fileChoice.value !== file) fileChoice.value = file;
    if (task.id !== shown.id || file !== shown.file) open(task, file);
  }

  return {
    node,
    update(all) {
      tasks = all.filter(task => task.state === 'running' || hasEnded(task))
      .sort((a, b) => rankOf(a) - rankOf(b) || sinceOf(b) - sinceOf(a));
      show();
    },
  };
}
